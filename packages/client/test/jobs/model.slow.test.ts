import { sampleSize } from '@raftd/test/samples';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { type TestCluster, withTestCluster } from '@raftd/testing';
import { HOUR, worker } from './worker.js';

const STEP_MS = HOUR / 2;
const TTL_MS = 1_500;

/** The time on a wall clock in `timeZone`, as if it were UTC. */
const localMs = (timeMs: number, timeZone: string) =>
  Date.parse(`${new Date(timeMs).toLocaleString('sv', { timeZone }).replace(' ', 'T')}Z`);

/** A daily time is due when the wall clock reaches or passes it for the first time that day. */
const daily = (hour: number, minute: number, timezone: string) => ({
  options: { cron: `${minute} ${hour} * * *`, timezone },
  isTick: (timeMs: number) => {
    const [now, ...before] = [0, 1, 2].map((back) => localMs(timeMs - back * STEP_MS, timezone));
    const dueMs = new Date(now).setUTCHours(hour, minute);
    return now >= dueMs && Math.max(...before) < dueMs;
  },
});

const SCHEDULES = [
  daily(2, 30, 'Europe/Berlin'),
  daily(3, 0, 'Europe/Berlin'),
  daily(2, 30, 'UTC'),
  {
    options: { cron: '0 */6 * * *', timezone: 'Europe/Berlin' },
    isTick: (timeMs: number) => localMs(timeMs, 'Europe/Berlin') % (6 * HOUR) === 0,
  },
];

const ACTIONS = ['add', 'replace', 'stop', 'crash', 'freeze', 'outage', 'trigger'] as const;

/** Real workers beside a model that knows only which schedule is in force. */
class Trial {
  readonly owed: number[] = [];
  readonly calls = [];
  changes = 0;
  #inForce;
  #workers = [];
  #started = 0;
  #undo;

  constructor(
    readonly cluster: TestCluster,
    readonly operator,
  ) {}

  async add(schedule) {
    const candidate = `w${(this.#started += 1)}`;
    const job = async ({ scheduledAt, attempt, token, signal }) => {
      const scheduledAtMs = scheduledAt.getTime();
      const call = { scheduledAtMs, attempt, token: String(token), worker: candidate, end: '' };
      this.calls.push(call);
      await this.cluster.advance(600);
      signal.throwIfAborted();
      call.end = Math.floor(scheduledAtMs / STEP_MS) % 5 === 0 ? 'failed' : 'succeeded';
      if (call.end === 'failed') throw new Error('declined');
    };
    const options = { ...schedule.options, candidate, missed: 'all', ttlMs: TTL_MS };
    const started = await worker(this.cluster, job, options);
    this.cluster.loseReplies(started.client, 0.05);
    this.#workers.push({ ...started, candidate, schedule });
  }

  /** Waits for a failover. From then on, the leader's schedule is in force. */
  async settle() {
    await this.cluster.advance(3 * TTL_MS);
    const { leader } = await this.operator.election('job').show();
    const leading = this.#workers.find(({ candidate }) => candidate === leader?.candidate);
    if (leading === undefined) return undefined;
    if (this.#inForce !== undefined && this.#inForce !== leading.schedule) this.changes += 1;
    this.#inForce = leading.schedule;
    return leading;
  }

  /** Jumps to five minutes after a half hour, so that no tick falls into a failover. */
  async jump(steps: number) {
    const fromMs = Math.floor(+this.cluster.date / STEP_MS) * STEP_MS;
    const passed = Array.from({ length: steps }, (_, at) => fromMs + (at + 1) * STEP_MS);
    this.owed.push(...passed.filter(this.#inForce.isTick));
    await this.cluster.jumpTo(passed.at(-1) + 300_000);
  }

  async recover(leading) {
    if (this.#undo === undefined) return leading;
    this.#undo();
    this.#undo = undefined;
    return this.settle();
  }

  async act(action, leading, schedule) {
    const { cluster } = this;
    if (action === 'trigger') this.owed.push(...(await this.operator.job('job').trigger()).ticksMs);
    if (action === 'add' || action === 'replace') await this.add(schedule);
    if (action === 'outage') {
      for (const node of ['n1', 'n2']) cluster.stop(node);
      this.#undo = () => ['n1', 'n2'].map((node) => cluster.start(node));
      return cluster.advance(2 * TTL_MS);
    }
    if (leading !== undefined && action === 'freeze') {
      cluster.freeze(leading.client);
      this.#undo = () => cluster.thaw(leading.client);
    }
    if (leading !== undefined && action === 'crash') cluster.stop(leading.client);
    if (leading !== undefined && (action === 'stop' || action === 'replace')) await leading.stop();
    return this.settle();
  }
}

const steps = fc.array(
  fc.record({
    halfHours: fc.integer({ min: 1, max: 30 }),
    action: fc.constantFrom(...ACTIONS),
    isNew: fc.boolean(),
  }),
  { minLength: 8, maxLength: 12 },
);
const startTimes = fc.constantFrom('2026-03-27T12:05:00Z', '2026-10-23T12:05:00Z');
const pairs = fc.shuffledSubarray([0, 1, 2, 3], { minLength: 2, maxLength: 2 });

test('each owed tick ends once, no other tick runs, and the history matches what ran', async () => {
  const property = fc.property(fc.nat(), startTimes, pairs, steps, (seed, startTime, pair, plan) =>
    withTestCluster({ seed, startTime, limitMs: 600_000 }, async (cluster) => {
      const [before, after] = pair.map((at) => SCHEDULES[at]);
      const trial = new Trial(cluster, await cluster.connect());
      await trial.add(before);
      await trial.settle();
      await trial.add(after);
      let leading = await trial.settle();
      for (const { halfHours, action, isNew } of plan) {
        await trial.jump(halfHours);
        leading = await trial.act(action, await trial.recover(leading), isNew ? after : before);
      }
      await trial.recover();
      await trial.add(after);
      await trial.settle();
      await cluster.advance(700 * trial.owed.length);

      const history = await trial.operator.job('job').runs();
      const runs = history.filter(({ type }) => type === 'run');
      const ended = runs.filter(({ result }) => result !== 'interrupted');
      const ascending = (times) => times.toSorted((one, other) => one - other);
      expect(ascending(ended.map((run) => run.scheduledAtMs))).toEqual(ascending(trial.owed));
      expect(history.length - runs.length).toBe(trial.changes);
      const idOf = (run) => [run.scheduledAtMs, run.attempt, run.token, run.worker].join();
      const ends = new Map(trial.calls.map((call) => [idOf(call), call.end]));
      expect(ends.size).toBe(trial.calls.length);
      expect(runs.map(idOf)).toEqual(expect.arrayContaining([...ends.keys()]));
      for (const run of ended) {
        expect(run.result).toBe(ends.get(idOf(run)));
        expect(runs.find(({ scheduledAtMs }) => scheduledAtMs === run.scheduledAtMs)).toBe(run);
      }
      expect(trial.owed).toEqual(expect.arrayContaining(runs.map((run) => run.scheduledAtMs)));
    }),
  );
  await fc.assert(property, {
    numRuns: sampleSize(3, 8),
    endOnFailure: true,
  });
}, 300_000);
