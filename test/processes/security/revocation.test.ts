// What is revoked stays revoked.

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { connect as connectSource } from '@raftd/client';
import { coreOf } from '@raftd/client/internal';
import { Certificates, startCluster } from '@raftd/scripts';
import { afterAll, beforeAll, expect, test } from 'vitest';

import { connect } from '../../src/built-client.js';
import { httpGet } from '../../src/http-get.js';
import { PATIENT, run } from '../../src/index.js';

const scratch = mkdtempSync(join(tmpdir(), 'raftd-revocation-'));
const SECRET = join(scratch, 'raftd.secret');
const CA = `${SECRET}.crt`;
const SLOW = { timeoutMs: 60_000, callTimeoutMs: 60_000 };
const AS_ADMIN = { ...SLOW, tls: { ca: CA, cert: SECRET, key: SECRET } };
const read = (path: string) => readFileSync(path, 'utf8');

beforeAll(() => run('raftctl', ['cert', 'secret', SECRET]));
afterAll(() => rmSync(scratch, { recursive: true }));

const addressesOf = (cluster) => cluster.ids.map((id) => cluster.address(id)).join();

/** Waits until authentication is on, because the secret can connect before that. */
async function start(nodes: number) {
  const cluster = await startCluster({ nodes, flags: ['--secret-file', SECRET, ...PATIENT] });
  await using admin = await connect(addressesOf(cluster), AS_ADMIN);
  await expect
    .poll(async () => (await admin.auth.status()).enabled, { timeout: 60_000 })
    .toBe(true);
  return cluster;
}

/** Issues a certificate with the secret, and returns the `tls` option for it. */
async function issue(user: string) {
  const certificates = new Certificates(mkdtempSync(join(scratch, 'issued-')));
  await certificates.create('client', user, '--secret-file', SECRET);
  return { ...certificates.of(user), ca: CA };
}

const login = (cluster, tls) =>
  connect(addressesOf(cluster), { ...SLOW, tls }).then((client) =>
    client.put('key', '').then(() => client.close()),
  );

/** Opens a connection that sends nothing, through the node `from` to the node `target`. */
async function idleConnection(client, address: string, target: string) {
  const [opened, closed] = [Promise.withResolvers(), Promise.withResolvers()];
  coreOf(client).ports.dial({
    address,
    hello: { type: 'client-hello', clusterId: undefined, target },
    handlers: {
      onWelcome: opened.resolve,
      onClose: (error) => (opened.reject(new Error(error.message)), closed.resolve(error)),
    },
  });
  await opened.promise;
  return { closed: closed.promise };
}

test("a removed user's certificate stays revoked, and a new one works at once", async () => {
  const old = await issue('billing');
  await using cluster = await start(2);
  await using admin = await connect(addressesOf(cluster), AS_ADMIN);
  const add = () => admin.auth.addUser({ name: 'billing', roles: ['admin'] });
  const idleConnections = async (tls) => {
    await using client = await connectSource(addressesOf(cluster), { ...SLOW, tls });
    return await Promise.all(
      cluster.ids.map((id) => idleConnection(client, cluster.address('n1'), id)),
    );
  };
  const statusOverHttp = async ({ ca, cert, key }) => {
    const files = { ca: read(ca), cert: read(cert), key: read(key) };
    return (await httpGet(`https://${cluster.address('n1')}/metrics`, files)).status;
  };
  await add();
  const opened = await idleConnections(old);
  await admin.auth.removeUser('billing');
  await add();
  const fresh = await issue('billing');
  await idleConnections(fresh);
  const check = async () => {
    await login(cluster, fresh);
    await expect(login(cluster, old)).rejects.toThrow(/billing was removed; issue a new one/);
    expect([await statusOverHttp(fresh), await statusOverHttp(old)]).toEqual([200, 401]);
  };
  await check();
  const [direct] = await Promise.all(opened.map(({ closed }) => closed));
  expect(direct.code).toBe('UNAUTHENTICATED');

  // Without a quorum, a restarted node has the removal only in its log.
  const backup = join(scratch, 'backup');
  const environment = { RAFTD_SECRET_FILE: SECRET, RAFTD_ENDPOINTS: addressesOf(cluster) };
  await run('raftctl', ['snapshot', 'save', backup], { environment });
  await admin.close();
  await cluster.killAll();
  await cluster.startNode('n1');
  expect([await statusOverHttp(fresh), await statusOverHttp(old)]).toEqual([200, 503]);

  await cluster.killAll();
  for (const id of cluster.ids) {
    const place = ['--id', id, ...cluster.flags(id).slice(0, 2)];
    const args = ['snapshot', 'restore', backup, ...place, '--data-dir', cluster.dataDirectory(id)];
    rmSync(cluster.dataDirectory(id), { recursive: true });
    expect(await run('raftctl', args)).toMatchObject({ code: 0 });
  }
  await Promise.all(cluster.ids.map((id) => cluster.startNode(id)));
  await check();
});

test('admin removes itself, and only the secret logs in again once the user is back', async () => {
  const [issued, other] = await Promise.all([issue('admin'), issue('other')]);
  await using cluster = await start(1);
  await using admin = await connect(addressesOf(cluster), AS_ADMIN);
  await admin.auth.addUser({ name: 'other', roles: ['admin'] });
  await admin.auth.removeUser('admin');
  await expect(admin.put('key', '')).rejects.toMatchObject({ code: 'UNAUTHENTICATED' });
  await expect(login(cluster, AS_ADMIN.tls)).rejects.toThrow('not a user');
  await using second = await connect(addressesOf(cluster), { ...SLOW, tls: other });
  await second.auth.addUser({ name: 'admin', roles: ['admin'] });
  await login(cluster, AS_ADMIN.tls);
  await expect(login(cluster, issued)).rejects.toThrow('admin was removed');
});

test('"user revoke-all" ends every token and password that is not kept', async () => {
  await using cluster = await start(1);
  const endpoints = addressesOf(cluster);
  await using admin = await connect(endpoints, AS_ADMIN);
  const revokeAll = (args: string[], added = {}) =>
    run('raftctl', ['user', 'revoke-all', ...args], {
      environment: { RAFTD_ENDPOINTS: endpoints, RAFTD_SECRET_FILE: SECRET, ...added },
    });
  await admin.auth.addUser({ name: 'thief', roles: ['admin'], password: 'password' });
  const [own, stolen] = [
    await admin.auth.createToken('admin'),
    await admin.auth.createToken('admin'),
  ];
  const file = join(scratch, 'own.token');
  writeFileSync(file, own.token);
  await admin.auth.addUser({ name: 'worker' });
  const worker = await admin.auth.createToken('worker');
  const before = await admin.auth.status();
  for (const [args, added, says] of [
    [['--keep', file], {}, 'add --yes'],
    [['--yes', '--keep', CA], {}, 'has no API token'],
    [['--yes', '--keep', '0'.repeat(32)], {}, 'found no token'],
    [['--yes', '--keep', file], { RAFTD_API_TOKEN: stolen.token }, 'your own login'],
    [['--yes', '--keep', worker.id], { RAFTD_API_TOKEN: worker.token }, 'admin permission'],
  ])
    expect((await revokeAll(args, added)).stderr).toContain(says);
  expect(await admin.auth.status()).toEqual(before);

  const { code } = await revokeAll(['--yes', '--keep', file], { RAFTD_API_TOKEN: own.token });
  expect([code, (await admin.auth.status()).users]).toMatchObject([
    0,
    [
      { name: 'admin', tokens: [own.id] },
      { name: 'thief', hasPassword: false },
      { name: 'worker', tokens: [] },
    ],
  ]);
});
