// npm test, and with --full --long npm run test:full: runs the projects of test/projects.ts and
// checks their branch coverage. Other arguments go to vitest: -u rewrites golden traces, and a
// path selects files from any project. --sim-coverage checks the coverage of the simulator's tests.
// The last line is always `N passed, N failed`.

import { spawn } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { getPriority, setPriority, tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Counts } from './test/counts.js';
import { COUNTS_VARIABLE, describeCounts, readCounts } from './test/counts.js';
import {
  BRANCHES_VARIABLE,
  SIM_BRANCHES,
  SOAK_TAGS,
  SUITES,
  type TestRun,
} from './test/projects.js';

type Settings = Omit<TestRun, 'projects'>;

const root = fileURLToPath(new URL('../..', import.meta.url));
const directory = mkdtempSync(join(tmpdir(), 'raftd-test-'));
const counts: Counts[] = [];
const times: string[] = [];
/** Printed at the end, so that it does not mix with the output of other runs. */
const backgroundOutput: string[] = [];

const suites = (['full', 'long'] as const).filter((name) => process.argv.includes(`--${name}`));
const args = process.argv.slice(2).filter((arg) => arg !== '--full' && arg !== '--long');
const everything = args.every((arg) => arg === '-u' || arg === '--update');
if (args.includes('--sim-coverage')) {
  // The required percentages apply to the tests' own seeds.
  delete process.env['RAFTD_SEED'];
  await runTests('sim', ['sim/test/', '--project=!checkers'], { branches: SIM_BRANCHES });
} else if (everything) {
  const runs = suites.length === 0 ? SUITES.quick : suites.flatMap((name) => SUITES[name]);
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
  const untagged = Object.keys(SOAK_TAGS).map((tag) => `--tags-filter=!${tag}`);
  return runTests(run.projects.join('+'), [...args, ...selection, ...untagged], run);
}

async function runTests(name: string, selection: string[], settings: Settings): Promise<void> {
  const started = performance.now();
  counts.push(await runVitest(name, selection, settings));
  times.push(`${name} ${Math.round((performance.now() - started) / 1_000)} s`);
}

async function runVitest(name: string, vitestArgs: string[], settings: Settings): Promise<Counts> {
  const { workers, backgroundNice, branches } = settings;
  const countsFile = join(directory, `${name}.json`);
  const vitest = join(root, 'node_modules', 'vitest', 'vitest.mjs');
  const output = isBackground(settings) ? 'pipe' : 'inherit';
  const child = spawn(process.execPath, [vitest, 'run', ...vitestArgs], {
    cwd: root,
    stdio: ['ignore', output, output],
    env: {
      ...(workers !== undefined && { VITEST_MAX_WORKERS: String(workers) }),
      ...process.env,
      // Test files share what they build here.
      RAFTD_TEST_DIRECTORY: directory,
      [COUNTS_VARIABLE]: countsFile,
      [BRANCHES_VARIABLE]: JSON.stringify(branches ?? {}),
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
  if (code === 0 || run.failed > 0) return run;
  // The run failed for another reason, such as too little coverage.
  return { ...run, failed: 1, failures: [`${name}: exited with code ${code}; see its output`] };
}
