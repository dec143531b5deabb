import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, chownSync, existsSync } from 'node:fs';
import { join } from 'node:path';

import { connect } from '@raftd/client';
import { type LocalCluster, startCluster } from '@raftd/scripts';
import { expect, test } from 'vitest';

import { leaderOf, PATIENT, requireProgram, run, untilVoters } from '../../src/index.js';

const ASKING = { timeoutMs: 60_000 };

test('one survivor of three forms a new cluster once, and the others rejoin it', async () => {
  await using cluster = await startCluster({ nodes: 3, flags: PATIENT });
  await leaderOf(cluster);
  const first = await tokenAfterPut(cluster, 'kept');
  await using worker = await connect(cluster.endpoints, ASKING);
  const working = worker
    .election('work')
    .run({ candidate: 'worker' }, ({ signal }) => once(signal, 'abort').then(() => undefined))
    .catch((error: unknown) => error);
  await cluster.kill('n2');
  const place = ['--id', 'n2', '--data-dir', cluster.dataDirectory('n2'), ...cluster.flags('n2')];
  const refused = await run('raftd', [...place, '--force-new-cluster']);
  expect(refused.stderr, 'most nodes are there').toMatch(/CLUSTER_ALIVE/);
  expect(refused.code).toBe(2);
  const own = ['--id', 'n2', '--data-dir', cluster.dataDirectory('n2')];
  const listen = ['--listen', cluster.address('n2')];
  const unasked = await run('raftd', [...own, ...listen, '--force-new-cluster']);
  expect([unasked.code, unasked.stderr], 'it cannot know').toEqual([
    2,
    expect.stringMatching(/NOBODY_TO_ASK.*--peers|CLUSTER_ALIVE/),
  ]);
  await cluster.killAll();

  const survivor = await cluster.startNode('n2', ['--force-new-cluster', '--log-level', 'info']);
  await using client = await connect(`ws://${cluster.address('n2')}`, ASKING);
  expect((await client.get('key'))?.valueText).toBe('kept');
  expect(survivor.stderr).toMatch(/"event":"looking_for_leader".*"event":"cluster_forced"/s);
  const { cluster: begun } = await client.members.list(ASKING);

  const second = ['--id', 'n1', '--data-dir', cluster.dataDirectory('n1'), ...cluster.flags('n1')];
  const rival = await run('raftd', [...second, '--force-new-cluster']);
  expect(rival.stderr, 'another survivor was first').toMatch(/CLUSTER_ALIVE.*--rejoin/);
  // Restart the old nodes with their usual flags, as a supervisor would after a power failure.
  const old = ['n1', 'n3'].map((id) =>
    run('raftd', ['--id', id, '--data-dir', cluster.dataDirectory(id), ...cluster.flags(id)]),
  );
  for (const { code, stderr } of await Promise.all(old)) {
    expect([code, stderr], 'no second cluster').toEqual([
      13,
      expect.stringMatching(/raftd: WRONG_IDENTITY: .* was replaced .* --rejoin/),
    ]);
  }
  for (const id of ['n1', 'n3']) await cluster.startNode(id, ['--rejoin']);
  await untilVoters(client, cluster.ids);
  expect(await working, 'it is told to start anew').toMatchObject({ code: 'WRONG_CLUSTER' });
  expect(await tokenAfterPut(cluster, 'more')).toBeGreaterThan(first);

  // The flag has no further effect if it is left in a unit file.
  await cluster.kill('n2');
  const again = await cluster.startNode('n2', ['--force-new-cluster']);
  expect(again.stderr).toMatch(/"event":"force_ignored"/);
  const list = await client.members.list(ASKING);
  expect([list.cluster, list.members.length]).toEqual([begun, 3]);
  expect((await client.get('key', ASKING))?.valueText).toBe('more');
});

test('a recovery that is killed while it moves the log into place can be repeated', async (context) => {
  const strace = requireProgram(context, 'strace', ['-o', '/dev/null', 'true']);
  let wrapper: string[] = [];
  await using cluster = await startCluster({ nodes: 1, wrapper: () => wrapper });
  const first = await tokenAfterPut(cluster, 'kept');
  await cluster.kill('n1');
  const seeded = join(cluster.dataDirectory('n1'), 'seeded', 'log');
  wrapper = [strace, '-o', '/dev/null', '-P', seeded, '-e', 'inject=/^rename:signal=KILL'];
  await expect(cluster.startNode('n1', ['--force-new-cluster'])).rejects.toThrow();
  expect([seeded, join(seeded, '../../log')].map(existsSync)).toEqual([true, false]);
  wrapper = [];
  await cluster.startNode('n1', ['--force-new-cluster']);
  await using client = await connect(cluster.endpoints, ASKING);
  expect((await client.get('key', ASKING))?.valueText).toBe('kept');
  expect(await tokenAfterPut(cluster, 'more')).toBeGreaterThan(first);
});

test('a request that root leaves under a strict umask is carried out by the node', async (context) => {
  requireProgram(context, 'setpriv', ['--reuid=65534', 'true']);
  let wrapper: string[] = [];
  await using cluster = await startCluster({ nodes: 1, wrapper: () => wrapper });
  await tokenAfterPut(cluster, 'kept');
  await cluster.kill('n1');
  const directory = cluster.dataDirectory('n1');
  chmodSync(cluster.directory, 0o755);
  execFileSync('chown', ['-R', '65534:65534', directory]);
  wrapper = ['setpriv', '--reuid=65534', '--regid=65534', '--clear-groups'];
  const raftctl = join(import.meta.dirname, '../../../packages/cli/bin/raftctl.js');
  const command = [process.execPath, raftctl, 'force-new-cluster', '--data-dir', directory];
  const request = () => execFileSync('sh', ['-c', 'umask 027; exec "$@"', 'sh', ...command]);

  // A request that the node cannot read stays.
  request();
  chownSync(join(directory, 'force.json'), 0, 0);
  await expect(cluster.startNode('n1')).rejects.toThrow(/force\.json.*chown -R/);
  expect(existsSync(join(directory, 'force.json'))).toBe(true);

  request();
  const node = await cluster.startNode('n1');
  await expect.poll(() => node.stderr).toContain('"event":"cluster_forced"');
});

async function tokenAfterPut(cluster: LocalCluster, value: string): Promise<bigint> {
  await using client = await connect(cluster.endpoints, { ...ASKING, callTimeoutMs: 60_000 });
  await client.put('key', value);
  const leadership = await client.election('e').campaign({ candidate: 'test', ttlMs: 60_000 });
  await leadership.resign();
  return leadership.token;
}
