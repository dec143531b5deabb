// Follows the advice that a single node and doctor give.

import { existsSync, readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { connect } from '@raftd/client';
import { allocatePorts, type LocalCluster, NodeProcess, startCluster } from '@raftd/scripts';
import { expect, test } from 'vitest';
import { logged, run, untilVoters } from '../../src/index.js';

const SLOW = { timeoutMs: 60_000, callTimeoutMs: 60_000 };

function raftctl(cluster: LocalCluster, ...args: string[]) {
  return run('raftctl', ['--endpoints', cluster.address('n1'), '--timeout', '1m', ...args]);
}

async function nextToken(cluster: LocalCluster): Promise<bigint> {
  await using client = await connect(cluster.endpoints, SLOW);
  return (await client.lock('billing').acquire()).token;
}

test('a start without the data is refused or reported, and a recovery undoes it', async () => {
  await using cluster = await startCluster({ nodes: 1 });
  const dataDirectory = cluster.dataDirectory('n1');
  await raftctl(cluster, 'put', 'key', 'real');
  const doctor = await raftctl(cluster, 'doctor');
  expect.soft(doctor.stdout).toMatch(/backup +warning +no backup is outside/);
  expect(doctor.code).toBe(0);
  await cluster.kill('n1');
  renameSync(dataDirectory, `${dataDirectory}.real`);
  await expect(cluster.startNode('n1', ['--no-bootstrap'])).rejects.toThrow('NO_DATA');
  expect.soft(existsSync(dataDirectory)).toBe(false);

  const empty = await cluster.startNode('n1');
  const wrong = await nextToken(cluster);
  await cluster.kill('n1');
  expect(logged(empty, 'single_node')).toMatchObject([
    { level: 40, dataDirectory, msg: expect.stringContaining(dataDirectory) },
  ]);
  rmSync(dataDirectory, { recursive: true });
  renameSync(`${dataDirectory}.real`, dataDirectory);
  await raftctl(cluster, 'force-new-cluster', '--data-dir', dataDirectory);
  const real = await cluster.startNode('n1');
  expect(await nextToken(cluster)).toBeGreaterThan(wrong);
  expect((await raftctl(cluster, 'get', 'key')).stdout).toContain('real');
  expect(logged(real, 'single_node')).toEqual([]);
});

test('the advice for each damaged file works without other nodes', async () => {
  await using cluster = await startCluster({ nodes: 1 });
  const [directory, backup] = [cluster.dataDirectory('n1'), join(cluster.directory, 'backup')];
  await raftctl(cluster, 'put', 'key', 'kept');
  await raftctl(cluster, 'snapshot', 'save', backup);
  const operands = {
    'snapshot restore': [backup, '--id=n1', `--peers=n1=${cluster.address('n1')}`],
    'force-new-cluster': [],
  };
  for (const name of ['mark', 'snapshots', 'known.json', 'begun.json', 'unfit.json']) {
    await cluster.kill('n1');
    const path = join(directory, name);
    writeFileSync(name === 'snapshots' ? join(path, readdirSync(path)[0]) : path, 'damaged');
    await cluster.startNode('n1').catch(() => undefined);
    expect((await cluster.node('n1').exited).code, name).toBe(11);
    const advice = /only node, .*?raftctl (snapshot restore|force-new-cluster)/;
    expect(cluster.node('n1').stderr).toMatch(advice);
    const [, command] = advice.exec(cluster.node('n1').stderr);
    await raftctl(cluster, ...command.split(' '), ...operands[command], '--data-dir', directory);
    await cluster.startNode('n1', ['--no-bootstrap']);
    expect((await raftctl(cluster, 'get', 'key')).stdout, name).toContain('kept');
  }
});

test.for(['n1', 'n2'])(
  "doctor's remedy finishes a growth with a wrong address of %s",
  async (wrong) => {
    await using cluster = await startCluster({ nodes: 1 });
    await cluster.kill('n1');
    await cluster.addNode();
    const nodes = new Map<string, NodeProcess>();
    const stop = async (id: string) => {
      nodes.get(id)?.kill('SIGTERM');
      await nodes.get(id)?.exited;
    };
    await using _ = { [Symbol.asyncDispose]: () => Promise.all(cluster.ids.map(stop)) };
    const restart = async (id: string, ...more: string[]) => {
      await stop(id);
      const [address, directory] = [cluster.address(id), join(cluster.directory, id)];
      const flags = ['--listen', address, ...more];
      nodes.set(id, new NodeProcess({ id, address, directory, flags, wrapper: [] }));
      await nodes.get(id).ready();
    };
    const advertise = (id: string, address: string) =>
      restart(
        id,
        '--advertise',
        address,
        ...(id === 'n2' ? ['--join', cluster.address('n1')] : []),
      );
    const expectRemedy = async () =>
      expect
        .soft((await raftctl(cluster, 'doctor')).stdout)
        .toContain('restart each node with --peers');
    const unused = `127.0.0.1:${(await allocatePorts(1))[0]}`;
    for (const id of cluster.ids) await advertise(id, id === wrong ? unused : cluster.address(id));
    await expectRemedy();
    if (wrong === 'n1') {
      await expect.poll(() => nodes.get('n2').stderr).toContain('does not reach this process');
      expect.soft(nodes.get('n2').stderr).toContain(`as n1 (${unused})`);
      // The right --advertise alone helps only a node that is joining.
      await advertise(wrong, cluster.address(wrong));
      await raftctl(cluster, 'member', 'list');
      await expectRemedy();
    }

    const peers = cluster.ids.map((id) => `${id}=${cluster.address(id)}`).join();
    for (const id of cluster.ids) await restart(id, '--peers', peers);
    await using client = await connect(cluster.endpoints, SLOW);
    await untilVoters(client, cluster.ids);
    expect((await raftctl(cluster, 'doctor')).stdout).not.toContain('wrong address');
  },
);
