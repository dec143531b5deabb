// `raftctl job advance`, with current workers and those of the last release.

import { startCluster } from '@raftd/scripts';
import { afterAll, beforeAll, expect, test } from 'vitest';

import { connect } from '../../src/built-client.js';
import { PATIENT, run } from '../../src/index.js';
import { CURRENT, releasedLibrary } from '../../src/jobs/libraries.js';
import { BUILD_MS, LAST_RELEASE } from '../../src/releases.js';

const DAY_MS = 86_400_000;
const QUIET = { timezone: 'UTC', missed: 'all', ttlMs: 60_000, onNotice: Date, onError: Date };

let cluster, client;
beforeAll(async () => {
  cluster = await startCluster({ nodes: 1, flags: PATIENT });
  client = await connect(cluster.endpoints, { callTimeoutMs: 60_000 });
});
afterAll(async () => {
  await client?.close();
  await cluster?.stop();
});

const iso = (ms) => new Date(ms).toISOString();
const stored = async (name) =>
  (await client.rangeAll({ prefix: `schedule/${name}` })).records.map((it) => it.valueText);
const outcomes = async (name, options) =>
  (await client.job(name).ticks(options)).map(({ outcome }) => outcome).reverse();

async function advance(...args) {
  const flags = ['--endpoints', cluster.endpoints, '--timeout=60s', '-o', 'json'];
  const { code, stdout, stderr } = await run('raftctl', [...flags, 'job', 'advance', ...args]);
  return { code, stderr, jobs: stdout && JSON.parse(stdout).jobs };
}

/** Runs a job until `each` returns true. Returns the times of its ticks. */
async function work(name, cron, each, worker = client) {
  const stop = new AbortController();
  const ran = [];
  await worker.schedule(name, { ...QUIET, cron, signal: stop.signal }, async (tick) => {
    if (await each(ran.push(tick.scheduledAt.getTime()), tick)) stop.abort();
  });
  return ran;
}

/** Makes a job that has run its first three ticks after `startMs`, of which the second failed. */
async function makeJob(name, cron, startMs, inThird) {
  await client.put(`schedule/${name}`, JSON.stringify({ tick: iso(startMs) }));
  await work(name, cron, async (count) => {
    if (count === 2) throw new Error('declined');
    if (count === 3) await inThird?.();
    return count === 3;
  });
}

for (const release of [undefined, LAST_RELEASE])
  test(`a worker of ${release ?? 'this checkout'} continues after a year, and repeats no tick`, {
    timeout: BUILD_MS,
  }, async (context) => {
    const library = release ? await releasedLibrary(context) : CURRENT;
    const [name, cron] = [`year-${release ?? 'now'}`, '* * * * * *'];
    const startMs = Math.floor(Date.now() / 1_000) * 1_000 - 365 * DAY_MS;
    // The backup has an unfinished tick, and requests that were carried out after it.
    let backup;
    await makeJob(name, cron, startMs, async () => {
      await client.job(name).trigger();
      await client.job(name).retry();
      backup = (await client.rangeAll({ prefix: `schedule/${name}` })).records;
    });
    for (const { key } of (await client.rangeAll({ prefix: `schedule/${name}` })).records)
      await client.delete(key);
    for (const { key, value } of backup) await client.put(key, value);
    const before = await client.job(name).show();
    const history = await client.job(name).runs();

    const { code, jobs } = await advance('now', name);
    const canceled = before.requests.map(({ id }) => id);
    expect(canceled).toHaveLength(2);
    expect([code, jobs]).toMatchObject([
      0,
      [{ result: 'advanced', firstAt: iso(startMs + 3_000), canceled }],
    ]);
    const first = { from: startMs + 1, to: startMs + 4_000 };
    const expected = ['succeeded', 'unconfirmed', 'unconfirmed', 'unknown'];
    expect(await outcomes(name, first)).toEqual(expected);
    // The latest of the year's ticks, the unfinished one, and those of the two requests.
    const counts = { completed: 1, failed: 1, unrepaired: 400_003 };
    expect(await client.job(name).show()).toMatchObject({ ...counts, requests: [] });
    expect(await client.job(name).runs()).toEqual(history);

    await using worker = await library.connect(cluster.endpoints);
    const lastMs = Date.parse(jobs[0].lastAt);
    const ran = await work(name, cron, (count) => count === 2, worker);
    expect(ran).toEqual([lastMs + 1_000, lastMs + 2_000]);
    expect(await outcomes(name, first)).toEqual(expected);
    expect(await outcomes(name, { from: lastMs, to: lastMs })).toEqual(['unconfirmed']);
    expect(await outcomes(name, { from: ran[0], to: ran[0] })).toEqual(['succeeded']);
    expect((await client.job(name).show()).problem).toContain('nothing shows whether');
    expect(await client.job(name).show()).toMatchObject({ ...counts, completed: 3 });
    expect((await client.job(name).runs()).map(({ result }) => result).reverse()).toEqual([
      ...['succeeded', 'failed', 'interrupted', 'succeeded', 'succeeded'],
    ]);
  });

test('a job never moves back or into the future, and a dry run or a wrong name moves none', async () => {
  await makeJob('daily', '@daily', Date.parse('2026-01-01T12:00Z'));
  const before = await stored('daily');
  const ticks = { firstAt: '2026-01-05T00:00:00.000Z', lastAt: '2026-01-10T00:00:00.000Z' };
  expect(await advance('2026-01-10', 'daily', '--dry-run')).toMatchObject({ jobs: [ticks] });
  const unchanged = { code: 0, jobs: [{ result: 'unchanged', firstAt: null }] };
  expect(await advance('2026-01-02', 'daily')).toMatchObject(unchanged);
  for (const [args, code, text] of [
    [['2999-01-01', 'daily'], 2, "time must not be after the nodes' present time"],
    [[iso(Date.now() + DAY_MS), 'daily'], 2, 'must not be after'],
    [['daily'], 2, 'Expected a time'],
    [['now', 'daily', 'dayly'], 3, "job 'dayly' does not exist"],
  ])
    expect(await advance(...args)).toMatchObject({ code, stderr: expect.stringContaining(text) });
  expect(await stored('daily')).toEqual(before);

  expect(await advance('2026-01-10', 'daily')).toMatchObject({ code: 0, jobs: [ticks] });
  expect(await work('daily', '@daily', () => true)).toEqual([Date.parse('2026-01-11T00:00Z')]);
  // Today's date means all of its ticks so far.
  const today = Math.floor(Date.now() / DAY_MS) * DAY_MS;
  const { jobs } = await advance(iso(today).slice(0, 10), 'daily');
  expect(jobs).toMatchObject([{ lastAt: iso(today), nextRunAt: iso(today + DAY_MS) }]);
});

test('a job that a worker leads is refused until it is paused, and the others move', async () => {
  await makeJob('idle', '@hourly', Date.now() - DAY_MS);
  const stop = new AbortController();
  const options = { ...QUIET, cron: '@yearly', signal: stop.signal };
  const working = client.schedule('led', options, Date);
  await expect.poll(() => client.job('led').show()).toMatchObject({ state: 'idle' });
  const before = await stored('led');
  const { code, stderr, jobs } = await advance('now');
  expect([code, stderr]).toEqual([
    4,
    expect.stringContaining("'led': a worker is running it; stop"),
  ]);
  const results = Object.fromEntries(jobs.map(({ job, result }) => [job, result]));
  expect(results).toMatchObject({ idle: 'advanced', led: 'refused' });
  expect(await stored('led')).toEqual(before);

  await client.job('led').pause();
  await expect.poll(() => client.job('led').show()).toMatchObject({ worker: null });
  expect(await advance('now', 'led')).toMatchObject({ code: 0, jobs: [{ result: 'advanced' }] });
  stop.abort();
  await working;
});

test('each job that cannot be moved is named, as the dry run has predicted', async () => {
  const names = ['bound', 'bound-history', 'bound-to-other', 'free'];
  for (const name of names) await makeJob(name, '@hourly', Date.now() - DAY_MS);
  await client.election('bound').bind('schedule/bound#');
  await client.election('bound-history').bind('schedule/bound-history#history/');
  await client.election('other').bind('schedule/bound-to-other');
  const to = iso(Date.now() - 1_000);
  const [before, predicted] = [await stored('free'), await advance(to, ...names, '--dry-run')];
  expect(await stored('free')).toEqual(before);
  const { code, jobs, stderr } = await advance(to, ...names);
  expect({ code, jobs }).toEqual({ code: 4, jobs: predicted.jobs });
  expect(jobs.map(({ result }) => result)).toEqual(['refused', 'refused', 'refused', 'advanced']);
  expect(stderr).toMatch(/'bound-to-other'.*raftctl election unbind other PREFIX/);
  await client.election('other').unbind('schedule/bound-to-other');
  expect(await advance(to, 'bound-to-other')).toMatchObject({ code: 0 });
  expect(await client.job('free').show()).toMatchObject({ unrepaired: jobs[3].opened + 1 });
});

test('a job in another zone does not lose the tick that follows the time by whole hours', async () => {
  const options = { ...QUIET, cron: '0 3 * * *', timezone: 'Europe/Berlin' };
  const next = async () => {
    const stop = new AbortController();
    let ran;
    await client.schedule('zoned', { ...options, signal: stop.signal }, ({ date }) => {
      ran = date;
      stop.abort();
    });
    return ran;
  };
  await client.put('schedule/zoned', '{"tick":"2026-01-01T12:00:00Z"}');
  expect(await next()).toBe('2026-01-02');
  await advance('2026-01-10T02:00:00+01:00', 'zoned');
  expect(await next()).toBe('2026-01-10');
});
