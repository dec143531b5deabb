import { beforeEach, describe, expect, it } from 'vitest';
import { KeyOrder } from '../../src/calls/key-order.js';
import { FakeCluster } from '../harness/cluster.js';
import { errorOf, valueOf, watchOutcome } from '../harness/outcome.js';
import { World } from '../harness/world.js';

const put = (key) => ({ type: 'put', key });
const deleteRange = (start, end) => ({ type: 'delete-range', start, end });
const txn = (parts) => ({ type: 'txn', compares: [], success: [], failure: [], ...parts });

describe('during deletes from b to d, and from x on', () => {
  it.each([
    [put('a'), false],
    [put('b'), true],
    [put('c'), true],
    [put('d'), false],
    [put('z'), true],
    [{ type: 'lease-revoke' }, false],
    [txn({ compares: [{ key: 'c' }] }), true],
    [txn({ success: [put('a'), put('c')] }), true],
    [txn({ failure: [{ type: 'get', key: 'c' }] }), true],
    [txn({ compares: [{ key: 'a' }], success: [put('d')] }), false],
  ])('%j waits: %s', (command, waits) => {
    const order = new KeyOrder();
    order.deleting.add({ start: 'b', end: 'd' });
    order.deleting.add({ start: 'x', end: undefined });
    expect(order.mustWait(command)).toBe(waits);
  });

  it('a command without a key does not wait, even if all keys are being deleted', () => {
    const order = new KeyOrder();
    order.deleting.add({ start: '', end: undefined });
    expect(order.mustWait({ type: 'lease-revoke' })).toBe(false);
  });
});

describe('a put of c', () => {
  it.each([
    [put('b'), true],
    [put('c'), false],
    [{ type: 'delete', key: 'c' }, false],
    [deleteRange('a', 'c'), true],
    [deleteRange('c', 'd'), false],
    [txn({ failure: [deleteRange('a')] }), false],
    [{ type: 'lease-revoke' }, true],
  ])('is the last write after %j: %s', (command, isLast) => {
    const order = new KeyOrder();
    const checkIsLast = order.follow('c');
    order.add(command);
    expect(checkIsLast()).toBe(isLast);
  });

  it('is not the last write after another one that is followed', () => {
    const order = new KeyOrder();
    const checks = [order.follow('c'), order.follow('c')];
    expect(checks.map((check) => check())).toEqual([false, true]);
  });
});

describe('a client', () => {
  let world;
  let cluster;
  let client;

  beforeEach(async () => {
    world = new World();
    cluster = new FakeCluster(world, 1);
    client = await cluster.connect({ waitingMax: 4 });
  });

  const sent = () =>
    cluster.received.flatMap(({ request: { logged } }) =>
      logged ? (logged.command.key ?? logged.command.type) : [],
    );

  it('sends all parts of a range delete before a later put in that range', async () => {
    let parts = 0;
    cluster.node(1).script = ({ logged }, usual) => {
      const reply = usual();
      if (logged?.command.type !== 'delete-range') return reply;
      parts += 1;
      return { ...reply, result: { ...reply.result, more: parts < 3 } };
    };
    const calls = [client.deleteRange({ prefix: 'a' }), client.put('b', ''), client.put('a', '')];
    const outcome = watchOutcome(Promise.all(calls));
    await world.advance(20);
    valueOf(outcome);
    expect(sent()).toEqual(['delete-range', 'b', 'delete-range', 'delete-range', 'a']);
  });

  it('sends the first part of a range delete after an earlier put', async () => {
    watchOutcome(client.put('a', '', { ifAbsent: true, ttlMs: 5_000 }));
    watchOutcome(client.deleteRange({ prefix: 'a' }));
    await world.advance(20);
    expect(sent()).toEqual(['lease-grant', 'txn', 'delete-range']);
  });

  it('sends a put that waited for a range delete at once, if that is canceled', async () => {
    cluster.node(1).answerDelayMs = 100;
    const stop = new AbortController();
    watchOutcome(client.deleteRange({ prefix: 'a' }, { signal: stop.signal }));
    watchOutcome(client.put('a', ''));
    await world.advance(20);
    expect(sent()).toEqual(['delete-range']);
    stop.abort();
    await world.advance(20);
    expect(sent()).toEqual(['delete-range', 'a']);
  });

  it.each([
    ['a', ['a', 'a']],
    ['b', ['a', 'b', 'a']],
  ])('whose put of a finds no lease, after a later put of %s, sends %j', async (key, puts) => {
    const error = { code: 'LEASE_NOT_FOUND', message: 'not yet', details: {} };
    cluster.node(1).script = (_, usual) =>
      sent().length === 2 ? { type: 'error', error } : usual();
    watchOutcome(client.put('a', '', { ttlMs: 5_000 }));
    watchOutcome(client.put(key, ''));
    await world.advance(20);
    expect(sent().filter((it) => !it.startsWith('lease-'))).toEqual(puts);
  });

  it('counts a waiting put with a TTL once, also after others have been sent', async () => {
    for (let round = 0; round < 2; round += 1) {
      cluster.node(1).kill();
      await world.advance(20);
      const puts = [...'abc'].map((key) => watchOutcome(client.put(key, '', { ttlMs: 5_000 })));
      puts.push(watchOutcome(client.put('d', '')));
      const refused = watchOutcome(client.put('e', ''));
      cluster.node(1).down = false;
      await world.advance(1_000);
      for (const one of puts) valueOf(one);
      expect(errorOf(refused).code).toBe('TOO_MANY_REQUESTS');
    }
  });

  it.each([
    [5_000, ['lease-grant', 'txn']],
    [5_001, ['lease-grant', 'lease-revoke']],
  ])('that is blocked for %i ms after a put with ifAbsent sends %j', async (blockMs, commands) => {
    const options = { ifAbsent: true, ttlMs: 5_000, timeoutMs: 5_000 };
    watchOutcome(client.put('k', '', options));
    world.block(blockMs);
    await world.advance(100);
    expect(sent()).toEqual(commands);
  });
});
