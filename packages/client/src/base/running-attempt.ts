// Lets the client and the guards report to the attempt of a job that they are called from.

import { AsyncLocalStorage } from 'node:async_hooks';
import { shared } from './scopes.js';

export interface RunningAttempt {
  /** The job has done something from which it could learn that it must stop. */
  noteCheck(): void;
  /** One of the job's locks or guarded writes has failed. */
  noteFailure(error: unknown): void;
  /** Returns the promise that the caller of a guarded write must get. */
  onWrite<T>(writing: Promise<T>): Promise<T>;
}

/** A guard and a client can be of different releases, so this key must not change. */
export const runningAttempt: AsyncLocalStorage<RunningAttempt> = shared(
  globalThis,
  'raftd.attempt',
  () => new AsyncLocalStorage(),
);

/** Reports the error of a call that acquires locks. */
export function noteFailure(error: unknown): never {
  runningAttempt.getStore()?.noteFailure(error);
  throw error;
}

/** Reports the error of a write of keys, which may carry a token in its options. */
export function notingFailure<T>(writing: Promise<T>): Promise<T> {
  return runningAttempt.getStore() ? writing.catch(noteFailure) : writing;
}

/** Reports each use of a signal of the program, which a job can reach without its tick. */
export function noteChecksOf(signal: AbortSignal): void {
  for (const member of ['aborted', 'throwIfAborted', 'addEventListener']) {
    if (Object.hasOwn(signal, member)) continue;
    const get = (): unknown => {
      runningAttempt.getStore()?.noteCheck();
      return Reflect.get(Object.getPrototypeOf(signal) as object, member, signal);
    };
    const set = (value: unknown): boolean =>
      Reflect.defineProperty(signal, member, { value, writable: true });
    Reflect.defineProperty(signal, member, { get, set, configurable: true });
  }
}
