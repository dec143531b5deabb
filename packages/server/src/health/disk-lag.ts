import { lastIndex, type RaftState } from '@raftd/raft';
import { RunningClock } from './running-clock.js';

/**
 * A leader's disk lags if it takes this many times as long as the followers to store an entry.
 * Equal disks can differ by a factor of two, because an entry may wait for the write in flight.
 */
const SLOWER_BY = 3;

/**
 * A leader's loop runs at every heartbeat, so a gap of more than this many heartbeats counts as a
 * pause of the process.
 */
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
 * stored, so this lag delays every renewal. Comparing with the followers, which store the same
 * entries, avoids false alarms from large writes or from disks that are all slow.
 */
export class DiskLag {
  #batches: Batch[] = [];
  readonly #clock = new RunningClock();

  /**
   * Returns how long ago the followers committed the oldest entry that this leader has not stored,
   * if its disk is much slower than theirs, and otherwise 0. Slow followers make a longer lag
   * acceptable, but only up to `excusedMaxMs`, because their time may include an outage.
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
