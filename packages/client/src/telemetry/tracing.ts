import { channel, type TracingChannel, tracingChannel } from 'node:diagnostics_channel';

/** The context of a traced operation. The names follow OpenTelemetry. */
export interface TracedOperation {
  /** The operation's name, such as `put`, `lease-grant` or `campaign`. */
  readonly operation: string;
  /** The name of the election, lock or job. */
  readonly election?: string;
  /** True for the wait for, or the hold of, a lock or a semaphore's permit. */
  readonly isLock?: boolean;
  /** The fencing token. A campaign has it once it has won. */
  readonly token?: bigint | undefined;
  /** For a job's attempt, the idempotency key of its tick. */
  readonly idempotencyKey?: string;
  /** For a job's attempt, its number. */
  readonly attempt?: number;
  /** The host of the node to which the request was first sent, if known. */
  readonly serverAddress?: string;
  readonly serverPort?: number;
}

type TracedPart = 'command' | 'connect' | 'lease' | 'election' | 'hold' | 'job';

const CHANNELS: Readonly<Record<TracedPart, TracingChannel>> = {
  command: tracingChannel('raftd:command'),
  connect: tracingChannel('raftd:connect'),
  lease: tracingChannel('raftd:lease'),
  election: tracingChannel('raftd:election'),
  hold: tracingChannel('raftd:hold'),
  job: tracingChannel('raftd:job'),
};

/** The guards of `@raftd/fencing` publish on this channel too. */
const refusals = channel('raftd:refusal');

/**
 * A subscriber of `start` can set this property of the context to an `Around`. `bindStore` cannot
 * make a span active, because OpenTelemetry does not expose its `AsyncLocalStorage`.
 */
export const AROUND: unique symbol = Symbol.for('raftd.around');

/** Wraps a traced operation. It must call `work` once, and settle with the result of `work`. */
export type Around = <T>(work: () => Promise<T>) => Promise<T>;

/** Whether the tracing channel of `part` has subscribers. */
export function isTraced(part: TracedPart): boolean {
  return CHANNELS[part].hasSubscribers;
}

/** Traces an operation on `diagnostics_channel` if the channel has subscribers. */
export function traced<T>(
  part: TracedPart,
  describe: () => TracedOperation,
  work: (context?: TracedOperation) => Promise<T>,
): Promise<T> {
  const tracing = CHANNELS[part];
  if (!tracing.hasSubscribers) return work();
  const context: TracedOperation & { [AROUND]?: Around } = describe();
  const run = (): Promise<T> => work(context);
  return tracing.tracePromise(() => context[AROUND]?.(run) ?? run(), context);
}

/** Like `traced`, for work that never rejects. `check` throws if the result is a failure. */
export function tracedOutcome<T>(
  part: TracedPart,
  describe: () => TracedOperation,
  work: () => Promise<T>,
  check: (result: T) => void,
): Promise<T> {
  if (!isTraced(part)) return work();
  let working: Promise<T>;
  const result = (): Promise<T> => working;
  return traced(part, describe, () => (working = work()).then(check)).then(result, result);
}

/** Publishes that a write was refused because of its fencing token. */
export function traceRefusal(error: unknown, election: string, token: bigint | undefined): void {
  if (refusals.hasSubscribers) refusals.publish({ operation: 'refuse', election, token, error });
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
