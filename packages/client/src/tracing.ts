import { type TracingChannel, tracingChannel } from 'node:diagnostics_channel';

/** What subscribers see of one operation; names as OpenTelemetry has them. */
export interface TracedOperation {
  /** `put`, `lease-grant`, `campaign`, … */
  readonly operation: string;
  readonly election?: string;
  /** Of the node it goes to first, where one is known by then. */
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

/**
 * Tells subscribers of `diagnostics_channel` of one operation's start, end and error. Without any,
 * it costs one look.
 */
export function traced<T>(
  part: TracedPart,
  describe: () => TracedOperation,
  work: () => Promise<T>,
): Promise<T> {
  const tracing = CHANNELS[part];
  if (!tracing.hasSubscribers) return work();
  return tracing.tracePromise(work, describe());
}

/** `HOST:PORT` in its two parts. */
export function serverOf(
  address: string | undefined,
): Pick<TracedOperation, 'serverAddress' | 'serverPort'> {
  if (address === undefined) return {};
  const [hostAndPort = ''] = address.split('/');
  const colon = hostAndPort.lastIndexOf(':');
  const serverAddress = hostAndPort.slice(0, colon);
  return { serverAddress, serverPort: Number(hostAndPort.slice(colon + 1)) };
}
