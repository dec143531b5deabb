import { copyFileSync, mkdirSync, rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

import { expect, test } from 'vitest';

import { childrenOf, type RaftctlProcess, SharedCluster, startRaftctl } from '../../src/index.js';

const EXIT_INTERNAL = 1;

const shared = new SharedCluster(1);

/** Starts a standby, waits until it is queued, then deletes the Node.js executable that runs it. */
async function startStandby(name: string, script: string): Promise<RaftctlProcess> {
  const { client, cluster } = shared;
  const prefix = join(cluster.directory, `node-${name}`);
  const node = join(prefix, 'bin/node');
  mkdirSync(join(prefix, 'bin'), { recursive: true });
  // Some builds load `libnode.so` from there.
  symlinkSync(join(process.execPath, '../../lib'), join(prefix, 'lib'));
  copyFileSync(process.execPath, node);
  const command = ['--restart', 'always', '--', 'sh', '-c', script];
  const standby = startRaftctl(cluster.endpoints, ['elect', name, ...command], node);
  while ((await client.election(name).show())?.queue.length !== 1) await sleep(50);
  rmSync(node);
  return standby;
}

test('a standby leads, and leads again, though Node.js was replaced while it waited', async () => {
  const first = await shared.client.election('replaced').campaign({ candidate: 'first' });
  const standby = await startStandby('replaced', 'echo "$RAFTD_TOKEN"');
  await first.resign();
  const tokens = [BigInt((await standby.next()) ?? 0), BigInt((await standby.next()) ?? 0)];
  expect(tokens[0]).toBeGreaterThan(first.token);
  expect(tokens[1]).toBeGreaterThan(tokens[0] ?? 0n);
  standby.process.kill('SIGTERM');
  await standby.exit;
});

test('a standby that cannot restart its watchdog prints one line and resigns', async () => {
  const first = await shared.client.election('unwatched').campaign({ candidate: 'first' });
  const standby = await startStandby('unwatched', 'echo ran');
  let said = '';
  standby.process.stderr?.on('data', (bytes: Buffer) => {
    said += bytes.toString();
  });
  const [watchdog = 0, ...others] = childrenOf(standby.process.pid ?? 0);
  expect(others).toEqual([]);
  process.kill(watchdog, 'SIGKILL');
  while (childrenOf(standby.process.pid ?? 0).length > 0) await sleep(50);
  await first.resign();
  expect(await standby.next()).toBeUndefined();
  expect(await standby.exit).toBe(EXIT_INTERNAL);
  expect(said).toMatch(
    /^raftctl: cannot start the command's supervisor process: [^\n]+ENOENT[^\n]+\n$/,
  );
  expect((await shared.client.election('unwatched').show())?.leader).toBeUndefined();
});
