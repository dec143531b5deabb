import { startCluster } from '@raftd/scripts';
import { expect, test, vi } from 'vitest';
import {
  base64,
  type EtcdClient,
  type EtcdStream,
  GrpcClient,
  JsonClient,
} from '../../src/etcd/clients.js';
import { EVENTUALLY } from '../../src/etcd/program.js';
import { addTenant, removeAll, useTenant } from '../../src/etcd/provisioning.js';
import { RandomAuthCalls, USERS } from '../../src/etcd/random-auth-calls.js';
import { RandomCalls } from '../../src/etcd/random-calls.js';
import { followerAddress, startEtcd } from '../../src/etcd/servers.js';
import { requireProgram } from '../../src/index.js';

const FIRST_SEED = Number(process.env['RAFTD_SEED'] ?? 1);
const SEEDS = Array.from(
  { length: Number(process.env['RAFTD_ETCD_SEEDS'] ?? 1) },
  (_, at) => FIRST_SEED + at,
);
const SEEDS_PER_STORE = 10;
const CALLS = 1_000;
/** Each round restarts both systems, and all rounds share one test's time limit. */
const AUTH_ROUNDS_MAX = 5;
const SOON = { ...EVENTUALLY, timeout: 30_000, interval: 10 };

/** Masks cluster data and the remaining TTL, and sorts the lists that have no specified order. */
function comparable(response) {
  return JSON.parse(JSON.stringify(response), function (name, value) {
    if (['cluster_id', 'member_id', 'raft_term'].includes(name)) return value !== '0';
    if (name === 'TTL' && Number(this.grantedTTL) > 0) return this.grantedTTL - value < 1_200;
    return name === 'keys' || name === 'leases'
      ? value.map((item) => JSON.stringify(item)).sort()
      : value;
  });
}

/** The same watch on both systems. */
interface WatchPair {
  readonly request: object;
  readonly streams: readonly EtcdStream[];
  /** The compaction revision when the watch was created. */
  readonly compacted: number;
}

/** Flattens events, because the systems group revisions into responses differently. */
function received({ responses }: EtcdStream, compacted: number) {
  return responses.flatMap((response) => {
    if (!response.events?.length) return [comparable(response)];
    // Difference: etcd has lost the deletes and previous values of the compaction revision.
    return response.events.flatMap((event) => {
      if (Number(event.kv.mod_revision) !== compacted) return [{ id: response.watch_id, ...event }];
      return event.type ? [] : [event.kv];
    });
  });
}

async function expectEqualWatches(pairs: readonly WatchPair[]) {
  for (const {
    request,
    streams: [theirs, ours],
    compacted,
  } of pairs) {
    const check = () =>
      expect(received(ours, compacted), JSON.stringify(request)).toEqual(
        received(theirs, compacted),
      );
    await vi.waitFor(check, SOON);
  }
}

/** Continues from the stores that the previous seed left. Each transport lists etcd first. */
async function compareSeed(seed: number, transports: EtcdClient[][], before) {
  const [[theirs]] = transports;
  const random = new RandomCalls(seed);
  const watches: WatchPair[] = [];
  const errors = new Set();
  random.revision = before.revision;
  let { compacted } = before;
  let hasNewWatch = false;
  const watch = async (clients: EtcdClient[], request: object) => {
    const streams = clients.map((client) => client.stream('Watch', { create_request: request }));
    await expect
      .poll(() => streams.every(({ responses }) => responses.length > 0), SOON)
      .toBe(true);
    watches.push({ request, streams, compacted });
    hasNewWatch = true;
  };
  // etcd serves watches of past revisions on a timer, and a compaction would cancel them until
  // then. They have been served once a later watch of the same kind has had its response.
  const settle = async () => {
    if (hasNewWatch && random.revision > 1) {
      const probe = theirs.stream('Watch', {
        create_request: { ...everything, start_revision: Math.max(1, compacted - 1) },
      });
      await expect.poll(() => probe.responses.length, SOON).toBeGreaterThan(1);
      probe.close();
      hasNewWatch = false;
    }
    await expectEqualWatches(watches);
  };
  const everything = { key: base64('\0'), range_end: base64('\0'), prev_kv: true };
  await watch(transports[seed % 2], everything);
  for (let call = 0; call < CALLS; call += 1) {
    const clients = random.pick(transports);
    const [method, request] = random.call();
    if (method === 'Watch') {
      await watch(clients, request);
      continue;
    }
    if (method === 'Compact') await settle();
    const [expected, actual] = await Promise.all(
      clients.map((client) => client.call(method, request)),
    );
    expect(
      comparable(actual),
      `seed ${seed}, call ${call}: ${method} ${JSON.stringify(request)}`,
    ).toEqual(comparable(expected));
    if (expected.code) errors.add(expected.message);
    else if (method === 'Compact') compacted = request.revision;
    random.revision = Number(expected.header?.revision ?? random.revision);
  }
  await settle();
  await expect
    .poll(() => received(watches[0].streams[1], 0).at(-1).kv.mod_revision, SOON)
    .toBe(String(random.revision));
  for (const { streams } of watches) for (const stream of streams) stream.close();
  expect(random.revision - before.revision).toBeGreaterThan(CALLS / 10);
  expect(errors.size).toBeGreaterThan(6);
  return { revision: random.revision, compacted };
}

const GROUPS = SEEDS.flatMap((_, at) =>
  at % SEEDS_PER_STORE === 0 ? [{ seeds: SEEDS.slice(at, at + SEEDS_PER_STORE) }] : [],
);

test.for(GROUPS)(
  'random calls get the same responses as from etcd: $seeds',
  { timeout: 1_200_000 },
  async ({ seeds }, context) => {
    await using etcd = await startEtcd(requireProgram(context, 'etcd'));
    await using cluster = await startCluster({ nodes: 3 });
    const follower = await followerAddress(cluster);
    using theirs = new GrpcClient(etcd.url);
    using ours = new GrpcClient(follower);
    const transports = [
      [theirs, ours],
      [new JsonClient(etcd.url), new JsonClient(follower)],
    ];
    let store = { revision: 1, compacted: 0 };
    for (const seed of seeds) store = await compareSeed(seed, transports, store);
  },
);

// One test, so that both comparisons use the same servers.
test(
  'users, roles, elections, locks and limits work as in etcd',
  { tags: ['programs'] },
  async (context) => {
    await using etcd = await startEtcd(requireProgram(context, 'etcd'));
    await using cluster = await startCluster({ nodes: 3 });
    await compareAuth(context, etcd, cluster);
    await compareElectionsAndLimits(etcd, cluster);
  },
  1_200_000,
);

test(
  'provisioning works as in etcd when it is repeated and concurrent',
  { tags: ['programs'] },
  async (context) => {
    await using etcd = await startEtcd(requireProgram(context, 'etcd'));
    await using cluster = await startCluster({ nodes: 3 });
    const [expected, actual] = await Promise.all(
      [etcd.url, await followerAddress(cluster)].map(provision),
    );
    expect(actual).toEqual(expected);
    expect(expected.concurrent).toEqual(
      Array(TENANTS).fill(['Put ok', 'Put etcdserver: permission denied']),
    );
  },
  600_000,
);

const TENANTS = 14;
/** More runs than one user may have wrong passwords. */
const RUNS = 7;

/** Runs provisioning scripts on one system, and returns all that they saw. */
async function provision(address: string) {
  let rootToken: string | undefined;
  const send = async (method, request, token = rootToken) => {
    using client = new GrpcClient(address, token === undefined ? {} : { token });
    return await client.call(method, request);
  };
  const shown = async (method, request) =>
    comparable({ ...(await send(method, request)), header: undefined });
  const lists = async () => [await shown('UserList'), await shown('RoleList')];
  const enable = async () => {
    await send('UserAdd', { name: 'root', password: 'secret' });
    await send('RoleAdd', { name: 'root' });
    await send('UserGrantRole', { user: 'root', role: 'root' });
    const enabled = await shown('AuthEnable');
    rootToken = (await send('Authenticate', { name: 'root', password: 'secret' })).token;
    return [enabled, await lists()];
  };
  const disable = async () => {
    const disabled = await shown('AuthDisable');
    rootToken = undefined;
    return disabled;
  };
  const repeated = [await lists()];
  for (let run = 0; run < RUNS; run += 1)
    repeated.push(await enable(), await disable(), await removeAll(send), await lists());
  await enable();
  // Of several runs of one script, exactly one adds the user and one the role.
  const copies = await Promise.all([1, 2, 3].map(() => addTenant(send, 'shared')));
  const again = [await addTenant(send, 'shared'), await shown('RoleGet', { role: 'shared' })];
  const names = Array.from({ length: TENANTS }, (_, at) => `tenant${at}`);
  const added = await Promise.all(names.map((name) => addTenant(send, name)));
  const concurrent = await Promise.all(names.map((name) => useTenant(send, name)));
  const rootRole = { key: base64('a') };
  const end = [
    await lists(),
    await shown('RoleGrantPermission', { name: 'root', perm: rootRole }),
    await shown('RoleRevokePermission', { role: 'root', ...rootRole }),
    await disable(),
    await shown('RoleDelete', { role: 'root' }),
    await shown('UserGet', { name: 'root' }),
    await shown('AuthEnable'),
  ];
  // Concurrent fixtures fail to delete what another has deleted, but leave nothing.
  await Promise.all([1, 2, 3].map(() => removeAll(send)));
  const left = await lists();
  return { repeated, copies: copies.flat().sort(), again, added, concurrent, end, left };
}

async function compareElectionsAndLimits(etcd, cluster) {
  const clients = [etcd.url, await followerAddress(cluster)].map(
    (address) => new JsonClient(address),
  );
  const same = async (method, request) => {
    const [expected, actual] = await Promise.all(
      clients.map((client) => client.call(method, request)),
    );
    expect.soft(comparable(actual), method).toEqual(comparable(expected));
    return expected;
  };
  const [name, value] = ['job', 'v'].map(base64);
  await same('LeaseGrant', '{"ID": 9007199254740993, "TTL": 600, "unknown": 1}');
  const lease = '9007199254740993';
  await same('/v3/election/leader', { name });
  const { leader } = await same('/v3/election/campaign', { name, lease });
  for (const route of ['proclaim', 'leader', 'observe', 'resign', 'resign', 'proclaim']) {
    await same(`/v3/election/${route}`, { name, leader, value });
  }
  await same('/v3/election/resign', {});
  const { key } = await same('/v3/lock/lock', { name, lease });
  await same('/v3beta/kv/range', { key: name, rangeEnd: 'AA==', sort_order: 'DESCEND' });
  await same('/v3/lock/unlock', { key });
  await same('Put', { key, value: base64('x'.repeat(1_600_000)) });
  await same('Put', '');
  await same('/v3/auth/authenticate', { name: 'a', password: 'b' });
  await same('LeaseGrant', { ID: 5, TTL: -1 });
  for (const TTL of [172_800, 9e9, 9e9 + 1]) await same('LeaseGrant', { ID: TTL, TTL });
  await same('LeaseKeepAlive', { ID: 9e9 });
  const large = { key: base64('k'.repeat(5_000)), value: base64('x'.repeat(1_560_000)) };
  for (const prev_kv of [false, true]) await same('Put', { ...large, prev_kv });
  await same('DeleteRange', { key: large.key, prev_kv: true });
  // Difference: a repeated Lock call writes its key again.
  const first = await same('/v3/lock/lock', { name, lease });
  const again = await Promise.all(clients.map((it) => it.call('/v3/lock/lock', { name, lease })));
  expect(again.map((it) => it.key)).toEqual([key, key]);
  expect(again.map((it) => it.header.revision - first.header.revision)).toEqual([0, 1]);
}

async function compareLeaseRights(same, logIn) {
  const name = 'tenant';
  await addTenant(async (...call) => (await same('root', ...call))[0], name);
  await logIn(name);
  await same(name, 'LeaseGrant', { ID: 1, TTL: 600 });
  await same('root', 'Put', { key: base64('outside'), lease: 1 });
  await same(name, 'LeaseRevoke', { ID: 1 });
  await same('root', 'Range', { key: base64('outside') });
  await same('root', 'Put', { key: base64('outside') });
  await same(name, 'LeaseRevoke', { ID: 1 });
  await same('root', 'LeaseGrant', { ID: 2, TTL: 600 });
  for (const ID of [1, 2]) await same(name, 'LeaseKeepAlive', { ID });
  await same('root', 'Put', { key: base64('tenant/key'), lease: 2 });
  await same(name, 'LeaseKeepAlive', { ID: 2 });
  await same(name, 'LeaseTimeToLive', { ID: 2, keys: true });
  await same('root', 'LeaseRevoke', { ID: 2 });
}

/** Compares Auth calls and permission checks across restarts, and leaves authentication off. */
async function compareAuth(context, etcd, cluster) {
  const addresses = [etcd.url, await followerAddress(cluster)];
  const open = (address, metadata) => {
    const client = new GrpcClient(address, metadata);
    context.onTestFinished(() => client[Symbol.dispose]());
    return client;
  };
  const logins = { none: addresses.map((address) => open(address, {})) };
  const outcomes = new Set();
  const same = async (user, method, request = {}) => {
    const [expected, actual] = await Promise.all(
      logins[user].map((it) => it.call(method, request)),
    );
    // Difference: etcd leaves the header out of some Auth responses.
    const shown = (response) => comparable({ ...response, header: undefined, token: undefined });
    const place = `seed ${FIRST_SEED}: ${user} ${method} ${JSON.stringify(request)}`;
    expect(shown(actual), place).toEqual(shown(expected));
    outcomes.add(`${method} ${expected.code ? 'refused' : 'ok'}`).add(expected.message);
    return [expected, actual];
  };
  const logIn = async (name) => {
    const tokens = await same('none', 'Authenticate', { name, password: `${name} secret` });
    logins[name] = addresses.map((address, at) => open(address, { token: tokens[at].token }));
  };
  const names = ['root', ...USERS];
  await same('none', 'AuthEnable');
  for (const name of names) await same('none', 'UserAdd', { name, password: `${name} secret` });
  await same('none', 'AuthEnable');
  await same('none', 'RoleAdd', { name: 'root' });
  await same('none', 'UserGrantRole', { user: 'root', role: 'root' });
  await same('none', 'AuthEnable');
  await same('none', 'Range', { key: base64('a') });
  await same('none', 'Authenticate', { name: 'u1', password: 'wrong' });
  const methods = ['Range', 'Put', 'DeleteRange', 'Txn', 'RoleGet', 'RoleRevokePermission'];
  const wanted = methods.flatMap((method) => [`${method} ok`, `${method} refused`]);
  // Some seeds need more calls until every wanted outcome has occurred.
  const calls = () => (wanted.every((outcome) => outcomes.has(outcome)) ? 400 : 10_000);
  const random = new RandomAuthCalls(FIRST_SEED);
  for (let round = 0; round < Math.min(SEEDS.length, AUTH_ROUNDS_MAX); round += 1) {
    if (round > 0) {
      await Promise.all([etcd.restart(), cluster.killAll().then(() => cluster.start())]);
      for (const client of logins.none) {
        const serves = async () => (await client.call('Range', { key: base64('a') })).message;
        await expect.poll(serves, EVENTUALLY).toContain('user name is empty');
      }
    }
    // Difference: etcd's logins end when it restarts.
    for (const name of names) await logIn(name);
    for (let call = 0; call < calls(); call += 1) {
      const isChange = random.below(3) === 0;
      const user = random.below(10) < (isChange ? 9 : 1) ? 'root' : random.pick(USERS);
      await same(user, ...(isChange ? random.management() : random.access()));
    }
  }
  await same('root', 'UserGrantRole', { user: 'u1', role: 'etcd.admin' });
  // Difference: etcd 3.4 accepts an empty first key, but then grants nothing.
  await same('root', 'UserAdd', { name: 'empty', password: 'empty secret' });
  await same('root', 'RoleAdd', { name: 'empty' });
  await same('root', 'UserGrantRole', { user: 'empty', role: 'empty' });
  const noKey = { name: 'empty', perm: { range_end: base64('\0') } };
  await Promise.all(logins.root.map((it) => it.call('RoleGrantPermission', noKey)));
  await logIn('empty');
  await same('empty', 'Range', { key: base64('a') });
  await compareLeaseRights(same, logIn);
  await same('root', 'UserChangePassword', { name: 'u1', password: 'new' });
  await same('u1', 'Range', { key: base64('a') });
  await same('none', 'Authenticate', { name: 'u1', password: 'new' });
  await same('root', 'RoleDelete', { role: 'root' });
  await same('root', 'AuthDisable');
  await same('none', 'Range', { key: base64('\0'), range_end: base64('\0') });
  expect([...outcomes]).toEqual(expect.arrayContaining(wanted));
}
