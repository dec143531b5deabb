import { afterEach, expect, test, vi } from 'vitest';
import { withTestCluster } from '@raftd/testing';
import { HOUR, short, untilAborted } from './worker.js';

afterEach(() => vi.restoreAllMocks());

/** Starts daily jobs in one worker, and returns the runs so far and a controller for each job. */
function scheduleMany(client, count: number, prefix = 'job', job?) {
  const runs: string[] = [];
  const stops = Array.from({ length: count }, (_, at) => {
    const stop = new AbortController();
    const options = { cron: '0 2 * * *', signal: stop.signal, onNotice: () => undefined };
    client
      .schedule(`${prefix}/${at}`, options, (tick) => {
        runs.push(short(tick.scheduledAt));
        return job?.(tick);
      })
      .catch(() => undefined);
    return stop;
  });
  return { runs, stops };
}

test('jobs that start together share their readings of the time', () =>
  withTestCluster({}, async (cluster) => {
    const client = await cluster.connect();
    const status = vi.spyOn(client, 'status');
    const { runs } = scheduleMany(client, 100);
    await cluster.advance(10_000);
    expect(status.mock.calls.length).toBeLessThan(20);
    expect(runs).toEqual([]);
    await cluster.jump(3 * HOUR);
    await cluster.until(() => runs.length === 100);
  }));

test('idle jobs that started at different times share a reading each minute', () =>
  withTestCluster({}, async (cluster) => {
    const client = await cluster.connect();
    for (let at = 0; at < 10; at += 1) {
      scheduleMany(client, 1, `job${at}`);
      await cluster.advance(1_000);
    }
    await cluster.advance(10_000);
    const status = vi.spyOn(client, 'status');
    await cluster.advance(60_000);
    expect(status.mock.calls.length).toBeLessThanOrEqual(1);
  }));

test('stopping some jobs during their first reading leaves the others running', () =>
  withTestCluster({}, async (cluster) => {
    const { runs, stops } = scheduleMany(await cluster.connect(), 60);
    for (const stop of stops.slice(0, 40)) stop.abort();
    await cluster.jump(3 * HOUR);
    expect(runs).toEqual(Array(20).fill('01-01T02:00'));
  }));

test('long runs do not delay the start of other jobs', () =>
  withTestCluster({}, async (cluster) => {
    const { runs } = scheduleMany(await cluster.connect(), 150, 'job', untilAborted);
    await cluster.jump(3 * HOUR);
    expect(runs).toHaveLength(150);
  }));
