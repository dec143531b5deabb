import { execFileSync } from 'node:child_process';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { connect } from '@raftd/client';
import { NodeProcess, startCluster } from '@raftd/scripts';
import { expect, onTestFinished, test } from 'vitest';

import { execute } from '../../src/execute.js';
import { requireProgram } from '../../src/require-program.js';

const TUNING = new URL('../../../packages/node/dist/host/heap-tuning.js', import.meta.url);

test('clients cannot take the file descriptors that storage needs', async (context) => {
  const prlimit = requireProgram(context, 'prlimit');
  await using cluster = await startCluster({ nodes: 1, wrapper: () => [prlimit, '--nofile=256'] });
  await using writer = await connect(cluster.endpoints, {
    callTimeoutMs: 60_000,
    silenceMs: 60_000,
  });
  await writer.put('key', '');
  const idle = await Promise.allSettled(
    Array.from({ length: 250 }, () => connect(cluster.endpoints, { timeoutMs: 5_000 })),
  );
  for (let count = 0; count < 80; count += 1) await writer.put('key', new Uint8Array(1e6));
  const connected = idle.filter((result) => result.status === 'fulfilled');
  await Promise.all(connected.map(({ value }) => value.close()));
  expect(connected.length).toBeLessThan(128);
  expect(cluster.node('n1').stderr).toContain('LimitNOFILE');
  expect((await writer.get('key'))?.version).toBe(81);
});

test('raftd waits for a listen address that appears after it has started', async (context) => {
  const unshare = requireProgram(context, 'unshare', ['--net', 'true']);
  const ip = requireProgram(context, 'ip');
  const directory = await mkdtemp(join(tmpdir(), 'raftd-'));
  const address = '192.0.2.1:7400';
  const wrapper = [unshare, '--net', 'sh', '-c', '"$0" link set lo up && exec "$@"', ip];
  const node = new NodeProcess({
    id: 'n1',
    address,
    directory,
    flags: ['--listen', address, '--insecure', '--bootstrap'],
    wrapper,
  });
  onTestFinished(async () => {
    node.kill('SIGKILL');
    await node.exited;
    await rm(directory, { recursive: true });
  });
  await expect.poll(() => node.stderr, { timeout: 60_000 }).toContain('retrying');
  const add = [ip, 'address', 'add', '192.0.2.1/32', 'dev', 'lo'];
  execFileSync('nsenter', ['--net', '--target', String(node.pid), ...add]);
  await node.ready();
  expect(node.running).toBe(true);
});

test('the young generation grows under load, and stays at no more than 16 MiB', async () => {
  const program = `
    const { withHeapTuning } = await import(${JSON.stringify(TUNING)});
    await withHeapTuning(async () => undefined);
    const recent = [];
    const sizes = [];
    for (let turn = 0; turn < 2_000; turn += 1) {
      recent[turn % 100] = Array.from({ length: 5_000 }, (_, at) => ({ at }));
      await new Promise(setImmediate);
      const young = v8.getHeapSpaceStatistics().find((one) => one.space_name === 'new_space');
      if (turn >= 1_000) sizes.push(young.space_used_size + young.space_available_size);
    }
    // The median, because V8 sometimes adds a few pages for a short time.
    const median = sizes.sort((a, b) => a - b)[sizes.length / 2];
    // The test reads what is printed.
    console.log(median / 2 ** 20);`;
  const mebibytes = Number(
    await execute('.', process.execPath, '--input-type=module', '-e', program),
  );
  expect(mebibytes).toBeGreaterThan(8);
  expect(mebibytes).toBeLessThanOrEqual(16);
});

test('a snapshot above a small heap limit loads without constant full collections', async () => {
  const program = `
    const { tuneHeapFor, withHeapTuning } = await import(${JSON.stringify(TUNING)});
    await withHeapTuning(async () => undefined);
    tuneHeapFor({ storedBytes: () => 0, loadingBytes: () => 200 * 2 ** 20 });
    const profiler = new v8.GCProfiler();
    profiler.start();
    const buffers = [];
    while (buffers.length < 200) {
      buffers.push(Buffer.allocUnsafeSlow(2 ** 20));
      Array.from({ length: 5_000 }, (_, at) => ({ at }));
      await new Promise(setImmediate);
    }
    const full = profiler.stop().statistics.filter((one) => one.gcType === 'MarkSweepCompact');
    // The test reads what is printed.
    console.log(full.length);`;
  const flags = ['--max-old-space-size=64', '--input-type=module'];
  const collections = Number(await execute('.', process.execPath, ...flags, '-e', program));
  expect(collections).toBeGreaterThan(0);
  expect(collections).toBeLessThan(20);
});
