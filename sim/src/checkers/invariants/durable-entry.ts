import type { LogIndex } from '@raftd/raft';
import type { DiskProbe } from '../../kernel/cluster-probe.js';
import type { History } from './invariant.js';

/**
 * Returns the term on disk at an index, or undefined. An index covered by the snapshot has its
 * committed term.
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
