import { once } from 'node:events';
import { captureWarnings } from '@raftd/test/expected-warnings';
import { describe, expect, test } from 'vitest';
import { withTestCluster } from '@raftd/testing';

captureWarnings('RAFTD_HELD_TOO_LONG', 'RAFTD_UNHANDLED_ERROR');

const scenario = (name: string, body) =>
  test(name, () =>
    withTestCluster({ nodes: 1 }, async (cluster) =>
      body({ cluster, one: await cluster.connect(), other: await cluster.connect() }),
    ),
  );
const holders = async (client, ...names: string[]) =>
  Promise.all(names.map(async (name) => (await client.election(name).show())?.holders.length ?? 0));
const evict = async (client, name: string) => {
  const { leader } = await client.election(name).show();
  await client.election(name).evict({ expectToken: leader.token, now: true });
};

scenario(
  'opposite orders take turns, with a token for each lock',
  async ({ cluster, one, other }) => {
    const events: string[] = [];
    const transfer = (client, names) =>
      client.locks(names).run(async (locks) => {
        events.push('start');
        await locks.get('b').guard.put('b', 'written');
        await cluster.advance(100);
        events.push('end');
        return [...locks].map(({ election, token }) => [election, token]);
      });
    const results = await Promise.all([
      transfer(one, ['a', 'b']),
      transfer(other, ['b', 'a', 'b']),
    ]);
    expect(events).toEqual(['start', 'end', 'start', 'end']);
    expect(results.flat().map(([name]) => name)).toEqual(['a', 'b', 'a', 'b']);
    expect(new Set(results.flat().map(([, token]) => token)).size).toBe(4);
    expect(await holders(one, 'a', 'b')).toEqual([0, 0]);
  },
);

scenario('a call that gives up holds none of the locks', async ({ cluster, one, other }) => {
  await other.lock('b').acquire();
  const locks = one.locks(['a', 'b']);
  for (const waitMs of [0, 500]) {
    await expect(locks.acquire({ waitMs })).rejects.toMatchObject({
      code: 'TIMEOUT',
      class: 'rejected',
      details: { election: 'b', reason: 'busy' },
    });
    expect(await holders(one, 'a')).toEqual([0]);
  }
  for (const option of ['signal', 'waitSignal']) {
    for (const call of [(it) => locks.acquire(it), (it) => locks.run(it, () => 0)]) {
      const stop = new AbortController();
      const waiting = call({ [option]: stop.signal }).catch((error) => error);
      await cluster.advance(500);
      stop.abort();
      expect(await waiting).toBe(stop.signal.reason);
      expect(await holders(one, 'a')).toEqual([0]);
    }
  }
  const waiting = locks.run(() => 0).catch((error) => error);
  await cluster.advance(500);
  await one.shutdown();
  expect(await waiting).toMatchObject({ code: 'CLIENT_CLOSED', details: { body: 'not-started' } });
  expect(await holders(other, 'a')).toEqual([0]);
});

scenario(
  'a call waits for one lock at a time, and holds no later one',
  async ({ cluster, one, other }) => {
    const busy = [await other.lock('b').acquire(), await other.lock('d').acquire()];
    const positions: number[] = [];
    const running = one
      .locks([...'abcde'])
      .run({ onQueued: (it) => positions.push(it) }, () => 'ran');
    await cluster.advance(500);
    expect(await holders(other, ...'ace')).toEqual([1, 0, 0]);
    const later = other.lock('d').acquire();
    await busy[0].release();
    await cluster.advance(500);
    expect([await holders(other, ...'abce'), positions]).toEqual([
      [1, 1, 1, 0],
      [1, 2],
    ]);
    await busy[1].release();
    await (await later).release();
    expect(await running).toBe('ran');
  },
);

scenario('waiters keep their order', async ({ cluster, one, other }) => {
  const busy = await other.lock('m').acquire();
  const [sets, served] = [['am', 'm', 'mz', 'bmy', 'mz'], []];
  const calls = sets.map((names) => one.locks([...names]).run(() => served.push(names)));
  await cluster.advance(500);
  await Promise.all([busy.release(), ...calls]);
  expect(served).toEqual(sets);
});

scenario(
  'calls do not deadlock with workers that take one lock after another',
  async ({ cluster, one, other }) => {
    const nested = ([name, ...rest]) => name && other.lock(name).run(() => nested(rest));
    const [third, onLease] = [await cluster.connect(), await one.lease({ ttlMs: 10_000 })];
    const workers = ['abc', 'bd', 'ad', 'cd', 'abcd'].flatMap((names) => [
      () => nested(names),
      () => third.locks([...names]).run(() => third.get('k')),
      () => one.locks([...names]).run({ onLease }, () => one.get('k')),
    ]);
    await Promise.all(workers.map((work) => work().then(work).then(work)));
    expect(await holders(one, ...'abcd')).toEqual([0, 0, 0, 0]);
  },
);

describe.each([
  ['one lock', (client) => client.lock('m')],
  ['the first lock', (client) => client.locks([...'myz'])],
  ['a lock in the middle', (client) => client.locks([...'amz'])],
  ['the last lock', (client) => client.locks([...'abm'])],
])('a wait for %s', (_, handleOf) => {
  const FAULTS = {
    'a stall of the worker': (cluster, one) => (cluster.freeze(one), () => cluster.thaw(one)),
    'a stall of the cluster': (cluster) => (cluster.freeze('n1'), () => cluster.thaw('n1')),
    'an outage': (cluster) => (cluster.stop('n1'), () => cluster.start('n1')),
  };
  for (const [fault, begin] of Object.entries(FAULTS)) {
    scenario(`survives ${fault}`, async ({ cluster, one, other }) => {
      for (const [round, faultMs] of [500, 2_100, 2_500, 3_000, 5_000, 30_000, 30_000].entries()) {
        const busy = await other.lock('m').acquire({ ttlMs: 600_000 });
        const options = { ttlMs: 2_000, waitMs: round % 2 === 0 ? undefined : 300_000 };
        const running = handleOf(one)
          .run(options, ({ held }) => held)
          .catch(String);
        await cluster.advance(300 + 130 * round);
        const end = begin(cluster, one);
        await cluster.advance(faultMs);
        await end();
        await cluster.advance(5_000);
        await busy.release();
        expect(await running, `${faultMs} ms`).toBe(true);
      }
    });
  }

  for (const waitMs of [1_000, 2_000, 20_000]) {
    scenario(`ends in an outage after ${waitMs} ms`, async ({ cluster, one, other }) => {
      await other.lock('m').acquire();
      const startMs = +cluster.date;
      const waiting = handleOf(one)
        .acquire({ ttlMs: 2_000, waitMs })
        .catch((error) => error);
      await cluster.advance(300);
      cluster.stop('n1');
      expect((await waiting).details.reason).toBe('unavailable');
      expect(cluster.date - startMs).toBeGreaterThanOrEqual(waitMs);
      expect(cluster.date - startMs).toBeLessThan(waitMs + 6_000);
    });
  }
});

scenario('waitMs limits the whole wait', async ({ cluster, one, other }) => {
  const first = await other.lock('a').acquire();
  await other.lock('b').acquire();
  const startMs = +cluster.date;
  const waiting = one
    .locks(['a', 'b'])
    .acquire({ waitMs: 1_000 })
    .catch(({ code }) => code);
  await cluster.advance(800);
  await first.release();
  expect(await waiting).toBe('TIMEOUT');
  expect(cluster.date - startMs).toBeLessThan(1_200);
});

scenario('a wait that ends between two locks is no outage', async ({ one, other }) => {
  await other.lock('z').acquire();
  const locks = one.locks([...'abcdefghz']);
  for (let waitMs = 15; waitMs < 45; waitMs += 1)
    await expect(locks.acquire({ waitMs })).rejects.toMatchObject({ details: { reason: 'busy' } });
});

scenario('a lock that is lost during the wait is taken again', async ({ cluster, one, other }) => {
  const second = await other.lock('b').acquire();
  const running = one.locks(['a', 'b']).run((locks) => locks.get('a').token);
  await cluster.advance(500);
  const { leader } = await other.election('a').show();
  await evict(other, 'a');
  await cluster.advance(500);
  await second.release();
  expect(await running).toBeGreaterThan(leader.token);
});

scenario(
  'a loss stops the body, and the rest stay taken until it ends',
  async ({ cluster, one, other }) => {
    let during;
    const running = one
      .locks(['a', 'b', 'c'])
      .run({ ttlMs: 1_000 }, async (locks) => {
        await Promise.all([once(locks.signal, 'abort'), evict(other, 'b')]);
        await cluster.advance(3_000);
        during = [locks.get('a').signal.aborted, await holders(other, 'a', 'c')];
      })
      .catch((error) => error);
    expect(await running).toMatchObject({
      class: 'indeterminate',
      details: { election: 'b', reason: 'revoked', body: 'returned' },
    });
    expect(during).toEqual([true, [1, 1]]);
    expect(await holders(other, 'a', 'c')).toEqual([0, 0]);
  },
);

scenario(
  'maxHoldMs starts when all are held, and ends all of a hung body',
  async ({ cluster, one, other }) => {
    const second = await other.lock('b').acquire();
    let locks;
    const options = { ttlMs: 1_000, maxHoldMs: 2_000, stuckAfterMs: 5_000 };
    const hang = (held) => new Promise(() => (locks = held));
    const running = one
      .locks(['a', 'b'])
      .run(options, hang)
      .catch((error) => error);
    await cluster.advance(3_000);
    await second.release();
    await cluster.advance(1_900);
    expect(locks.held).toBe(true);
    await cluster.advance(2_000);
    expect(locks.signal.reason.reason).toBe('held-too-long');
    expect(await holders(other, 'a', 'b')).toEqual([0, 0]);
    expect(await running).toMatchObject({ reason: 'stuck', details: { body: 'running' } });
    await expect(one.shutdown({ timeoutMs: 100 })).rejects.toThrow('callback of a, b ignores');
  },
);

scenario('all expire after a failed health check', async ({ cluster, one, other }) => {
  let isHealthy = true;
  const { promise, resolve } = Promise.withResolvers();
  const options = { ttlMs: 1_000, health: () => isHealthy };
  const running = one
    .locks(['a', 'b', 'c'])
    .run(options, () => promise)
    .catch((error) => error);
  await cluster.advance(2_000);
  expect(await holders(other, 'a', 'b', 'c')).toEqual([1, 1, 1]);
  isHealthy = false;
  await cluster.advance(3_000);
  expect(await holders(other, 'a', 'b', 'c')).toEqual([0, 0, 0]);
  resolve();
  expect(await running).toMatchObject({ reason: 'unhealthy' });
});

scenario('a body that throws releases all, and its error is passed on', async ({ one }) => {
  const error = new RangeError('no');
  await expect(one.locks(['a', 'b']).run(() => Promise.reject(error))).rejects.toBe(error);
  expect(await holders(one, 'a', 'b')).toEqual([0, 0]);
});

scenario(
  'acquired locks end together, even if nobody releases them',
  async ({ cluster, one, other }) => {
    {
      await using locks = await one.locks(new Set(['a', 'b'])).acquire();
      expect(() => locks.get('c')).toThrow("'c' is not one of these locks");
    }
    const locks = await one.locks(['a', 'b']).acquire({ ttlMs: 1_000, waitMs: 0 });
    await evict(other, 'a');
    await cluster.advance(2_500);
    expect([locks.held, await holders(other, 'a', 'b')]).toEqual([false, [0, 0]]);
    await locks.release();
  },
);

scenario('wrong names are refused at once', ({ one }) => {
  const many = Array.from({ length: 101 }, (_, at) => `${at}`);
  expect(() => one.locks('ab')).toThrow('names must be a list');
  expect(() => one.locks([])).toThrow('names must not be empty');
  expect(() => one.locks(['a', undefined])).toThrow(/^lock /);
  expect(() => one.locks(many)).toThrow('limit of 100 locks');
});

scenario('only a busy lock has the reason busy', async ({ cluster, one, other }) => {
  await other.lock('a').acquire();
  const reasonOf = (call) => call.catch(({ code, details }) => `${code} ${details.reason}`);
  const lock = one.lock('a');
  expect(await reasonOf(lock.acquire({ waitMs: 100 }))).toBe('TIMEOUT busy');
  expect(await reasonOf(lock.acquire({ waitMs: 100, health: () => false }))).toBe(
    'TIMEOUT unhealthy',
  );
  const queued = reasonOf(lock.acquire({ waitMs: 2_000 }));
  await cluster.advance(500);
  cluster.stop('n1');
  expect(await queued).toBe('TIMEOUT unavailable');
  expect(await reasonOf(lock.acquire({ waitMs: 100 }))).toBe('UNAVAILABLE unavailable');
  const permit = one.semaphore('s', { permits: 1 }).acquire({ waitMs: 100 });
  expect(await reasonOf(permit)).toBe('TIMEOUT unavailable');
});

scenario(
  'a body that outlasts maxHoldMs is not reported as without effect',
  async ({ cluster, one }) => {
    let signal;
    const error = await one
      .lock('a')
      .run({ maxHoldMs: 100 }, (lock) => ((signal = lock.signal), cluster.advance(200)))
      .catch((thrown) => thrown);
    expect(error).toMatchObject({ class: 'indeterminate', details: { body: 'returned' } });
    expect(error).toMatchObject({ reason: 'held-too-long', message: signal.reason.message });
  },
);

scenario('nor is a body that passes on the refusal of one of its calls', async ({ one, other }) => {
  await other.lock('b').acquire();
  const running = one.lock('a').run(() => one.lock('b').acquire({ waitMs: 0 }));
  await expect(running).rejects.toMatchObject({
    class: 'indeterminate',
    details: { body: 'threw' },
  });
});

scenario('an asynchronous condition is refused', async ({ cluster }) => {
  await expect(cluster.until(async () => false)).rejects.toThrow('returned a promise');
});

test.each([
  ['locks.guard', (_, locks) => locks.guard.put('k', 'v')],
  ["one lock's guard", (_, locks) => locks.get('a').guard.put('k', 'v')],
  ['the set as guard', (client, locks) => client.put('k', 'v', { guard: locks })],
  ['the set as options', (client, locks) => client.put('k', 'v', locks)],
  ['one lock as guard', (client, locks) => client.txn({ guard: [locks.get('a')] })],
])('a write with %s needs every lock', (_, write) =>
  withTestCluster({ nodes: 1 }, async (cluster) => {
    const client = await cluster.connect();
    const locks = await client.locks(['a', 'b']).acquire();
    await write(client, locks);
    // The holder has no watch yet, and so does not learn of this.
    await evict(client, 'b');
    const refusal = { code: 'FENCED', details: { election: 'b' } };
    await expect(write(client, locks)).rejects.toMatchObject(refusal);
  }),
);
