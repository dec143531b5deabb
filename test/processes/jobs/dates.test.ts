// Generates deployments, outages, changes of a nightly job's time and zone, and repairs in virtual
// time. Judges the job as a team that bills by date would: no date is billed twice, and a date that
// is not billed is open, which means that the job is failing and one command bills all such dates.

import { once } from 'node:events';
import { nextTicks } from '@raftd/client';
import { withTestCluster } from '@raftd/testing';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';

import { connectAs, CURRENT, releasedLibrary } from '../../src/jobs/libraries.js';
import { BUILD_MS } from '../../src/releases.js';

const RUNS = Number(process.env['RAFTD_JOB_RUNS'] ?? 10);
const HOUR = 3_600_000;
const DAY = 24 * HOUR;

/** Clocks that change at or across midnight or by half an hour, and the extreme offsets. */
const ZONES = [
  'UTC',
  'Asia/Tokyo',
  'Asia/Kathmandu',
  'America/Nuuk',
  'America/Santiago',
  'America/Havana',
  'Australia/Lord_Howe',
  'Pacific/Kiritimati',
  'Pacific/Pago_Pago',
];
/** A few days before clocks change in those zones. */
const STARTS = ['03-05', '03-26', '04-01', '09-03', '10-01', '10-22', '10-29'];

const schedules = fc.record({
  cron: fc.constantFrom('30 23 * * *', '30 0 * * *', '0 0 * * *', '15 2 * * *', '0 12 * * *'),
  timezone: fc.constantFrom(...ZONES),
});
const step = (type, fields = {}) => fc.record({ type: fc.constant(type), ...fields });
const steps = fc.oneof(
  { weight: 5, arbitrary: step('pass', { hours: fc.integer({ min: 1, max: 50 }) }) },
  { weight: 3, arbitrary: step('deploy', { schedule: schedules, isOlder: fc.boolean() }) },
  { weight: 1, arbitrary: step('flap', { schedule: schedules, isOlder: fc.boolean() }) },
  {
    weight: 2,
    arbitrary: step('outage', {
      hours: fc.integer({ min: 1, max: 120 }),
      next: fc.option(schedules),
    }),
  },
  { weight: 1, arbitrary: step('interrupt', { next: fc.option(schedules) }) },
  { weight: 1, arbitrary: step('repair') },
  { weight: 1, arbitrary: step('fail') },
  { weight: 2, arbitrary: step('catchUp', { by: fc.constantFrom('backfill', 'date', 'all') }) },
);
const plans = fc.record({
  seed: fc.nat(),
  start: fc.constantFrom(...STARTS),
  schedule: schedules,
  missed: fc.constantFrom(undefined, undefined, 'all'),
  steps: fc.array(steps, { minLength: 10, maxLength: 16 }),
});

/** Whether a change of the clocks gives this date two ticks of one schedule. */
function hasTwoTicks({ cron, timezone }, date) {
  const ticks = nextTicks(cron, { timezone, from: Date.parse(date) - 2 * DAY });
  return (
    ticks.filter((it) => it.toLocaleDateString('sv', { timeZone: timezone }) === date).length > 1
  );
}

class Team {
  readonly faults = new Set<string>();
  /** By tick, the date that its last attempt got, and whether that succeeded. */
  readonly calls = new Map<number, { date: string; ok: boolean }>();
  /** The ticks that were seen with these outcomes. */
  readonly seen = { missing: new Set(), dropped: new Set(), skipped: new Set() };
  #next: 'bills' | 'fails' | 'hangs' = 'bills';
  #worker;
  /** All that were deployed. The last one is in force. */
  #schedules = [];
  #missed;
  #firstDate;

  constructor(
    readonly cluster,
    readonly older,
  ) {}

  async run({ schedule, missed, steps }) {
    this.client = (await connectAs(CURRENT, this.cluster)).client;
    this.job = this.client.job('billing');
    this.#missed = missed;
    await this.deploy({ schedule });
    for (const next of [{ type: 'pass', hours: 30 }, ...steps, { type: 'pass', hours: 75 }]) {
      await this[next.type](next);
      await this.check();
    }
    await this.catchUp({ by: 'all' });
    for (const date of this.#dates())
      if (!this.#isBilled(date)) this.faults.add(`a date cannot be billed: ${date}`);
    const { problem } = await this.job.show();
    if (problem) this.faults.add(`a billed job is failing: ${problem}`);
  }

  #isBilled(date) {
    return [...this.calls.values()].some((call) => call.ok && call.date === date);
  }

  /** From the first date that the job got, to the last one that is over in every zone. */
  #dates() {
    const dates = [];
    for (let ms = Date.parse(this.#firstDate); ms < this.cluster.date - 3 * DAY; ms += DAY)
      dates.push(new Date(ms).toISOString().slice(0, 10));
    return dates;
  }

  #bill(tick) {
    const { scheduledAt, date } = tick;
    this.#firstDate ??= date;
    const before = this.calls.get(+scheduledAt);
    const isSecond = [...this.calls].some(([ms, it]) => it.date === date && ms !== +scheduledAt);
    const isMeant = this.#schedules.some((it) => hasTwoTicks(it, date));
    if (before?.ok || (isSecond && !isMeant)) this.faults.add(`a date runs twice: ${date}`);
    if (before && before.date !== date) this.faults.add(`a tick changes its date: ${date}`);
    const next = this.#next;
    this.#next = 'bills';
    this.calls.set(+scheduledAt, { date, ok: next === 'bills' });
    if (next === 'fails') throw new Error('declined');
    // It returns when it is stopped, without an error and without having billed.
    return next === 'hangs' ? once(tick.signal, 'abort') : undefined;
  }

  #ticks() {
    return this.job.ticks({ limit: 1_000 });
  }

  async check() {
    const ticks = await this.#ticks();
    for (const [tickMs, { date, ok }] of this.calls) {
      const listed = ticks.find(({ scheduledAtMs }) => scheduledAtMs === tickMs);
      if (listed?.date !== date || listed.outcome !== (ok ? 'succeeded' : 'failed'))
        this.faults.add(`an outcome is erased by ${this.lastChange}: ${date}`);
    }
    for (const { date, outcome, scheduledAtMs } of ticks) {
      this.seen[outcome]?.add(scheduledAtMs);
      if (outcome === 'missing' && this.#isBilled(date))
        this.faults.add(`a billed date is shown as missing: ${date}`);
    }
    const unbilled = this.#dates().filter((date) => !this.#isBilled(date));
    if (unbilled.length === 0) return;
    const [{ state, problem }] = (await this.client.listJobs()).jobs;
    if (state !== 'failing' || !problem.includes('raftctl job retry billing'))
      this.faults.add(`the state hides the date ${unbilled[0]}`);
    const { ticksMs = [] } = await this.job.retry({ allFailed: true, dryRun: true }).catch(Object);
    const open = ticks.filter(({ scheduledAtMs }) => ticksMs.includes(scheduledAtMs));
    for (const date of unbilled)
      if (!open.some((it) => it.date === date)) this.faults.add(`a date is not open: ${date}`);
  }

  async #stop() {
    await this.#worker?.stop();
    this.#worker = undefined;
  }

  async #start(library, schedule) {
    await this.#stop();
    const { client, onJump } = await connectAs(library, this.cluster);
    const end = new AbortController();
    const quiet = { onError: () => undefined, onNotice: () => undefined };
    const missed = this.#missed;
    const options = { ...schedule, missed, ttlMs: 600_000, signal: end.signal, ...quiet };
    const done = client.schedule('billing', options, (tick) => this.#bill(tick));
    const stop = () => (end.abort(), done.then(() => client.close()));
    this.#worker = { onJump, stop };
    this.#schedules.push(schedule);
    await this.cluster.advance(300);
  }

  /** A worker of the last release may lead for a moment, as in a rolling deployment. */
  async deploy({ schedule, isOlder }) {
    this.lastChange = 'a deployment';
    if (isOlder) await this.#start(this.older, schedule);
    await this.#start(CURRENT, schedule);
  }

  async flap({ schedule, isOlder }) {
    this.lastChange = 'a deployment';
    const former = this.#schedules.at(-1);
    for (let move = 0; move < 5; move += 1) {
      const isNew = move % 2 === 0;
      await this.#start(isOlder && !isNew ? this.older : CURRENT, isNew ? schedule : former);
      await this.pass({ hours: move === 2 ? 1 : 0.01 });
    }
  }

  /** Replaces the record as the manual describes. */
  async repair() {
    this.lastChange = 'a repair';
    await this.#stop();
    await this.client.put('schedule/billing', JSON.stringify({ tick: this.cluster.date }));
    await this.#start(CURRENT, this.#schedules.at(-1));
  }

  fail() {
    this.#next = 'fails';
  }

  /** The job has no worker for a while. The next one may bring another schedule. */
  async outage({ hours, next }) {
    await this.#stop();
    await this.cluster.jump(hours * HOUR);
    await this.deploy({ schedule: next ?? this.#schedules.at(-1) });
  }

  /** A deployment stops a run. */
  async interrupt({ next }) {
    this.#next = 'hangs';
    while (this.#next === 'hangs') await this.pass({ hours: 12 });
    await this.deploy({ schedule: next ?? this.#schedules.at(-1) });
  }

  async pass({ hours }) {
    await this.cluster.jump(hours * HOUR);
    this.#worker.onJump();
    await this.cluster.advance(500);
  }

  /** Runs what the list shows as not billed, by the means that the list offers. */
  async catchUp({ by }) {
    this.#next = 'bills';
    const ticks = await this.#ticks();
    const [firstMs] = this.calls.keys();
    const refused = (error) => {
      if (!/only succeeded|no failed run|already has the tick/.test(error.message))
        this.faults.add(`a request is refused: ${error}`);
    };
    if (by === 'backfill')
      await this.job.backfill({ from: firstMs, allowRepeat: true }).catch(refused);
    if (by === 'all') await this.job.retry({ allFailed: true, allowRepeat: true }).catch(refused);
    const open = ticks.filter((it) => ['failed', 'dropped', 'missing'].includes(it.outcome));
    for (const { date, localTime } of by === 'date' ? open : []) {
      const isOnly = open.filter((it) => it.date === date).length === 1;
      await this.job.retry({ tick: isOnly ? date : localTime, allowRepeat: true }).catch(refused);
    }
    await this.cluster.advance(2_000);
  }
}

function tryPlan(plan, older) {
  const startTime = `2026-${plan.start}T07:10:00Z`;
  return withTestCluster({ nodes: 1, seed: plan.seed, startTime }, async (cluster) => {
    const team = new Team(cluster, older);
    await team.run(plan);
    return team;
  });
}

test('every date is billed once, or is open', {
  timeout: BUILD_MS + RUNS * 60_000,
}, async (context) => {
  const older = await releasedLibrary(context);
  const seen = { missing: 0, dropped: 0, skipped: 0 };
  const property = fc.property(plans, async (plan) => {
    const team = await tryPlan(plan, older);
    for (const outcome of Object.keys(seen)) seen[outcome] += team.seen[outcome].size;
    expect([...team.faults]).toEqual([]);
  });
  await fc.assert(property, { numRuns: RUNS, endOnFailure: true });
  console.info({ plans: RUNS, ...seen });
  expect(Math.min(...Object.values(seen))).toBeGreaterThan(RUNS / 5);
});
