import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { connect } from '@raftd/client';
import { startCluster } from '@raftd/scripts';
import { expect, test } from 'vitest';
import { base64, GrpcClient } from '../../src/etcd/clients.js';
import { buildGo } from '../../src/etcd/go.js';
import { EVENTUALLY, Program } from '../../src/etcd/program.js';
import { logged, snapshotFiles } from '../../src/index.js';

const PATIENT = { timeoutMs: 120_000 };

const WAYS = ['stop', 'fall behind', 'kill'];
/** In each rolling restart, the nodes go down in different ways. After three, each has had all. */
const ROUNDS = Number(process.env['RAFTD_ROLLING_RESTARTS'] ?? 1);

test('rolling restarts end no watch, Campaign or Observe, and keep past revisions', async (context) => {
  const flags = ['--snapshot-log', '1MiB', '--election-timeout', '1s', '--log-level', 'info'];
  await using cluster = await startCluster({ nodes: 3, flags });
  const binary = await buildGo(
    context,
    join(import.meta.dirname, 'programs/restarts.go'),
    cluster.directory,
  );
  await using client = await connect(cluster.endpoints, PATIENT);
  const { revision } = await client.put('past', 'old', PATIENT);
  await client.put('past', 'new', PATIENT);
  await using program = new Program(
    binary,
    cluster.ids.map((id) => cluster.address(id)),
  );
  await program.prints('ready');

  const snapshots = (id: string) => snapshotFiles(cluster.dataDirectory(id)).finished;
  /** Writes until each of these nodes has replaced its snapshot. */
  const compact = async (ids: readonly string[]) => {
    const before = ids.map(snapshots);
    const isOld = (id: string, at: number) =>
      snapshots(id).length === 0 || snapshots(id).some((one) => before[at].includes(one));
    while (ids.some(isOld)) await client.put('bulk', new Uint8Array(128 * 1024), PATIENT);
  };
  const servesPast = async (id: string) => {
    using etcd = new GrpcClient(cluster.address(id));
    const range = { key: base64('past'), revision, serializable: true };
    await expect
      .poll(() => etcd.call('Range', range), EVENTUALLY)
      .toMatchObject({ kvs: [{ value: base64('old') }] });
  };

  /** Waits until the node has installed a snapshot and copied the oldest history from a peer. */
  const installs = async (id: string) => {
    const indexes = (event: string) => logged(cluster.node(id), event).map(({ index }) => index);
    const isInstalled = () =>
      indexes('snapshot_fetch_started').some((one) => indexes('snapshot_restored').includes(one));
    await expect.poll(isInstalled, EVENTUALLY).toBe(true);
    const files = () => readdirSync(join(cluster.dataDirectory(id), 'history')).join();
    await expect.poll(files, EVENTUALLY).toMatch(/[0-9a-f]{8}-0-/);
  };

  await compact(cluster.ids);
  for (let round = 0; round < ROUNDS; round += 1) {
    for (const [at, id] of cluster.ids.entries()) {
      const way = WAYS[(at + round) % WAYS.length];
      await cluster.kill(id, way === 'kill' ? 'SIGKILL' : 'SIGTERM');
      const others = cluster.ids.filter((other) => other !== id);
      for (let times = way === 'fall behind' ? 3 : 0; times > 0; times -= 1) await compact(others);
      await cluster.startNode(id);
      if (way === 'fall behind') await installs(id);
      await servesPast(id);
    }
  }
  expect(await program.finish()).toMatch(/^events [1-9]\d+$/m);

  // With all nodes down at once, the history can only come from their disks.
  await cluster.killAll();
  await cluster.start();
  for (const id of cluster.ids) await servesPast(id);
  await using native = client.watch({ prefix: 'past' }, { fromRevision: revision });
  expect((await native.next()).value).toMatchObject({ revision });
}, 600_000);
