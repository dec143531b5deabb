// Lets the SQL guards of this process store a new holder's token before that holder reads anything.
// The guards do not import the client, so they register under a global symbol.

import { noteFailure } from '../base/running-attempt.js';

/** A guard and a client can be of different releases, so this key must not change. */
const RAISE_FIRST = Symbol.for('raftd.raise-first');

/**
 * Stores the tokens of a leadership, lock or set of locks in each database that this process has
 * protected for it. Returns undefined if there is no such database.
 */
export function raiseFirst(holder: object): Promise<void> | undefined {
  const raise = Reflect.get(globalThis, RAISE_FIRST) as typeof raiseFirst | undefined;
  return raise?.(holder);
}

/** For a holder that is returned to the caller, who could not release it after a failed raise. */
export async function raised<Holder extends AsyncDisposable>(
  holder: Holder,
  signal: AbortSignal | undefined,
): Promise<Holder> {
  const raising = raiseFirst(holder);
  if (raising === undefined) return holder;
  let onAbort = (): void => undefined;
  try {
    await new Promise((resolve, reject) => {
      raising.then(resolve, reject);
      onAbort = () => reject(signal?.reason);
      signal?.throwIfAborted();
      signal?.addEventListener('abort', onAbort);
    });
    return holder;
  } catch (error) {
    await holder[Symbol.asyncDispose]();
    return noteFailure(error);
  } finally {
    signal?.removeEventListener('abort', onAbort);
  }
}

/** Calls a body after `raiseFirst`, unless its holder has ended meanwhile. */
export function afterRaise<T>(
  holder: { readonly held: boolean; readonly signal: AbortSignal },
  body: () => Promise<T> | T,
): Promise<T> | T {
  const raising = raiseFirst(holder);
  if (raising === undefined) return body();
  return raising.then(() => {
    if (!holder.held) holder.signal.throwIfAborted();
    return body();
  });
}
