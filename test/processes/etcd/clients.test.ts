import { once } from 'node:events';
import { join } from 'node:path';
import { Etcd3 } from 'etcd3';
import { beforeAll, expect, test } from 'vitest';
import { buildGo } from '../../src/etcd/go.js';
import { EVENTUALLY, Program } from '../../src/etcd/program.js';
import { followerAddress } from '../../src/etcd/servers.js';
import { requireProgram, SharedCluster } from '../../src/index.js';

const shared = new SharedCluster();
const PROGRAMS = join(import.meta.dirname, 'programs');
let follower: string;

beforeAll(async () => {
  follower = await followerAddress(shared.cluster);
});

function etcdctl(context) {
  const flags = [`--endpoints=${follower}`, '--command-timeout=60s', '--dial-timeout=60s'];
  const start = (line: string) =>
    new Program(requireProgram(context, 'etcdctl'), [...flags, ...line.split(' ')]);
  const run = async (line: string, input?: string) =>
    (await start(line).finish(input)).replace(/\s+/g, ' ');
  return { start, run };
}

// The first case is also the first write to the cluster.
test.for(['elect job me', 'lock job'])(
  'etcdctl %s has one holder at a time',
  async (line, context) => {
    const { start, run } = etcdctl(context);
    await using first = start(line);
    await first.prints('job/');
    await using second = start(line);
    await expect.poll(() => run('get --prefix job/ -w json'), EVENTUALLY).toContain('"count":2');
    expect(second.output).toBe('');
    first.child.kill('SIGINT');
    await second.prints('job/');
    second.child.kill('SIGINT');
    await second.finish();
    expect(await run('get --prefix job/')).toBe('');
  },
);

test('etcdctl reads, writes, watches and compacts the keys of the native API', async (context) => {
  const { start, run } = etcdctl(context);
  const { revision } = await shared.client.put('k/a', '1');
  await using watch = start(`watch --prefix k/ --rev ${revision}`);
  expect(await run('put k/a 2 --prev-kv')).toBe('OK k/a 1');
  expect(await run('txn', 'value("k/a") = "2"\n\nput k/b 3\nget k/b\n\n\n')).toBe(
    'SUCCESS OK k/b 3',
  );
  expect((await shared.client.get('k/b'))?.valueText).toBe('3');
  expect(await run('get --prefix k/ --sort-by MODIFY --order DESCEND --limit 1')).toBe('k/b 3');
  expect(await run(`get --prefix k/ --rev ${revision}`)).toBe('k/a 1');
  expect(await run('del --prefix k/')).toBe('2');
  await watch.prints(/^PUT\nk\/a\n1\nPUT\nk\/a\n2\nPUT\nk\/b\n3\nDELETE\nk\/a\n\nDELETE\nk\/b/);
  await run(`compaction ${revision + 1}`);
  for (const command of ['get', 'watch'])
    await expect(run(`${command} k/a --rev ${revision}`)).rejects.toThrow('has been compacted');
  await using native = shared.client.watch({ prefix: 'k/' }, { fromRevision: revision });
  expect((await native.next()).value).toMatchObject({ revision });
});

test('etcdctl manages leases and shows the cluster', async (context) => {
  const { run } = etcdctl(context);
  const [, short] = (await run('lease grant 2')).split(' ');
  const [, id] = (await run('lease grant 600')).split(' ');
  await run(`put leased v --lease ${id}`);
  expect(await run(`lease keep-alive --once ${id}`)).toContain('TTL(600)');
  expect(await run(`lease timetolive --keys ${id}`)).toContain('[leased]');
  expect(await run('lease list')).toContain(id);
  await run(`lease revoke ${id}`);
  expect(await run('get leased')).toBe('');
  await expect.poll(() => run(`lease timetolive ${short}`), EVENTUALLY).toContain('expired');
  expect((await run('member list')).match(/started, n\d/g)).toHaveLength(3);
  expect((await run('endpoint health --cluster')).match(/is healthy/g)).toHaveLength(3);
  // With --cluster, etcdctl uses the members' URLs and sends them as an invalid `:authority`.
  expect(await run('defrag --cluster')).toContain('Finished');
  await expect
    .poll(async () => (await run('endpoint status --cluster')).match(/true/g), EVENTUALLY)
    .toHaveLength(1);
  await expect(run('member remove 1')).rejects.toThrow('raftctl member remove');
});

test('the npm package etcd3 works', async ({ onTestFinished }) => {
  const client = new Etcd3({ hosts: follower });
  onTestFinished(() => client.close());
  const space = client.namespace('js/');
  const watcher = await space.watch().key('a').create();
  const deleted = once(watcher, 'delete');
  const lease = space.lease(600);
  await lease.put('a').value('1');
  expect(await lease.keepaliveOnce()).toMatchObject({ TTL: '600' });
  expect(await space.getAll().strings()).toEqual({ a: '1' });
  await lease.revoke();
  await deleted;
  await watcher.cancel();
  const increment = () =>
    client
      .stm({ retries: 20 })
      .transact(async (tx) => tx.put('n').value(Number(await tx.get('n')) + 1));
  await Promise.all([increment(), increment(), increment()]);
  expect(await client.get('n').number()).toBe(3);
  await client
    .lock('l')
    .do(() => expect(client.lock('l').acquire()).rejects.toThrow('Failed to acquire'));
  const election = client.election('js');
  const observer = await election.observe();
  const first = await election.campaign('first').wait();
  const second = election.campaign('second').wait();
  await expect.poll(() => observer.leader(), EVENTUALLY).toBe('first');
  await first.resign();
  const successor = await second;
  await expect.poll(() => observer.leader(), EVENTUALLY).toBe('second');
  await successor.resign();
  await observer.cancel();
});

test('the Python package etcd3 works', async (context) => {
  const python = requireProgram(context, '/usr/bin/python3', ['-c', 'import etcd3']);
  await using program = new Program(python, [join(PROGRAMS, 'client.py'), ...follower.split(':')]);
  expect(await program.finish()).toMatch(/^ok$/m);
});

test("Go's concurrency package works together with the Lock and Election services", async (context) => {
  const binary = await buildGo(context, join(PROGRAMS, 'concurrency.go'), shared.cluster.directory);
  await using program = new Program(binary, [follower]);
  const observed = ['first', 'second', 'third'].map((value) => `${value} ${value} ${value}`);
  expect((await program.finish()).split('\n')).toEqual([
    'mutex 20',
    'stm 40 20',
    ...observed,
    'election: no leader',
  ]);
});
