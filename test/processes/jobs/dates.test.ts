// Generates changes of a nightly job's time and zone, flapping deployments and repairs in virtual
// time. Judges the job as a team that bills by date would.

import { withTestCluster } from '@raftd/testing';
import fc from 'fast-check';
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
  { weight: 1, arbitrary: step('repair') },
  { weight: 1, arbitrary: step('fail') },
  { weight: 2, arbitrary: step('catchUp', { by: fc.constantFrom('backfill', 'date', 'text') }) },
);
const plans = fc.record({
  seed: fc.nat(),
  start: fc.constantFrom(...STARTS),
  schedule: schedules,
  steps: fc.array(steps, { minLength: 10, maxLength: 16 }),
});

class Team {
  readonly faults = new Set<string>();
  /** By tick, the date that its last attempt got, and whether that succeeded. */
  readonly calls = new Map<number, { date: string; ok: boolean }>();
  readonly missing = new Set<string>();
  #failsNext = false;
  #worker;
  #schedule;

  constructor(
    readonly cluster,
    readonly older,
  ) {}

  async run({ schedule, steps }) {
    this.client = (await connectAs(CURRENT, this.cluster)).client;
    this.job = this.client.job('billing');
    await this.deploy({ schedule });
    for (const next of [{ type: 'pass', hours: 30 }, ...steps, { type: 'pass', hours: 75 }]) {
      await this[next.type](next);
      await this.check();
    }
    await this.catchUp({ by: 'date' });
    for (const date of this.#dates())
      if (!this.#isBilled(date)) this.faults.add(`a date cannot be billed: ${date}`);
  }

  #isBilled(date) {
    return [...this.calls.values()].some((call) => call.ok && call.date === date);
  }

  /** From the first date that the job got, to the last one that is over in every zone. */
  #dates() {
    const [first] = this.calls.values();
    const dates = [];
    for (let ms = Date.parse(first.date); ms < this.cluster.date - 3 * DAY; ms += DAY)
      dates.push(new Date(ms).toISOString().slice(0, 10));
    return dates;
  }

  #bill({ scheduledAt, date, cause }) {
    const before = this.calls.get(+scheduledAt);
    const isRepeat = before ? before.ok : cause !== 'schedule' && this.#isBilled(date);
    if (isRepeat) this.faults.add(`a billed date runs again: ${date}`);
    if (before && before.date !== date) this.faults.add(`a tick changes its date: ${date}`);
    this.calls.set(+scheduledAt, { date, ok: !this.#failsNext });
    if (!this.#failsNext) return;
    this.#failsNext = false;
    throw new Error('declined');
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
    for (const { date, outcome } of ticks) {
      if (outcome === 'missing') this.missing.add(date);
      if (outcome === 'missing' && this.#isBilled(date))
        this.faults.add(`a billed date is shown as missing: ${date}`);
    }
    for (const date of this.#dates())
      if (
        !this.#isBilled(date) &&
        !ticks.some((it) => it.date === date && it.outcome !== 'succeeded')
      )
        this.faults.add(`a date is lost silently: ${date}`);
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
    const options = { ...schedule, missed: 'all', ttlMs: 600_000, signal: end.signal, ...quiet };
    const done = client.schedule('billing', options, (tick) => this.#bill(tick));
    const stop = () => (end.abort(), done.then(() => client.close()));
    this.#worker = { onJump, stop };
    this.#schedule = schedule;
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
    const former = this.#schedule;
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
    await this.#start(CURRENT, this.#schedule);
  }

  fail() {
    this.#failsNext = true;
  }

  async pass({ hours }) {
    await this.cluster.jump(hours * HOUR);
    this.#worker.onJump();
    await this.cluster.advance(500);
  }

  /** Runs what the list shows as not billed, by the means that the list offers. */
  async catchUp({ by }) {
    this.#failsNext = false;
    const ticks = await this.#ticks();
    const [firstMs] = this.calls.keys();
    const open = ticks.filter((it) => it.outcome !== 'succeeded' && it.scheduledAtMs >= firstMs);
    if (by === 'backfill') {
      await this.job.backfill({ from: firstMs }).catch((error) => {
        if (!/only succeeded/.test(error.message))
          this.faults.add(`a backfill is refused: ${error}`);
      });
    } else {
      for (const { date, localTime } of open) {
        const isOnly = open.filter((it) => it.date === date).length === 1;
        await this.job.retry({ tick: by === 'date' && isOnly ? date : localTime });
      }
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

test('every date is billed once, or is visibly not billed and can be run', {
  timeout: BUILD_MS + RUNS * 60_000,
}, async (context) => {
  const older = await releasedLibrary(context);
  let missing = 0;
  const property = fc.asyncProperty(plans, async (plan) => {
    const team = await tryPlan(plan, older);
    missing += team.missing.size;
    expect([...team.faults]).toEqual([]);
  });
  await fc.assert(property, { numRuns: RUNS, endOnFailure: true });
  console.info({ plans: RUNS, missing });
  expect(missing).toBeGreaterThan(RUNS / 5);
});
