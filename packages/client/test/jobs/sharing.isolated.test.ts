import { setImmediate as settle } from 'node:timers/promises';
import { Calendar } from '@raftd/jobs';
import { Cron } from 'croner';
import { afterEach, expect, test, vi } from 'vitest';
import { ClusterClock } from '../../src/jobs/timing/cluster-clock.js';
import { StartSlots } from '../../src/work/start-slots.js';

afterEach(() => vi.restoreAllMocks());

test('calendars of one zone build no formatter after the first', () => {
  new Calendar('0 3 * * *', 'Asia/Tokyo');
  const built = vi.spyOn(Intl, 'DateTimeFormat');
  for (let minute = 0; minute < 60; minute += 1) new Calendar(`${minute} 4 * * *`, 'Asia/Tokyo');
  expect(built).not.toHaveBeenCalled();
});

test('equal calendars search once for the same second', () => {
  const calendars = Array.from({ length: 50 }, () => new Calendar('0 5 * * *', 'Asia/Tokyo'));
  const searched = vi.spyOn(Cron.prototype, 'nextRun');
  const ticks = calendars.map((calendar, at) => calendar.after(Date.UTC(2026, 0, 1) + at));
  expect(new Set(ticks)).toEqual(new Set([Date.UTC(2026, 0, 1, 20)]));
  expect(searched).toHaveBeenCalledTimes(1);
  expect(new Calendar('0 5 * * *').after(Date.UTC(2026, 0, 1))).toBe(Date.UTC(2026, 0, 1, 5));
});

test('expressions share their table of years unless they name a year', () => {
  const searched = vi.spyOn(Cron.prototype, 'nextRun');
  for (let minute = 0; minute < 60; minute += 1) new Calendar(`${minute} 6 * * *`);
  expect(new Calendar('0 0 0 1 1 * 2040').after(0)).toBe(Date.UTC(2040, 0, 1));
  expect(new Set(searched.mock.contexts.map((cron) => cron._states.pattern.year)).size).toBe(2);
});

/** A client of one node, with clocks and timers that the test moves. */
function fakeHost() {
  const time = { monotonicMs: 0, wallMs: 0, nodeMs: 0 };
  const pass = (ms: number) => {
    for (const clock of Object.keys(time)) time[clock] += ms;
  };
  const answer = () => ({ nodes: [{ reachable: true, wallMs: time.nodeMs }] });
  const list = vi.fn(async ({ signal }) => {
    await settle(undefined, { signal });
    return { members: [{ role: 'voter' }] };
  });
  const status = vi.fn(() => Promise.resolve(answer()));
  const timers = new Set<() => void>();
  const after = (_, callback) => {
    timers.add(callback);
    return () => timers.delete(callback);
  };
  const ports = {
    clock: { monotonicMs: () => time.monotonicMs, wallMs: () => time.wallMs },
    timers: { after },
  };
  const host = { client: { members: { list }, status }, ports };
  const leader = (stop = new AbortController()) => new ClusterClock(host, stop.signal);
  return { host, time, pass, answer, list, status, timers, leader };
}

test('a shared read outlives the job that started it', async () => {
  const { leader, list } = fakeHost();
  const stop = new AbortController();
  const [first, second] = [leader(stop).now(), leader().now()];
  stop.abort(new Error('stopped'));
  await expect(first).rejects.toThrow('stopped');
  expect(await second).toBe(0);
  expect(list).toHaveBeenCalledTimes(1);
});

test('a read is canceled with its last job, and no later job joins it', async () => {
  const { leader, list } = fakeHost();
  const stop = new AbortController();
  const first = leader(stop).now();
  stop.abort(new Error('stopped'));
  const second = leader().now();
  await expect(first).rejects.toThrow('stopped');
  expect(await second).toBe(0);
  expect(list.mock.calls.map(([{ signal }]) => signal.aborted)).toEqual([true, false]);
});

test('a new leader uses no time that the nodes reported before it asked', async () => {
  const { leader, time, status, answer } = fakeHost();
  await leader().now();
  let during: Promise<number> | undefined;
  time.nodeMs = 9_000;
  status.mockImplementationOnce(() => {
    const reported = answer();
    time.nodeMs = 5_000;
    during = leader().now();
    return Promise.resolve(reported);
  });
  expect(await leader().now()).toBe(9_000);
  expect(await during).toBe(5_000);
});

test.each([
  ['nothing', 2],
  ['a freeze during the read', 3],
  ['a suspension', 3],
  ['a minute', 3],
])("after another job's reading and %s, the time is right with %i reads", async (fault, reads) => {
  const { leader, time, pass, status, answer } = fakeHost();
  const clock = leader();
  await clock.now();
  pass(60_000);
  status.mockImplementationOnce(() => {
    const reported = answer();
    if (fault === 'a freeze during the read') pass(5_000);
    return Promise.resolve(reported);
  });
  await leader().now();
  pass(fault === 'a minute' ? 60_000 : 5_000);
  if (fault === 'a suspension') time.monotonicMs -= 5_000;
  expect(await clock.now()).toBe(time.nodeMs);
  expect(status).toHaveBeenCalledTimes(reads);
});

test('a job waits until one of 64 turns ends or expires, or until it is stopped', async () => {
  const { host, timers } = fakeHost();
  const slots = new StartSlots(host.ports.timers, 64);
  const stops = Array.from({ length: 70 }, () => new AbortController());
  const ends = new Map<number, () => void>();
  for (const [at, { signal }] of stops.entries())
    void slots.take(signal).then((end) => ends.set(at, end));
  const laterTurns = () => settle().then(() => [...ends.keys()].slice(63));
  expect(await laterTurns()).toEqual([63]);
  ends.get(0)();
  ends.get(0)();
  expect(await laterTurns()).toEqual([63, 64]);
  [...timers][0]();
  stops[69].abort();
  expect(await laterTurns()).toEqual([63, 64, 65, 69]);
  for (const end of ends.values()) await settle(end());
  expect([ends.size, timers.size]).toEqual([70, 0]);
});
