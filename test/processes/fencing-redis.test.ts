import { consume, stamp, streamFields } from '@raftd/fencing/messages';
import { createFence, type RedisCommand } from '@raftd/fencing/redis';
import { startRedis } from '@raftd/scripts';
import { Redis, type RedisOptions } from 'ioredis';
import { beforeEach, expect, onTestFinished, test } from 'vitest';
import { A, B } from '../suites/fencing/guard.js';
import { outcome, testStoreContract, useServer } from '../suites/fencing/store-contract.js';

const used = useServer('redis-server', startRedis);
let redis: Redis;

function connect(options: RedisOptions = {}) {
  const client = new Redis(used.proxy.url, options).on('error', () => undefined);
  onTestFinished(() => client.disconnect());
  return client;
}

beforeEach(async () => {
  redis = connect();
  await redis.config('SET', 'maxmemory', '0');
  await redis.flushall();
});

testStoreContract({
  guard(options) {
    const fence = createFence(connect(), options);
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
});

test('a naive GET before the write lets a stale write through; one script does not', async () => {
  const fence = createFence(redis);
  const naive = async (token: bigint) => {
    if (token >= BigInt((await redis.get('max')) ?? 0))
      await redis.mset('max', `${token}`, 'naive', `${token}`);
  };
  await Promise.all([B, A].map(({ token }) => naive(token)));
  await Promise.allSettled([B, A].map((it) => fence.write(it, [['SET', 'ours', it.token]])));
  expect(await redis.mget('naive', 'ours')).toEqual(['5', '6']);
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

test('an evicted record is not taken for a new lock', async () => {
  const fence = createFence(redis);
  await fence.raise(B);
  await redis.config('SET', 'maxmemory-policy', 'allkeys-lru', 'maxmemory', '1');
  await expect.poll(() => fence.maximum('billing')).toBe(undefined);
  await redis.config('SET', 'maxmemory', '1gb');
  expect(await outcome(fence.write(A, [['SET', 'k', 'stale']]))).toBe('UNSAFE_STORE');
  expect(await redis.dbsize()).toBe(0);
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
  expect((await redis.keys('*')).sort()).toEqual(['app:a', 'app:c', 'app:raftd-fence:billing']);
  expect(await redis.getBuffer('app:a')).toEqual(bytes);
  expect(await fence.maximum('billing')).toEqual({ token: 5n, holder: 'A' });
});

test('a single reply is not confused with the status of the script', async () => {
  const fence = createFence(redis);
  expect(await fence.write(A, [['RPUSH', 'list', 'refused', 'failed']])).toEqual([2]);
  expect(await fence.write(A, [['LPOP', 'list']])).toEqual(['refused']);
  expect(await fence.write(A, [['LPOP', 'list', 1]])).toEqual([['failed']]);
  expect(await fence.write(A, [['LPOP', 'list']])).toEqual([null]);
  expect(await fence.write(A, [['SET', 'k', 'v']])).toEqual(['OK']);
  expect(fence.counts()).toMatchObject({ admitted: 5, raised: 1 });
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

test('a stream delivers a stale message, and the consumer refuses it', async () => {
  for (const grant of [A, B, A]) {
    await redis.xadd('jobs', '*', ...Object.entries(stamp(grant, { token: grant.holder })).flat());
  }
  await redis.xgroup('CREATE', 'jobs', 'workers', '0');
  const [[, entries]] = (await redis.xreadgroup(
    'GROUP',
    'workers',
    'w',
    'STREAMS',
    'jobs',
    '>',
  )) as [[string, [string, string[]][]]];
  expect(entries).toHaveLength(3);
  for (const [id, list] of entries) {
    const message = streamFields(list);
    const { accepted } = await consume(createFence(redis), message, [
      ['RPUSH', 'done', String(message['token'])],
      ['XACK', 'jobs', 'workers', id],
    ]);
    if (!accepted) await redis.xack('jobs', 'workers', id);
  }
  expect(await redis.lrange('done', 0, -1)).toEqual(['A', 'B']);
  expect((await redis.xpending('jobs', 'workers'))[0]).toBe(0);
});
