// npm test, and with --full npm run test:full: runs the projects of test/projects.ts. --gated also
// checks the branch coverage of npm test, and --sim-coverage that of the simulator's tests. Other
// arguments go to vitest: -u rewrites golden traces, and a path selects files from any project.
// The last line is always `N passed, N failed`.

import { spawn } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { getPriority, setPriority, tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { COUNTS_VARIABLE, describeCounts, readResults, type Results } from './test/counts.js';
import {
  BRANCHES_VARIABLE,
  BUILT_VARIABLE,
  OUTPUT_VARIABLE,
  SIM_BRANCHES,
  SOAK_TAGS,
  SUITES,
  type TestRun,
} from './test/projects.js';
import { describeTimes, slowestFirst } from './test/times.js';

type Settings = Omit<TestRun, 'projects'>;

const root = fileURLToPath(new URL('../..', import.meta.url));
const directory = mkdtempSync(join(tmpdir(), 'raftd-test-'));
const results: Results[] = [];
const times: string[] = [];
/** Printed at the end, so that it does not mix with the output of other runs. */
const backgroundOutput: string[] = [];

const suite = (['full', 'gated'] as const).find((name) => process.argv.includes(`--${name}`));
const args = process.argv.slice(2).filter((arg) => arg !== `--${suite}`);
const everything = args.every((arg) => arg === '-u' || arg === '--update');
if (args.includes('--sim-coverage')) {
  // The required percentages apply to the tests' own seeds.
  delete process.env['RAFTD_SEED'];
  await runTests('sim', ['sim/test/', '--project=!checkers'], { branches: SIM_BRANCHES });
} else if (everything) {
  const runs = SUITES[suite ?? 'quick'];
  const background = runs.filter(isBackground).map(runProjects);
  for (const run of runs) if (!isBackground(run)) await runProjects(run);
  await Promise.all(background);
  recordTimes();
} else {
  await runTests('selected', args, {});
}
rmSync(directory, { recursive: true, force: true });
process.exitCode = results.some((run) => run.failed > 0) ? 1 : 0;
process.stdout.write(`${backgroundOutput.join('')}${describeTimes(results)}`);
process.stdout.write(`time: ${times.join(', ')}\n`);
process.stdout.write(`${describeCounts(results)}\n`);

function recordTimes(): void {
  const folder = join(root, 'node_modules', '.raftd');
  const lines = slowestFirst(results).map(({ file, ms }) => `${ms}\t${file}\n`);
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, `times-${suite ?? 'quick'}.tsv`), lines.join(''));
}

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
  results.push(await runVitest(name, selection, settings));
  times.push(`${name} ${Math.round((performance.now() - started) / 1_000)} s`);
}

async function runVitest(name: string, vitestArgs: string[], settings: Settings): Promise<Results> {
  const { workers, backgroundNice, branches, isQuiet } = settings;
  const isCovered = branches !== undefined || vitestArgs.some((it) => it.startsWith('--coverage'));
  const countsFile = join(directory, `${name}.json`);
  const vitest = join(root, 'node_modules', 'vitest', 'vitest.mjs');
  const output = isBackground(settings) ? 'pipe' : 'inherit';
  const child = spawn(process.execPath, [vitest, 'run', ...vitestArgs], {
    cwd: root,
    stdio: ['ignore', output, output],
    env: {
      ...(workers !== undefined && { VITEST_MAX_WORKERS: String(workers) }),
      ...(isQuiet === true && { [OUTPUT_VARIABLE]: 'quiet' }),
      // Tests start thousands of Node.js processes, which then compile each module only once.
      ...(!isCovered && { [BUILT_VARIABLE]: '1', NODE_COMPILE_CACHE: join(directory, 'compiled') }),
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
  const run = readResults(countsFile);
  if (code === 0 || run.failed > 0) return run;
  // The run failed for another reason, such as too little coverage.
  return { ...run, failed: 1, failures: [`${name}: exited with code ${code}; see its output`] };
}
