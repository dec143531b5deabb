import { lastIndex, type RaftState } from '@raftd/raft';
import { RunningClock } from './running-clock.js';

/**
 * How many times as long as its followers a leader must take to store an entry. Between equal
 * disks the factor is up to two, because an entry may first wait for the write in flight.
 */
const SLOWER_BY = 3;

/** A leader runs at every heartbeat, so a gap of this many heartbeats is a pause of the process. */
const PAUSE_HEARTBEATS = 2;

/** Entries that were appended together, and are not on this node's disk yet. */
interface Batch {
  readonly firstIndex: number;
  readonly lastIndex: number;
  readonly appendedAtMs: number;
  committedAtMs: number | undefined;
}

/**
 * Measures how far a leader's disk is behind its followers. A leader applies only what it has
 * stored, so that time delays every renewal. The followers store the same entries, so comparing
 * with them allows for large writes, and for disks that are all slow.
 */
export class DiskLag {
  #batches: Batch[] = [];
  readonly #clock = new RunningClock();

  /**
   * Returns the time since the followers committed what the disk lacks, if it is much slower. The
   * followers' time may include an outage, so it excuses a lag of at most `excusedMaxMs`.
   */
  observe(state: Readonly<RaftState>, nowMs: number, excusedMaxMs: number): number {
    const { role, log, commitIndex, persistence, options } = state;
    const atMs = this.#clock.advance(nowMs, PAUSE_HEARTBEATS * options.heartbeatMs);
    const storedIndex =
      role.type === 'leader' ? persistence.durableIndex : Number.POSITIVE_INFINITY;
    const batches = this.#batches;
    while (batches[0] !== undefined && batches[0].lastIndex <= storedIndex) batches.shift();
    const firstIndex = (batches.at(-1)?.lastIndex ?? storedIndex) + 1;
    if (firstIndex <= lastIndex(log)) {
      batches.push({
        firstIndex,
        lastIndex: lastIndex(log),
        appendedAtMs: atMs,
        committedAtMs: undefined,
      });
    }
    for (const batch of batches) {
      if (batch.firstIndex > commitIndex) break;
      batch.committedAtMs ??= atMs;
    }
    const oldest = batches[0];
    if (oldest?.committedAtMs === undefined) return 0;
    const { appendedAtMs, committedAtMs } = oldest;
    const excusedMs = Math.min((SLOWER_BY - 1) * (committedAtMs - appendedAtMs), excusedMaxMs);
    const lagMs = atMs - committedAtMs;
    return lagMs >= excusedMs ? lagMs : 0;
  }
}
