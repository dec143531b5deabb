// Generates operators' requests, outages and deployments in virtual time, and compares what was
// asked with what ran. Some deployments run the last release.

import * as current from '@raftd/client';
import { encodeOutcomes, withEntry } from '@raftd/jobs';
import { startCluster } from '@raftd/scripts';
import { withTestCluster } from '@raftd/testing';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';

import { connectAs, CURRENT, releasedLibrary } from '../../src/jobs/libraries.js';
import { BUILD_MS } from '../../src/releases.js';

const RUNS = Number(process.env['RAFTD_JOB_RUNS'] ?? 2);
const HOUR = 3_600_000;
const START = Date.UTC(2026, 0, 1);
/** The time from the leader's read of the requests to the call of the job. */
const STARTING_MS = 20;

const hours = (max) => fc.integer({ min: 1, max });
const step = (type, fields = {}) => fc.record({ type: fc.constant(type), ...fields });
const deployment = (...versions) =>
  step('deploy', {
    version: fc.constantFrom(...versions),
    missed: fc.constantFrom(undefined, 'latest', 'all'),
    retries: fc.constantFrom(0, Infinity),
    isKilled: fc.boolean(),
  });
const steps = fc.oneof(
  { weight: 4, arbitrary: step('pass', { hours: hours(5), fails: fc.boolean() }) },
  {
    weight: 4,
    arbitrary: step('backfill', {
      back: fc.oneof(hours(12), hours(12), hours(250)),
      copies: hours(2),
      firstFails: fc.boolean(),
    }),
  },
  {
    weight: 2,
    arbitrary: step('trigger', {
      copies: hours(20),
      key: fc.constantFrom(undefined, undefined, 'a'),
    }),
  },
  {
    weight: 2,
    arbitrary: step('interrupt', { how: fc.constantFrom('pause', 'stop'), hours: hours(6) }),
  },
  { weight: 2, arbitrary: deployment('subject', 'subject', 'last') },
  { weight: 1, arbitrary: step('repair') },
  { weight: 1, arbitrary: step('outage') },
  { weight: 1, arbitrary: step('retry', { what: fc.constantFrom('last', 'all', 'force') }) },
  { weight: 1, arbitrary: step('skip', { what: fc.constantFrom('current', 'failed', 'all') }) },
  { weight: 1, arbitrary: step('cancel') },
);
const plans = fc.tuple(
  fc.nat(),
  deployment('subject'),
  fc.array(steps, { minLength: 14, maxLength: 20 }),
);

/** An operator who knows the requests that were accepted and the calls of the job. */
class Operator {
  readonly faults = new Set<string>();
  readonly calls = [];
  /** By tick, its last call. */
  #last = new Map();
  #asked = [];
  #skipped = new Set();
  #skippedAtMs = new Map();
  #forced = new Set();
  #triggered = new Set();
  #keyed;
  #broken = new Set();
  #isDown = false;
  #worker;
  #deployed;

  constructor(
    readonly cluster,
    readonly libraries,
  ) {}

  connect(version) {
    return connectAs(this.libraries[version], this.cluster);
  }

  async run(first, plan) {
    this.client = (await this.connect('subject')).client;
    this.job = this.client.job('job');
    for (const next of [first, ...plan]) {
      await this[next.type](next);
      await this.settle();
      await this.check();
    }
    this.repair();
    await this.deploy({ version: 'subject', missed: 'all', retries: 0 });
    await this.settle();
    await this.check();
    for (const { action, tickMs, since } of this.#asked) {
      const call = this.#last.get(tickMs);
      if (!(call?.index >= since) && !call?.ok) this.fault(`a ${action} is lost`, tickMs);
    }
    await this.retry({ what: 'all' });
    await this.settle();
    for (const { tickMs } of this.#unrepaired()) this.fault('a failure cannot be retried', tickMs);
    await this.compareOutcomes();
  }

  fault(kind, tickMs) {
    this.faults.add(`${kind}: ${new Date(tickMs).toISOString()}`);
  }

  get #hourMs() {
    return Math.floor(+this.cluster.date / HOUR) * HOUR;
  }

  #unrepaired() {
    const calls = [...this.#last.values()];
    return calls.filter(({ ok, tickMs }) => !ok && !this.#skipped.has(tickMs));
  }

  #onCall({ scheduledAt }) {
    const tickMs = scheduledAt.getTime();
    const ok = !this.#isDown && !this.#broken.has(tickMs);
    const before = this.#last.get(tickMs);
    const index = this.calls.length;
    if (before?.ok && !this.#forced.delete(tickMs)) this.fault('a succeeded tick repeats', tickMs);
    // An attempt that was already starting cannot know of a skip. The tick must get no further one.
    const wasStarting = !ok && this.cluster.nowMs - this.#skippedAtMs.get(tickMs) <= STARTING_MS;
    if (!wasStarting && this.#skipped.delete(tickMs))
      if (!this.#asked.some((it) => it.tickMs === tickMs))
        this.fault('a skipped tick runs', tickMs);
    const call = { tickMs, ok, index };
    this.calls.push(call);
    this.#last.set(tickMs, call);
    if (!ok) throw new Error('declined');
  }

  /** A request also advances without calls, over ticks that another one has run. */
  async settle() {
    for (let before; ; await this.cluster.advance(700)) {
      const { requests = [] } = (await this.job.show()) ?? {};
      const now = `${this.calls.length} ${requests.flatMap(({ ticksMs }) => ticksMs).length}`;
      if (now === before) return;
      before = now;
    }
  }

  async check() {
    const before = new Set(this.#unrepaired().map(({ tickMs }) => tickMs));
    const [listed] = (await this.client.listJobs()).jobs;
    if (before.size > 0 && !(listed.failing && (await this.job.show()).failing)) {
      // A retry can succeed while the status is being read.
      const failure = this.#unrepaired().find(({ tickMs }) => before.has(tickMs));
      if (failure) this.fault('a failure is hidden', failure.tickMs);
    }
    for (const { action, tickMs } of this.#asked)
      if (action === 'trigger' && !this.#last.has(tickMs))
        this.fault('a trigger is blocked', tickMs);
    // A tick that the schedule itself may be retrying holds up the later ones by design.
    const isRetrying = [...this.#last.values()].some(
      ({ ok, tickMs }) => !ok && tickMs > START && tickMs % HOUR === 0,
    );
    const dueMs = this.#hourMs;
    if (dueMs > START && !isRetrying && !this.#last.has(dueMs) && !this.#skipped.has(dueMs))
      this.fault('the schedule is blocked', dueMs);
  }

  async compareOutcomes() {
    for (const { scheduledAtMs, outcome } of await this.job.ticks({ limit: 2_000 })) {
      const call = this.#last.get(scheduledAtMs);
      const allowed = [call?.ok ? 'succeeded' : 'skipped'];
      if (call === undefined && scheduledAtMs <= START) allowed.push('unknown');
      if (!allowed.includes(outcome))
        this.fault(`the outcome is wrongly ${outcome}`, scheduledAtMs);
    }
  }

  async #stop(isKilled) {
    const worker = this.#worker;
    this.#worker = undefined;
    if (!isKilled) return worker?.stop();
    if (worker === undefined) return;
    this.cluster.stop(worker.process);
    const election = this.client.election('job');
    await election.evict({ expectToken: (await election.show()).leader.token, now: true });
  }

  async deploy(deployed) {
    await this.#stop(deployed.isKilled);
    const { version, missed, retries } = deployed;
    const worker = await this.connect(version);
    const end = new AbortController();
    const quiet = { onError: () => undefined, onNotice: () => undefined };
    const options = {
      cron: '0 * * * *',
      missed,
      retries,
      ttlMs: 600_000,
      signal: end.signal,
      ...quiet,
    };
    const done = worker.client.schedule('job', options, (tick) => this.#onCall(tick));
    const stop = async () => {
      end.abort();
      await done;
      await worker.client.close();
    };
    this.#worker = { ...worker, stop };
    this.#deployed = deployed;
  }

  async pass({ hours, fails }) {
    const toMs = this.#hourMs + hours * HOUR;
    if (fails) this.#broken.add(toMs);
    await this.cluster.jumpTo(toMs + 60_000);
    this.#worker?.onJump();
  }

  /** Misses some ticks, and asks for them before the job continues. */
  async interrupt({ how, hours }) {
    await (how === 'pause' ? this.job.pause() : this.#stop());
    await this.pass({ hours });
    await this.backfill({ back: hours + 1, copies: 1 });
    await (how === 'pause'
      ? this.job.resume()
      : this.deploy({ ...this.#deployed, isKilled: false }));
    if (how === 'pause') await this.cluster.advance(6_000);
  }

  /** Every attempt fails for long enough to replace the whole history. */
  async outage() {
    this.#isDown = true;
    const goal = this.calls.length + 110;
    if (this.#deployed.retries === 0) await this.backfill({ back: 400, length: 120, copies: 1 });
    else for (let count = 0; count < 20; count += 1) await this.trigger({ copies: 1 });
    for (let seconds = 0; seconds < 60 && this.calls.length < goal; seconds += 1)
      await this.cluster.advance(1_000);
    this.#isDown = false;
    await this.deploy({ ...this.#deployed, isKilled: false });
  }

  repair() {
    this.#broken.clear();
  }

  /** Returns undefined if the request is refused. */
  async #ask(action, options, ticksOf = (accepted) => accepted.ticksMs) {
    const since = this.calls.length;
    const accepted = await this.job[action](options).catch((error) => {
      if (!['INVALID_ARGUMENT', 'LIMIT_EXCEEDED'].includes(error.code)) throw error;
    });
    if (accepted === undefined || action === 'skip' || accepted.repeated) return accepted;
    for (const tickMs of ticksOf(accepted))
      this.#asked.push({ action, id: accepted.id, tickMs, since });
    return accepted;
  }

  async backfill({ back, length = back, copies, firstFails }) {
    const from = this.#hourMs - back * HOUR;
    const period = Array.from({ length: length + 1 }, (_, at) => from + at * HOUR);
    if (firstFails) this.#broken.add(from);
    const promised = ({ leftOut = [] }) => {
      for (const { scheduledAtMs, outcome } of leftOut)
        if (outcome === 'succeeded' && !this.#last.get(scheduledAtMs)?.ok)
          this.fault('a tick is wrongly left out', scheduledAtMs);
      return period.filter((ms) => !leftOut.some(({ scheduledAtMs }) => scheduledAtMs === ms));
    };
    const ask = () =>
      this.#ask('backfill', { from, to: period.at(-1), allowRepeat: true }, promised);
    await Promise.all(Array.from({ length: copies }, ask));
  }

  async trigger({ copies, key }) {
    const options = key === undefined ? {} : { key };
    const all = await Promise.all(
      Array.from({ length: copies }, () => this.#ask('trigger', options)),
    );
    for (const {
      ticksMs: [tickMs],
      repeated,
    } of all.filter(Boolean)) {
      if (options.key && (this.#keyed ??= tickMs) !== tickMs)
        this.fault('a key runs twice', tickMs);
      if (repeated && options.key) continue;
      if (this.#triggered.has(tickMs)) this.fault('a trigger is lost', tickMs);
      this.#triggered.add(tickMs);
    }
  }

  async retry({ what }) {
    if (what === 'last') return this.#ask('retry', { allowRepeat: true });
    if (what === 'all') return this.#ask('retry', { allFailed: true, allowRepeat: true });
    const tick = this.calls.findLast(({ ok }) => ok)?.tickMs;
    if (tick === undefined) return;
    this.#forced.add(tick);
    await this.#ask('retry', { tick, force: true });
  }

  async skip({ what }) {
    const failed = { tick: this.#unrepaired()[0]?.tickMs };
    const options = { current: {}, failed, all: { allFailed: true } }[what];
    const { ticksMs = [] } = (await this.#ask('skip', options)) ?? {};
    for (const tickMs of ticksMs) this.#skipped.add(tickMs);
    for (const tickMs of ticksMs) this.#skippedAtMs.set(tickMs, this.cluster.nowMs);
    this.#asked = this.#asked.filter(({ tickMs }) => !ticksMs.includes(tickMs));
    // Each skip also takes an entry of the history.
    this.calls.push(...ticksMs.map(() => ({})));
  }

  async cancel() {
    const request = (await this.job.show()).requests.find(({ action }) => action !== 'skip');
    if (request === undefined || !(await this.job.cancel(request.id))) return;
    this.#asked = this.#asked.filter(({ id }) => id !== request.id);
  }
}

function tryPlan(libraries, [seed, first, plan]) {
  return withTestCluster({ nodes: 1, seed, limitMs: HOUR }, async (cluster) => {
    const operator = new Operator(cluster, libraries);
    await operator.run(first, plan);
    return operator;
  });
}

test('no request is lost or blocked, no success repeats, and no failure is hidden', {
  timeout: BUILD_MS + RUNS * 60_000,
}, async (context) => {
  const libraries = { subject: CURRENT, last: await releasedLibrary(context) };
  let attempts = 0;
  const property = fc.property(plans, async (plan) => {
    const { faults, calls } = await tryPlan(libraries, plan);
    attempts += calls.filter(({ tickMs }) => tickMs).length;
    expect([...faults].slice(0, 10)).toEqual([]);
  });
  await fc.assert(property, { numRuns: RUNS, endOnFailure: true });
  console.info({ plans: RUNS, attempts });
  expect(attempts).toBeGreaterThan(100 * RUNS);
});

test('a year of ticks a minute apart with 100 failures takes at most 100 kB of the quota', async () => {
  await using cluster = await startCluster({ nodes: 1 });
  await using client = await current.connect(cluster.endpoints);
  const used = async () => (await client.status()).nodes[0].quotaUsedBytes;
  const before = await used();
  const sinceMs = Math.floor(Date.now() / 60_000 - 525_600) * 60_000;
  const fails = (tickMs) => (tickMs - sinceMs) % (5_256 * 60_000) === 5_200 * 60_000;
  // The function that a leader uses records most of the year, and a worker runs the last 120 ticks.
  const cron = '* * * * *';
  const doneMs = sinceMs + (525_600 - 120) * 60_000;
  const seen = { nextId: 0, doneMs, completed: 0, failed: 0 };
  let outcomes = { sinceMs, scheduled: [], triggered: [], seen };
  const minutes = { after: (ms) => Math.floor(ms / 60_000 + 1) * 60_000 };
  for (let ms = sinceMs + 60_000; ms <= doneMs; ms += 60_000) {
    const result = fails(ms) ? 'failed' : 'succeeded';
    outcomes = withEntry(outcomes, minutes, { type: 'run', scheduledAtMs: ms, result });
  }
  await client.put('schedule/minutely#history/outcomes', encodeOutcomes(outcomes));
  await client.put('schedule/minutely', JSON.stringify({ tick: new Date(doneMs) }));
  const end = new AbortController();
  const options = { cron, missed: 'all', signal: end.signal, onError: () => 0, onNotice: () => 0 };
  await client.schedule('minutely', options, ({ scheduledAt }) => {
    if (+scheduledAt === doneMs + 120 * 60_000) end.abort();
    if (fails(+scheduledAt)) throw new Error('the payment provider answered 503');
  });
  expect(await client.job('minutely').show()).toMatchObject({ unrepaired: 100, completed: 119 });
  const bytes = (await used()) - before;
  console.info({
    bytes,
    outcomes: (await client.get('schedule/minutely#history/outcomes')).value.length,
  });
  expect(bytes).toBeLessThanOrEqual(100_000);
});
