import type { Invariant } from './invariant.js';
import { InvariantBroken } from './invariant.js';

/**
 * S9: a node removes an entry only if it is uncommitted and conflicts with the leader's entry or
 * snapshot, or if a new snapshot covers it. The node must truncate its log at the
 * same index on disk as in memory, so that it never rewrites matching entries.
 */
export function truncationJustified(): Invariant {
  /** For each node, the lowest index removed from memory since its last write began. */
  const lowest = new Map<string, number>();
  return {
    id: 'S9',
    onCrashed: ({ node }) => {
      lowest.delete(node);
    },
    onStepped: ({ node, before, after, cause, log }) => {
      if (before === undefined || log.truncatedFrom === undefined) return;
      if (log.truncatedFrom <= before.commitIndex) {
        throw new InvariantBroken(
          'S9',
          `${node} removed ${log.truncatedFrom}, but its commit index is ${before.commitIndex}`,
        );
      }
      if (cause.type === 'install' && log.isReplaced) return;
      if (cause.type !== 'message' || cause.message.type !== 'append-request') {
        throw new InvariantBroken(
          'S9',
          `${node} removed entries on ${cause.type}, which must not truncate the log`,
        );
      }
      if (after.lastIndex < log.truncatedFrom) {
        throw new InvariantBroken('S9', `${node} removed ${log.truncatedFrom} without a conflict`);
      }
      lowest.set(node, Math.min(lowest.get(node) ?? Infinity, log.truncatedFrom));
    },
    onWriteStarted: ({ node, write }) => {
      const from = write.truncateFrom;
      const justified = lowest.get(node);
      lowest.delete(node);
      if (from === undefined || from === justified) return;
      if (write.start !== undefined && from <= write.start.base.index) return;
      throw new InvariantBroken(
        'S9',
        `${node} truncates its stored log from ${from}; expected ${justified ?? 'no truncation'}`,
      );
    },
  };
}
