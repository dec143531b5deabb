import { execFileSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { connect } from '@raftd/client';
import { startCluster } from '@raftd/scripts';
import { expect, test } from 'vitest';

import { logged, run } from '../../src/index.js';

const EVENTUALLY = { timeout: 60_000 };
const SLOW = { timeoutMs: 60_000, callTimeoutMs: 60_000 };

function flipBit(directory: string, value: string): void {
  for (const name of readdirSync(join(directory, 'log')).filter((it) => it.endsWith('.log'))) {
    const bytes = readFileSync(join(directory, 'log', name));
    if (bytes.includes(value)) bytes[bytes.indexOf(value)] ^= 1;
    writeFileSync(join(directory, 'log', name), bytes);
  }
}

test('a flipped bit is repaired by the command that the node prints', async () => {
  const flags = ['--backup-interval', '1s', '--log-level', 'info'];
  await using cluster = await startCluster({ nodes: 1, flags });
  const directory = cluster.dataDirectory('n1');
  const repair = async (value: string): Promise<void> => {
    {
      await using client = await connect(cluster.endpoints, SLOW);
      await client.put('order', value);
    }
    const saved = () => logged(cluster.node('n1'), 'backup_saved').length;
    const before = saved();
    await expect.poll(saved, EVENTUALLY).toBeGreaterThan(before + 1);
    await cluster.killAll();
    flipBit(directory, value);
    const place = ['--data-dir', directory, '--listen', cluster.address('n1')];
    const { code, stderr } = await run('raftd', place);
    expect([code, stderr]).toEqual([11, expect.stringContaining(join(directory, 'backups'))]);
    const [, command] = /: raftctl (snapshot restore .*)\n$/.exec(stderr);
    const words = execFileSync('sh', ['-c', `printf '%s\\0' ${command}`], { encoding: 'utf8' });
    expect(await run('raftctl', words.split('\0').slice(0, -1))).toMatchObject({ code: 0 });
    await cluster.start();
    await using client = await connect(cluster.endpoints, SLOW);
    expect((await client.get('order'))?.valueText).toBe(value);
  };
  await repair('of the first cluster');
  await repair('of the restored cluster');

  const { stdout } = await run('raftctl', ['--endpoints', cluster.endpoints, 'doctor']);
  expect(stdout).toMatch(/backup +warning +no backup is outside the data directory/);
});

test('--backup-dir off saves none', async () => {
  await using cluster = await startCluster({ nodes: 1, flags: ['--backup-dir', 'off'] });
  const { stdout } = await run('raftctl', ['--endpoints', cluster.endpoints, 'doctor']);
  expect(stdout).toContain('the only copy of the data has no backups');
  expect(existsSync('off')).toBe(false);
});

test('a damaged node that has joined prints no command that would restore it alone', async () => {
  const flags = ['--backup-interval', '1s', '--log-level', 'info'];
  await using cluster = await startCluster({ nodes: 1, flags });
  await using client = await connect(cluster.endpoints, SLOW);
  await client.put('order', 'to be damaged');
  await expect.poll(() => logged(cluster.node('n1'), 'backup_saved').length).toBeGreaterThan(0);
  await client.put('order', 'a later entry');
  await cluster.killAll();
  flipBit(cluster.dataDirectory('n1'), 'to be damaged');
  const place = ['--id', 'n1', '--data-dir', cluster.dataDirectory('n1')];
  const joining = ['--advertise', cluster.address('n1'), '--join', '127.0.0.1:1'];
  const { code, stderr } = await run('raftd', [...place, ...joining]);
  expect([code, stderr]).toEqual([11, expect.stringContaining('in place of --join')]);
  expect(stderr).not.toContain('--peers n1=');
});
