// A job starts guarded writes in the async callbacks of `forEach`, which nothing awaits.

import { withTestCluster } from '@raftd/testing';
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { worker } from './worker.js';

beforeEach(() => {
  const listeners = process.listeners('unhandledRejection');
  process.removeAllListeners('unhandledRejection');
  return () => {
    process.removeAllListeners('unhandledRejection');
    for (const listener of listeners) process.on('unhandledRejection', listener);
  };
});

/** Returns the first attempt of a job that calls `charge` for each customer. Bob is refused. */
function runOf(charge, rest = (_) => undefined) {
  return withTestCluster({ nodes: 1 }, async (cluster) => {
    const job = ({ leadership }) => {
      const write = async (name) => {
        await leadership.guard.put(`seen/${name}`, '');
        await leadership.guard.put(name, name === 'bob' ? null : '');
      };
      for (const name of ['ada', 'bob', 'cy']) void charge(() => write(name), cluster);
      return rest(cluster);
    };
    const { client, stop } = await worker(cluster, job, { cron: '@yearly' });
    await cluster.advance(500);
    await client.job('job').trigger();
    await cluster.advance(2_000);
    await stop();
    const [{ result, error }] = await client.job('job').runs();
    return { result, error };
  });
}

const FAILED = { result: 'failed', error: expect.stringContaining('value') };
const wrap = (cause) => Promise.reject(new Error('no value stored', { cause }));

test.for([
  ['is not caught', (write) => write()],
  ['is the cause of another', (write) => write().catch(wrap)],
  [
    'is thrown again after a wait',
    (write, cluster) => write().finally(() => cluster.advance(100)),
    (cluster) => cluster.advance(1_000),
  ],
])('an error that %s fails the tick, and not the process', async ([, charge, rest]) => {
  expect(await runOf(charge, rest)).toEqual(FAILED);
  expect(process.listenerCount('unhandledRejection')).toBe(0);
});

test("the program's own listener gets the error too", async () => {
  const listener = vi.fn();
  process.on('unhandledRejection', listener);
  expect(await runOf((write) => write())).toEqual(FAILED);
  expect(listener).toHaveBeenCalledOnce();
});

test("the program's listener from once() keeps another rejection from ending it", async () => {
  const [listener, uncaught] = [vi.fn(), vi.fn()];
  process.once('unhandledRejection', listener).setUncaughtExceptionCaptureCallback(uncaught);
  onTestFinished(() => process.setUncaughtExceptionCaptureCallback(null));
  await runOf((write) => write().catch(() => Promise.reject(new Error('other'))));
  expect([listener.mock.calls.length, uncaught.mock.calls]).toEqual([1, []]);
});

test('an error that the callback catches is left to the job', async () => {
  expect((await runOf((write) => write().catch(Date))).result).toBe('succeeded');
});

test('another unhandled rejection is still an uncaught error', async () => {
  const uncaught = vi.fn();
  process.setUncaughtExceptionCaptureCallback(uncaught);
  onTestFinished(() => process.setUncaughtExceptionCaptureCallback(null));
  const other = new Error('other');
  const run = await runOf((write) => write().catch(() => Promise.reject(other)));
  expect([run.result, uncaught.mock.calls.map(([error]) => error)]).toEqual(['succeeded', [other]]);
});
