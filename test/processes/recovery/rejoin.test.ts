import { cp, readdir, rename, rm, truncate, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { type Client, connect } from '@raftd/client';
import { type LocalCluster, startCluster } from '@raftd/scripts';
import { afterAll, beforeAll, expect, test } from 'vitest';

import { alterState, leaderOf, PATIENT, type Ran, run, untilVoters } from '../../src/index.js';

const ASKING = { timeoutMs: 60_000 };

let cluster: LocalCluster;
let client: Client;

beforeAll(async () => {
  cluster = await startCluster({ nodes: 3, flags: [...PATIENT, '--log-level', 'info'] });
  await leaderOf(cluster);
  client = await connect(cluster.endpoints, { ...ASKING, callTimeoutMs: 60_000 });
  await client.put('key', 'right');
});

afterAll(async () => {
  expect((await client.get('key'))?.valueText).toBe('right');
  await client.close();
  await cluster.stop();
});

test('a damaged data directory is refused; --rejoin repairs it and can stay set', async () => {
  await damage('n3');
  expect(await start('n3')).toMatchObject({ code: 11, stderr: says(/DATA_DAMAGED.*--rejoin/) });
  await cluster.startNode('n3', ['--rejoin']);
  await untilVoters(client, cluster.ids);
  const incarnation = await incarnationOf('n3');

  await cluster.kill('n3');
  const again = await cluster.startNode('n3', ['--rejoin']);
  expect(again.stderr).toMatch(/found no fault/);
  expect(await incarnationOf('n3')).toBe(incarnation);
});

test('a damaged marker file is refused like other damage, and --rejoin removes it', async () => {
  for (const note of ['unfit.json', 'begun.json', 'known.json']) {
    await cluster.kill('n3', 'SIGTERM');
    await writeFile(join(cluster.dataDirectory('n3'), note), '{"incarn');
    expect(await start('n3')).toMatchObject({ code: 11, stderr: says(/DATA_DAMAGED.*--rejoin/) });
    await cluster.startNode('n3', ['--rejoin']);
    await untilVoters(client, cluster.ids);
  }
  await cluster.kill('n3', 'SIGTERM');
  await cluster.startNode('n3');
});

test('a node that is killed at any step of a rejoin continues on its next start', async () => {
  await damage('n2');
  for (const step of ['"rejoining"', '"data_archived"', '"cluster_joined"']) {
    await killAt('n2', step);
  }
  await cluster.startNode('n2', ['--rejoin']);
  await untilVoters(client, cluster.ids);
  const content = await readdir(cluster.dataDirectory('n2'));
  expect(content.filter((name) => name.startsWith('retired'))).toEqual(['retired-1']);
});

test('a node whose state has diverged exits, and stays down without --rejoin', async () => {
  await alterState(cluster, 'n3', 'right', 'wrong');
  await untilVoters(client, cluster.ids);
  const { exited } = cluster.node('n3');
  await client.checkState();
  expect(await exited).toEqual({ code: 11, signal: null });
  expect(await start('n3')).toMatchObject({ code: 11, stderr: says(/STATE_DIVERGED.*--rejoin/) });
  await cluster.startNode('n3', ['--rejoin']);
  await untilVoters(client, cluster.ids);
  expect(await client.checkState()).toMatchObject({ agree: true });
});

test('a node on an older copy of its data directory exits, and --rejoin brings it back', async () => {
  const leader = await leaderOf(cluster);
  const id = cluster.ids.find((one) => one !== leader);
  const directory = cluster.dataDirectory(id);
  await cluster.kill(id, 'SIGTERM');
  await cp(directory, `${directory}.copy`, { recursive: true });
  await cluster.startNode(id);
  await client.put('later', 'value');
  await client.checkState();
  await cluster.kill(id, 'SIGTERM');
  await rm(directory, { recursive: true });
  await rename(`${directory}.copy`, directory);

  const refused = { code: 11, stderr: says(/DATA_ROLLED_BACK.*--rejoin/) };
  expect(await start(id)).toMatchObject(refused);
  // The second start does not need the leader, and never listens.
  expect(await start(id)).toMatchObject({ ...refused, stdout: '' });
  await cluster.startNode(id, ['--rejoin']);
  await untilVoters(client, cluster.ids);
  expect(await client.checkState()).toMatchObject({ agree: true });
});

/** Stops a node and truncates its mark file, which records the writes that it has acknowledged. */
async function damage(id: string): Promise<void> {
  await cluster.kill(id, 'SIGTERM');
  await truncate(join(cluster.dataDirectory(id), 'mark'), 0);
}

/** Starts a node as a supervisor would, and waits for it to exit. */
function start(id: string): Promise<Ran> {
  const place = ['--id', id, '--data-dir', cluster.dataDirectory(id)];
  return run('raftd', [...place, ...cluster.flags(id)]);
}

const says = (text: RegExp): string => expect.stringMatching(text) as string;

async function killAt(id: string, logged: string): Promise<void> {
  const starting = cluster.startNode(id, ['--rejoin']).catch(() => undefined);
  const node = cluster.node(id);
  while (node.running && !node.stderr.includes(logged)) {
    await new Promise((resolve) => setTimeout(resolve, 1));
  }
  node.kill('SIGKILL');
  await Promise.all([starting, node.exited]);
  expect(node.stderr).toContain(logged);
}

async function incarnationOf(id: string): Promise<string | undefined> {
  const { members } = await client.members.list(ASKING);
  return members.find((one) => one.id === id)?.incarnation;
}
