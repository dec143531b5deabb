import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { describeFailure } from '../../src/cli/failure-report.js';
import {
  GATES,
  evaluateGates,
  onReferenceCore,
  SOMETIMES_FROM_SEEDS,
} from '../../src/cli/gates.js';
import { PLAIN } from '../../src/cli/terminal.js';
import {
  abortedSeedReport,
  type SeedReport,
  StormTally,
  type StormTotals,
} from '../../src/cli/storm-totals.js';
import { stormDocument } from '../../src/cli/storm-document.js';
import { unmetRequirements, describeTotals } from '../../src/cli/summary.js';
import { runCalibration, measureCalibration, CALIBRATION_MS } from '../../src/cli/calibration.js';
import { FAULT_KINDS } from '../../src/harnesses/storm/plan.js';
import { SOMETIMES } from '../../src/harnesses/storm/sometimes/sometimes.js';
import { CoreEngine, planOf } from '../support/core-engine.js';

const engine = new CoreEngine();
const result = await engine.run(engine.plan(1));

function report(seed: number, changes: Partial<SeedReport> = {}): SeedReport {
  const sizes = { nodeCount: 3, clientCount: 1 + (seed % 8) };
  return { seed, result, failure: undefined, ...sizes, wallMs: seed, ...changes };
}

function totalsOf(seeds: number, cpuSeconds: number): StormTotals {
  const tally = new StormTally();
  for (let seed = 1; seed <= seeds; seed += 1) tally.add(report(seed));
  return tally.totals(cpuSeconds);
}

describe('the summary of a run', () => {
  it('sums the results of all seeds', () => {
    const totals = totalsOf(8, 2);
    expect(totals).toMatchObject({ seeds: 8, operations: 40, leaderChanges: 8, faults: 16 });
    expect(totals.slowestRecovery).toBe(2);
    expect(totals.clientCounts.slice(1)).toEqual([1, 1, 1, 1, 1, 1, 1, 1]);
    expect(totals.slowest.map(({ seed }) => seed)).toEqual([8, 7, 6, 5, 4]);
  });

  it('shows speed, faults, sizes and what must happen sometimes', () => {
    const text = describeTotals(totalsOf(8, 2), PLAIN);
    expect(text).toMatch(/speed +8 +× real time per core/);
    expect(text).toMatch(/crash +16 +3,600 per hour/);
    expect(text).toMatch(/3 nodes +100\.0 % +▇+/);
    expect(text).toMatch(/split vote +0/);
  });

  it('a small run is not measured by gates', () => {
    expect(evaluateGates(totalsOf(8, 2))).toEqual([]);
    expect(unmetRequirements(totalsOf(8, 2))).toEqual([]);
  });

  it('a run that did too little fails with a sentence for each gate', () => {
    const sentences = unmetRequirements(totalsOf(2_000, 4_000), true).join('\n');
    expect(sentences).toContain('Operations: 9000 per simulated hour, expected at least 50000.');
    expect(sentences).toContain('CPU time: 4000 CPU seconds of the reference core for 2000 seeds');
    expect(sentences).toContain(
      'Speed: 1 times real time on the reference core, expected at least',
    );
    expect(sentences).toMatch(/Never happened in 2000 seeds: split vote, .*, the fault wipe[,.]/);
    expect(sentences).not.toContain('the fault crash,');
  });

  it('counts unreported situations as missing, even if every seed crashed', () => {
    const tally = new StormTally();
    for (let seed = 1; seed <= 2_000; seed += 1) {
      tally.add(abortedSeedReport(seed, 'out of memory', 'assertion'));
    }
    const sentences = unmetRequirements(tally.totals(1)).join('\n');
    for (const name of SOMETIMES) expect(sentences).toContain(name);
    for (const kind of FAULT_KINDS) expect(sentences).toContain(`the fault ${kind}`);
  });

  it('only --speed-gates enforces the two timed gates', () => {
    const totals = totalsOf(2_000, 4_000);
    const untimed = unmetRequirements(totals, true).filter(
      (text) => !/^(CPU time|Speed):/.test(text),
    );
    expect(unmetRequirements(totals)).toEqual(untimed);
  });

  it('speed is judged as it would be on the reference core', () => {
    const tally = new StormTally();
    for (const slowdown of [1, 2, 30]) {
      tally.add(report(slowdown, { calibrationMs: slowdown * CALIBRATION_MS }));
    }
    const totals = tally.totals(10);
    expect(totals.calibrationMs).toBe(2 * CALIBRATION_MS);
    expect(onReferenceCore(totals).cpuSeconds).toBe(5);
    expect(onReferenceCore({ ...totals, calibrationMs: undefined }).cpuSeconds).toBe(10);
  });

  it('is available as one JSON document', () => {
    expect(stormDocument(1, totalsOf(8, 2), [])).toMatchObject({
      seeds: 8,
      failures: 0,
      clusterHours: 0.004,
      cpuSeconds: 2,
      leaderChanges: 8,
      faults: 16,
      operations: 40,
    });
  });

  it('a run that broke off counts as a failure of its seed', () => {
    const tally = new StormTally();
    tally.add(abortedSeedReport(5, 'out of memory', 'assertion'));
    expect(tally.totals(1).failed).toMatchObject([{ seed: 5, failure: { checker: 'assertion' } }]);
  });
});

describe('the page of a failure', () => {
  const failure = { checker: 'S10', sentence: 'Term 4 has two leaders.', atMs: 3_210 };
  const many = Array.from({ length: 60 }, (_, at) => [at, { type: 'heal' }] as const);
  const page = describeFailure(
    {
      seed: 0x2a,
      replayArgs: 'replay 0x0000002a',
      bug: undefined,
      failure,
      shrunk: undefined,
      plan: planOf(0x2a, 4_000, many),
      file: 'out/failure-0x0000002a.json',
      heading: ['heading'],
      lastLines: ['the end'],
    },
    PLAIN,
  );

  it('begins with the message, the checker and the exit code', () => {
    expect(page.trimStart().split('\n')[0]).toBe(failure.sentence);
    expect(page).toContain('S10 (correctness, exit code 129)');
  });

  it('gives the command that repeats it, and the one that draws it', () => {
    expect(page).toContain('npm run sim -- replay 0x0000002a\n');
    expect(page).toContain('npm run sim -- replay out/failure-0x0000002a.json --html');
  });

  it('shows forty commands, and how many there are more', () => {
    expect(page.match(/ heal$/gm)).toHaveLength(40);
    expect(page).toContain('… and 20 more');
    expect(page).toContain('the end');
  });
});

describe('the calibration', () => {
  it('is the same work every time', () => {
    expect(runCalibration()).toBe(runCalibration());
  });

  it.runIf(process.platform === 'linux')('costs CPU time that is measured', () => {
    expect(measureCalibration()).toBeGreaterThan(0);
  });
});

it('the soak run has enough seeds for every gate to apply', () => {
  const script = readFileSync(
    new URL('../../../scripts/src/soak/jobs.ts', import.meta.url),
    'utf8',
  );
  const needed = Math.max(SOMETIMES_FROM_SEEDS, ...GATES.map(({ fromSeeds }) => fromSeeds));
  expect(Number(/ storm: .*?RAFTD_STORMS: '(\d+)'/s.exec(script)?.[1])).toBeGreaterThanOrEqual(
    needed,
  );
});
