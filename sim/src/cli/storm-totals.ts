import type { StormFailure, StormResult } from '../harnesses/storm/recorder.js';
import { FAULT_KINDS, type FaultKind } from '../harnesses/storm/plan.js';
import { SOMETIMES } from '../harnesses/storm/sometimes/sometimes.js';

/** The result and statistics of one seed. */
export interface SeedReport {
  readonly seed: number;
  /** Undefined if the run crashed or timed out. */
  readonly result: StormResult | undefined;
  readonly failure: StormFailure | undefined;
  readonly nodeCount: number;
  readonly clientCount: number;
  readonly wallMs: number;
  /** The CPU time of the calibration run before this seed, if there was one. */
  readonly calibrationMs?: number | undefined;
}

/** The report for a seed that crashed or timed out. */
export function abortedSeedReport(
  seed: number,
  reason: string,
  checker: 'assertion' | 'liveness',
): SeedReport {
  const failure: StormFailure = { checker, sentence: `The run was aborted: ${reason}`, atMs: 0 };
  return { seed, result: undefined, failure, nodeCount: 0, clientCount: 0, wallMs: 0 };
}

export interface FailedSeed {
  readonly seed: number;
  readonly failure: StormFailure;
}

interface SlowSeed {
  readonly seed: number;
  readonly wallMs: number;
  readonly events: number;
}

/** Totals over all seeds. All except the timings are deterministic. */
export interface StormTotals {
  readonly seeds: number;
  readonly failed: readonly FailedSeed[];
  readonly simulatedMs: number;
  /** `simulatedMs` in hours. */
  readonly clusterHours: number;
  readonly cpuSeconds: number;
  /** The median CPU time of the calibration workload, if measured. */
  readonly calibrationMs: number | undefined;
  readonly events: number;
  readonly leaderChanges: number;
  readonly operations: number;
  /** The longest time that a repaired quorum had no leader, in election timeouts. */
  readonly slowestRecovery: number;
  readonly faults: number;
  readonly faultsByKind: Readonly<Record<FaultKind, number>>;
  /** How often each situation in `SOMETIMES` occurred, by name. */
  readonly sometimes: Readonly<Record<string, number>>;
  /** Seed counts, indexed by the number of nodes or clients. */
  readonly nodeCounts: readonly number[];
  readonly clientCounts: readonly number[];
  /** The seeds that took the most wall-clock time, slowest first. */
  readonly slowest: readonly SlowSeed[];
}

const SLOWEST_SHOWN = 5;
const MS_PER_HOUR = 3_600_000;

/** Sums the results of a run in seed order. */
export class StormTally {
  seeds = 0;
  simulatedMs = 0;
  readonly failed: FailedSeed[] = [];
  readonly #faults: Record<FaultKind, number> = noFaults();
  /** Starts with every expected situation, so that those that never occur are reported. */
  readonly #sometimes: Record<string, number> = Object.fromEntries(
    SOMETIMES.map((name) => [name, 0]),
  );
  readonly #calibrationsMs: number[] = [];
  readonly #nodeCounts: number[] = [];
  readonly #clientCounts: number[] = [];
  #slowest: SlowSeed[] = [];
  #events = 0;
  #leaderChanges = 0;
  #operations = 0;
  #slowestRecovery = 0;

  add(report: SeedReport): void {
    const { seed, failure, result, nodeCount, clientCount, wallMs } = report;
    this.seeds += 1;
    if (report.calibrationMs !== undefined) this.#calibrationsMs.push(report.calibrationMs);
    if (failure !== undefined) this.failed.push({ seed, failure });
    if (result === undefined) return;
    this.simulatedMs += result.simulatedMs;
    this.#events += result.events;
    this.#leaderChanges += result.leaderChanges;
    this.#operations += result.operations;
    this.#slowestRecovery = Math.max(this.#slowestRecovery, result.recoveryElections ?? 0);
    for (const kind of FAULT_KINDS) this.#faults[kind] += result.faults[kind];
    for (const [name, count] of Object.entries(result.sometimes)) {
      this.#sometimes[name] = (this.#sometimes[name] ?? 0) + count;
    }
    countInto(this.#nodeCounts, nodeCount);
    countInto(this.#clientCounts, clientCount);
    this.#slowest = [...this.#slowest, { seed, wallMs, events: result.events }]
      .sort((left, right) => right.wallMs - left.wallMs)
      .slice(0, SLOWEST_SHOWN);
  }

  totals(cpuSeconds: number): StormTotals {
    return {
      seeds: this.seeds,
      failed: this.failed,
      simulatedMs: this.simulatedMs,
      clusterHours: this.simulatedMs / MS_PER_HOUR,
      cpuSeconds,
      calibrationMs: medianOf(this.#calibrationsMs),
      events: this.#events,
      leaderChanges: this.#leaderChanges,
      operations: this.#operations,
      slowestRecovery: this.#slowestRecovery,
      faults: FAULT_KINDS.reduce((sum, kind) => sum + this.#faults[kind], 0),
      faultsByKind: this.#faults,
      sometimes: this.#sometimes,
      nodeCounts: this.#nodeCounts,
      clientCounts: this.#clientCounts,
      slowest: this.#slowest,
    };
  }
}

function noFaults(): Record<FaultKind, number> {
  const counts: Partial<Record<FaultKind, number>> = {};
  for (const kind of FAULT_KINDS) counts[kind] = 0;
  return counts as Record<FaultKind, number>;
}

function medianOf(values: readonly number[]): number | undefined {
  const sorted = [...values].sort((left, right) => left - right);
  return sorted[sorted.length >> 1];
}

function countInto(counts: number[], size: number): void {
  while (counts.length <= size) counts.push(0);
  counts[size] = (counts[size] ?? 0) + 1;
}
