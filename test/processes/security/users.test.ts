import { rm, stat } from 'node:fs/promises';
import { join } from 'node:path';

import { startCluster } from '@raftd/scripts';
import { afterAll, beforeAll, expect, test } from 'vitest';

import { connect } from '../../src/built-client.js';
import { logged, run } from '../../src/index.js';

const WAIT = { timeout: 60_000 };
const PASSWORD = 'corrèct horse';
let cluster, admin;

beforeAll(async () => {
  // The audit log must not depend on monitoring.
  const flags = ['--snapshot-log', '1MiB', '--monitoring', 'off'];
  cluster = await startCluster({ nodes: 3, secure: true, flags });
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
const lines = (event) => cluster.ids.flatMap((id) => logged(cluster.node(id), event));

/** Adds a user who may campaign under its own name and use these keys. */
async function addUser(name, prefixes = [name]) {
  const keys = prefixes.flatMap((prefix) =>
    ['read', 'write'].map((access) => ({ access, prefix })),
  );
  await admin.auth.addRole(name, [{ access: 'campaign', prefix: name }, ...keys]);
  await admin.auth.addUser({ name, roles: [name] });
  return { token: (await admin.auth.createToken(name)).token };
}

test('revoking a role ends its watches before any later event, and its leadership', async () => {
  await using client = await login(await addUser('revoked'));
  const { revision } = await admin.put('revoked', 'before');
  const events = client
    .watch({ key: 'revoked' }, { fromRevision: revision })
    [Symbol.asyncIterator]();
  await events.next();
  const running = client.election('revoked').run({ ttlMs: 4_000 }, async ({ signal }) => {
    await Promise.all([
      admin.auth.revokeRoles('revoked', ['revoked']),
      new Promise((done) => signal.addEventListener('abort', done)),
    ]);
    await admin.put('revoked', 'after');
  });
  await expect(running).rejects.toMatchObject({ code: 'PERMISSION_DENIED' });
  await expect(events.next()).rejects.toMatchObject({ code: 'PERMISSION_DENIED' });
});

test('a revoked token stops working on an open connection', async () => {
  const auth = await addUser('token');
  await using client = await login(auth);
  await client.put('token', '1');
  await admin.auth.revokeToken('token', auth.token);
  await expect(client.put('token', '2')).rejects.toMatchObject({ code: 'UNAUTHENTICATED' });
});

test('the recipes need only the documented permissions, and fail without them', async () => {
  await using client = await login(
    await addUser('job', ['job/', 'schedule/job', 'shards/job/', 'checkpoint/job']),
  );
  await using denied = await login(await addUser('j', []));
  for (const start of [
    (user, signal, body) => user.schedule('job', { cron: '* * * * * *', signal }, body),
    (user, signal, body) => user.shards('job', { count: 2, signal }, body),
  ]) {
    const stop = new AbortController();
    await expect(start(denied, stop.signal, () => undefined)).rejects.toMatchObject({
      code: 'PERMISSION_DENIED',
    });
    await start(client, stop.signal, () => stop.abort());
    expect(stop.signal.aborted).toBe(true);
  }
});

test('job controls respect roles, and the audit log names the user', async () => {
  await using worker = await login(await addUser('nightly', ['schedule/nightly']));
  await admin.auth.addRole('viewer', [{ access: 'read', prefix: 'schedule/night' }]);
  await admin.auth.addUser({ name: 'viewer', roles: ['viewer'] });
  await using viewer = await login({ token: (await admin.auth.createToken('viewer')).token });
  const stop = new AbortController();
  const working = worker.schedule('nightly', { cron: '@yearly', signal: stop.signal }, () =>
    stop.abort(),
  );
  const job = viewer.job('nightly');
  await expect.poll(() => job.show(), WAIT).toMatchObject({ state: 'idle', worker: undefined });
  expect((await viewer.listJobs()).jobs).toMatchObject([{ name: 'nightly' }]);
  for (const refused of [
    () => job.trigger(),
    () => job.skip(),
    () => worker.job('nightly').pause(),
  ])
    await expect(refused()).rejects.toMatchObject({ code: 'PERMISSION_DENIED' });
  await admin.job('nightly').trigger({ reason: 'audit' });
  await working;
  expect(await job.runs()).toMatchObject([{ result: 'succeeded', user: 'admin', reason: 'audit' }]);
  await admin.job('nightly').cancel((await worker.job('nightly').skip()).id);
  await admin.job('nightly').remove();
  const audited = () =>
    logged(cluster.node('n1'), 'audit')
      .filter((line) => line.job === 'nightly')
      .map(({ action, user }) => `${action} ${user}`);
  await expect
    .poll(audited, WAIT)
    .toEqual(['job-trigger admin', 'job-skip nightly', 'job-cancel admin', 'job-remove admin']);
});

test('raftctl exits with code 7 when it is denied, and the nodes log the user', async () => {
  const { token } = await addUser('cli');
  const wrong = { RAFTD_USER: 'cli', RAFTD_PASSWORD: PASSWORD };
  for (const [args, environment] of [
    [['status'], {}],
    [['get', 'cli'], wrong],
    ...[
      'get other',
      'watch other',
      'elect other -- true',
      'election observe other',
      'user add x',
      'check',
      `snapshot save ${cluster.directory}/x`,
    ].map((line) => [line.split(' '), { RAFTD_API_TOKEN: token }]),
  ]) {
    const { code, stderr } = await raftctl(args, environment);
    expect(code, `${args}: ${stderr}`).toBe(7);
    if (args[0] === 'snapshot') expect(stderr).toContain('user cli lacks the admin permission');
  }
  await raftctl(
    ['election', 'pause', 'paused', '--new', ...cluster.certificates.flags('admin')],
    wrong,
  );
  expect((await admin.election('paused').history()).handOvers).toMatchObject([{ user: 'admin' }]);
  for (const [event, fields] of [
    ['audit', { action: 'election-pause', user: 'admin', outcome: 'ok' }],
    ['audit', { action: 'user-add', name: 'cli', user: 'admin' }],
    ['login_refused', { user: 'cli', address: '127.0.0.1' }],
    ['request_denied', { user: 'cli' }],
  ]) {
    await expect.poll(() => lines(event), WAIT).toContainEqual(expect.objectContaining(fields));
  }
  for (const id of cluster.ids) expect(cluster.node(id).stderr).not.toMatch(/horse|[0-9a-f]{64}/);
});

test('a wrapped command gets the credentials only if asked', async () => {
  const { token } = await addUser('wrapped');
  const environmentOf = async (...flags) =>
    (await raftctl(['lock', 'wrapped', ...flags, '--', 'env'], { RAFTD_API_TOKEN: token })).stdout;
  const hidden = await environmentOf();
  expect(hidden).toContain('RAFTD_ELECTION=wrapped');
  expect(hidden).not.toContain(token);
  expect(await environmentOf('--pass-credentials')).toContain(token);
});

test('users and roles survive a snapshot, a restart and a restore', async () => {
  const auth = await addUser('kept');
  await admin.auth.setPassword('kept', PASSWORD);
  const before = await admin.auth.status();
  const check = async () => {
    await using client = await connect(cluster.endpoints, cluster.admin);
    expect(await client.auth.status({ timeoutMs: 60_000 })).toEqual(before);
    for (const one of [auth, { user: 'kept', password: PASSWORD.normalize('NFD') }]) {
      await using user = await login(one, { keepAlive: 'worker' });
      await user.put('kept', 'yes');
      await expect(user.get('other')).rejects.toMatchObject({ code: 'PERMISSION_DENIED' });
    }
    expect((await raftctl(['get', 'kept'])).code).toBe(7);
  };
  while (!(await admin.status()).nodes.every(({ snapshotIndex }) => snapshotIndex > 0)) {
    await admin.put('filler', new Uint8Array(200_000));
  }
  const startAll = () => Promise.all(cluster.ids.map((id) => cluster.startNode(id)));
  await cluster.killAll();
  await startAll();
  await check();

  const file = join(cluster.directory, 'backup');
  await raftctl(['snapshot', 'save', file, ...cluster.certificates.flags('admin')]);
  const data = ['log', 'snapshots'].map((name) => join(cluster.dataDirectory('n1'), name));
  for (const path of [file, ...data]) expect((await stat(path)).mode & 0o077, path).toBe(0);
  await admin.close();
  await cluster.killAll();
  for (const id of cluster.ids) {
    await rm(cluster.dataDirectory(id), { recursive: true });
    const place = [
      '--id',
      id,
      ...cluster.flags(id).slice(0, 2),
      '--data-dir',
      cluster.dataDirectory(id),
    ];
    expect(await raftctl(['snapshot', 'restore', file, ...place])).toMatchObject({ code: 0 });
  }
  await startAll();
  await check();
});
