import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it, onTestFinished } from 'vitest';
import { type PoolOptions, runPool } from '../../src/cli/worker-pool.js';

/** Answers job n with n squared. Early jobs take longest, and jobs 13, 14 and 99 go wrong. */
const WORKER = new URL('./squares-worker.mjs', import.meta.url);

async function squares(jobs: Iterable<number>, limitMs = 60_000, last?: number) {
  const results: number[] = [];
  const options: PoolOptions<number, number> = {
    worker: WORKER,
    cores: 3,
    onLost: (_, { type }) => (type === 'died' ? -1 : -2),
    limitMs,
  };
  for await (const result of runPool(jobs, options)) {
    results.push(result);
    if (result === last) break;
  }
  return results;
}

describe('the worker pool', () => {
  it('gives results in the order of the jobs, whichever thread was faster', async () => {
    const jobs = Array.from({ length: 30 }, (_, at) => at + 20);
    expect(await squares(jobs)).toEqual(jobs.map((job) => job * job));
  });

  it('a thread that throws or exits loses its job and is replaced', async () => {
    expect(await squares([40, 13, 14, 14, 14, 41, 42])).toEqual([1600, -1, -1, -1, -1, 1681, 1764]);
  });

  it('a thread that does not answer is given up after the limit', async () => {
    expect(await squares([99], 50)).toEqual([-2]);
  });

  it('stops when its caller leaves the loop, even if a thread is still busy', async () => {
    expect(await squares([20, 49, 99, 47, 46, 45], 60_000, 2401)).toEqual([400, 2401]);
  });

  it('runs the mutant of `storm --bug` in its threads', () => {
    const out = mkdtempSync(join(tmpdir(), 'raftd-sim-test-'));
    onTestFinished(() => rmSync(out, { recursive: true }));
    const main = fileURLToPath(new URL('../../dist/cli/main.js', import.meta.url));
    const flags = '--bug M01 --seed 1 --seeds 10 --cores 1 --storm-ms 5000 --no-shrink'.split(' ');
    const args = [main, 'storm', ...flags, '--out', out];
    const { status, stdout } = spawnSync(process.execPath, args, { encoding: 'utf8' });
    expect(stdout).toMatch(/checker +S[23] /);
    expect(status).toBe(129);
  });
});
