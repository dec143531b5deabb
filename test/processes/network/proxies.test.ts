import net from 'node:net';
import { connect } from '@raftd/client';
import { type LocalCluster, startCluster } from '@raftd/scripts';
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';

import { leaderOf, PATIENT, run } from '../../src/index.js';
import { TcpProxy } from '../../src/overlap/tcp-proxy.js';
import { startProxy } from '../../src/proxies.js';
import { requireProgram } from '../../src/require-program.js';

const WAIT = { timeout: 60_000 };

afterEach(() => void vi.restoreAllMocks());

/** A firewall for this process: connections to other ports hang. Returns all ports dialed. */
async function allowOnly(ports: readonly number[]) {
  const silent = net.createServer((socket) => socket.resume().on('error', () => undefined));
  await new Promise<void>((resolve) => silent.listen(0, '127.0.0.1', resolve));
  onTestFinished(() => void silent.close());
  const dialed: number[] = [];
  vi.spyOn(net, 'connect').mockImplementation((options) => {
    const port = Number(options.port);
    dialed.push(port);
    return net.createConnection(ports.includes(port) ? port : silent.address().port, '127.0.0.1');
  });
  return dialed;
}

async function forward(cluster: LocalCluster, id: string) {
  const proxy = await TcpProxy.start(cluster.address(id));
  onTestFinished(() => proxy.close());
  return proxy;
}

/** Asked from another process, which the firewall does not affect. */
async function settledLeader(cluster: LocalCluster) {
  return vi.waitFor(async () => {
    const args = ['--endpoints', cluster.endpoints, '-o', 'json', 'status'];
    const { leader, nodes } = JSON.parse((await run('raftctl', args)).stdout);
    expect(nodes.filter((node) => node.reachable && node.appliedIndex > 0)).toHaveLength(3);
    expect(cluster.ids).toContain(leader);
    return leader;
  }, WAIT);
}

test.for(['haproxy', 'nginx'] as const)(
  'behind %s alone, a grant survives a rolling restart and kill -9 of the Raft leader',
  async (name, context) => {
    const program = requireProgram(context, name);
    await using cluster = await startCluster({ nodes: 3, flags: PATIENT });
    await leaderOf(cluster);
    await using proxy = await startProxy(name, program, cluster);
    await allowOnly([proxy.port]);
    await using client = await connect(proxy.endpoint, { callTimeoutMs: 60_000 });
    const election = client.election('billing');
    const leadership = await election.campaign({ candidate: 'a', ttlMs: 15_000 });
    let writes = 0;
    const stillLeads = async () => {
      await leadership.untilHeld();
      await leadership.guard.put('count', String(++writes));
    };
    for (const id of cluster.ids) {
      await cluster.kill(id, 'SIGTERM');
      await stillLeads();
      await cluster.startNode(id);
      await settledLeader(cluster);
    }
    await cluster.kill(await settledLeader(cluster), 'SIGKILL');
    await stillLeads();
    expect((await election.show())?.leader?.token).toBe(leadership.token);
    expect((await client.get('count'))?.version).toBe(4);
    expect(leadership.signal.aborted).toBe(false);
  },
);

test('a port-forward to one follower carries writes, watches, status, checks and backups', async () => {
  await using cluster = await startCluster({ nodes: 3, flags: ['--election-timeout', '3s'] });
  const leader = await leaderOf(cluster);
  const proxy = await forward(
    cluster,
    cluster.ids.find((id) => id !== leader),
  );
  await allowOnly([proxy.port]);
  await using client = await connect(`127.0.0.1:${proxy.port}`, { callTimeoutMs: 60_000 });
  const { revision } = await client.put('key', 'value');
  for await (const event of client.watch({ key: 'key' }, { fromRevision: revision })) {
    expect(event.type).toBe('put');
    break;
  }
  // More than the relay buffers, in both directions.
  const keys = Array.from({ length: 30 }, (_, at) => `large/${at}`);
  await Promise.all(keys.map((key) => client.put(key, new Uint8Array(1_000_000))));
  const records = await Promise.all(keys.map((key) => client.get(key)));
  expect(records.map((record) => record?.value.length)).toEqual(keys.map(() => 1_000_000));
  const { nodes } = await client.status();
  expect(nodes).toMatchObject(cluster.ids.map((id) => ({ id, reachable: true })));
  const check = await client.checkState();
  expect(check.nodes).toMatchObject(cluster.ids.map((id) => ({ id, error: undefined })));
  let bytes = 0;
  for await (const part of client.snapshot()) bytes += part.bytes.length;
  expect(bytes).toBeGreaterThan(30_000_000);
});

test('a follower redirects to the address that the leader advertises', async () => {
  await using cluster = await startCluster({ nodes: 3, flags: PATIENT });
  await leaderOf(cluster);
  const outside = new Map<string, number>();
  for (const id of cluster.ids) {
    const { port } = await forward(cluster, id);
    outside.set(id, port);
    await cluster.kill(id, 'SIGTERM');
    await cluster.startNode(id, ['--advertise', `127.0.0.1:${port}`]);
  }
  const leader = await settledLeader(cluster);
  const dialed = await allowOnly([...outside.values()]);
  const follower = cluster.ids.find((id) => id !== leader);
  await using client = await connect(`127.0.0.1:${outside.get(follower)}`);
  await client.put('key', 'value');
  expect(dialed.slice(0, 2)).toEqual([outside.get(follower), outside.get(leader)]);
});

test('without a quorum a node is live but not ready', async () => {
  await using cluster = await startCluster({ nodes: 3, flags: PATIENT });
  const get = (path) => fetch(`http://${cluster.address('n1')}${path}`);
  const health = async () => (await get('/health')).json();
  await expect.poll(health, WAIT).toEqual({ health: 'true', reason: '' });
  await Promise.all([cluster.kill('n2'), cluster.kill('n3')]);
  await expect.poll(health, WAIT).toEqual({ health: 'false', reason: 'the node knows no leader' });
  expect([(await get('/readyz')).status, (await get('/livez')).status]).toEqual([503, 200]);
});
