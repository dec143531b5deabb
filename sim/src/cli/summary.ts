import { FAULT_KINDS } from '../harnesses/storm/plan.js';
import { showSeed } from './flags.js';
import {
  describeGate,
  type GateVerdict,
  evaluateGates,
  onReferenceCore,
  SOMETIMES_FROM_SEEDS,
} from './gates.js';
import { bar, type Colors, showNumber, table } from './terminal.js';
import type { StormTotals } from './storm-totals.js';

const BAR_WIDTH = 24;

/** Formats the totals of a run, which show how much it tested. */
export function describeTotals(totals: StormTotals, paint: Colors): string {
  return [
    ...happened(totals, paint),
    ...faults(totals, paint),
    ...sizes(totals, paint),
    ...sometimes(totals, paint),
    ...slowest(totals, paint),
    ...gates(totals, paint),
    '',
  ].join('\n');
}

/**
 * Returns one sentence for each requirement that the run did not meet. Gates on speed count only if
 * `speedGates` is set.
 */
export function unmetRequirements(totals: StormTotals, speedGates = false): readonly string[] {
  const broken = evaluateGates(totals)
    .filter(({ gate }) => speedGates || gate.isTimed !== true)
    .filter((verdict) => !verdict.holds);
  const never = neverHappened(totals);
  return [
    ...broken.map(describeGate),
    ...(never.length === 0 || totals.seeds < SOMETIMES_FROM_SEEDS
      ? []
      : [`Never happened in ${totals.seeds} seeds: ${never.join(', ')}.`]),
  ];
}

/** The expected situations and fault kinds that never occurred. */
function neverHappened({ sometimes: counts, faultsByKind }: StormTotals): readonly string[] {
  const kinds = FAULT_KINDS.filter((kind) => faultsByKind[kind] === 0);
  return [
    ...Object.keys(counts).filter((name) => counts[name] === 0),
    ...kinds.map((kind) => `the fault ${kind}`),
  ];
}

function happened(totals: StormTotals, paint: Colors): readonly string[] {
  const { clusterHours, cpuSeconds } = totals;
  const rows = [
    ['seeds', totals.seeds, ''],
    ['failed', totals.failed.length, ''],
    ['simulated', clusterHours, 'cluster-hours'],
    ['CPU time', cpuSeconds, 'seconds'],
    ['speed', (clusterHours * 3600) / cpuSeconds, '× real time per core'],
    ['reference speed', onReferenceCore(totals).speed, '× real time on the reference core'],
    ['events', totals.events, `${showNumber(totals.events / cpuSeconds)} per CPU second`],
    ['leader changes', totals.leaderChanges, perHour(totals.leaderChanges, totals)],
    ['operations', totals.operations, perHour(totals.operations, totals)],
    ['slowest recovery', totals.slowestRecovery, 'election timeouts (limit 10)'],
    ['faults', totals.faults, perHour(totals.faults, totals)],
  ];
  return section('what happened', table(rows), paint);
}

function faults(totals: StormTotals, paint: Colors): readonly string[] {
  const rows = FAULT_KINDS.map((kind) => {
    const count = totals.faultsByKind[kind];
    return [kind, count, perHour(count, totals)] as const;
  });
  const lines = table(rows).map((line, at) => (rows[at]?.[1] === 0 ? paint.bad(line) : line));
  return section('faults by kind', lines, paint);
}

function sizes(totals: StormTotals, paint: Colors): readonly string[] {
  const rows = [
    ...histogram('nodes', totals.nodeCounts),
    ...histogram('clients', totals.clientCounts),
  ];
  return section('sizes: share of the seeds', table(rows), paint);
}

function histogram(name: string, counts: readonly number[]): readonly (readonly string[])[] {
  const all = counts.reduce((sum, count) => sum + count, 0);
  return counts.flatMap((count, size) => {
    if (size === 0) return [];
    const share = all === 0 ? 0 : count / all;
    return [
      [`${size} ${name}`, `${(share * 100).toFixed(1).padStart(5)} %`, bar(share, BAR_WIDTH)],
    ];
  });
}

function sometimes(totals: StormTotals, paint: Colors): readonly string[] {
  const rows = Object.entries(totals.sometimes);
  const lines = table(rows).map((line, at) => (rows[at]?.[1] === 0 ? paint.bad(line) : line));
  return section('expected situations', lines, paint);
}

function slowest(totals: StormTotals, paint: Colors): readonly string[] {
  const rows = totals.slowest.map(({ seed, wallMs, events }) => [
    showSeed(seed),
    Math.round(wallMs),
    'ms',
    events,
    'events',
  ]);
  return section('slowest seeds', table(rows), paint);
}

function gates(totals: StormTotals, paint: Colors): readonly string[] {
  const lines = evaluateGates(totals).map((verdict: GateVerdict) => {
    const text = describeGate(verdict);
    if (verdict.holds) return `${paint.good('ok    ')} ${text}`;
    return `${paint.bad(verdict.gate.isTimed === true ? 'slow  ' : 'BROKEN')} ${text}`;
  });
  return lines.length === 0 ? [] : section('gates', lines, paint);
}

function perHour(count: number, { clusterHours }: StormTotals): string {
  return `${showNumber(count / clusterHours)} per hour`;
}

function section(title: string, lines: readonly string[], paint: Colors): readonly string[] {
  return ['', paint.strong(title), ...lines.map((line) => `  ${line}`)];
}
