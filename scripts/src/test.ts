// npm test, and with --full npm run test:full: runs the projects of test/projects.ts and checks
// their branch coverage. Other arguments go to vitest: -u rewrites golden traces, and a path
// selects files from any project. --sim-coverage checks the coverage of the simulator's tests.
// The last line is always `N passed, N failed`.

import { spawn } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { FileCoverage } from './test/branches.js';
import { branchPercentage, describeBranches, reportBranches } from './test/branches.js';
import type { Counts } from './test/counts.js';
import { COUNTS_VARIABLE, describeCounts, readCounts } from './test/counts.js';
import { type Percentages, PROJECTS, SIM_BRANCHES } from './test/projects.js';

const MISSED_SHOWN = 30;

/** Insufficient coverage of a package counts as a failed test. */
function failure(reason: string): Counts {
  return { passed: 0, failed: 1, failures: [reason] };
}

const root = fileURLToPath(new URL('../..', import.meta.url));
const directory = mkdtempSync(join(tmpdir(), 'raftd-test-'));
const counts: Counts[] = [];

const suite = process.argv.includes('--full') ? 'full' : 'quick';
const args = process.argv.slice(2).filter((arg) => arg !== '--full');
const everything = args.every((arg) => arg === '-u' || arg === '--update');
if (args.includes('--sim-coverage')) {
  // The required percentages apply to the tests' own seeds.
  delete process.env['RAFTD_SEED'];
  await runCovered('sim', ['sim/test/'], SIM_BRANCHES);
} else if (everything) {
  for (const { name, branches } of PROJECTS.filter((project) => project.suite === suite)) {
    const selection = [...args, '--project', name];
    if (branches === undefined) await runVitest(name, selection);
    else await runCovered(name, selection, branches);
  }
} else {
  await runVitest('selected', args);
}
rmSync(directory, { recursive: true, force: true });
process.exitCode = counts.some((run) => run.failed > 0) ? 1 : 0;
process.stdout.write(`\n${describeCounts(counts)}\n`);

async function runVitest(name: string, vitestArgs: readonly string[]): Promise<void> {
  const countsFile = join(directory, `${name}.json`);
  const vitest = join(root, 'node_modules', 'vitest', 'vitest.mjs');
  const child = spawn(process.execPath, [vitest, 'run', ...vitestArgs], {
    cwd: root,
    stdio: ['ignore', 'inherit', 'inherit'],
    env: { ...process.env, [COUNTS_VARIABLE]: countsFile },
  });
  const code = await new Promise<number | null>((resolve, reject) => {
    child.on('error', reject);
    child.on('close', resolve);
  });
  const run = readCounts(countsFile);
  // If the run failed for another reason, the summary must still report a failure.
  const isTold = code === 0 || run.failed > 0;
  const untold = failure(`${name}: exited with code ${code}`);
  counts.push(isTold ? run : { ...untold, passed: run.passed });
}

async function runCovered(
  project: string,
  selection: readonly string[],
  branches: Percentages,
): Promise<void> {
  const reports = join(directory, `coverage-${project}`);
  await runVitest(project, [
    ...selection,
    '--coverage.enabled',
    '--coverage.reporter=json',
    `--coverage.reportsDirectory=${reports}`,
  ]);
  checkBranches(project, branches, join(reports, 'coverage-final.json'));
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
