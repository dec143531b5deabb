import type { StormTotals } from './storm-totals.js';
import { CALIBRATION_MS } from './calibration.js';

/**
 * A minimum or maximum for one statistic of a simulation run. A run fails if it violates a gate,
 * for example by injecting too few faults. test/cli/summary.test.ts checks that the soak run uses
 * enough seeds for every gate to apply.
 */
export interface Gate {
  readonly name: string;
  /** The gate applies only to runs with at least this many seeds. */
  readonly fromSeeds: number;
  /** Computes the statistic that `atLeast` and `atMost` limit. */
  readonly measure: (totals: StormTotals) => number;
  readonly unit: string;
  /** Whether the result depends on the machine. Only the benchmark enforces such a gate. */
  readonly isTimed?: boolean;
  readonly atLeast?: number;
  readonly atMost?: number;
}

export interface GateVerdict {
  readonly gate: Gate;
  readonly measured: number;
  /** Whether `measured` is within the gate's limits. */
  readonly holds: boolean;
}

/**
 * The expected speed, measured with 2,000 seeds from 0x73d35d17 on the reference core. A run that
 * is 20% slower fails.
 */
const BASELINE = { timesRealTime: 75, cpuSeconds: 1_586 };
/** The fraction of the baseline speed that a run must reach. */
const SPEED_SHARE = 0.8;

export const GATES: readonly Gate[] = [
  {
    name: 'leader changes',
    fromSeeds: 50,
    measure: (totals) => totals.leaderChanges / totals.clusterHours,
    unit: 'per simulated hour',
    atLeast: 60,
  },
  {
    name: 'faults',
    fromSeeds: 50,
    measure: (totals) => totals.faults / totals.clusterHours,
    unit: 'per simulated hour',
    atLeast: 200,
  },
  {
    name: 'operations',
    fromSeeds: 50,
    measure: (totals) => totals.operations / totals.clusterHours,
    unit: 'per simulated hour',
    atLeast: 50_000,
  },
  {
    name: 'simulated time',
    fromSeeds: 2000,
    measure: (totals) => totals.clusterHours,
    unit: 'cluster-hours',
    atLeast: 30,
  },
  {
    name: 'CPU time',
    isTimed: true,
    fromSeeds: 2000,
    measure: (totals) => (onReferenceCore(totals).cpuSeconds * 2000) / totals.seeds,
    unit: 'CPU seconds of the reference core for 2000 seeds',
    atMost: Math.round(BASELINE.cpuSeconds / SPEED_SHARE),
  },
  {
    name: 'speed',
    isTimed: true,
    // A short run spends half of its time in code that the JIT has not compiled yet.
    fromSeeds: 2000,
    measure: (totals) => onReferenceCore(totals).speed,
    unit: 'times real time on the reference core',
    atLeast: Math.round(SPEED_SHARE * BASELINE.timesRealTime),
  },
];

/** Scales a run's CPU time to the reference core, so that gates do not depend on machine load. */
export function onReferenceCore({ clusterHours, cpuSeconds, calibrationMs }: StormTotals): {
  readonly cpuSeconds: number;
  readonly speed: number;
} {
  const seconds = cpuSeconds * (CALIBRATION_MS / (calibrationMs ?? CALIBRATION_MS));
  return { cpuSeconds: seconds, speed: (clusterHours * 3600) / seconds };
}

/**
 * From this many seeds on, a run fails unless every fault kind and every situation in `SOMETIMES`
 * has occurred.
 */
export const SOMETIMES_FROM_SEEDS = 2000;

/** Measures and evaluates the gates that apply to a run of this size. */
export function evaluateGates(totals: StormTotals): readonly GateVerdict[] {
  return GATES.filter((gate) => totals.seeds >= gate.fromSeeds).map((gate) => {
    const measured = gate.measure(totals);
    const holds = measured >= (gate.atLeast ?? -Infinity) && measured <= (gate.atMost ?? Infinity);
    return { gate, measured, holds };
  });
}

/** Formats a verdict, such as `Leader changes: 41 per simulated hour, expected at least 60.` */
export function describeGate({ gate, measured }: GateVerdict): string {
  const limit =
    gate.atLeast !== undefined ? `at least ${gate.atLeast}` : `at most ${gate.atMost ?? Infinity}`;
  const name = gate.name.charAt(0).toUpperCase() + gate.name.slice(1);
  return `${name}: ${Math.round(measured * 10) / 10} ${gate.unit}, expected ${limit}.`;
}
