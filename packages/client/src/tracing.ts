import { type TracingChannel, tracingChannel } from 'node:diagnostics_channel';

/** The context of a traced operation. The names follow OpenTelemetry. */
export interface TracedOperation {
  /** The operation's name, such as `put`, `lease-grant` or `campaign`. */
  readonly operation: string;
  readonly election?: string;
  /** The host of the node to which the request was first sent, if known. */
  readonly serverAddress?: string;
  readonly serverPort?: number;
}

type TracedPart = 'command' | 'connect' | 'lease' | 'election';

const CHANNELS: Readonly<Record<TracedPart, TracingChannel>> = {
  command: tracingChannel('raftd:command'),
  connect: tracingChannel('raftd:connect'),
  lease: tracingChannel('raftd:lease'),
  election: tracingChannel('raftd:election'),
};

/** Traces an operation on `diagnostics_channel` if the channel has subscribers. */
export function traced<T>(
  part: TracedPart,
  describe: () => TracedOperation,
  work: () => Promise<T>,
): Promise<T> {
  const tracing = CHANNELS[part];
  if (!tracing.hasSubscribers) return work();
  return tracing.tracePromise(work, describe());
}

/** Splits an address into host and port. */
export function serverOf(
  address: string | undefined,
): Pick<TracedOperation, 'serverAddress' | 'serverPort'> {
  if (address === undefined) return {};
  const [hostAndPort = ''] = address.split('/');
  const colon = hostAndPort.lastIndexOf(':');
  const serverAddress = hostAndPort.slice(0, colon);
  return { serverAddress, serverPort: Number(hostAndPort.slice(colon + 1)) };
}
