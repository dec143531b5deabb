import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { connect } from '@raftd/client';
import { startCluster } from '@raftd/scripts';
import { beforeAll, expect, test, vi } from 'vitest';
import { base64, GRPC_METHODS, GrpcClient, JsonClient } from '../../src/etcd/clients.js';
import { EVENTUALLY, Program } from '../../src/etcd/program.js';
import { followerAddress } from '../../src/etcd/servers.js';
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
  const renewals = await allowed('LeaseKeepAlive', 'lease/keepalive', { ID }, { denial: /^ok/ });
  expect(renewals.map(({ TTL = '0' }) => TTL)).toEqual(['0', '600']);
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
});

test('all other calls need a user and name a raftctl command', async () => {
  const methods = GRPC_METHODS.filter((name) =>
    /^(User|Role|Auth[A-Z]|Hash|Snapshot|Move|Member(?!List))/.test(name),
  );
  const routes = Object.entries({
    'cluster/member': 'add remove update promote',
    maintenance: 'hash snapshot transfer-leadership',
    auth: 'enable disable status',
    'auth/user': 'add get list delete changepw grant revoke',
    'auth/role': 'add get list delete grant revoke',
  }).flatMap(([group, names]) => names.split(' ').map((name) => `/v3/${group}/${name}`));
  expect(methods.length).toBeGreaterThan(20);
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
  expect(await ctl(user, 'endpoint', 'status')).toContain('3.4.23');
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
