// What the `run` methods of elections, locks and semaphores share: their arguments, and what
// happens to a failure that the caller does not handle.

import { rejectExtra } from '../arguments/count.js';
import { isInvoluntary } from '../base/endings.js';
import { isStuck } from '../base/error-classes.js';
import { LeadershipLostError, RaftdError } from '../base/errors.js';
import { weakly } from '../base/scopes.js';
import { type PromiseUse, WatchedPromise } from '../base/watched-promise.js';
import type { LeaseContext } from '../core/contexts.js';
import { reportError } from '../warnings/unhandled-errors.js';

/** The arguments of a `run` method, whose options may be left out. */
export type RunArguments<Options, Body> = [body: Body] | [options: Options | undefined, body: Body];

export interface RunCall extends PromiseUse {
  /** If set, a failure that nobody handles is an unhandled rejection instead of a warning. */
  isFatal?: boolean;
}

interface Signals {
  readonly signal?: AbortSignal | undefined;
  readonly waitSignal?: AbortSignal | undefined;
}

/** Starts a `run` method. `close()` waits until its body has ended and its grant is released. */
export function startRun<Options extends Signals, Body, T>(
  core: LeaseContext,
  name: string | readonly string[],
  args: RunArguments<Options, Body>,
  run: (options: Options, body: Body, call: RunCall) => Promise<T>,
): Promise<T> {
  const refused = rejectExtra(args, 2);
  if (refused !== undefined) return refused;
  const [options = {} as Options, body] = args.length === 1 ? [undefined, ...args] : args;
  let resolve!: (value: T) => void;
  let reject!: (error: unknown) => void;
  const result = new WatchedPromise<T>((...settlers) => void ([resolve, reject] = settlers));
  const call: RunCall = result.use;
  const onError = (error: unknown): void => {
    reject(error);
    if (call.isHandled) return;
    const isQuiet = isRequestedStop(core, options, error);
    if ((call.isFatal && !isQuiet) || worksOnAfterLoss(core, options, error)) return;
    result.ignoreRejection();
    if (isQuiet) return;
    const what = `run() of "${String(name)}" has ended with an error that nothing handles`;
    // Like Node.js, this accepts a handler that is added in the same turn of the event loop.
    core.ports.timers.defer(() => call.isHandled || reportError(core.ports, what, error));
  };
  weakly(() => core.background(run(options, body, call).then(resolve, onError)));
  return result;
}

/**
 * Whether the error says that the body still runs long after its grant was lost. Only the end of
 * the process stops that work. A program that is stopping ends by itself, and a body that has
 * exceeded `maxHoldMs` is only slow.
 */
function worksOnAfterLoss(
  core: LeaseContext,
  options: Signals | undefined,
  error: unknown,
): boolean {
  if (!isStuck(error) || core.shutdown.isRequested || options?.signal?.aborted) return false;
  const { cause } = error as Error;
  const reason = cause instanceof LeadershipLostError ? cause.reason : undefined;
  return isInvoluntary(reason) && reason !== 'held-too-long';
}

/** Whether the error says only that the program closed the client or aborted the call. */
function isRequestedStop(
  core: LeaseContext,
  options: Signals | undefined,
  error: unknown,
): boolean {
  const isClosed =
    error instanceof LeadershipLostError
      ? error.reason === 'closed'
      : error instanceof RaftdError && error.code === 'CLIENT_CLOSED';
  if (isClosed) return core.shutdown.isRequested;
  const causes = [error, (error as Error | undefined)?.cause];
  return [options?.signal, options?.waitSignal].some(
    (it) => it?.aborted && causes.includes(it.reason),
  );
}
