import type { Entry, HardState, LogStart, LogWrite, Message } from '@raftd/raft';
import { NO_TERM } from '@raftd/raft';
import type { PlantedDriverFault } from './bounds.js';

/** The data that survives a crash. It is immutable, because copies of a node share it. */
export interface DurableDisk {
  readonly hardState: HardState;
  readonly start: LogStart | undefined;
  /** The entries after `start.base`. */
  readonly entries: readonly Entry[];
}

/** A write in flight, and the messages that wait for it. */
export interface PendingWrite {
  readonly write: LogWrite;
  readonly held: readonly Message[];
}

export const EMPTY_DISK: DurableDisk = {
  hardState: { term: NO_TERM, votedFor: undefined, promiseMs: 0 },
  start: undefined,
  entries: [],
};

/** The disk after an atomic write. */
export function landed(disk: DurableDisk, write: LogWrite): DurableDisk {
  const { hardState, truncateFrom, entries } = write;
  const start = write.start ?? disk.start;
  const end = truncateFrom ?? Number.POSITIVE_INFINITY;
  const baseIndex = start?.base.index ?? 0;
  const kept = disk.entries.filter(({ index }) => index > baseIndex && index < end);
  const last = baseIndex + kept.length;
  const [first] = entries;
  if (first !== undefined && first.index !== last + 1) {
    throw new Error(`a write leaves a gap: ${first.index} after ${last}`);
  }
  return { hardState: hardState ?? disk.hardState, start, entries: [...kept, ...entries] };
}

/** The index of the last entry on disk. */
export function lastIndexOf({ start, entries }: DurableDisk): number {
  return (start?.base.index ?? 0) + entries.length;
}

/** The state that a restart loads, after any planted driver fault. */
export function found(disk: DurableDisk, fault: PlantedDriverFault | undefined): DurableDisk {
  if (fault === 'vote-forgotten') {
    return { ...disk, hardState: { ...disk.hardState, votedFor: undefined } };
  }
  return fault === 'tail-forgotten' ? { ...disk, entries: disk.entries.slice(0, -1) } : disk;
}
