import type { LogIndex } from './types.js';

/** The rounds of heartbeats a leader sends, and the reads that wait for one (§6.4). */
export interface Reads {
  /** The number of the latest heartbeat round. Rounds are numbered from 1 in each term. */
  startedRound: number;
  /** Whether the next `Ready` must send heartbeats to confirm waiting reads. */
  roundDue: boolean;
  /** Unconfirmed reads, oldest first, and therefore sorted by `round`. */
  readonly pending: PendingRead[];
  /**
   * The send times of the latest heartbeat rounds, oldest first. Ends with that of `startedRound`.
   */
  readonly sentMs: number[];
}

export interface PendingRead {
  readonly readId: number;
  /** The commit index when the read was registered. */
  readonly index: LogIndex;
  /**
   * The first heartbeat round that starts after the read was registered. Earlier rounds cannot
   * confirm the read.
   */
  readonly round: number;
}

export function makeReads(): Reads {
  return { startedRound: 0, roundDue: false, pending: [], sentMs: [] };
}

export function forkReads(reads: Reads): Reads {
  return { ...reads, pending: reads.pending.slice(), sentMs: reads.sentMs.slice() };
}
