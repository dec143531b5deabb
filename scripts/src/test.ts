// npm test, and with --full npm run test:full: runs the projects of test/projects.ts and checks
// their branch coverage. Other arguments go to vitest: -u rewrites golden traces, and a path
// selects files from any project. --sim-coverage checks the coverage of the simulator's tests.
// The last line is always `N passed, N failed`.

import { spawn } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { getPriority, setPriority, tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { FileCoverage } from './test/branches.js';
import { branchPercentage, describeBranches, reportBranches } from './test/branches.js';
import type { Counts } from './test/counts.js';
import { COUNTS_VARIABLE, describeCounts, readCounts } from './test/counts.js';
import { type Percentages, SIM_BRANCHES, SUITES, type TestRun } from './test/projects.js';

type Settings = Omit<TestRun, 'projects'>;

const MISSED_SHOWN = 30;

/** Insufficient coverage of a package counts as a failed test. */
function failure(reason: string): Counts {
  return { passed: 0, failed: 1, failures: [reason] };
}

const root = fileURLToPath(new URL('../..', import.meta.url));
const directory = mkdtempSync(join(tmpdir(), 'raftd-test-'));
const counts: Counts[] = [];
const times: string[] = [];
/** Printed at the end, so that it does not mix with the output of other runs. */
const backgroundOutput: string[] = [];

const suite = process.argv.includes('--full') ? 'full' : 'quick';
const args = process.argv.slice(2).filter((arg) => arg !== '--full');
const everything = args.every((arg) => arg === '-u' || arg === '--update');
if (args.includes('--sim-coverage')) {
  // The required percentages apply to the tests' own seeds.
  delete process.env['RAFTD_SEED'];
  await runTests('sim', ['sim/test/'], { branches: SIM_BRANCHES });
} else if (everything) {
  const runs = SUITES[suite];
  const background = runs.filter(isBackground).map(runProjects);
  for (const run of runs) if (!isBackground(run)) await runProjects(run);
  await Promise.all(background);
} else {
  await runTests('selected', args, {});
}
rmSync(directory, { recursive: true, force: true });
process.exitCode = counts.some((run) => run.failed > 0) ? 1 : 0;
process.stdout.write(`${backgroundOutput.join('')}\ntime: ${times.join(', ')}\n`);
process.stdout.write(`${describeCounts(counts)}\n`);

function isBackground({ backgroundNice }: Settings): boolean {
  return backgroundNice !== undefined;
}

function runProjects(run: TestRun): Promise<void> {
  const selection = run.projects.map((name) => `--project=${name}`);
  return runTests(run.projects.join('+'), [...args, ...selection], run);
}

async function runTests(name: string, selection: string[], settings: Settings): Promise<void> {
  const { branches } = settings;
  const reports = join(directory, `coverage-${name}`);
  const coverage = [
    '--coverage.enabled',
    '--coverage.reporter=json',
    `--coverage.reportsDirectory=${reports}`,
  ];
  const started = performance.now();
  counts.push(await runVitest(name, branches ? [...selection, ...coverage] : selection, settings));
  times.push(`${name} ${Math.round((performance.now() - started) / 1_000)} s`);
  if (branches) checkBranches(name, branches, join(reports, 'coverage-final.json'));
}

async function runVitest(name: string, vitestArgs: string[], settings: Settings): Promise<Counts> {
  const { workers, backgroundNice } = settings;
  const countsFile = join(directory, `${name}.json`);
  const vitest = join(root, 'node_modules', 'vitest', 'vitest.mjs');
  const output = isBackground(settings) ? 'pipe' : 'inherit';
  const child = spawn(process.execPath, [vitest, 'run', ...vitestArgs], {
    cwd: root,
    stdio: ['ignore', output, output],
    env: {
      ...(workers !== undefined && { VITEST_MAX_WORKERS: String(workers) }),
      ...process.env,
      [COUNTS_VARIABLE]: countsFile,
    },
  });
  if (backgroundNice && child.pid) setPriority(child.pid, Math.max(getPriority(), backgroundNice));
  for (const stream of [child.stdout, child.stderr]) {
    stream?.setEncoding('utf8').on('data', (text: string) => backgroundOutput.push(text));
  }
  const code = await new Promise<number | null>((resolve, reject) => {
    child.on('error', reject);
    child.on('close', resolve);
  });
  const run = readCounts(countsFile);
  // If the run failed for another reason, the summary must still report a failure.
  const isTold = code === 0 || run.failed > 0;
  return isTold ? run : { ...failure(`${name}: exited with code ${code}`), passed: run.passed };
}

function checkBranches(project: string, branches: Percentages, file: string): void {
  if (!existsSync(file)) {
    process.stdout.write('\nbranches covered: not measured, since tests failed\n');
    if (counts.at(-1)?.failed === 0) counts.push(failure(`${project}: no branches measured`));
    return;
  }
  const files = Object.values(
    JSON.parse(readFileSync(file, 'utf8')) as Record<string, FileCoverage>,
  );
  for (const [name, required] of Object.entries(branches)) {
    const report = reportBranches(name, files, (path) => readFileSync(path, 'utf8'));
    const is = describeBranches(report);
    process.stdout.write(`\nbranches covered by ${project} alone: ${is}; required ${required} %\n`);
    if (branchPercentage(report) >= required) continue;
    counts.push(failure(`branches of ${name} covered by ${project} alone: ${is}`));
    if (report.missed.length === 0) continue;
    process.stdout.write(`${name} is below the required coverage; uncovered branches include:\n`);
    for (const place of report.missed.slice(0, MISSED_SHOWN)) process.stdout.write(`  ${place}\n`);
  }
}
