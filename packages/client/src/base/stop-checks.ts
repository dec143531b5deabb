// Counts how often the body of a leadership could have learned that it must stop. A job that has
// never had that chance cannot have ended early because of a stop.

import { enclosingScopes, shared } from './scopes.js';

/** The number of checks that were made inside the body of this leadership, at any depth. */
export function stopChecksOf(holder: object): { count: number } {
  return shared(holder, 'raftd.stop-checks', () => ({ count: 0 }));
}

/** Counts a check for each body around the caller. */
export function noteStopCheck(): void {
  for (const { holder } of enclosingScopes()) stopChecksOf(holder).count += 1;
}

/** Counts each use of a signal of the program, which a body can reach without its arguments. */
export function noteChecksOf(signal: AbortSignal): void {
  for (const member of ['aborted', 'throwIfAborted', 'addEventListener']) {
    if (Object.hasOwn(signal, member)) continue;
    const get = (): unknown => {
      noteStopCheck();
      return Reflect.get(Object.getPrototypeOf(signal) as object, member, signal);
    };
    const set = (value: unknown): boolean =>
      Reflect.defineProperty(signal, member, { value, writable: true });
    Reflect.defineProperty(signal, member, { get, set, configurable: true });
  }
}
