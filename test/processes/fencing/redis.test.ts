import { once } from 'node:events';
import { createServer } from 'node:http';
import { fenceHandler, fenceHeaders } from '@raftd/fencing/http';
import { createFence, type RedisCommand } from '@raftd/fencing/redis';
import { startRedis } from '@raftd/scripts';
import Redis, { type RedisOptions } from 'ioredis';
import { createClient, createClientPool, createCluster, createSentinel } from 'redis';
import { version } from 'redis/package.json';
import { beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { exampleOf, runExample } from '../../suites/fencing/examples.js';
import { type FaultyProxy, startFaultyProxy } from '../../suites/fencing/faulty-proxy.js';
import { CHARGED, freezeLeader, startProgram } from '../../suites/fencing/frozen-leader.js';
import { A, B } from '../../suites/fencing/guard.js';
import { restoreGuardMemory } from '../../suites/fencing/guard-memory.js';
import { testProxyFaults } from '../../suites/fencing/proxy-faults.js';
import { outcome, testStoreContract, useServer } from '../../suites/fencing/store-contract.js';
import { recordWarnings } from '../../suites/fencing/warnings.js';

const used = useServer('redis-server', startRedis);
/** Pools and Sentinel came with node-redis 5, and `keyPrefix` with 6. */
const isOldNodeRedis = Number.parseInt(version) < 6;
const WRITES = expect.stringMatching(/^app:raftd-fence:writes:/);
/** The keys are the bytes that start a string, a status and an integer in a reply. */
const typeMapping = { 36: Buffer, 43: Buffer, 58: String };
let redis: Redis;

function connect(options: RedisOptions = {}) {
  const client = new Redis(used.proxy.url, options).on('error', () => undefined);
  onTestFinished(() => client.disconnect());
  return client;
}

beforeEach(async () => {
  redis = connect();
  await redis.config('SET', 'maxmemory', '0', 'min-replicas-to-write', '0');
  await redis.replicaof('NO', 'ONE');
  await redis.flushall();
});

async function connectNodeRedis(options = {}, create: typeof createClientPool = createClient) {
  const socket = { reconnectStrategy: 10 };
  const client = create({ url: used.proxy.url, socket, ...options }).on('error', () => undefined);
  onTestFinished(() => client.destroy());
  await client.connect();
  return client;
}

/** Commands wait in the client's queue until it has connected. */
function connectLater() {
  const socket = { reconnectStrategy: 10 };
  const client = createClient({ url: used.proxy.url, socket }).on('error', () => undefined);
  const connected = client.connect();
  onTestFinished(() => connected.then(() => client.disconnect()));
  return client;
}

describe.each([
  ['ioredis', connect],
  ['node-redis', connectLater],
])('with %s', (_driver, open) => {
  const adapter = {
    entry: 'redis',
    needsRaise: true,
    guard(options, create = createFence) {
      const fence = create(open(), options);
      return {
        raise: (grant) => fence.raise(grant),
        counts: (lock) => fence.counts(lock),
        async write(grant, [operation]) {
          await fence.write(grant, [
            operation?.type === 'put'
              ? ['XADD', 'log', '*', 'value', String(operation.value)]
              : ['DEL', 'log'],
          ]);
        },
      };
    },
    log: async () => (await redis.xrange('log', '-', '+')).map(([, fields]) => String(fields[1])),
    restart: () => used.server.restart(),
    dropCommitReply: () => used.proxy.dropReplyTo(/XADD/),
  };
  testStoreContract(adapter);
  testProxyFaults({ ...adapter, proxy: () => used.proxy, requests: /XADD/ });

  test('writes keep their order when the server has lost its scripts', async () => {
    const client = open();
    const fence = createFence(client);
    await fence.raise(A);
    await redis.script('FLUSH');
    const push = (value: string) => fence.write(A, [['RPUSH', 'list', value]]);
    await Promise.all([
      push('a'),
      (client.rpush ?? client.rPush).call(client, 'list', 'b'),
      client.get('none').then(() => push('d')),
      push('c'),
    ]);
    expect(await redis.lrange('list', 0, -1)).toEqual([...'abcd']);
  });

  test('replies are not converted as the driver would', async () => {
    const replies = await createFence(open()).write(A, [
      ['HSET', 'hash', 'a', 1],
      ['HGETALL', 'hash'],
      ['ZINCRBY', 'scores', 1.5, 'a'],
    ]);
    expect(replies).toEqual([1, ['a', '1'], '1.5']);
  });

  test('binary replies are intact', async () => {
    const fence = createFence(open());
    const bytes = Buffer.of(255, 0, 200);
    await redis.rpush('list', bytes, 'ä', bytes, 'ä');
    expect(await fence.write(A, [['LPOP', 'list', 2]])).toEqual([[bytes, 'ä']]);
    expect(await fence.write(A, [['LPOP', 'list']])).toEqual([bytes]);
    expect(await fence.writeBuffer(A, [['LPOP', 'list']])).toEqual([Buffer.from('ä')]);
  });

  test.each([
    ['READONLY', demote],
    ['OOM', () => redis.config('SET', 'maxmemory-policy', 'noeviction', 'maxmemory', '1')],
    ['NOREPLICAS', () => redis.config('SET', 'min-replicas-to-write', '1')],
  ])("%s is the driver's own error, unless a message was published", async (code, prepare) => {
    const fence = createFence(open());
    await fence.raise(A);
    await prepare();
    const set: RedisCommand = ['SET', 'k', 'v'];
    for (const grant of [A, B]) {
      await expect(fence.write(grant, [['GET', 'k'], set])).rejects.toThrow(RegExp(`^${code} `));
    }
    expect(await outcome(fence.write(A, [['PUBLISH', 'c', 'm'], set]))).toBe('PARTIAL_WRITE');
    expect(await redis.get('k')).toBe(null);
  });
});

/** Makes the server a replica of itself, so that it keeps its data and refuses writes. */
function demote() {
  return redis.replicaof('127.0.0.1', used.server.port);
}

test.each([1, 2] as const)(
  'READONLY reaches reconnectOnError, which returns %i',
  async (action) => {
    const seen: string[] = [];
    const reconnectOnError = ({ message }: Error) => {
      seen.push(message);
      return message.startsWith('READONLY') && action;
    };
    const fence = createFence(connect({ reconnectOnError }));
    await fence.raise(A);
    await demote();
    await expect(fence.write(A, [['INCR', 'n']])).rejects.toThrow(/^(READONLY|OUTCOME_UNKNOWN)/);
    expect(seen.at(-1)).toMatch(/^READONLY/);
    await redis.replicaof('NO', 'ONE');
    expect(await fence.write(A, [['INCR', 'n']])).toEqual([1]);
  },
);

test.skipIf(isOldNodeRedis).each([
  ['client', createClient, { RESP: 2 }],
  ['pool', createClientPool, { RESP: 3 }],
])('keyPrefix applies with a node-redis %s', async (_kind, create, options) => {
  const fence = createFence(await connectNodeRedis({ ...options, keyPrefix: 'app:' }, create));
  const replies = await fence.write(A, [
    ['SET', 'a', 1],
    ['GET', 'none'],
    ['INCR', 'a'],
  ]);
  expect(replies).toEqual(['OK', null, 2]);
  expect((await redis.keys('*')).sort()).toEqual(['app:a', 'app:raftd-fence:billing', WRITES]);
  expect(await fence.maximum('billing')).toEqual({ token: A.token, holder: 'A' });
});

test.skipIf(isOldNodeRedis).each([
  ['stringNumbers', () => connect({ stringNumbers: true })],
  ['typeMapping', () => connectNodeRedis({ commandOptions: { typeMapping } })],
  [
    'typeMapping in a pool',
    () => connectNodeRedis({ commandOptions: { typeMapping } }, createClientPool),
  ],
])('the option %s does not mislead the guard', async (_, open) => {
  const fence = createFence(await open());
  await fence.write(B, [['SET', 'k', 'text']]);
  const stale = [{ ...A, lock: 'another' }, A];
  await expect(fence.raise(stale)).rejects.toMatchObject({ code: 'FENCED', current: B.token });
  const failing = fence.write(B, [
    ['GET', 'k'],
    ['INCR', 'k'],
  ]);
  await expect(failing).rejects.toThrow('command 2 failed, 1 applied');
  expect(await fence.maximum(B.lock)).toEqual({ token: B.token, holder: B.holder });
});

test('node-redis clients that cannot be guarded, or are not connected, say so', async () => {
  const { url, port } = used.server;
  expect(() => createFence(createCluster({ rootNodes: [{ url }] }))).toThrow('Redis Cluster');
  const sentinel = { name: 'm', sentinelRootNodes: [{ host: '127.0.0.1', port }] };
  if (!isOldNodeRedis) expect(() => createFence(createSentinel(sentinel))).toThrow('Sentinel');
  await expect(createFence(createClient({ url })).raise(A)).rejects.toThrow(
    /^The client is closed/,
  );
});

test.each([0, 1])('example %i in the manual refuses a frozen leader', async (index) => {
  const example = exampleOf('guides/fencing-stores.md', 'Redis', index);
  await freezeLeader(example, { url: used.server.url });
  const charges = await redis.xrange('charges', '-', '+');
  expect(charges.map(([, fields]) => fields[1])).toEqual(CHARGED);
});

test('a naive GET before the write lets a stale write through; one script does not', async () => {
  const fence = createFence(redis);
  const naive = async (token: bigint) => {
    if (token >= BigInt((await redis.get('max')) ?? 0))
      await redis.mset('max', `${token}`, 'naive', `${token}`);
  };
  await Promise.all([B, A].map(({ token }) => naive(token)));
  await Promise.allSettled([B, A].map((it) => fence.write(it, [['SET', 'ours', it.token]])));
  expect(await redis.mget('naive', 'ours')).toEqual([`${A.token}`, `${B.token}`]);
});

test('ioredis repeats a naive script whose reply was lost, but not ours', async () => {
  const fence = createFence(redis);
  await fence.raise(A);
  used.proxy.dropReplyTo(/INCR/);
  await redis.eval("return redis.call('INCR', KEYS[1])", 1, 'naive');
  used.proxy.dropReplyTo(/INCR/);
  expect(await outcome(fence.write(A, [['INCR', 'ours']]))).toBe('OUTCOME_UNKNOWN');
  expect(await redis.mget('naive', 'ours')).toEqual(['2', '1']);
});

test('an ioredis that could send a write twice is refused once that shows', async () => {
  const client = connect();
  const send = client.sendCommand.bind(client);
  client.sendCommand = (command) => (delete command.toWritable, send(command));
  const fence = createFence(client);
  await fence.raise(A);
  expect(await outcome(fence.write(A, [['INCR', 'n']]))).toBe('UNSAFE_STORE');
  expect(await redis.get('n')).toBe(null);
});

test('an evicted record is not taken for a new lock', async () => {
  const fence = createFence(redis);
  await fence.raise(B);
  await redis.config('SET', 'maxmemory-policy', 'allkeys-lru', 'maxmemory', '1');
  await expect.poll(() => fence.maximum('billing')).toBe(undefined);
  await redis.config('SET', 'maxmemory', '1gb');
  expect(await outcome(fence.write(A, [['SET', 'k', 'stale']]))).toBe('UNSAFE_STORE');
  expect(await redis.dbsize()).toBe(0);
});

test('a policy that is set under a running worker refuses its next write', async () => {
  const fence = createFence(redis);
  await fence.write(A, [['INCR', 'n']]);
  await redis.config('SET', 'maxmemory-policy', 'allkeys-lru', 'maxmemory', '1gb');
  expect(await outcome(fence.write(A, [['INCR', 'n']]))).toBe('UNSAFE_STORE');
  expect(await outcome(fence.raise(B))).toBe('UNSAFE_STORE');
  await redis.config('SET', 'maxmemory-policy', 'noeviction');
  expect(await fence.write(A, [['INCR', 'n']])).toEqual([2]);
});

test.each([
  ['noeviction', '1gb'],
  ['volatile-lru', '1gb'],
  ['allkeys-lru', '0'],
])('the policy %s with a maxmemory of %s is accepted', async (policy, limit) => {
  await redis.config('SET', 'maxmemory-policy', policy, 'maxmemory', limit);
  expect(await createFence(redis).write(A, [['INCR', 'n']])).toEqual([1]);
});

function connectWithoutInfoInScripts() {
  const client = connectLater();
  const send = client.sendCommand.bind(client);
  // Redis itself forbids SAVE in scripts.
  client.sendCommand = ([name, first, ...rest], options) =>
    send([name, first.replace("'INFO', 'memory'", "'SAVE'"), ...rest], options);
  return client;
}

test('without INFO in scripts, a new policy is noticed, and writes keep their order', async () => {
  const client = connectWithoutInfoInScripts();
  const fence = createFence(client);
  const now = vi.spyOn(performance, 'now').mockReturnValue(0);
  onTestFinished(() => now.mockRestore());
  const write = () => outcome(fence.write(A, [['INCR', 'n']]));
  await fence.raise(A);
  await redis.config('SET', 'maxmemory-policy', 'allkeys-lru', 'maxmemory', '1gb');
  now.mockReturnValue(1_000);
  expect(await Promise.all([write(), client.get('n')])).toEqual(['ok', '1']);
  expect(await write()).toBe('UNSAFE_STORE');
  await redis.config('SET', 'maxmemory-policy', 'noeviction');
  expect(await write()).toBe('ok');
  // An earlier answer does not show that a missing token was never stored.
  await redis.config('SET', 'maxmemory-policy', 'allkeys-lru');
  await redis.del('raftd-fence:billing');
  expect(await write()).toBe('UNSAFE_STORE');
});

test('a server that forbids INFO only in scripts is checked like any other', async () => {
  const [fence, warnings] = [createFence(connectWithoutInfoInScripts()), recordWarnings()];
  await redis.config('SET', 'maxmemory-policy', 'allkeys-lru', 'maxmemory', '1gb');
  expect(await outcome(fence.write(A, [['INCR', 'n']]))).toBe('UNSAFE_STORE');
  await redis.config('SET', 'maxmemory-policy', 'volatile-lru');
  const writes = [1, 2, 3].map(() => fence.write(B, [['INCR', 'n']]));
  expect(await Promise.all(writes)).toEqual([[1], [2], [3]]);
  expect([await outcome(fence.raise(A)), warnings()]).toEqual(['FENCED', '']);
});

test.each([
  ['forbids INFO', ['-info'], "redis.pcall('INFO', 'memory')", false],
  ['shows no policy', [], "'used_memory:1'", true],
  ['shows an unknown policy', [], "'maxmemory_policy:optimistic-volatile'", false],
])('a server that %s is refused if it may evict', async (_, rules, info, isUsed) => {
  await redis.acl('SETUSER', 'worker', 'reset', 'on', 'nopass', '~*', '+@all', ...rules);
  // A process warns only once.
  const program = startProgram(`import { createFence } from '@raftd/fencing/redis';
    import { createClient } from 'redis';
    const client = createClient({ url: '${used.server.url}', username: 'worker', password: 'any' });
    await client.connect();
    const [send, seen] = [client.sendCommand.bind(client), []];
    client.sendCommand = (args, options) => send(
      args.map((it) => it.replace("redis.pcall('INFO', 'memory')", ${JSON.stringify(info)})),
      options);
    process.removeAllListeners('warning').on('warning', ({ code }) => seen.push(code));
    const fence = createFence(client);
    for (const [lock, token] of [['a', 2n], ['b', 2n], ['a', 1n]])
      await fence.write({ lock, token, holder: 'h' }, [['INCR', 'n']])
        .catch((it) => seen.push(it.code));
    console.log(...seen); // read by the test`);
  expect([await program.next(), await redis.get('n')]).toEqual(
    isUsed
      ? ['RAFTD_EVICTION_UNKNOWN FENCED', '2']
      : ['UNSAFE_STORE UNSAFE_STORE UNSAFE_STORE', null],
  );
});

test('a write that a proxy repeats after a takeover is not reported as refused', async () => {
  const client = connectLater();
  const send = client.sendCommand.bind(client);
  client.sendCommand = async (...args) => {
    await send(...args);
    await createFence(redis).raise(B);
    return send(...args);
  };
  expect(await outcome(createFence(client).write(A, [['INCR', 'n']]))).toBe('OUTCOME_UNKNOWN');
  expect(await redis.get('n')).toBe('1');
});

test("a token never expires, and the guard's other keys do", async () => {
  await createFence(redis).write(A, [['PUBLISH', 'c', 'm']]);
  const keys = (await redis.keys('*')).sort();
  expect(await Promise.all(keys.map(async (key) => (await redis.ttl(key)) > 0))).toEqual([
    false,
    true,
  ]);
});

test('a command that fails after others is PARTIAL_WRITE, and the token is stored', async () => {
  const fence = createFence(redis);
  const write = fence.write(B, [
    ['SET', 'k', 'text'],
    ['INCR', 'k'],
    ['DEL', 'k'],
  ]);
  await expect(write).rejects.toThrow('PARTIAL_WRITE: command 2 failed, 1 applied');
  expect(await outcome(fence.raise(A))).toBe('FENCED');
  expect(await outcome(fence.write(B, [['INCR', 'k']]))).toBe('INVALID_OPERATION');
  expect(await redis.get('k')).toBe('text');
});

test('keyPrefix applies to every key, and values and replies are intact', async () => {
  const fence = createFence(connect({ keyPrefix: 'app:' }));
  const bytes = Buffer.of(255, 0);
  const replies = await fence.write(A, [
    ['mset', 'a', bytes, 'b', 1],
    ['GET', 'none'],
    ['INCR', 'b'],
    ['RENAME', 'b', Buffer.from('c')],
  ]);
  expect(replies).toEqual(['OK', null, 2, 'OK']);
  expect((await redis.keys('*')).sort()).toEqual([
    'app:a',
    'app:c',
    'app:raftd-fence:billing',
    WRITES,
  ]);
  expect(await redis.getBuffer('app:a')).toEqual(bytes);
  expect(await fence.maximum('billing')).toEqual({ token: A.token, holder: 'A' });
});

test('a single reply is not confused with the status of the script', async () => {
  const fence = createFence(redis);
  expect(await fence.write(A, [['RPUSH', 'list', 'refused', 'failed']])).toEqual([2]);
  expect(await fence.write(A, [['LPOP', 'list']])).toEqual(['refused']);
  expect(await fence.write(A, [['LPOP', 'list', 1]])).toEqual([['failed']]);
  expect(await fence.write(A, [['LPOP', 'list']])).toEqual([null]);
  expect(await fence.write(A, [['SET', 'k', 'v']])).toEqual(['OK']);
  expect(
    await fence.write(A, [
      ['GET', 'k'],
      ['DEL', 'k'],
    ]),
  ).toEqual(['v', 1]);
  expect(fence.counts()).toMatchObject({ admitted: 6, raised: 1 });
});

test('invalid commands are refused before anything is written', async () => {
  const fence = createFence(redis);
  const push = (count: number): RedisCommand => ['RPUSH', 'list', ...Array(count).fill('x')];
  for (const command of [
    ['FLUSHALL'],
    ['EXPIRE', 'raftd-fence:billing', 1],
    ['DEL', 'a', Buffer.from('raftd-fence:billing')],
    ['SET', 'k', undefined],
    'SET',
    push(7_000),
  ]) {
    expect(await outcome(fence.write(A, [push(1), command as RedisCommand]))).toBe(
      'INVALID_OPERATION',
    );
  }
  expect(await fence.write(A, [push(6_999)])).toEqual([6_999]);
});

test.each(['', 'x', '5'])('the damaged record %j accepts no grant', async (record) => {
  await redis.set('raftd-fence:billing', record);
  expect(await outcome(createFence(redis).raise(B))).toBe('FENCE_DAMAGED');
});

test("the manual's sender keeps a backlog and other locks' messages, and adds no stale one", async () => {
  const example = exampleOf('guides/fencing-services.md', 'Messages');
  const send = (leadership, customer) =>
    outcome(runExample(example, { redis, leadership, customer }));
  const outcomes = [await send(A, 'backlog'), await send(B, 'next'), await send(A, 'stale')];
  outcomes.push(await send({ ...A, lock: 'other' }, 'other'));
  expect(outcomes).toEqual(['ok', 'ok', 'FENCED', 'ok']);
  const entries = await redis.xrange('jobs', '-', '+');
  expect(entries.map(([, fields]) => fields[1])).toEqual(['backlog', 'next', 'other']);
});

test("the manual's receiver applies only the commands of the present leader", async () => {
  const [send, receive] = [0, 1].map((index) =>
    exampleOf('guides/fencing-services.md', 'Commands for another service', index),
  );
  for (const [target, leadership] of [A, B, A].entries()) {
    await runExample(send, { redis, leadership, target });
  }
  await redis.xadd('routes', '*', 'target', 'unstamped');
  const error = vi.fn();
  for (const [id, fields] of await redis.xrange('routes', '-', '+')) {
    await runExample(receive, { fence: createFence(redis), id, fields, console: { error } });
  }
  expect(await redis.get('route')).toBe('1');
  expect(error.mock.calls.join()).toMatch(/applied: FENCED.*applied: TOKEN_REQUIRED/);
});

test('a guard refuses an old token after Redis has lost the stored one', async () => {
  restoreGuardMemory();
  const fence = createFence(redis);
  await fence.raise(fenceHeaders(B));
  await redis.flushall();
  expect(await outcome(fence.write(fenceHeaders(A), [['INCR', 'n']]))).toBe('FENCED');
  expect(await outcome(fence.precheck({ ...B, holder: 'C' }))).toBe('TOKEN_CONFLICT');
  expect(await fence.write(fenceHeaders(B), [['INCR', 'n']])).toEqual([1]);
});

describe('an HTTP service that writes to Redis', () => {
  let proxy: FaultyProxy;
  beforeEach(async () => {
    const fence = createFence(redis);
    const server = createServer(
      fenceHandler(fence, async (request, response) => {
        await fence.write(request.headers, [['RPUSH', 'log', request.url.slice(1)]]);
        response.end();
      }),
    );
    await once(server.listen(0, '127.0.0.1'), 'listening');
    proxy = await startFaultyProxy(`http://127.0.0.1:${server.address().port}`);
    return () => void (proxy.close(), server.close(), server.closeAllConnections());
  });

  testProxyFaults({
    guard: () => ({
      async write(grant, [{ value }]) {
        const reply = await fetch(proxy.url + value, {
          method: 'POST',
          headers: fenceHeaders(grant),
        });
        const body = await reply.text();
        if (!reply.ok) throw Object.assign(new Error('refused'), JSON.parse(body));
      },
    }),
    log: () => redis.lrange('log', 0, -1),
    proxy: () => proxy,
    requests: /^POST /,
    mayRepeat: true,
  });
});

test.each([
  ['bitmap commands', ['~*', '+@all', '-@bitmap', '-expire']],
  ['other keys', ['~raftd-fence:billing', '~n', '+@all']],
])('a user whose ACL forbids %s can still write', async (_, rules) => {
  await redis.acl('SETUSER', 'worker', 'reset', 'on', 'nopass', ...rules);
  const fence = createFence(connect({ username: 'worker', password: 'any' }));
  expect(await fence.write(B, [['INCR', 'n']])).toEqual([1]);
  expect(await outcome(fence.write(A, [['INCR', 'n']]))).toBe('FENCED');
});

test('the script declares every key that it uses', async () => {
  const fence = createFence(redis);
  await fence.raise(A);
  await redis.config('SET', 'slowlog-log-slower-than', '0');
  await fence.write(A, [['MSET', 'a', '1', 'b', '2']]);
  const logged = (await redis.slowlog('GET')).map((entry) => entry[3]);
  const call = logged.find(([name]) => name === 'eval');
  const keys = ['raftd-fence:billing', expect.stringMatching(/^raftd-fence:writes:/), 'a', 'b'];
  expect(call.slice(3, 3 + Number(call[2]))).toEqual(keys);
});
