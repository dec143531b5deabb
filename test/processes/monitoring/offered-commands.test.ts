// Runs each command that the dashboard, `job show` and `doctor` offer for a job, in each state. A
// command that changes something gets a job of its own in that state.

import { once } from 'node:events';
import { connect } from '@raftd/client';
import { startCluster } from '@raftd/scripts';
import { expect, test } from 'vitest';
import { run } from '../../src/index.js';
import { requireProgram } from '../../src/require-program.js';
import { visitInChromium } from './browsers.js';
import { onTerminal, startJob } from './operator.js';

const CRON = '0 0 3 1-3 1 * 2020,2090';
const schedules = [{ cron: CRON, timezone: 'UTC' }];
const night = (day: number) => Date.UTC(2020, 0, day, 3);
const READS = /^raftctl (--namespace=\/ )?(get|job runs|job ticks|election show) /;
const fail = () => Promise.reject(new Error('declined'));

/** Builds the states of one job. */
function builderOf(client, shell, name) {
  const job = client.job(name);
  const put = (day, more = {}) =>
    client.put(
      `schedule/${name}`,
      JSON.stringify({ tick: new Date(night(day)), schedules, ...more }),
    );
  const work = async ({ record, ...options } = {}, body = Date) => {
    await put(0, record);
    await startJob(client, name, { cron: CRON, missed: 'all', ...options }, body);
  };
  const until = (status) => expect.poll(() => job.show()).toMatchObject(status);
  const hold = () => client.election(name).campaign({ ttlMs: 600_000 });
  const advance = () => shell(`raftctl --namespace=/ job advance now '${name}'`);
  return { job, put, work, until, hold, advance };
}

/** For each state: the commands that it offers, and how to reach it. */
const STATES = {
  'no worker': ['remove runs skip ticks', ({ put }) => put(0)],
  'name taken': ['runs skip ticks', ({ put, hold }) => put(0).then(hold)],
  idle: ['ticks trigger', ({ work, until }) => work().then(() => until({ completed: 3 }))],
  running: [
    'retry runs skip ticks',
    async ({ work, until }) => {
      await work({ missed: 'latest' }, ({ signal }) => once(signal, 'abort'));
      await until({ running: { attempt: 1 } });
    },
  ],
  failed: [
    'retry runs skip ticks',
    ({ work, until }) => work({}, fail).then(() => until({ failed: 3 })),
  ],
  retrying: [
    'runs skip ticks',
    async ({ work, until }) => {
      await work({ retries: Infinity }, fail);
      await until({ lastResult: 'failed' });
    },
  ],
  dropped: [
    'retry runs skip ticks',
    ({ work, until }) => work({ missed: undefined }).then(() => until({ completed: 1 })),
  ],
  missing: [
    'retry runs skip ticks',
    async ({ work, until }) => {
      const late = { cron: '0 0 23 1-3 1 * 2020,2090', timezone: 'UTC' };
      await work({ record: { schedules: [late, { ...schedules[0], sinceMs: night(2.5) }] } });
      await until({ completed: 2, unrepaired: 1 });
    },
  ],
  unconfirmed: ['retry runs skip ticks', ({ put, advance }) => put(0).then(advance)],
  unknown: [
    'backfill ticks trigger',
    async ({ work, until, job }) => {
      await work({ record: { tick: new Date(night(2)) } });
      await job.backfill({ from: night(1), to: night(1), allowRepeat: true });
      await until({ completed: 2 });
    },
  ],
  paused: [
    'resume runs ticks',
    async ({ work, until, job }) => {
      await work();
      await until({ completed: 3 });
      await job.pause();
    },
  ],
  overdue: [
    'runs show skip ticks',
    ({ put, hold }) => put(0, { completed: 1, nextMs: night(1) }).then(hold),
  ],
  stuck: [
    'runs skip ticks',
    async ({ put, hold }) => {
      const token = String((await hold()).token);
      const start = { scheduledAtMs: night(1), startedAtMs: night(1), cause: 'schedule' };
      const running = { ...start, attempt: 1, worker: 'slow', token };
      const written = { token, completed: 0, failed: 0, outcomes: true };
      await put(1, { attempt: 1, nextMs: night(2), running, written });
    },
  ],
  finished: [
    'remove runs',
    ({ put }) => {
      const ended = [{ cron: '0 0 3 1-3 1 * 2020', timezone: 'UTC' }];
      return put(3, { schedules: ended, nextMs: null, completed: 3 });
    },
  ],
};

const quotedIn = (text = '') => text.match(/(?<=")raftctl [^"]+/g) ?? [];
const verbOf = (command) => /(?:job|election) (\w+)/.exec(command)[1];

test('each offered command works, and the first of a card deletes nothing', {
  timeout: 600_000,
}, async (context) => {
  const script = requireProgram(context, 'script', ['-qec', 'true', '/dev/null']);
  await using cluster = await startCluster({ nodes: 1 });
  await using client = await connect(cluster.endpoints, { callTimeoutMs: 60_000 });
  const shell = (line) => onTerminal(script, cluster, line);
  const json = async (...args) =>
    JSON.parse(
      (await run('raftctl', ['--endpoints', cluster.endpoints, '-ojson', ...args])).stdout,
    );
  const tab = await visitInChromium(context, `http://${cluster.address('n1')}/`);
  for (const [state, [verbs, build]] of Object.entries(STATES)) {
    const nameOf = (copy) => `app/$${state} ${copy}`;
    const name = nameOf(0);
    await build(builderOf(client, shell, name));
    await tab.open(`#${new URLSearchParams({ job: name })}`);
    await tab.see(name, 'State');
    const cards = [await tab.commands(name), await tab.commands('Ticks')];
    for (const [first = ''] of cards) expect(first).not.toMatch(/ (remove|skip) /);
    const { problem } = await json('job', 'show', name);
    const { checks } = await json('doctor');
    const found = checks.filter(({ detail }) => detail.startsWith(`${name}: `));
    const commands = new Set([
      ...cards.flat(),
      ...[await tab.text(name), problem ?? '', ...found.map((it) => it.detail)].flatMap(quotedIn),
      ...found.map(({ remedy }) => /raftctl [^,]+/.exec(remedy)[0].replace('NAME', `'${name}'`)),
    ]);
    expect.soft(new Set([...commands].map(verbOf)), state).toEqual(new Set(verbs.split(' ')));
    for (const [at, command] of [...commands].entries()) {
      const own = READS.test(command) ? name : nameOf(at + 1);
      if (own !== name) await build(builderOf(client, shell, own));
      const output = shell(command.replace(name, () => own));
      await expect.soft(output, `${state}: ${command}`).resolves.not.toContain('INVALID');
    }
  }
});
