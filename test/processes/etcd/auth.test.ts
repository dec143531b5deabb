import { once } from 'node:events';
import { readFile, writeFile } from 'node:fs/promises';
import { request as httpsRequest } from 'node:https';
import { join } from 'node:path';
import { connect } from '@raftd/client';
import { startCluster } from '@raftd/scripts';
import { beforeAll, expect, test, vi } from 'vitest';
import { base64, GRPC_METHODS, GrpcClient, JsonClient } from '../../src/etcd/clients.js';
import { EVENTUALLY, Program } from '../../src/etcd/program.js';
import { followerAddress } from '../../src/etcd/servers.js';
import { logged } from '../../src/logged.js';
import { requireProgram, run, SharedCluster } from '../../src/index.js';

const shared = new SharedCluster();
const password = 'correct horse battery';
const tokens: Record<string, string> = { none: '', invalid: 'invalid' };
let follower: string;

async function addUser({ auth }, name: string) {
  await auth.addRole(
    name,
    ['read', 'write', 'campaign', 'observe'].map((access) => ({ access, prefix: `${name}/` })),
  );
  await auth.addUser({ name, roles: [name], password });
}

beforeAll(async () => {
  const { auth } = shared.client;
  follower = await followerAddress(shared.cluster);
  for (const name of ['app', 'other']) await addUser(shared.client, name);
  await auth.addUser({ name: 'root', roles: ['admin'] });
  await auth.addUser({ name: 'guest' });
  for (const name of ['app', 'other', 'root', 'guest'])
    tokens[name] = (await auth.createToken(name)).token;
  await using root = await connect(shared.cluster.endpoints, { auth: { token: tokens.root } });
  await root.auth.enable();
  for (const id of shared.cluster.ids) {
    await vi.waitUntil(
      async () =>
        (await new JsonClient(shared.cluster.address(id)).call('/v3/maintenance/status')).code,
      EVENTUALLY,
    );
  }
});

const http = (user: string) =>
  new JsonClient(follower, tokens[user] ? { authorization: `Bearer ${tokens[user]}` } : {});
const grpc = (user: string) =>
  new GrpcClient(follower, tokens[user] ? { token: tokens[user] } : {});
const textOf = (response) =>
  response.message ?? response.error?.message ?? (response.cancel_reason || 'ok');

/** Encodes protobuf fields 1, 2 and so on. Each is a small number or a short string. */
function encoded(...fields) {
  return Buffer.concat(
    fields.map((field, at) =>
      typeof field === 'number'
        ? Buffer.of(8 * at + 8, field)
        : Buffer.of(8 * at + 10, field.length, ...Buffer.from(field)),
    ),
  );
}

test.for([
  ['gRPC', 1],
  ['JSON', 2],
])('every served %s call checks the user and the role', async ([transport, ID]) => {
  const allowed = async (
    method,
    route,
    request,
    { raw, right = 'app', wrong = 'other', denial = /permission denied/ } = {},
  ) => {
    const as = async (user) => {
      using client = grpc(user);
      return await (transport === 'JSON'
        ? http(user).call(`/v3/${route}`, request)
        : client.call(method, raw ?? request));
    };
    const [none, invalid, denied] = await Promise.all(['none', 'invalid', wrong].map(as));
    expect
      .soft([none, invalid].map(textOf), route)
      .toEqual(['etcdserver: user name is empty', 'etcdserver: invalid auth token']);
    expect.soft(textOf(denied), route).toMatch(denial);
    const response = await as(right);
    expect.soft(textOf(response), route).toBe('ok');
    return [denied, response];
  };
  const [key, name, own] = ['app/k', 'app/e', `app/e/${ID}`].map(base64);
  await allowed('LeaseGrant', 'lease/grant', { ID, TTL: 600 }, { wrong: 'guest' });
  await allowed('Put', 'kv/put', { key, lease: ID });
  for (const serializable of [false, true])
    await allowed('Range', 'kv/range', { key, serializable });
  await allowed('Txn', 'kv/txn', { compare: [{ key }] });
  await allowed('Txn', 'kv/txn', {
    failure: [{ request_txn: { success: [{ request_put: { key } }] } }],
  });
  await allowed('Watch', 'watch', { create_request: { key } });
  await allowed('Put', 'kv/put', { key, lease: ID });
  const [, renewal] = await allowed('LeaseKeepAlive', 'lease/keepalive', { ID });
  expect(renewal.TTL).toBe('600');
  await allowed('LeaseTimeToLive', 'lease/timetolive', { ID, keys: true });
  await allowed('LeaseLeases', 'lease/leases', {}, { right: 'root' });
  await allowed('DeleteRange', 'kv/deleterange', { key });
  await allowed('Compact', 'kv/compaction', { revision: ID }, { right: 'root' });
  const election = (method, request, raw) =>
    allowed(`/v3electionpb.Election/${method}`, `election/${method.toLowerCase()}`, request, {
      raw,
    });
  await election('Campaign', { name, lease: ID }, encoded('app/e', ID));
  const rev = Number((await http('app').call('Range', { key: own })).kvs[0].create_revision);
  for (const method of ['Leader', 'Observe']) await election(method, { name }, encoded('app/e'));
  for (const method of ['Proclaim', 'Resign']) {
    await election(
      method,
      { leader: { name, key: own, rev, lease: ID } },
      encoded(encoded('app/e', `app/e/${ID}`, rev, ID)),
    );
  }
  await allowed(
    '/v3lockpb.Lock/Lock',
    'lock/lock',
    { name, lease: ID },
    { raw: encoded('app/e', ID) },
  );
  await allowed(
    '/v3lockpb.Lock/Unlock',
    'lock/unlock',
    { key: own },
    { raw: encoded(`app/e/${ID}`) },
  );
  await allowed('LeaseRevoke', 'lease/revoke', { ID });
  const anyUser = { wrong: 'guest', denial: /^ok/ };
  await allowed('MemberList', 'cluster/member/list', {}, anyUser);
  for (const method of ['Status', 'Alarm', 'Defragment'])
    await allowed(method, `maintenance/${method.toLowerCase()}`, {}, anyUser);
  const admin = { right: 'root' };
  for (const method of ['Hash', 'HashKV', 'Snapshot'])
    await allowed(method, `maintenance/${method.toLowerCase()}`, {}, admin);
  await allowed(
    '/etcdserverpb.Auth/AuthStatus',
    'auth/status',
    {},
    { ...anyUser, raw: Buffer.alloc(0) },
  );
  const [user, role] = [`user${ID}`, `role${ID}`];
  for (const [method, route, request] of [
    ['AuthEnable', 'enable', {}],
    ['UserAdd', 'user/add', { name: user, options: { no_password: true } }],
    ['UserChangePassword', 'user/changepw', { name: user, password }],
    ['RoleAdd', 'role/add', { name: role }],
    ['RoleGrantPermission', 'role/grant', { name: role, perm: { key } }],
    ['UserGrantRole', 'user/grant', { user, role }],
    ['UserGet', 'user/get', { name: user }],
    ['RoleGet', 'role/get', { role }],
    ['UserList', 'user/list', {}],
    ['RoleList', 'role/list', {}],
    ['UserRevokeRole', 'user/revoke', { name: user, role }],
    ['RoleRevokePermission', 'role/revoke', { role, key }],
    ['RoleDelete', 'role/delete', { role }],
    ['UserDelete', 'user/delete', { name: user }],
  ])
    await allowed(method, `auth/${route}`, request, admin);
  for (const route of ['auth/disable', 'maintenance/transfer-leadership'])
    expect(textOf(await http('app').call(`/v3/${route}`))).toMatch('permission denied');
});

test('a denied keep-alive ends its stream after the other renewals are answered', async () => {
  await http('root').call('LeaseGrant', { ID: 11, TTL: 600 });
  await http('root').call('Put', { key: base64('secret'), lease: 11 });
  await http('app').call('LeaseGrant', { ID: 12, TTL: 600 });
  // The JSON requests arrive together.
  const requests = [11, 12, 13].map((ID) => ({ ID }));
  const { ended, responses } = http('app').stream('LeaseKeepAlive', ...requests);
  await ended;
  expect(responses.map((it) => [it.ID, it.TTL, textOf(it)])).toEqual([
    ['12', '600', 'ok'],
    ['13', undefined, 'ok'],
    [undefined, undefined, 'etcdserver: permission denied'],
  ]);
});

test('all other calls need a user and name a raftctl command', async () => {
  const methods = GRPC_METHODS.filter((name) => /^Member(?!List)/.test(name));
  const routes = ['add', 'remove', 'update', 'promote'].map((it) => `/v3/cluster/member/${it}`);
  expect(methods).toHaveLength(4);
  for (const user of ['none', 'guest', 'root']) {
    using client = grpc(user);
    const responses = await Promise.all([
      ...methods.map((name) => client.call(name)),
      ...routes.map((route) => http(user).call(route)),
    ]);
    for (const response of responses)
      expect(textOf(response)).toMatch(user === 'none' ? 'user name is empty' : 'use `raftctl ');
  }
});

test('gRPC health needs no user, and a linearizable member list is served', async () => {
  using client = grpc('none');
  const health = (method, ...fields) =>
    client.call(`/grpc.health.v1.Health/${method}`, encoded(...fields));
  for (const method of ['Check', 'Watch']) expect((await health(method)).bytes).toEqual(encoded(1));
  expect(await health('Check', 'other')).toMatchObject({ code: 5 });
  expect((await health('Watch', 'other')).bytes).toEqual(encoded(3));
  const { members } = await http('guest').call('/v3/cluster/member/list', { linearizable: true });
  expect(members).toHaveLength(3);
});

test('both APIs show and revoke the same permissions for keys and ranges', async () => {
  await using root = await connect(shared.cluster.endpoints, { auth: { token: tokens.root } });
  const permissions = [
    { access: 'read', key: 'a' },
    { access: 'write', range: { start: 'b', end: 'd' } },
    { access: 'read', range: { start: 'x' } },
  ];
  await root.auth.addRole('root', [...permissions, { access: 'write', prefix: 'y/' }]);
  const { perm } = await http('root').call('/v3/auth/role/get', { role: 'raftd.root' });
  const text = (bytes = '') => Buffer.from(bytes, 'base64').toString();
  expect(perm.map((it) => [it.permType, text(it.key), text(it.range_end)])).toEqual([
    [undefined, 'a', ''],
    ['WRITE', 'b', 'd'],
    [undefined, 'x', '\0'],
    ['WRITE', 'y/', 'y0'],
  ]);
  await http('root').call('/v3/auth/role/revoke', { role: 'raftd.root', ...perm[3] });
  expect((await root.auth.status()).roles).toContainEqual({ name: 'root', permissions });
  const environment = { RAFTD_ENDPOINTS: shared.cluster.endpoints, RAFTD_API_TOKEN: tokens.root };
  expect((await run('raftctl', ['role', 'list'], { environment })).stdout).toMatch(
    /\(only a\).*\(from b to before d\).*\(from x\)/s,
  );
  await root.auth.revokePermissions('root', permissions);
  await expect(
    root.auth.grantPermissions('root', [{ ...permissions[0], prefix: '' }]),
  ).rejects.toThrow('only one of');
});

test('--client-cert-auth refuses clients without a certificate, except probes', async (context) => {
  const flags = ['--client-cert-auth', '--etcd-version', '3.4.23'];
  await using cluster = await startCluster({ nodes: 1, secure: true, flags });
  await using admin = await connect(cluster.endpoints, cluster.admin);
  await admin.auth.disable();
  for (const more of [[], [...cluster.certificates.flags('n1'), '--tls-mode', 'optional']]) {
    const checked = await run('raftd', ['--check-config', '--client-cert-auth', ...more]);
    expect(checked).toMatchObject({ code: 2, stderr: expect.stringContaining('TLS') });
  }
  expect((await run('raftd', ['--check-config', '--client-cert-auth=true'])).stderr).toContain(
    '--client-cert-auth takes no value',
  );
  const { ca, cert, key } = cluster.certificates.of('admin');
  const url = `https://${cluster.address('n1')}`;
  const ctl = (...args) =>
    new Program(requireProgram(context, 'etcdctl'), [
      `--endpoints=${url}`,
      `--cacert=${ca}`,
      ...args,
    ]).finish();
  const patient = ['--dial-timeout=60s', '--command-timeout=60s'];
  expect(await ctl(...patient, `--cert=${cert}`, `--key=${key}`, 'endpoint', 'status')).toContain(
    '3.4.23',
  );
  const refused = new Program(requireProgram(context, 'etcdctl'), [
    `--endpoints=${url}`,
    `--cacert=${ca}`,
    ...patient,
    'put',
    'k',
    'v',
  ]);
  await expect
    .poll(() => logged(cluster.node('n1'), 'login_refused'), EVENTUALLY)
    .toContainEqual(
      expect.objectContaining({ reason: expect.stringContaining('requires a client') }),
    );
  await refused[Symbol.asyncDispose]();
  const put = async () => {
    await using native = await connect(cluster.endpoints, { tls: { ca } });
    await native.put('k', 'v');
  };
  await expect(put()).rejects.toThrow('requires a client certificate');
  const statusOf = async (path, method) => {
    const [response] = await once(
      httpsRequest(url + path, { method, ca: await readFile(ca) }).end(),
      'response',
    );
    return response.resume().statusCode;
  };
  expect(await statusOf('/v3/kv/range', 'POST')).toBe(403);
  expect(await statusOf('/metrics', 'GET')).toBe(403);
  expect(await statusOf('/livez', 'GET')).toBe(200);
  expect(await admin.get('k')).toBeUndefined();
});

test('every /v1 route checks the user and the role', async () => {
  const allowed = async (route, request, denial = 403) => {
    const as = (user) => http(user).call(`/v1/${route}`, request);
    const responses = [
      ...(await Promise.all(['none', 'invalid', 'other'].map(as))),
      await as('app'),
    ];
    expect(
      responses.map(({ status }) => status),
      route,
    ).toEqual([401, 401, denial, 200]);
    return responses[3];
  };
  const election = 'app/job';
  const { id, token } = await allowed('campaign', { election, candidate: 'c', ttlMs: 600_000 });
  await allowed('renew', { election, id }, 409);
  for (const route of ['leader', 'observe']) await allowed(route, { election });
  await allowed('write', { election, token, put: [{ key: 'app/k', value: '' }] });
  await allowed('read', { key: 'app/k' });
  await allowed('resign', { election, id });
});

test('a gRPC call without a user is refused before it has sent its request', async () => {
  using client = grpc('none');
  const { ended, responses } = client.stream('Put');
  await ended;
  expect(responses.map(textOf)).toEqual(['etcdserver: user name is empty']);
});

test('a login works on every node, and its watches end when the password changes', async () => {
  const login = (secret) =>
    http('none').call('/v3/auth/authenticate', { name: 'other', password: secret });
  expect(textOf(await login('wrong'))).toContain('authentication failed');
  const { token } = await login(password);
  const watches = shared.cluster.ids.map((id) =>
    new JsonClient(shared.cluster.address(id), { authorization: token }).stream('Watch', {
      create_request: { key: base64('other/k') },
    }),
  );
  for (const { responses } of watches)
    await expect.poll(() => responses.map(textOf), EVENTUALLY).toEqual(['ok']);
  await using root = await connect(shared.cluster.endpoints, { auth: { token: tokens.root } });
  await root.auth.setPassword('other', `new ${password}`);
  await root.put('other/k', 'secret');
  for (const { responses } of watches)
    await expect
      .poll(() => responses.map(textOf), EVENTUALLY)
      .toEqual(['ok', 'etcdserver: invalid auth token']);
});

test('etcdctl, import and the Python worker log in over TLS', async (context) => {
  const etcdctl = requireProgram(context, 'etcdctl');
  await using cluster = await startCluster({ nodes: 3, secure: true });
  await using admin = await connect(cluster.endpoints, cluster.admin);
  await addUser(admin, 'app');
  await cluster.certificates.create('client', 'app');
  const { ca, cert, key } = cluster.certificates.of('app');
  const { leader } = await admin.status();
  const url = `https://${cluster.address(leader === 'n1' ? 'n2' : 'n1')}`;
  const ctl = (...args) =>
    new Program(etcdctl, [
      `--endpoints=${url}`,
      `--cacert=${ca}`,
      '--dial-timeout=60s',
      '--command-timeout=60s',
      ...args,
    ]).finish();
  const user = `--user=app:${password}`;
  expect(await ctl(user, 'put', 'app/k', 'v')).toBe('OK');
  expect(await ctl(user, 'lock', 'app/lock', 'echo', 'held')).toBe('held');
  expect(await ctl(user, 'member', 'list')).toContain(url);
  expect(await ctl(user, 'endpoint', 'status')).toContain('3.5.24');
  expect(await ctl(user, 'endpoint', 'health')).toContain('is healthy');
  expect(await ctl(`--cert=${cert}`, `--key=${key}`, 'get', 'app/k')).toBe('app/k\nv');
  await expect(ctl(user, 'get', 'k')).rejects.toThrow('permission denied');
  await expect(ctl('--user=app:wrong', 'get', 'app/k')).rejects.toThrow('authentication failed');
  await expect(ctl('get', 'app/k')).rejects.toThrow('user name is empty');

  const tokenFile = join(cluster.directory, 'token');
  await writeFile(tokenFile, `${(await admin.auth.createToken('app')).token}\n`);
  const script = join(import.meta.dirname, '../../../docs/examples/worker.py');
  const worker = (env) =>
    new Program(requireProgram(context, 'python3'), [script, url, 'app/job', 'w'], { env });
  await using untrusting = worker({});
  await using nameless = worker({ RAFTD_TLS_CA: ca });
  await using working = worker({ RAFTD_TLS_CA: ca, RAFTD_API_TOKEN_FILE: tokenFile });
  await expect(untrusting.finish()).rejects.toThrow('check RAFTD_TLS_CA');
  await expect(nameless.finish()).rejects.toThrow(/^UNAUTHENTICATED: /m);
  await working.prints('wrote');
  working.child.kill('SIGTERM');
  await working.finish();

  const file = join(cluster.directory, 'password');
  await writeFile(file, password);
  const environment = { RAFTD_ENDPOINTS: shared.cluster.endpoints, RAFTD_API_TOKEN: tokens.root };
  const anonymous = await run('raftctl', ['import', 'etcd', '--from', url, '--from-ca', ca], {
    environment,
  });
  expect(anonymous.stderr).toContain('use --from-user');
  for (const flags of [
    ['--from-user', 'app', '--from-password-file', file],
    ['--from-cert', cert, '--from-key', key],
  ]) {
    const args = [
      'import',
      'etcd',
      '--from',
      url,
      '--from-ca',
      ca,
      '--prefix',
      'app/k',
      '--overwrite',
      ...flags,
    ];
    expect(await run('raftctl', args, { environment })).toMatchObject({
      code: 0,
      stderr: '',
      stdout: expect.stringContaining('verified: 1,'),
    });
  }
});
