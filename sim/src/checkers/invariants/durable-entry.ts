import type { LogIndex } from '@raftd/raft';
import type { DiskProbe } from '../../kernel/cluster-probe.js';
import type { History } from './invariant.js';

/**
 * Returns the term of the entry on disk at `index`, or undefined if there is none. If the entry was
 * compacted into the snapshot, returns the term of the committed entry at that index.
 */
export function durableTermAt(
  disk: DiskProbe,
  index: LogIndex,
  { committed }: History,
): number | undefined {
  const { start } = disk;
  if (start === undefined || index > start.base.index) return disk.entryAt(index)?.term;
  return index === start.base.index ? start.base.term : committed[index - 1]?.term;
}
