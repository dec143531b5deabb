import { appendFileSync, copyFileSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

import { Certificates, startCluster } from '@raftd/scripts';
import { expect, test, vi } from 'vitest';

import { connect } from '../../src/built-client.js';
import { Load, logged, run } from '../../src/index.js';

const WAIT = { timeout: 60_000 };

test('a cluster moves to TLS, to authentication and to a new CA, and loses nothing', async () => {
  // The nodes must not inherit the clients' variables.
  await using cluster = await startCluster({ nodes: 3, wrapper: () => ['env', '-i'] });
  const { certificates, ids } = cluster;
  const peers = cluster.flags('n1').slice(0, 2);
  await certificates.create('init', ...peers);
  await certificates.create('client', 'worker');
  for (const [name, value] of Object.entries({ ...certificates.of('worker'), mode: 'optional' })) {
    vi.stubEnv(`RAFTD_TLS_${name.toUpperCase()}`, value);
  }
  using load = await Load.start(cluster, 4);
  await using main = await connect(cluster.endpoints);
  await using threaded = await connect(cluster.endpoints, { keepAlive: 'worker' });
  const held = await Promise.all(
    [main, threaded].map((client, at) => client.election(`load/${at}`).campaign({ ttlMs: 10_000 })),
  );
  const restartEach = async (mode) => {
    for (const id of ids) {
      await cluster.kill(id, 'SIGTERM');
      await cluster.startNode(id, [
        ...certificates.flags(id),
        '--tls-mode',
        mode,
        '--log-level',
        'info',
      ]);
      const isCaughtUp = async () => (await main.status()).nodes.every(({ lag }) => lag < 100);
      await expect.poll(isCaughtUp, WAIT).toBe(true);
      await load.progress();
    }
  };
  const reloadAfter = async (change) => {
    await change();
    for (const node of ids.map((id) => cluster.node(id))) {
      const { length } = logged(node, 'tls_reloaded');
      node.kill('SIGHUP');
      await expect.poll(() => logged(node, 'tls_reloaded').length, WAIT).toBeGreaterThan(length);
    }
    await load.progress();
  };
  const admin = async (line) =>
    (
      await run('raftctl', [
        ...line.split(' '),
        '--endpoints',
        cluster.endpoints,
        ...certificates.flags('admin'),
      ])
    ).code;

  await restartEach('optional');
  await restartEach('required');
  expect(await admin('role add worker --read load/ --write load/ --campaign load/')).toBe(0);
  expect(await admin('user add worker --role worker')).toBe(0);
  expect(await admin('auth enable')).toBe(0);
  await expect(main.put('other', '')).rejects.toMatchObject({ code: 'PERMISSION_DENIED' });

  const next = new Certificates(join(cluster.directory, 'next'));
  await next.create('init', ...peers);
  await reloadAfter(() => appendFileSync(certificates.ca, readFileSync(next.ca)));
  await reloadAfter(async () => {
    for (const subject of [['client', 'worker'], ...ids.map((id) => ['node', id, '127.0.0.1'])]) {
      await certificates.create(...subject, '--ca-dir', next.directory, '--force');
    }
  });
  await reloadAfter(() => copyFileSync(next.ca, certificates.ca));
  expect(await admin('status')).toBe(7);
  await restartEach('required');

  for (const leadership of held) {
    const attempt = async () => (await main.showLease(leadership.lease)).attempt;
    const before = await attempt();
    await expect.poll(attempt, WAIT).toBeGreaterThan(before);
    await leadership.guard.put('load/held', 'yes');
    expect(leadership.signal.aborted).toBe(false);
  }
  expect(await load.verify(await load.stop())).toEqual([]);
});
