import type { Invariant } from './invariant.js';
import { InvariantBroken } from './invariant.js';

/**
 * S4: the commit index never decreases in a running node, and never exceeds the last log index.
 * After a restart, it is at least the snapshot's index.
 */
export function commitMonotonic(): Invariant {
  return {
    id: 'S4',
    onStepped: ({ node, before, after, view }) => {
      const floor = before?.commitIndex ?? view.snapshot?.index ?? 0;
      if (after.commitIndex < floor) {
        throw new InvariantBroken(
          'S4',
          `the commit index of ${node} fell from ${floor} to ${after.commitIndex}`,
        );
      }
      if (after.commitIndex > after.lastIndex) {
        throw new InvariantBroken(
          'S4',
          `${node} committed ${after.commitIndex} past its last entry ${after.lastIndex}`,
        );
      }
    },
  };
}
