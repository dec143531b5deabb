import { Rng } from '../../../kernel/random.js';
import { FAULT_KINDS, type FaultKind } from '../fault-kind.js';
import type { StormProfile } from '../profile.js';
import { drawSnapshots, drawTightLimits } from './draw-limits.js';

/** The settings of a simulation plan that the caller can choose. All other settings are random. */
export interface PlanOptions {
  /** The duration of the fault phase. Default: random, from 20 to 48 s. */
  readonly stormMs?: number | undefined;
  /** The fault kinds to enable. Default: a random subset. */
  readonly faults?: readonly FaultKind[] | undefined;
  /** Fault kinds to exclude. Other random choices are not affected. */
  readonly without?: readonly FaultKind[] | undefined;
  readonly nodeCount?: number | undefined;
  readonly clientCount?: number | undefined;
}

/**
 * The percentage of seeds that enable each kind. Permanent faults are rare, as they limit a run.
 */
const PRESENCE: Readonly<Record<FaultKind, number>> = {
  drop: 50,
  duplicate: 45,
  reorder: 35,
  delay: 50,
  'one-way-cut': 50,
  partition: 55,
  swizzle: 20,
  crash: 65,
  'crash-all': 25,
  'torn-write': 40,
  'write-failure': 25,
  'corrupt-record': 15,
  'disk-stall': 35,
  'disk-full': 20,
  'freeze-node': 45,
  'freeze-client': 50,
  'clock-rate': 60,
  'clock-jump': 40,
  'client-death': 45,
  'client-cut': 45,
  wipe: 15,
  'altered-part': 30,
  'corrupt-snapshot': 15,
  'member-change': 40,
  rejoin: 25,
  transfer: 35,
  'graceful-stop': 35,
};

/** Weighted cluster sizes. Each occurs in at least 8% of seeds, and three is the most common. */
const SIZES = [
  [8, 1],
  [9, 2],
  [38, 3],
  [11, 4],
  [16, 5],
  [9, 6],
  [9, 7],
] as const;

const SPARES_MAX = 2;

/** The percentage of seeds without faults, which check stability. */
const CALM_PERCENT = 3;

export function drawProfile(seed: number, options: PlanOptions): StormProfile {
  const rng = new Rng(seed, 'profile');
  const nodeCount = options.nodeCount ?? rng.weighted(SIZES);
  const clientCount = options.clientCount ?? rng.whole(1, 8);
  const stormMs = Math.round(options.stormMs ?? rng.between(20_000, 48_000));
  const faults = drawFaults(seed, options);
  const has = (kind: FaultKind): boolean => faults.includes(kind);
  const electionTimeoutMs = rng.weighted([
    [1, 300],
    [3, 600],
    [4, 1_000],
    [2, 1_500],
  ] as const);
  const skews = (theme: string, count: number): readonly number[] =>
    has('clock-rate') ? drawSkews(new Rng(seed, theme), count) : Array<number>(count).fill(0);
  const balancer = new Rng(seed, 'balancer');
  const spareCount = has('member-change') ? new Rng(seed, 'spares').whole(0, SPARES_MAX) : 0;
  return {
    nodeCount,
    ...(spareCount > 0 && { spareCount }),
    clientCount,
    ...(balancer.percent(25) && { balancedCount: balancer.whole(1, clientCount) }),
    stormMs,
    faults,
    heartbeatMs: Math.round(electionTimeoutMs / rng.pick([5, 5, 6])),
    electionTimeoutMs,
    reads: rng.percent(50) ? 'lease' : 'quorum',
    latencyMs: rng.pick([
      [0.1, 1],
      [0.5, 3],
      [1, 10],
      [5, 25],
    ] as const),
    slowPercent: has('delay') ? rng.pick([0.5, 2, 5]) : 0,
    slowMs: rng.pick([50, 300, 2_000]),
    lossPercent: has('drop') ? rng.pick([0.3, 1, 3, 8]) : 0,
    duplicatePercent: has('duplicate') ? rng.pick([0.5, 2, 6]) : 0,
    writeMs: rng.pick([
      [0.1, 1],
      [0.5, 5],
      [2, 20],
    ] as const),
    turnMs: rng.pick([
      [0, 0],
      [0, 0],
      [0, 0.5],
      [0, 4],
    ] as const),
    nodeSkews: skews('node-skews', nodeCount + spareCount),
    clientSkews: skews('client-skews', clientCount),
    encoded: rng.percent(15),
    equalTimeouts: rng.percent(12),
    windowEventsMax: rng.pick([20, 200, 100_000]),
    pipelinedRequestsMax: rng.pick([2, 10_000, 10_000]),
    snapshots: drawSnapshots(seed),
    ...drawTightLimits(seed),
  };
}

function drawFaults(seed: number, options: PlanOptions): readonly FaultKind[] {
  const rng = new Rng(seed, 'faults');
  const isCalm = rng.percent(CALM_PERCENT);
  const drawn = FAULT_KINDS.filter((kind) => rng.percent(PRESENCE[kind]) && !isCalm);
  const chosen = options.faults ?? drawn;
  return chosen.filter((kind) => options.without?.includes(kind) !== true);
}

/** Draws clock skews, usually within the drift bound or at its limits, but sometimes far beyond. */
function drawSkews(rng: Rng, count: number): readonly number[] {
  const isWild = rng.percent(15);
  return Array.from({ length: count }, () => {
    if (isWild && rng.percent(60)) return rng.pick([-20, 20, rng.between(-20, 20)]);
    return rng.pick([-1, 1, 0, rng.between(-1, 1)]);
  });
}
