import type { Entry } from '@raftd/raft';
import { CLOCK_RATE_BOUND } from '../../kernel/clock-rate-bound.js';
import type { EntryReader } from './canonical-log.js';
import type { CanonicalEntry } from './canonical-entry.js';
import type { StormChecker } from './checker.js';
import type { HistoryContext } from './context.js';
import { nothingLeft } from './checker.js';
import { leaderAppends } from './leader-appends.js';
import { isSameBytes } from './same-content.js';
import { at } from './sentence.js';

/** Allows for whole-millisecond timestamps and floating-point error. */
const ROUNDING_MS = 1.001;

interface Append {
  readonly stampMs: number;
  readonly payload: Uint8Array;
  readonly atMs: number;
}

/**
 * L7 in true time: cluster time never runs faster than the fastest node's clock. A lease therefore
 * lasts at least ttl / (1 + ρ) from its last renewal, and its holder stops earlier.
 * For any two entries, the timestamps differ by at most rate · (true time between the proposals).
 * With φ = timestamp − rate · time, it is enough to compare each entry with the lowest φ so far.
 */
export function clusterTimeTrue(context: HistoryContext): StormChecker & EntryReader {
  const { profile, probe, broken } = context;
  const rate = 1 + CLOCK_RATE_BOUND * Math.max(0, ...profile.nodeSkews);
  /** Entries that leaders have appended and no node has applied yet, by index. */
  const appended = new Map<number, Append[]>();
  let lowest: { readonly phi: number; readonly index: number; readonly atMs: number } | undefined;
  let appliedIndex = 0;

  const onProposed = ({ index, clusterTimeMs: stampMs, payload }: Entry): void => {
    if (index <= appliedIndex) return;
    const append = { stampMs, payload, atMs: probe.trueMs };
    const others = appended.get(index);
    if (others === undefined) appended.set(index, [append]);
    else others.push(append);
  };

  const checkStamp = (entry: CanonicalEntry, proposedAtMs: number): void => {
    const phi = entry.stampMs - rate * proposedAtMs;
    if (lowest !== undefined && phi > lowest.phi + ROUNDING_MS) {
      const aheadMs = (phi - lowest.phi).toFixed(1);
      const between = `between entries ${lowest.index} (proposed ${at(lowest.atMs)})`;
      const and = `and ${entry.index} (proposed ${at(proposedAtMs)})`;
      broken('L7', `${between} ${and} cluster time ran ${aheadMs} ms ahead of the fastest clock`);
    }
    if (lowest === undefined || phi < lowest.phi) {
      lowest = { phi, index: entry.index, atMs: proposedAtMs };
    }
  };

  return {
    ids: ['L7'],
    wants: ['stepped'],
    observe: (event) => {
      for (const entry of leaderAppends(event)) onProposed(entry);
    },
    finish: nothingLeft,
    onEntry: (entry) => {
      appliedIndex = entry.index;
      const candidates = appended.get(entry.index);
      if (candidates === undefined) return;
      appended.delete(entry.index);
      const [proposed, ...others] = candidates.filter(
        ({ stampMs, payload }) => stampMs === entry.stampMs && isSameBytes(payload, entry.payload),
      );
      // If two leaders proposed identical entries, the wrong one's time could cause a false alarm.
      if (proposed === undefined || others.length > 0) return;
      checkStamp(entry, proposed.atMs);
    },
  };
}
