import { readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

import { startCluster } from '@raftd/scripts';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';

import { connect } from '../../src/built-client.js';
import { httpGet } from '../../src/http-get.js';
import { leaderOf, PATIENT, run } from '../../src/index.js';
import { docsPage } from '../../src/page.js';

let cluster, admin;

beforeAll(async () => {
  cluster = await startCluster({ nodes: 1, secure: true });
  admin = await connect(cluster.endpoints, cluster.admin);
});
afterAll(async () => {
  await admin?.close();
  await cluster?.stop();
});

const login = (auth, options) =>
  connect(cluster.endpoints, { tls: { ca: cluster.certificates.ca }, auth, ...options });
const raftctl = (args, environment) =>
  run('raftctl', args, {
    environment: {
      RAFTD_ENDPOINTS: cluster.endpoints,
      RAFTD_TLS_CA: cluster.certificates.ca,
      ...environment,
    },
  });

/** Adds a user who may use the elections and keys under its own name. */
async function addUser(name) {
  await admin.auth.addRole(
    name,
    ['campaign', 'read', 'write'].map((access) => ({ access, prefix: name })),
  );
  await admin.auth.addUser({ name, roles: [name] });
  return { token: (await admin.auth.createToken(name)).token };
}

test.for(['main', 'worker'])(
  'a holder keeps its grant and its watch when its token file is replaced (%s thread)',
  async (keepAlive) => {
    const name = `rotated-${keepAlive}`;
    const file = join(cluster.directory, name);
    const old = await addUser(name);
    await writeFile(file, old.token);
    vi.stubEnv('RAFTD_API_TOKEN_FILE', file);
    await using client = await login(undefined, { keepAlive }).finally(() => vi.unstubAllEnvs());
    const grant = await client.election(name).campaign({ candidate: 'a', ttlMs: 5_000 });
    const { revision } = await grant.guard.put(name, 'before');
    const events = client.watch({ key: name }, { fromRevision: revision })[Symbol.asyncIterator]();
    await events.next();

    const { token } = await admin.auth.createToken(name);
    await writeFile(file, `${token}\n`);
    await admin.auth.revokeToken(name, old.token);
    // Only renewals use the connection until the lease would have expired.
    await sleep(5_500);
    expect(grant.signal.aborted).toBe(false);
    await grant.guard.put(name, 'after');
    expect((await events.next()).done).toBe(false);

    await rm(file);
    await admin.auth.revokeToken(name, token);
    await expect(client.put(name, 'revoked')).rejects.toMatchObject({ code: 'UNAUTHENTICATED' });
  },
);

test("a user that is added again cannot revoke its predecessor's lease", async () => {
  await using first = await login(await addUser('reused'));
  const lease = await first.grantLease({ ttlMs: 60_000 });
  await first.put('reused', 'kept', { lease });
  await admin.auth.removeUser('reused');
  await admin.auth.addUser({ name: 'reused', roles: [] });
  const { token } = await admin.auth.createToken('reused');
  const { stderr } = await raftctl(['lease', 'revoke', lease.id], { RAFTD_API_TOKEN: token });
  expect(stderr).toMatch(/does not belong to user reused/);
  expect(await admin.get('reused')).toBeDefined();
});

test('the example role of the security guide can run the billing schedule', async () => {
  const guide = docsPage('reference/security', 'Add a user with a role');
  for (const [line] of guide
    .replace(/\\\n +/g, '')
    .matchAll(/(?<=^\$ raftctl )(role|user) add .*/gm)) {
    const flags = cluster.certificates.flags('admin');
    expect(await raftctl([...line.split(' '), ...flags])).toMatchObject({ code: 0 });
  }
  await using client = await login({ token: (await admin.auth.createToken('billing')).token });
  const stop = new AbortController();
  await client.schedule('billing', { cron: '* * * * * *', signal: stop.signal }, async (tick) => {
    await tick.leadership.guard.put('billing/cursor', '1');
    stop.abort();
  });
  expect(await admin.get('billing/cursor')).toBeDefined();
});

test('a follower with --auth-admin says how to turn authentication on, and waits for it', async () => {
  await using open = await startCluster({ nodes: 3, secure: true, flags: PATIENT });
  await using client = await connect(open.endpoints, { ...open.admin, callTimeoutMs: 60_000 });
  await client.auth.disable();
  const leader = await leaderOf(open);
  const id = open.ids.find((one) => one !== leader);
  await open.kill(id, 'SIGTERM');
  const node = await open.startNode(id, ['--auth-admin', 'admin', '--log-level', 'warn']);
  const ca = await readFile(open.certificates.ca, 'utf8');
  const readiness = async () =>
    (await httpGet(`https://${open.address(id)}/readyz`, { ca })).status;
  await expect.poll(() => node.stderr).toMatch(/waiting_for_auth.*raftctl auth enable/);
  expect(await readiness()).toBe(503);
  await client.auth.enable();
  await expect.poll(readiness).toBe(200);
});

test('an --auth-admin that has no effect is reported, and one that has is not', async () => {
  await using cluster = await startCluster({ nodes: 1, secure: true });
  const restart = async (admin: string) => {
    await cluster.kill('n1', 'SIGTERM');
    return cluster.startNode('n1', ['--auth-admin', admin, '--log-level', 'warn']);
  };
  const node = await restart('ops');
  await expect.poll(() => node.stderr).toMatch(/auth_admin_ignored.*user add ops --role admin/);
  const { stderr } = await restart('admin').then(async (again) => {
    await using client = await connect(cluster.endpoints, cluster.admin);
    // The node checks the setting more often than this key lives.
    await client.put('key', '', { ttlMs: 1_000 });
    await expect.poll(() => client.get('key')).toBeUndefined();
    return again;
  });
  expect(stderr).not.toContain('auth_admin_ignored');
});
