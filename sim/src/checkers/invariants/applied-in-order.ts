import type { Invariant } from './invariant.js';
import { InvariantBroken } from './invariant.js';

/**
 * S5: each process applies only committed entries, once and in order. A snapshot replaces the
 * entries that it covers and never moves the state back.
 */
export function appliedInOrder(): Invariant {
  const applied = new Map<string, number>();
  return {
    id: 'S5',
    onCrashed: ({ node }) => {
      applied.delete(node);
    },
    onRestored: ({ node, snapshot }) => {
      const previous = applied.get(node) ?? 0;
      if (snapshot.index < previous) {
        throw new InvariantBroken(
          'S5',
          `${node} applied ${previous}, then restored a snapshot at ${snapshot.index}`,
        );
      }
      applied.set(node, snapshot.index);
    },
    onApplied: ({ node, entry }, cluster) => {
      const previous = applied.get(node) ?? 0;
      if (entry.index !== previous + 1) {
        throw new InvariantBroken('S5', `${node} applied ${entry.index} after ${previous}`);
      }
      const commitIndex = cluster.node(node).view?.commitIndex ?? 0;
      if (entry.index > commitIndex) {
        throw new InvariantBroken(
          'S5',
          `${node} applied ${entry.index}, but its commit index is ${commitIndex}`,
        );
      }
      applied.set(node, entry.index);
    },
  };
}
