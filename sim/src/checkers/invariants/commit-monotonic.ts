import type { Invariant } from './invariant.js';
import { InvariantBroken } from './invariant.js';

/**
 * S4: while a node lives its commit index never falls, over a restart not below its snapshot, and
 * it never passes the last entry.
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
