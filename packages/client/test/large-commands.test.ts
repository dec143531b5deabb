import { beforeEach, describe, expect, it } from 'vitest';
import { FakeCluster } from './harness/cluster.js';
import { errorOf, valueOf, watchOutcome } from './harness/outcome.js';
import { World } from './harness/world.js';

let world: World;
let cluster: FakeCluster;

beforeEach(() => {
  world = new World();
  cluster = new FakeCluster(world);
});

const sentCommands = () => cluster.received.flatMap(({ request }) => request.logged?.command ?? []);

describe('a call', () => {
  it.each([
    ['puts', (client, key, value) => client.put(key, value)],
    [
      'comparisons',
      (client, key, operand) =>
        client.txn({ compare: [{ key, target: 'value', operator: '=', operand }], then: [] }),
    ],
  ])('waits in the client behind 4 MiB of unanswered %s', async (_, write) => {
    const client = await cluster.connect({ to: [1], waitingMax: 2 });
    cluster.node(1).answerDelayMs = 50;
    const value = new Uint8Array(2 ** 20);
    const writes = Array.from({ length: 20 }, (_, n) =>
      watchOutcome(write(client, `k${n}`, value)),
    );
    await world.advance(20);
    expect(sentCommands()).toHaveLength(4);
    await world.advance(500);
    expect(writes.map(({ now }) => now.state)).toEqual(writes.map(() => 'resolved'));
  });

  it('does not overtake large writes that wait, unless it is a renewal', async () => {
    const client = await cluster.connect({ to: [1] });
    const acquired = watchOutcome(client.lock('l').acquire({ ttlMs: 2_000 }));
    await world.advance(20);
    const lock = valueOf(acquired);
    const before = sentCommands().length;
    cluster.node(1).answerDelayMs = 150;
    const value = new Uint8Array(2 ** 20);
    const puts = Array.from({ length: 28 }, (_, n) => watchOutcome(lock.guard.put(`k${n}`, value)));
    watchOutcome(client.put('small', 'v'));
    await world.advance(700);
    watchOutcome(lock.release());
    await world.advance(2_000);
    expect(puts.map(({ now }) => now.state)).toEqual(puts.map(() => 'resolved'));
    const sent = sentCommands().slice(before);
    const ordered = sent.filter(({ type }) => type !== 'lease-renew');
    expect(ordered.map(({ key, type }) => key ?? type)).toEqual([
      ...puts.map((_, n) => `k${n}`),
      'small',
      'release',
    ]);
    expect(sent.findIndex(({ type }) => type === 'lease-renew')).toBeGreaterThan(0);
    expect(sent.at(-3).key).toBe('k27');
  });

  it('that waits behind large writes is sent before the client closes', async () => {
    const client = await cluster.connect({ to: [1] });
    watchOutcome(client.put('first', 'v'));
    await world.advance(20);
    const value = new Uint8Array(2 ** 20);
    const puts = Array.from({ length: 14 }, (_, n) => watchOutcome(client.put(`k${n}`, value)));
    watchOutcome(client.close());
    await world.advance(500);
    expect(puts.map(({ now }) => now.state)).toEqual(puts.map(() => 'resolved'));
  });

  it('that times out behind large writes is rejected, and says why', async () => {
    const client = await cluster.connect({ to: [1], silenceMs: 60_000 });
    cluster.node(1).script = (request, usual) => (request.type === 'command' ? undefined : usual());
    const value = new Uint8Array(2 ** 20);
    for (let n = 0; n < 4; n += 1) watchOutcome(client.put(`k${n}`, value));
    const last = watchOutcome(client.put('k', value, { timeoutMs: 1_000 }));
    await world.advance(2_000);
    expect(errorOf(last)).toMatchObject({ code: 'UNAVAILABLE', class: 'rejected' });
    expect(errorOf(last).message).toContain('earlier calls');
  });

  it('waits for large writes that timed out until they are answered', async () => {
    const client = await cluster.connect({ to: [1] });
    cluster.node(1).answerDelayMs = 150;
    const value = new Uint8Array(2 ** 20);
    for (let n = 0; n < 4; n += 1) watchOutcome(client.put(`k${n}`, value, { timeoutMs: 10 }));
    const last = watchOutcome(client.put('k', value));
    await world.advance(140);
    expect(cluster.received.filter(({ request }) => request.type === 'command')).toHaveLength(4);
    await world.advance(200);
    expect(valueOf(last).revision).toBe(5);
  });

  it('leaves a frozen leader that holds only large writes that timed out', async () => {
    const client = await cluster.connect({ to: [1] });
    cluster.node(1).freeze();
    const value = new Uint8Array(2 ** 20);
    for (let n = 0; n < 4; n += 1) watchOutcome(client.put(`k${n}`, value, { timeoutMs: 10 }));
    const last = watchOutcome(client.put('k', value));
    cluster.elect(2);
    await world.advance(3_000);
    expect(valueOf(last).version).toBe(1);
  });
});
