import { once } from 'node:events';
import { captureWarnings } from '@raftd/test/expected-warnings';
import { describe, expect, test } from 'vitest';
import { withTestCluster } from '@raftd/testing';

captureWarnings('RAFTD_JOB_LEADERSHIP_LOST', 'RAFTD_LEASES_EXPIRING');

const TTL_MS = 2_000;

/** Each way to run a body. The body gets its signal, and what it holds. */
const KINDS = {
  election: (client, name, options, body) =>
    client.election(name).run(options, (held) => body(held.signal, held)),
  lock: (client, name, options, body) =>
    client.lock(name).run(options, (held) => body(held.signal, held)),
  locks: (client, name, options, body) =>
    client.locks([name, `${name}2`]).run(options, (held) => body(held.signal, held.get(name))),
  semaphore: (client, name, options, body) =>
    client.semaphore(name, { permits: 1 }).run(options, (held) => body(held.signal, held)),
  group: (client, name, options, body) =>
    client.group(name).run({ ...options, id: 'a' }, (member, signal) => body(signal, member)),
  shards: (client, name, options, body) =>
    client.shards(name, { ...options, count: 1 }, (_, held) => body(held.signal, held)),
  job: (client, name, options, body) =>
    client.schedule(name, { ...options, cron: '* * * * * *', onNotice() {} }, (tick) =>
      body(tick.signal, tick.leadership),
    ),
};
const RUN_ONCE = ['lock', 'locks', 'semaphore'];

/** Each way to end the outer body. The last three also end its call. */
const ENDINGS = {
  async 'a freeze'({ cluster, worker }) {
    cluster.freeze(worker);
    await cluster.advance(2 * TTL_MS);
    cluster.thaw(worker);
  },
  'a revocation': ({ operator, held }) => operator.revokeLease(held.lease.id ?? held.lease),
  'an abort': ({ stop }) => stop.abort(),
  'a shutdown': ({ worker }) => void worker.shutdown(),
  'a close': ({ worker }) => void worker.close(),
};
const LOSSES = ['a freeze', 'a revocation'];

const factsOf = (error) => ({ ...error, message: error.message, details: { ...error.details } });
const cases = Object.keys(KINDS).flatMap((inner) => Object.keys(ENDINGS).map((it) => [inner, it]));

describe.each(Object.keys(KINDS))('%s around', (outer) => {
  test.each(cases)('%s: after %s, the worker goes on or ends at once', (inner, ending) =>
    withTestCluster({ nodes: 1 }, async (cluster) => {
      const [worker, operator] = [await cluster.connect(), await cluster.connect()];
      const stop = new AbortController();
      const rounds = [];
      let hasEnded = false;
      const options = { ttlMs: TTL_MS, signal: stop.signal };
      void KINDS[outer](worker, 'outer', options, (signal, held) => {
        const round = { signal, held };
        signal.addEventListener('abort', () => (round.facts = factsOf(signal.reason)));
        return KINDS[inner](worker, 'inner', { ttlMs: TTL_MS, signal }, async (own) => {
          if (!rounds.includes(round)) rounds.push(round);
          if (!own.aborted) await once(own, 'abort');
          own.throwIfAborted();
        }).then(() => signal.throwIfAborted());
      })
        .catch(() => undefined)
        .then(() => (hasEnded = true));
      await cluster.until(() => rounds.length === 1);
      const [first] = rounds;

      await ENDINGS[ending]({ cluster, worker, operator, stop, held: first.held });
      const goesOn = LOSSES.includes(ending) && !RUN_ONCE.includes(outer);
      await cluster.advance(LOSSES.includes(ending) ? 5 * TTL_MS : 200);
      expect({ hasEnded, rounds: rounds.length }).toEqual({
        hasEnded: !goesOn,
        rounds: goesOn ? 2 : 1,
      });

      let isDown = false;
      void worker.shutdown().then(() => (isDown = true));
      await cluster.advance(200);
      expect([isDown, hasEnded]).toEqual([true, true]);
      expect(factsOf(first.signal.reason)).toEqual(first.facts);
    }),
  );
});

describe.each(RUN_ONCE)('the error of a %s whose body has started', (kind) => {
  const failureOf = (worker, options, body) =>
    KINDS[kind](worker, 'inner', options, body).catch((error) => error);

  const abortOuter = async (cluster, end) => {
    const worker = await cluster.connect();
    const outer = await worker.lock('outer').acquire();
    const { signal } = outer;
    const error = await failureOf(worker, { signal }, (own) =>
      outer.release().then(() => end(own)),
    );
    return { error, reason: signal.reason };
  };

  test("is the reason of the caller's signal itself, if the body stops early", () =>
    withTestCluster({ nodes: 1 }, async (cluster) => {
      const { error, reason } = await abortOuter(cluster, (own) => own.throwIfAborted());
      expect(error).toBe(reason);
    }));

  test('says that the body returned, although the signal had aborted', () =>
    withTestCluster({ nodes: 1 }, async (cluster) => {
      const { error, reason } = await abortOuter(cluster, () => 'done');
      expect(error).toMatchObject({ class: 'indeterminate', details: { body: 'returned' } });
      expect([reason.class, reason.details.body]).toEqual(['rejected', undefined]);
    }));

  test('says so in a copy, if the body threw an error that others hold too', () =>
    withTestCluster({ nodes: 1 }, async (cluster) => {
      const worker = await cluster.connect();
      const outer = await worker.lock('outer').acquire();
      await outer.release();
      const { reason } = outer.signal;
      const before = factsOf(reason);
      const error = await failureOf(worker, {}, () => outer.signal.throwIfAborted());
      expect(error).toBeInstanceOf(reason.constructor);
      expect(error.stack).toBe(reason.stack);
      expect(factsOf(error)).toEqual({
        ...before,
        class: 'indeterminate',
        details: { ...before.details, body: 'threw' },
      });
      expect(factsOf(reason)).toEqual(before);
    }));
});
