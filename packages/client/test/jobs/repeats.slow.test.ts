// Ticks that run again and again, because they block their worker or keep being interrupted.

import { describe, expect, test } from 'vitest';
import { withTestCluster } from '@raftd/testing';
import { HOUR, untilAborted, worker } from './worker.js';

const DAILY = { cron: '0 2 * * *', ttlMs: 10_000 };
const ONE_NODE = { nodes: 1, limitMs: HOUR };
const REMEDY = /loop was blocked.*keepAlive: 'worker' and a blockedMaxMs above the block time/;

/** Starts replicas whose job gets a function that blocks its process, and triggers one tick. */
async function replicas(cluster, count, job, options = {}) {
  const workers = [];
  for (let at = 0; at < count; at += 1) {
    const block = async (ms) => {
      cluster.freeze(workers[at].client);
      await cluster.advance(ms);
      cluster.thaw(workers[at].client);
    };
    const own = (tick) => job({ ...tick, block, client: workers[at].client });
    workers.push(await worker(cluster, own, { ...DAILY, ...options }));
  }
  const handle = (await cluster.connect()).job('job');
  await cluster.advance(500);
  await handle.trigger();
  const untilEnded = async (ticks = 1) => {
    for (; ; await cluster.advance(2_000)) {
      const status = await handle.show();
      if (status.completed + status.failed >= ticks) return status;
    }
  };
  const logged = (event) => workers.flatMap((it) => it.logged(event));
  return { workers, handle, untilEnded, logged };
}

describe('a job that blocks its event loop', () => {
  test.for([
    [9_000, 1],
    [9_000, 2],
    [11_000, 1],
    [11_000, 2],
    [11_000, 10],
    [25_000, 4],
    [120_000, 1],
    [120_000, 10],
    [700_000, 5],
  ])('for %i ms runs three times on %i replicas, and fails with the remedy', ([ms, count]) =>
    withTestCluster(ONE_NODE, async (cluster) => {
      let runs = 0;
      const { untilEnded, logged } = await replicas(cluster, count, async ({ block }) => {
        runs += 1;
        await block(ms);
      });
      await cluster.advance(ms + 500);
      expect(logged('job_blocked').filter((it) => /too late/.test(it))[0]).toMatch(REMEDY);
      const { problem, completed } = await untilEnded();
      expect([runs, completed]).toEqual([3, 0]);
      expect([problem, ...logged('job_crashed')]).toEqual(
        Array(2).fill(expect.stringMatching(REMEDY)),
      );
    }),
  );

  test('also runs three times if it then goes on beyond stuckAfterMs', () =>
    withTestCluster(ONE_NODE, async (cluster) => {
      const job = ({ block }) => block(11_000).then(() => cluster.advance(40_000));
      const { untilEnded } = await replicas(cluster, 4, job);
      expect((await untilEnded()).lastRun).toMatchObject({ attempt: 3, result: 'failed' });
    }));

  test('leaves only its notes behind, which do not count for the next tick', () =>
    withTestCluster(ONE_NODE, async (cluster) => {
      const job = ({ block, attempt }) => attempt < 3 && block(11_000);
      const { untilEnded, workers, handle } = await replicas(cluster, 1, job);
      await untilEnded();
      const { records } = await workers[0].client.rangeAll({ prefix: 'schedule/job#request/att' });
      expect(records.map(({ keyText, valueText }) => [keyText.slice(-2), valueText])).toEqual([
        ['-1', 'returned'],
        ['-2', 'returned'],
      ]);
      await handle.trigger();
      expect(await untilEnded(2)).toMatchObject({ completed: 2, failed: 0 });
    }));

  test('gets three more attempts from a retry', () =>
    withTestCluster(ONE_NODE, async (cluster) => {
      const job = ({ block, attempt }) => attempt < 6 && block(11_000);
      const { untilEnded, handle } = await replicas(cluster, 1, job);
      await untilEnded();
      await handle.retry();
      expect(await untilEnded(2)).toMatchObject({ state: 'idle', lastRun: { attempt: 6 } });
    }));

  test.for([{ maxCrashes: 10 }, { retries: Infinity }])('follows the option %o', (options) =>
    withTestCluster(ONE_NODE, async (cluster) => {
      const job = ({ block, attempt }) => attempt < 6 && block(11_000);
      const { untilEnded } = await replicas(cluster, 1, job, options);
      expect((await untilEnded()).lastRun).toMatchObject({ attempt: 6, result: 'succeeded' });
    }),
  );

  test.for([
    [11_000, 1],
    [11_000, 5],
    [40_000, 5],
  ])('for %i ms on %i replicas continues from its checkpoint if it stops', ([ms, count]) =>
    withTestCluster(ONE_NODE, async (cluster) => {
      let checkpoint = 0;
      const { untilEnded } = await replicas(cluster, count, async ({ block, leadership }) => {
        for (; checkpoint < 6; leadership.signal.throwIfAborted()) {
          checkpoint += 1;
          await block(ms);
        }
      });
      expect((await untilEnded()).lastRun).toMatchObject({ attempt: 7, result: 'succeeded' });
    }),
  );

  test('also continues if it returns because it has seen its signal abort', () =>
    withTestCluster(ONE_NODE, async (cluster) => {
      let checkpoint = 0;
      const { untilEnded } = await replicas(cluster, 1, async ({ block, signal }) => {
        for (; checkpoint < 6 && !signal.aborted; checkpoint += 1)
          await block(11_000).then(() => cluster.advance(10));
      });
      expect((await untilEnded()).lastRun).toMatchObject({ attempt: 7, result: 'succeeded' });
    }));

  test('fails no tick of another job in its process', () =>
    withTestCluster(ONE_NODE, async (cluster) => {
      const job = ({ block }) => cluster.advance(1_000).then(() => block(11_000));
      const { untilEnded, workers } = await replicas(cluster, 1, job);
      const [{ client }] = workers;
      const options = { cron: '@every 1s', onNotice: Date };
      client.schedule('other', options, () => cluster.advance(3_000)).catch(Date);
      await untilEnded();
      await cluster.advance(10_000);
      const results = (await client.job('other').runs()).map(({ result }) => result);
      expect(results).toEqual(expect.arrayContaining(['interrupted', 'succeeded']));
      expect(results).not.toContain('failed');
    }));
});

const wasIdle = () => Object.assign(new Error('idle'), { [Symbol.for('raftd.was-idle')]: true });

test.for([
  ['is repeated after a block', [3_000], wasIdle, ['interrupted', 'succeeded']],
  [
    'fails after three blocks',
    [3_000, 3_000, 3_000],
    wasIdle,
    ['interrupted', 'interrupted', 'failed'],
  ],
  ['fails without a block', [0], wasIdle, ['failed']],
  ['fails after a block with another error', [3_000], () => new Error('declined'), ['failed']],
])('a tick whose transaction was idle for too long %s', ([, blocks, errorOf, results]) =>
  withTestCluster(ONE_NODE, async (cluster) => {
    const { untilEnded, handle } = await replicas(cluster, 1, async ({ block, attempt }) => {
      if (attempt > blocks.length) return;
      await block(blocks[attempt - 1]);
      throw errorOf();
    });
    await untilEnded();
    expect((await handle.runs()).map(({ result }) => result).toReversed()).toEqual(results);
  }),
);

test.for(['killed', 'cut off'])('one freeze, among workers that are %s, delays no tick', (fault) =>
  withTestCluster(ONE_NODE, async (cluster) => {
    const { untilEnded } = await replicas(cluster, 6, async (tick) => {
      if (tick.attempt === 2) return tick.block(11_000);
      if (tick.attempt === 6) return;
      if (fault === 'killed') cluster.stop(tick.client);
      else cluster.partition([tick.client]);
      await untilAborted(tick).finally(() => cluster.advance(3_000).then(() => cluster.heal()));
    });
    expect((await untilEnded()).lastResult).toBe('succeeded');
    expect(cluster.nowMs).toBeLessThan(100_000);
  }),
);

test.for(['fails after five minutes', 'can be skipped'])(
  'a tick that waits for workers that never wake up %s',
  (what) =>
    withTestCluster(ONE_NODE, async (cluster) => {
      const job = ({ block, attempt }) => attempt < 4 && block(HOUR);
      const { handle, logged } = await replicas(cluster, 4, job);
      await cluster.until(() => logged('job_blocked').length > 0);
      expect((await handle.show()).problem).toMatch(
        /waits another [45] min .* blocked their workers/,
      );
      const skips = what === 'can be skipped';
      if (skips) await handle.skip();
      await cluster.advance(skips ? 1_000 : 301_000);
      expect((await handle.show()).lastResult).toBe(skips ? 'skipped' : 'failed');
      expect((await handle.show()).problem ?? '').not.toContain('waits');
    }),
);

test.for(['schedule', 'trigger'])(
  'a tick of a %s that keeps being stopped is a problem until it ends',
  (cause) =>
    withTestCluster(ONE_NODE, async (cluster) => {
      const handle = (await cluster.connect()).job('job');
      const options = { ...DAILY, maxCrashes: 3 };
      for (let stops = 0; stops < 12; stops += 1) {
        const { stop, logged } = await worker(cluster, untilAborted, options);
        await cluster.advance(200);
        if (stops === 0) await (cause === 'trigger' ? handle.trigger() : cluster.jump(2 * HOUR));
        await cluster.advance(200);
        const { state, problem } = await handle.show();
        const text = expect.stringMatching(`interrupted ${stops} times.*the worker was stopped`);
        expect([state, problem, ...logged('job_repeating')]).toEqual(
          stops < 5 ? ['running', undefined] : ['overdue', text, text],
        );
        await stop();
      }
      await worker(cluster, () => undefined, options);
      await cluster.advance(200);
      expect(await handle.show()).toMatchObject({ state: 'idle', problem: undefined, failed: 0 });
    }),
);
