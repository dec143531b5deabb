import type { LogIndex } from './types.js';

/** The rounds of heartbeats a leader sends, and the reads that wait for one (§6.4). */
export interface Reads {
  /** Number of the latest round started; from 1 in each term. */
  startedRound: number;
  /** Reads are waiting, so the next `Ready` must start a round. */
  roundDue: boolean;
  /** In order of registration, so their rounds never decrease. */
  readonly pending: PendingRead[];
  /** The send times of the latest heartbeat rounds, oldest first. The last is `startedRound`. */
  readonly sentMs: number[];
}

export interface PendingRead {
  readonly readId: number;
  /** The commit index when it was registered. */
  readonly index: LogIndex;
  /**
   * The first round that starts after registration. Earlier rounds cannot confirm the read.
   */
  readonly round: number;
}

export function makeReads(): Reads {
  return { startedRound: 0, roundDue: false, pending: [], sentMs: [] };
}

export function forkReads(reads: Reads): Reads {
  return { ...reads, pending: reads.pending.slice(), sentMs: reads.sentMs.slice() };
}
