// npm test, and with --full npm run test:full: runs projects of vitest.config.ts. --gated also
// checks the branch coverage of npm test. Other arguments go to vitest: -u rewrites golden traces,
// and a path selects files from any project. The last line is always `N passed, N failed`.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { availableParallelism, getPriority, setPriority, tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { type Counts, describeCounts, readCounts, reportArguments } from './test/counts.js';

/** One run of vitest. */
interface Run {
  readonly args: readonly string[];
  /** The number of files at a time. Default: one per core. */
  readonly workers?: number;
  /** If set, this run gets this niceness, and its output is printed after all runs have ended. */
  readonly nice?: number;
}

const projects = (...names: readonly string[]): readonly string[] => [
  ...names.map((name) => `--project=${name}`),
  ...['programs', 'stores', 'libraries'].map((tag) => `--tags-filter=!${tag}`),
];
const QUICK = [...projects('smoke', 'unit', 'isolated', 'mocks'), '--reporter=minimal'];
const SUITES: Readonly<Record<'quick' | 'gated' | 'full', readonly Run[]>> = {
  // One more worker uses the time in which tests wait for real processes.
  quick: [{ args: [...QUICK, '--project=core'], workers: availableParallelism() + 1 }],
  gated: [
    { args: QUICK },
    { args: [...projects('core'), '--mode=core-coverage'], workers: 1, nice: 0 },
  ],
  // Tests of real processes often wait, so the other tests run beside them at a lower priority.
  full: [
    { args: projects('processes'), workers: 3 },
    { args: projects('slow', 'slow-mocks', 'sim'), workers: 1, nice: 5 },
  ],
};

const root = fileURLToPath(new URL('../..', import.meta.url));
const directory = mkdtempSync(join(tmpdir(), 'raftd-test-'));
const laterOutput: string[] = [];

const suite = (['full', 'gated'] as const).find((name) => process.argv.includes(`--${name}`));
const given = process.argv.slice(2).filter((arg) => arg !== `--${suite}`);
const isWhole = given.every((arg) => arg === '-u' || arg === '--update');
const counts = await Promise.all((isWhole ? SUITES[suite ?? 'quick'] : [{ args: [] }]).map(run));
rmSync(directory, { recursive: true, force: true });
process.exitCode = counts.some(({ failed }) => failed > 0) ? 1 : 0;
process.stdout.write(`${laterOutput.join('')}${describeCounts(counts)}\n`);

async function run({ args, workers, nice }: Run, index: number): Promise<Counts> {
  const words = [...given, ...args];
  const has = (pattern: RegExp): boolean => words.some((word) => pattern.test(word));
  const isCovered = has(/^--(coverage|mode=\w+-coverage)/);
  // Ignore RAFTD_SEED, because the coverage thresholds hold only for the tests' default seeds.
  const seed = isCovered && { RAFTD_SEED: undefined };
  const report = join(directory, `${index}.json`);
  if (!isCovered) words.push('--mode=build');
  if (process.env['RAFTD_SOAK']) words.push('--reporter=verbose', '--disableConsoleIntercept');
  if (!has(/^--reporter/)) words.push('--reporter=default');
  words.push(...reportArguments(report));
  const output = nice === undefined ? 'inherit' : 'pipe';
  const child = spawn(process.execPath, ['node_modules/vitest/vitest.mjs', 'run', ...words], {
    cwd: root,
    stdio: ['ignore', output, output],
    env: {
      ...(workers !== undefined && { VITEST_MAX_WORKERS: String(workers) }),
      // Tests start thousands of Node.js processes, which then compile each module only once.
      ...(!isCovered && { NODE_COMPILE_CACHE: join(directory, 'compiled') }),
      ...process.env,
      ...seed,
      // Test files share what they build here.
      RAFTD_TEST_DIRECTORY: directory,
    },
  });
  if (nice && child.pid) setPriority(child.pid, Math.max(getPriority(), nice));
  for (const stream of [child.stdout, child.stderr])
    stream?.setEncoding('utf8').on('data', (text: string) => laterOutput.push(text));
  const [code] = (await once(child, 'close')) as [number | null];
  return readCounts(report, code);
}
