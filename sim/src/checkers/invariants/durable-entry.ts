import type { LogIndex } from '@raftd/raft';
import type { DiskProbe } from '../../kernel/cluster-probe.js';
import type { History } from './invariant.js';

/**
 * The term of what a disk has at an index; what its snapshot stands for was committed, and has the
 * term that it was committed with. Undefined: it has nothing there.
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
