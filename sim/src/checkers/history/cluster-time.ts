import type { Entry } from '@raftd/raft';
import type { StormEvent } from '../../harnesses/storm/events.js';
import { CLOCK_RATE_BOUND } from '../../kernel/clock.js';
import type { HistoryContext } from './canonical-log.js';
import { formatTime, type CanonicalEntry, type StormChecker } from './checker.js';
import { isSameBytes } from './same-content.js';

/** Returns the entries that a leader appended in its own term during this step. */
function leaderAppends(event: StormEvent): readonly Entry[] {
  if (event.type !== 'stepped' || event.after.role !== 'leader') return [];
  const { view, after, log } = event;
  if (log.appendedFrom > after.lastIndex) return [];
  const entries: Entry[] = [];
  for (let index = log.appendedFrom as number; index <= after.lastIndex; index += 1) {
    const entry = view.entryAt(index as typeof after.lastIndex);
    if (entry?.term === after.term) entries.push(entry);
  }
  return entries;
}

/**
 * The tolerance when comparing elapsed times. It covers the rounding of timestamps to whole
 * milliseconds, and floating-point error.
 */
const ROUNDING_MS = 1.001;

/**
 * Cluster time skips stalls of over 200 ms. A leader that proposes at intervals of at most this
 * length has not stalled, whatever its clock rate.
 */
const STEADY_MS = 150;

interface Proposed {
  readonly node: string;
  readonly term: number;
  readonly stampMs: number;
  readonly atMs: number;
}

/**
 * L7: cluster time must advance, or leases would never expire. Under a leader that proposes
 * steadily, it runs at least as fast as the slowest clock. Leader changes and stalls may lose time.
 */
export function clusterTimeAdvances({ profile, probe, broken }: HistoryContext): StormChecker {
  const slowest = 1 + CLOCK_RATE_BOUND * Math.min(0, ...profile.nodeSkews);
  let first: Proposed | undefined;
  let last: Proposed | undefined;

  const onProposed = (next: Proposed): void => {
    const isSteady =
      last?.node === next.node && last.term === next.term && next.atMs - last.atMs <= STEADY_MS;
    last = next;
    if (!isSteady || first === undefined) {
      first = next;
      return;
    }
    const passedMs = next.atMs - first.atMs;
    const gainedMs = next.stampMs - first.stampMs;
    if (gainedMs >= slowest * passedMs - ROUNDING_MS) return;
    const between =
      `between proposals of ${next.node} at ` +
      `${formatTime(first.atMs)} and ${formatTime(next.atMs)}`;
    const gained = `cluster time advanced only ${gainedMs} ms`;
    broken('L7', `${between}, with no stall, ${gained} in ${passedMs.toFixed(1)} ms`);
  };

  return {
    ids: ['L7'],
    wants: ['stepped'],
    observe: (event) => {
      if (event.type !== 'stepped') return;
      const { node } = event;
      for (const { kind, term, clusterTimeMs: stampMs } of leaderAppends(event)) {
        // Entries that Raft appends itself reuse the previous timestamp.
        if (kind === 'command') onProposed({ node, term, stampMs, atMs: probe.trueMs });
      }
    },
  };
}

interface Append {
  readonly entry: Entry;
  readonly atMs: number;
}

/** Whether the state machine sees no difference. It gets only a command's payload. */
function appliesAs({ kind, clusterTimeMs, payload }: Entry, applied: CanonicalEntry): boolean {
  const given = kind === 'command' ? payload : new Uint8Array();
  return clusterTimeMs === applied.stampMs && isSameBytes(given, applied.payload);
}

/**
 * L7 in true time: cluster time never runs faster than the fastest node's clock. A lease therefore
 * lasts at least ttl / (1 + ρ) from its last renewal, and its holder stops earlier.
 * For any two entries, the timestamps differ by at most rate · (true time between the proposals).
 * With φ = timestamp − rate · time, it is enough to compare each entry with the lowest φ so far.
 */
export function clusterTimeNotTooFast(context: HistoryContext): StormChecker {
  const { profile, probe, broken } = context;
  const rate = 1 + CLOCK_RATE_BOUND * Math.max(0, ...profile.nodeSkews);
  /** Entries that leaders have appended and no node has applied yet, by index. */
  const appended = new Map<number, Append[]>();
  let lowest: { readonly phi: number; readonly index: number; readonly atMs: number } | undefined;
  let appliedIndex = 0;

  const onProposed = (entry: Entry): void => {
    const { index } = entry;
    if (index <= appliedIndex) return;
    const append = { entry, atMs: probe.trueMs };
    const others = appended.get(index);
    if (others === undefined) appended.set(index, [append]);
    else others.push(append);
  };

  const checkStamp = (entry: CanonicalEntry, proposedAtMs: number): void => {
    const phi = entry.stampMs - rate * proposedAtMs;
    if (lowest !== undefined && phi > lowest.phi + ROUNDING_MS) {
      const aheadMs = (phi - lowest.phi).toFixed(1);
      const between = `between entries ${lowest.index} (proposed ${formatTime(lowest.atMs)})`;
      const and = `and ${entry.index} (proposed ${formatTime(proposedAtMs)})`;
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
    onEntry: (entry) => {
      appliedIndex = entry.index;
      const candidates = appended.get(entry.index);
      if (candidates === undefined) return;
      appended.delete(entry.index);
      const [proposed, ...others] = candidates.filter((it) => appliesAs(it.entry, entry));
      // If two leaders proposed identical entries, the wrong one's time could cause a false alarm.
      if (proposed === undefined || others.length > 0) return;
      // A configuration reuses the previous timestamp, while the leader's clock runs on.
      if (proposed.entry.kind !== 'configuration') checkStamp(entry, proposed.atMs);
    },
  };
}
