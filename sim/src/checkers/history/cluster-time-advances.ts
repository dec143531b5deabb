import { CLOCK_RATE_BOUND } from '../../kernel/clock-rate-bound.js';
import type { StormChecker } from './checker.js';
import type { HistoryContext } from './context.js';
import { nothingLeft } from './checker.js';
import { leaderAppends } from './leader-appends.js';
import { at } from './sentence.js';

/**
 * The tolerance when comparing elapsed times. It covers the rounding of timestamps to whole
 * milliseconds, and floating-point error.
 */
const ROUNDING_MS = 1.001;

/**
 * Cluster time skips stalls of over 200 ms. A leader that proposes more often than this has not
 * stalled, whatever its clock rate.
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
    const between = `between proposals of ${next.node} at ${at(first.atMs)} and ${at(next.atMs)}`;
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
    finish: nothingLeft,
  };
}
