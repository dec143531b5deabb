import type { Entry, LogIndex, NodeId } from '@raftd/raft';
import type { CoreView } from '../../kernel/core-view.js';
import type { Invariant } from './invariant.js';
import { InvariantBroken } from './invariant.js';

/**
 * S6: each node's log is well formed. The snapshot covers all compacted entries, and applied index
 * ≤ commit index ≤ last index. Neither the log nor a disk write skips an index (R-018). The
 * entries' terms and timestamps never decrease, and no entry's term exceeds the node's term.
 */
export function logOrdered(): Invariant {
  /** The last index on disk once all pending writes complete. */
  const ends = new Map<NodeId, number>();
  return {
    id: 'S6',
    onCrashed: ({ node }) => {
      ends.delete(node);
    },
    onStepped: ({ node, after, view, log }) => {
      if (after.appliedIndex > after.commitIndex) {
        throw new InvariantBroken(
          'S6',
          `${node} applied ${after.appliedIndex} but committed only ${after.commitIndex}`,
        );
      }
      const { base, snapshot } = view;
      if (base.index > (snapshot?.index ?? 0)) {
        const held = snapshot?.index ?? 0;
        throw new InvariantBroken(
          'S6',
          `${node} compacted its log to ${base.index}, but its snapshot ends at ${held}`,
        );
      }
      const from = Math.max(log.appendedFrom, base.index + 1);
      let previous: Before | undefined = beforeIn(view, (from - 1) as LogIndex);
      for (let index = from; index <= after.lastIndex; index += 1) {
        const entry = view.entryAt(index as LogIndex);
        if (entry?.index !== index) {
          throw new InvariantBroken('S6', `${node} has ${entry?.index ?? 'nothing'} at ${index}`);
        }
        assertFollows(node, previous, entry);
        previous = entry;
      }
      if ((previous?.term ?? 0) > after.term) {
        throw new InvariantBroken(
          'S6',
          `${node} is in term ${after.term}, but its last entry has term ${previous?.term ?? 0}`,
        );
      }
    },
    onWriteStarted: ({ node, write }, cluster) => {
      const before = ends.get(node) ?? cluster.node(node).disk.lastIndex;
      const kept = Math.min(before, (write.truncateFrom ?? Number.POSITIVE_INFINITY) - 1);
      const last = Math.max(kept, write.start?.base.index ?? 0);
      const [first] = write.entries;
      if (first !== undefined && first.index !== last + 1) {
        throw new InvariantBroken(
          'S6',
          `${node} writes ${first.index} but its last index is ${last}`,
        );
      }
      const end = last + write.entries.length;
      ends.set(node, end);
      if (end === write.lastIndex) return;
      const claim = `says that its log ends at ${write.lastIndex}`;
      throw new InvariantBroken('S6', `${node} ${claim}, but the written entries end at ${end}`);
    },
  };
}

/** The previous entry. Only the term is known if it was compacted. */
type Before = Pick<Entry, 'term'> & Partial<Pick<Entry, 'clusterTimeMs'>>;

function beforeIn(view: CoreView, index: LogIndex): Before | undefined {
  const { base, snapshot } = view;
  if (index !== base.index) return view.entryAt(index);
  return index === snapshot?.index ? snapshot : base;
}

function assertFollows(node: string, previous: Before | undefined, entry: Entry): void {
  if (previous === undefined) return;
  if (entry.term < previous.term) {
    throw new InvariantBroken(
      'S6',
      `terms of ${node} decrease from ${previous.term} to ${entry.term} at ${entry.index}`,
    );
  }
  if (entry.clusterTimeMs < (previous.clusterTimeMs ?? 0)) {
    throw new InvariantBroken('S6', `cluster time of ${node} decreases at index ${entry.index}`);
  }
}
