// What the `run` methods of elections, locks and semaphores share.

import { rejectExtra } from '../arguments/count.js';
import { LeadershipLostError, RaftdError } from '../base/errors.js';
import { runningAttempt } from '../base/running-attempt.js';
import { weakly } from '../base/scopes.js';
import type { LeaseContext } from '../core/contexts.js';

/** The arguments of a `run` method, whose options may be left out. */
export type RunArguments<Options, Body> = [body: Body] | [options: Options | undefined, body: Body];

interface Signals {
  readonly signal?: AbortSignal | undefined;
  readonly waitSignal?: AbortSignal | undefined;
}

/** Starts a `run` method. `close()` waits until its body has ended and its grant is released. */
export function startRun<Options extends Signals, Body, T>(
  core: LeaseContext,
  args: RunArguments<Options, Body>,
  run: (options: Options, body: Body) => Promise<T>,
): Promise<T> {
  const refused = rejectExtra(args, 2);
  if (refused !== undefined) return refused;
  const [options = {} as Options, body] = args.length === 1 ? [undefined, ...args] : args;
  const { promise, resolve, reject } = Promise.withResolvers<T>();
  const onError = (error: unknown): void => {
    // A stop that the program has asked for must not end the process.
    if (isRequestedStop(core, options, error)) promise.catch(() => undefined);
    runningAttempt.getStore()?.noteFailure(error);
    reject(error);
  };
  weakly(() => core.background(run(options, body).then(resolve, onError)));
  return promise;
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
