// Each release of Node.js has its own zone data. Here one zone's rules change with the leader.

import * as fc from 'fast-check';
import { Calendar } from '@raftd/jobs';
import { expect, test, vi } from 'vitest';
import { withTestCluster } from '@raftd/testing';
import { DAY, HOUR, untilAborted, worker } from './worker.js';

const ZONE = 'Africa/Casablanca';
/** Zones that are 0, 30 and 60 minutes ahead of the first. */
const RULES = ['Asia/Karachi', 'Asia/Kolkata', 'Asia/Dhaka'];
let rules = RULES[0];

const { DateTimeFormat } = Intl;
vi.spyOn(Intl, 'DateTimeFormat').mockImplementation(function format(locale, options) {
  if (options?.timeZone !== ZONE) return new DateTimeFormat(locale, options);
  const formats = RULES.map((timeZone) => new DateTimeFormat(locale, { ...options, timeZone }));
  const method = (_, name) => (time) => formats[RULES.indexOf(rules)][name](time);
  return new Proxy({}, { get: method });
});

/** Changes the zone data, and displaces the answers that the client has cached for the old ones. */
function useRules(index: number, cron: string) {
  rules = RULES[index];
  const calendar = new Calendar(cron, ZONE);
  for (let day = 1; day <= 16; day += 1) calendar.after(day * DAY);
}

function leaderWith(cluster, index: number, job, options) {
  useRules(index, options.cron);
  return worker(cluster, job, { timezone: ZONE, ...options });
}

const dates = (first: number, last: number) =>
  Array.from({ length: last - first + 1 }, (_, at) => `2026-01-0${first + at}`);

test('successive leaders with different zone data run each date once', async () => {
  const index = fc.nat(RULES.length - 1);
  /** For each day, the handovers around its tick: minutes after the earliest time, and the data. */
  const handOvers = fc.uniqueArray(fc.tuple(fc.constantFrom(-10, 10, 40, 70, 300), index), {
    selector: ([minute]) => minute,
    maxLength: 3,
  });
  const scenario = fc.record({
    time: fc.constantFrom([3, 0], [0, 15], [23, 45]),
    missed: fc.constantFrom('latest', 'all', 'skip'),
    first: index,
    days: fc.array(handOvers, { minLength: 4, maxLength: 4 }),
  });
  const check = ({ time: [hour, minute], missed, first, days }) =>
    withTestCluster({ nodes: 1 }, async (cluster) => {
      const [ran, options] = [[], { cron: `${minute} ${hour} * * *`, missed }];
      const job = ({ date }) => ran.push(date);
      const earliestMs = (day) => Date.UTC(2026, 0, day, hour - 6, minute);
      const jumpTo = (ms) => cluster.jumpTo(new Date(ms).toISOString());
      await jumpTo(earliestMs(3) - 12 * HOUR);
      let leader = await leaderWith(cluster, first, job, options);
      for (const [at, day] of [...days, []].entries()) {
        // A jump would make a tick late, so stop at each time that the tick can have.
        for (const [minutes, next] of [[0], [30], [60], ...day].sort(([a], [b]) => a - b)) {
          await jumpTo(earliestMs(3 + at) + minutes * 60_000);
          if (next !== undefined) {
            await leader.stop();
            leader = await leaderWith(cluster, next, job, options);
          }
          await cluster.advance(1_000);
        }
      }
      expect(ran).toEqual(dates(3, 7));
      const handle = leader.client.job('job');
      for (const reader of RULES.keys()) {
        useRules(reader, options.cron);
        const ticks = (await handle.ticks()).map(({ date, outcome }) => `${date} ${outcome}`);
        expect(ticks.reverse()).toEqual(dates(3, 7).map((date) => `${date} succeeded`));
        const backfill = handle.backfill({ from: '2026-01-03', to: '2026-01-07' });
        await expect(backfill).rejects.toThrow('has only succeeded');
      }
    });
  await fc.assert(fc.property(scenario, check), { numRuns: 40 });
});

const MIDNIGHT = { cron: '15 0 * * *', missed: 'all' };

test.each([
  [0, 2],
  [2, 0],
])('from the data %i to %i, a tick keeps its date and key', async (from, to) => {
  const FIRST_ATTEMPTS = {
    interrupted: untilAborted,
    failed: () => Promise.reject(new Error('no')),
  };
  for (const [result, firstAttempt] of Object.entries(FIRST_ATTEMPTS))
    await withTestCluster({ nodes: 1 }, async (cluster) => {
      const ran = [];
      const job = (tick) =>
        ran.push([tick.date, tick.idempotencyKey]) === 1 ? firstAttempt(tick) : undefined;
      const old = await leaderWith(cluster, from, job, MIDNIGHT);
      await cluster.jump(22 * HOUR);
      await old.stop();
      const { client } = await leaderWith(cluster, to, job, MIDNIGHT);
      await cluster.advance(1_000);
      if (result === 'failed') await client.job('job').retry({ tick: '2026-01-02' });
      await cluster.jump(HOUR);
      expect(ran).toEqual([ran[0], ['2026-01-02', ran[0][1]]]);
      expect(await client.job('job').show()).toMatchObject({ state: 'idle' });
    });
});

test.each([
  [0, 2],
  [2, 0],
])('from the data %i to %i, skips and failed dates are kept', (from, to) =>
  withTestCluster({ nodes: 1 }, async (cluster) => {
    const old = await leaderWith(cluster, from, () => Promise.reject(new Error('no')), MIDNIGHT);
    await cluster.jump(3 * DAY);
    await old.client.job('job').skip();
    await old.stop();
    const ran = [];
    const { client } = await leaderWith(cluster, to, ({ date }) => ran.push(date), MIDNIGHT);
    await cluster.advance(1_000);
    await client.job('job').retry({ allFailed: true });
    await cluster.jump(2 * DAY);
    expect(ran).toEqual([...dates(2, 4), '2026-01-06']);
    expect(await client.job('job').show()).toMatchObject({ state: 'idle' });
  }),
);

test('a record that is moved back to an hour before a tick runs that tick again', () =>
  withTestCluster({ nodes: 1 }, async (cluster) => {
    const ran = [];
    const start = () => leaderWith(cluster, 0, ({ date }) => ran.push(date), MIDNIGHT);
    const { client, stop } = await start();
    await cluster.jump(DAY);
    await stop();
    const record = (await client.get('schedule/job')).json();
    await client.put('schedule/job', JSON.stringify({ ...record, tick: '2026-01-01T18:15:00Z' }));
    await start();
    await cluster.advance(1_000);
    expect(ran).toEqual(['2026-01-02', '2026-01-02']);
  }));
