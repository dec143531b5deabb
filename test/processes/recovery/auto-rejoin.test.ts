import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { createConnection, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pipeline } from 'node:stream';
import { connect } from '@raftd/client';
import { allocatePorts, type LocalCluster, startCluster } from '@raftd/scripts';
import { expect, onTestFinished, test } from 'vitest';
import { httpGet } from '../../src/http-get.js';
import { PATIENT, run, untilVoters } from '../../src/index.js';

const ASKING = { timeoutMs: 60_000, callTimeoutMs: 60_000 };
const FLAGS = [...PATIENT, '--auto-rejoin', '--log-level', 'info'];

async function loseData(cluster: LocalCluster, ...ids: string[]): Promise<void> {
  await Promise.all(ids.map((id) => cluster.kill(id)));
  for (const id of ids) rmSync(cluster.dataDirectory(id), { recursive: true });
}

const logs = (cluster: LocalCluster, id: string, event: string): Promise<void> =>
  expect.poll(() => cluster.node(id).stderr).toContain(`"event":"${event}"`);

/** Gives the nodes more than an election timeout, and checks that the empty ones only wait. */
async function expectNoCluster(cluster: LocalCluster, empty: string[], addresses: string[]) {
  const put = ['--endpoints', addresses.join(), '--timeout', '3s', 'put', 'key', 'wrong'];
  expect((await run('raftctl', put)).code).toBe(5);
  for (const id of empty) {
    expect(cluster.node(id).running).toBe(true);
    expect(cluster.node(id).stderr).not.toContain('member_started');
  }
}

/** Opens a port that leads to another address. */
function forward(from: string, to: string): void {
  const portOf = (address: string): number => Number(address.split(':')[1]);
  const server = createServer((socket) =>
    pipeline(socket, createConnection(portOf(to), '127.0.0.1'), socket, () => undefined),
  );
  server.listen(portOf(from), '127.0.0.1');
  onTestFinished(() => void server.close());
}

test('a node that lost an acknowledged write cannot elect a node that lacks it', async () => {
  await using cluster = await startCluster({ nodes: 3, flags: FLAGS });
  await using client = await connect(cluster.endpoints, ASKING);
  await logs(cluster, 'n3', 'member_started');
  await cluster.kill('n3');
  await client.put('key', 'on n1 and n2');
  cluster.node('n1').kill('SIGSTOP');
  await loseData(cluster, 'n2');
  // A request for a new cluster that has expired changes nothing either.
  const request = await run('raftctl', ['force-new-cluster'], {
    environment: { RAFTD_DATA_DIR: cluster.dataDirectory('n3'), NODE_OPTIONS: ELEVEN_MINUTES_AGO },
  });
  expect(request.code).toBe(0);
  await Promise.all(['n2', 'n3'].map((id) => cluster.startNode(id)));
  expect(cluster.node('n3').stderr).toMatch(/force_refused.*expired/);
  await logs(cluster, 'n2', 'waiting_for_cluster');
  await expectNoCluster(cluster, ['n2'], [cluster.address('n2'), cluster.address('n3')]);
  const probe = async (path: string) =>
    (await httpGet(`http://${cluster.address('n2')}${path}`)).status;
  expect([await probe('/livez'), await probe('/readyz')]).toEqual([200, 503]);

  cluster.node('n1').kill('SIGCONT');
  await logs(cluster, 'n2', 'cluster_joined');
  await untilVoters(client, cluster.ids);
  expect((await client.get('key'))?.valueText).toBe('on n1 and n2');

  // A request is refused while the cluster has a leader, and is not kept for a later start.
  await run('raftctl', ['force-new-cluster', '--data-dir', cluster.dataDirectory('n3')]);
  await cluster.kill('n3', 'SIGTERM');
  await cluster.startNode('n3');
  await expect.poll(() => cluster.node('n3').stderr).toMatch(/force_refused.*has a leader/);
  expect(existsSync(join(cluster.dataDirectory('n3'), 'force.json'))).toBe(false);

  // A node that was removed keeps its data, and stays out.
  await client.members.remove('n3');
  expect((await cluster.node('n3').exited).code).toBe(13);
  const again = await run('raftd', [...place(cluster, 'n3'), ...cluster.flags('n3')]);
  expect([again.code, again.stderr]).toEqual([13, expect.stringContaining('REMOVED')]);
});

const ELEVEN_MINUTES_AGO = `--import=data:text/javascript,${encodeURIComponent(
  'const { now } = Date; Date.now = () => now() - 660_000',
)}`;

function place(cluster: LocalCluster, id: string): string[] {
  return ['--id', id, '--data-dir', cluster.dataDirectory(id)];
}

// `npm run soak -- lost-volumes` runs this.
const LONG = { skip: process.env['RAFTD_LOST_VOLUMES'] !== '1' };

test('of five nodes, two heal after a partition, and three form no cluster', LONG, async () => {
  await using cluster = await startCluster({ nodes: 5, flags: FLAGS });
  await using client = await connect(cluster.endpoints, ASKING);
  for (const id of cluster.ids) await logs(cluster, id, 'member_started');
  const { cluster: original } = await client.members.list();

  // The two listen on other ports, and know the rest by ports that are closed.
  const lost = ['n1', 'n2'];
  const ports = await allocatePorts(5);
  const other = (id: string): string => `127.0.0.1:${ports[cluster.ids.indexOf(id)]}`;
  await loseData(cluster, ...lost);
  for (const id of lost) {
    const peers = cluster.ids.map((it) => `${it}=${it === id ? cluster.address(id) : other(it)}`);
    await cluster.startNode(id, ['--listen', other(id), '--peers', peers.join()]);
  }
  await client.put('key', 'right');
  await expectNoCluster(cluster, lost, lost.map(other));
  for (const id of cluster.ids) {
    if (lost.includes(id)) forward(cluster.address(id), other(id));
    else forward(other(id), cluster.address(id));
  }
  for (const id of lost) await logs(cluster, id, 'cluster_joined');
  await untilVoters(client, cluster.ids);
  expect(await client.members.list()).toMatchObject({ cluster: original });
  await expect.poll(() => client.checkState()).toMatchObject({ agree: true });

  // The three are a majority of --peers. First they cannot hear the survivors, and then they can.
  const three = ['n3', 'n4', 'n5'];
  for (const id of lost) cluster.node(id).kill('SIGSTOP');
  await loseData(cluster, ...three);
  await Promise.all(three.map((id) => cluster.startNode(id)));
  const addresses = three.map((id) => cluster.address(id));
  await expectNoCluster(cluster, three, addresses);
  for (const id of lost) cluster.node(id).kill('SIGCONT');
  for (const id of three) await logs(cluster, id, 'waiting_for_cluster');

  // They have seen the cluster, so they form none even after the last data is lost.
  await Promise.all(three.map((id) => cluster.kill(id)));
  await loseData(cluster, ...lost);
  const elsewhere = await allocatePorts(5);
  const peers = cluster.ids.map((id, at) => `${id}=127.0.0.1:${elsewhere[at]}`);
  const start = (id: string) => cluster.startNode(id, ['--peers', peers.join()]);
  // A node that waits for its cluster prints no ready line.
  for (const id of three) start(id).catch(() => undefined);
  await Promise.all(lost.map(start));
  for (const id of three) await logs(cluster, id, 'waiting_for_cluster');
  await expectNoCluster(cluster, [...cluster.ids], peers);
});

test('a single node without data does not start with --no-bootstrap', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'raftd-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const request = await run('raftctl', ['force-new-cluster', '--data-dir', directory]);
  expect([request.code, request.stderr]).toEqual([2, expect.stringContaining('holds no data')]);
  const { code, stderr } = await run('raftd', ['--data-dir', directory, '--no-bootstrap']);
  expect([code, stderr]).toEqual([2, expect.stringMatching(/NO_DATA.*--no-bootstrap/)]);
});
