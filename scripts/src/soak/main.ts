// npm run soak: long jobs with a new seed. Every selected job runs, even after a failure.

import { spawn } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import { type Counts, describeCounts } from '../test/counts.js';
import { JOBS, type SoakJob } from './jobs.js';

const HELP = `npm run soak -- [JOB...]

Runs the named jobs, or all of them. RAFTD_SEED repeats an earlier run.
Raise a job's count, such as RAFTD_KILLS, to make it longer.

${Object.entries(JOBS)
  .map(([name, job]) => `  ${name.padEnd(19)} ${describe(job)}\n`)
  .join('')}`;

const root = fileURLToPath(new URL('../../..', import.meta.url));
process.exitCode = await soak(
  process.argv.slice(2),
  process.env['RAFTD_SEED'] || `${randomInt(2 ** 31)}`,
);

function describe({ description, environment = {} }: SoakJob): string {
  const variables = Object.entries(environment).map(([name, value]) => ` [${name}=${value}]`);
  return description + variables.join('');
}

async function soak(names: readonly string[], seed: string): Promise<number> {
  if (names.includes('--help') || names.includes('-h')) {
    process.stdout.write(HELP);
    return 0;
  }
  const unknown = names.find((name) => !Object.hasOwn(JOBS, name));
  if (unknown !== undefined) return refuse(`unknown job ${unknown}`);
  if (Number(seed) >>> 0 !== Number(seed)) return refuse('RAFTD_SEED must be from 0 to 4294967295');
  const counts: Counts[] = [];
  for (const [name, job] of Object.entries(JOBS)) {
    if (names.length === 0 || names.includes(name)) counts.push(await run(name, job, seed));
  }
  process.stdout.write(`\n${describeCounts(counts)}\n`);
  return counts.some(({ failed }) => failed > 0) ? 1 : 0;
}

async function run(name: string, { args, environment }: SoakJob, seed: string): Promise<Counts> {
  const command = `RAFTD_SEED=${seed} npm run soak -- ${name}`;
  process.stdout.write(`\n== ${command}\n`);
  const env: NodeJS.ProcessEnv = {
    ...environment,
    ...process.env,
    RAFTD_SEED: seed,
    // test/suites/samples.ts reads this variable. It also makes the test output verbose.
    RAFTD_SOAK: '1',
  };
  const expanded = args.map((arg) => (arg.startsWith('$') ? (env[arg.slice(1)] ?? '') : arg));
  const startedMs = performance.now();
  const report = (state: string): void => {
    const seconds = Math.round((performance.now() - startedMs) / 1_000);
    process.stdout.write(`== ${name}: ${state} after ${seconds} s\n`);
  };
  const timer = setInterval(report, 60_000, 'running');
  const child = spawn(process.execPath, expanded, {
    cwd: root,
    stdio: ['ignore', 'inherit', 'inherit'],
    env,
  });
  const [status, signal] = (await once(child, 'close')) as [number | null, string | null];
  clearInterval(timer);
  report('ended');
  if (status === 0) return { passed: 1, failed: 0, failures: [] };
  return { passed: 0, failed: 1, failures: [`${command}: ${signal ?? `exit code ${status}`}`] };
}

function refuse(reason: string): number {
  process.stderr.write(`${reason}\n\n${HELP}`);
  return 2;
}
