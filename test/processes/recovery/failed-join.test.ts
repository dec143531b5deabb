import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, renameSync, rmSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { type Client, connect } from '@raftd/client';
import { allocatePorts, type LocalCluster, startCluster } from '@raftd/scripts';
import { afterEach, beforeEach, describe, expect, onTestFinished, test } from 'vitest';

import { BIN } from '../../src/execute.js';
import { PATIENT, run, untilVoters } from '../../src/index.js';
import { logged } from '../../src/logged.js';
import { shrink } from '../../src/members.js';
import { startUnreachable } from '../../src/recovery/misjoin.js';

let cluster: LocalCluster;
let client: Client;
let wrongFlags: readonly string[];

/** Starts n1, and lets n2 join it with a wrong address. */
async function misjoin(secure: boolean): Promise<void> {
  cluster = await startCluster({ nodes: 1, secure, flags: ['--election-timeout', '1s'] });
  const patience = { timeoutMs: 60_000, callTimeoutMs: 60_000 };
  client = await connect(cluster.endpoints, { ...cluster.admin, ...patience });
  wrongFlags = await startUnreachable(cluster, await cluster.addNode());
}

async function members(): Promise<string[]> {
  const list = await client.members.list();
  return list.members.map(({ id, role }) => `${id} ${role}`);
}

afterEach(async () => {
  await client.close();
  await cluster.stop();
});

test('with TLS, a node that joined with a wrong address warns, and joins once that is corrected', async () => {
  await misjoin(true);
  await expect.poll(() => logged(cluster.node('n2'), 'join_unreached')).toHaveLength(1);
  expect(await members()).toEqual(['n1 voter', 'n2 learner']);
  await cluster.kill('n2', 'SIGTERM');
  await cluster.startNode('n2');
  await expect.poll(members).toEqual(['n1 voter', 'n2 voter']);
});

test.each([
  ['a closed port', () => '127.0.0.1:1'],
  ['another name of a member', () => cluster.address('n1').replace('127.0.0.1', 'localhost')],
  ['another program', (other) => other],
])('a node that joined with %s is corrected while the cluster is down', async (_, wrong) => {
  const server = createServer((_, response) => response.end()).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  cluster = await startCluster({ nodes: 1, flags: ['--election-timeout', '1s'] });
  client = await connect(cluster.endpoints, { timeoutMs: 60_000, callTimeoutMs: 60_000 });
  await cluster.addNode();
  const address = wrong(`127.0.0.1:${server.address().port}`);
  await cluster.startNode('n2', ['--listen', cluster.address('n2'), '--advertise', address]);
  await cluster.killAll();
  // The start ends only after the node has given up looking for a leader.
  await cluster.startNode('n2');
  await cluster.startNode('n1');
  await expect.poll(members).toEqual(['n1 voter', 'n2 voter']);
});

test("a node that gives a member's address as its own says so, and joins once corrected", async () => {
  cluster = await startCluster({ nodes: 1, flags: ['--election-timeout', '1s'] });
  client = await connect(cluster.endpoints, { timeoutMs: 60_000, callTimeoutMs: 60_000 });
  await cluster.addNode();
  const flags = ['--listen', cluster.address('n2'), '--advertise', cluster.address('n1')];
  const starting = cluster.startNode('n2', flags).catch(String);
  await expect.poll(() => logged(cluster.node('n2'), 'join_retry')).not.toEqual([]);
  expect(logged(cluster.node('n2'), 'join_retry')[0].reason).toMatch(/^n1 answers .*--advertise/);
  await cluster.kill('n2');
  await starting;
  await cluster.startNode('n2');
  await expect.poll(members).toEqual(['n1 voter', 'n2 voter']);
});

describe('a node that joined with a wrong address', () => {
  beforeEach(() => misjoin(false));

  test.each([[[]], [['--rejoin']]])(
    'joins with the flags %j once that is corrected',
    async (flags) => {
      await cluster.kill('n2');
      await cluster.startNode('n2', flags);
      await expect.poll(members).toEqual(['n1 voter', 'n2 voter']);
    },
  );

  test('joins again after it was removed while it was stopped', async () => {
    await cluster.kill('n2');
    await client.members.remove('n2');
    await cluster.startNode('n2');
    await expect.poll(members).toEqual(['n1 voter', 'n2 voter']);
  });

  test('exits with 13 if it is removed while it runs, and the advice works', async () => {
    await client.members.remove('n2');
    await expect.poll(() => cluster.node('n2').running).toBe(false);
    expect(await cluster.node('n2').exited).toEqual({ code: 13, signal: null });
    expect(cluster.node('n2').stderr).toMatch(/was removed.*--rejoin/);
    // A supervisor's restart does not bring it back.
    await cluster.startNode('n2', wrongFlags);
    expect(await members()).toEqual(['n1 voter']);
    expect(await cluster.node('n2').exited).toEqual({ code: 13, signal: null });
    await cluster.startNode('n2', ['--rejoin']);
    await untilVoters(client, cluster.ids);
  });

  test('forms no cluster and joins no other one while its own is gone', async () => {
    const { cluster: own } = await client.members.list();
    await cluster.killAll();
    rmSync(cluster.dataDirectory('n1'), { recursive: true });
    await cluster.startNode('n1');
    await cluster.startNode('n2');
    await expect.poll(() => logged(cluster.node('n2'), 'join_unreached')).toHaveLength(1);
    await using other = await connect(cluster.address('n1'), { timeoutMs: 60_000 });
    expect(await other.members.list()).toMatchObject({ members: [{ id: 'n1' }] });
    const status = await fetch(`http://${cluster.address('n2')}/status`);
    expect(await status.text()).toContain(own);
  });

  test('does not return from a copy of that time after it was removed as a voter', async () => {
    const directory = cluster.dataDirectory('n2');
    await cluster.kill('n2');
    cpSync(directory, `${directory}.copy`, { recursive: true });
    await cluster.startNode('n2');
    await expect.poll(members).toEqual(['n1 voter', 'n2 voter']);
    await shrink(cluster, client, 'n2');
    await cluster.addNode();
    rmSync(directory, { recursive: true });
    renameSync(`${directory}.copy`, directory);
    await cluster.startNode('n2').catch(() => undefined);
    await expect.poll(() => cluster.node('n2').running).toBe(false);
    expect(cluster.node('n2').stderr).toContain('--rejoin');
    expect(await members()).toEqual(['n1 voter']);
  });
});

test('a new node that the cluster does not reach names its address', async () => {
  cluster = await startCluster({ nodes: 1, flags: PATIENT });
  client = await connect(cluster.endpoints, { timeoutMs: 60_000, callTimeoutMs: 60_000 });
  const [wrong, listen] = (await allocatePorts(2)).map((port) => `127.0.0.1:${port}`);
  await client.members.add({ id: 'n2', address: wrong });
  const place = ['--id', 'n2', '--data-dir', cluster.dataDirectory('n2'), '--listen', listen];
  const flags = [...place, '--advertise', wrong, '--join', cluster.endpoints];
  const node = spawn(join(BIN, 'raftd'), flags, { stdio: ['ignore', 'ignore', 'pipe'] });
  const exited = once(node, 'exit');
  try {
    let stderr = '';
    node.stderr.on('data', (text) => (stderr += text));
    await expect.poll(() => stderr).toContain(`it at ${wrong}`);
  } finally {
    node.kill();
    await exited;
  }
});

test('the start command for a node on another host has a data directory', async () => {
  cluster = await startCluster({ nodes: 1, flags: PATIENT });
  client = await connect(cluster.endpoints, { timeoutMs: 60_000, callTimeoutMs: 60_000 });
  const add = ['member', 'add', 'n2', 'n2.invalid:7400'];
  const { stderr } = await run('raftctl', ['--endpoints', cluster.endpoints, ...add]);
  expect(stderr).toContain('raftd --id n2 --data-dir /var/lib/raftd --advertise n2.invalid:7400');
});
