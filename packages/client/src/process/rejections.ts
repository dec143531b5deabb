import type { Cancel } from '../base/ports.js';

/** Marks the listeners of the client and the guards, to tell them from those of the program. */
const OWN = Symbol.for('raftd.unhandled');
Object.assign(onRejection, { [OWN]: true });

const takers = new Set<(reason: unknown) => boolean>();

/** An unhandled rejection for which `take` returns true does not end the process. */
export function takeRejections(take: (reason: unknown) => boolean): Cancel {
  takers.add(take);
  // Run first, because a listener from `once` is gone after it has run.
  process.off('unhandledRejection', onRejection).prependListener('unhandledRejection', onRejection);
  return () => {
    takers.delete(take);
    if (takers.size === 0) process.off('unhandledRejection', onRejection);
  };
}

function onRejection(reason: unknown): void {
  if ([...takers].filter((take) => take(reason)).length > 0) return;
  if (!process.listeners('unhandledRejection').every((it) => OWN in it)) return;
  // The program has no listener, so the runtime must handle the rejection as it would have.
  process.off('unhandledRejection', onRejection);
  void Promise.reject(reason);
}
