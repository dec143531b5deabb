import { spawnSync } from 'node:child_process';
import { connect } from '@raftd/client';
import { startCluster } from '@raftd/scripts';
import { expect, onTestFinished, test } from 'vitest';

import { requireProgram, SharedCluster, startRaftctl } from '../../src/index.js';

const shared = new SharedCluster(1);
const RAFTCTL = new URL('../../../packages/cli/bin/raftctl.js', import.meta.url).pathname;
const EVENTUALLY = { timeout: 60_000 };

function startCron(
  name: string,
  then: string,
  flags: string[] = [],
  expression = '* * * * * *',
  endpoints = shared.cluster.endpoints,
) {
  const script = `echo $RAFTD_IDEMPOTENCY_KEY $RAFTD_ATTEMPT $RAFTD_TOKEN; ${then}`;
  const args = ['cron', name, expression, '--ttl', '5s', ...flags, '--', 'sh', '-c', script];
  const cron = startRaftctl(endpoints, args);
  let stderr = '';
  cron.process.stderr.on('data', (text) => (stderr += text));
  const said = (pattern: RegExp) => expect.poll(() => stderr, EVENTUALLY).toMatch(pattern);
  onTestFinished(() => void cron.process.kill('SIGKILL'));
  return { ...cron, said, tick: async () => (await cron.next()).split(' ') };
}

test.for(['SIGTERM', 'SIGKILL'])(
  'after %s during a tick, another instance runs it again',
  async (signal) => {
    const first = startCron(signal, 'sleep 300');
    const [key, attempt, token] = await first.tick();
    const second = startCron(signal, 'true', ['--missed', 'all']);
    first.process.kill(signal);
    const again = await second.tick();
    expect([attempt, ...again.slice(0, 2)]).toEqual(['1', key, '2']);
    expect(BigInt(again[2])).toBeGreaterThan(BigInt(token));
    const next = new Date(Date.parse(key.split('@')[1]) + 1_000).toISOString();
    expect((await second.tick()).slice(0, 2)).toEqual([`${signal}@${next}`, '1']);
    second.process.kill('SIGINT');
    expect(await second.exit).toBe(0);
    expect((await shared.client.election(signal).show())?.leader).toBeUndefined();
  },
);

test('a command that fails is repeated --retries times', async () => {
  const { tick } = startCron('failing', 'exit 3', ['--retries', '1']);
  expect([await tick(), await tick(), await tick()].map((run) => run[1])).toEqual(['1', '2', '1']);
});

test.for([
  [['0', '3', '--', 'true'], 'quoted'],
  [['61 * * * *', '--', 'true'], 'minute'],
  [['0 12 * * ? *', '--', 'true'], "write '0 12 * * *'"],
  [['@daily', '--max-crashes', '0', '--', 'true'], '--max-crashes must'],
  [['@daily', '--timezone', 'Berlin', '--', 'true'], 'timezone'],
  [['@daily', '--', 'no-such-program'], 'cannot run'],
])('%j is refused at the start', async ([args, text]) => {
  const ran = await shared.raftctl(['cron', 'bad', ...args]);
  expect(ran).toMatchObject({ code: 2, stderr: expect.stringContaining(text) });
});

const job = async (...args: string[]) =>
  JSON.parse((await shared.raftctl(['-o', 'json', 'job', ...args])).stdout);

test('raftctl job and doctor show why a run failed, and a retry has the same key', async () => {
  await shared.client.put(
    'schedule/nightly',
    JSON.stringify({ tick: new Date(Date.now() - 4e10) }),
  );
  const { tick, said } = startCron(
    'nightly',
    'exit $((RAFTD_ATTEMPT == 1 ? 3 : 0))',
    ['--id', 'host-a', '--missed', 'latest'],
    'CRON_TZ=Asia/Tokyo @yearly',
  );
  const [key, , token] = await tick();
  const scheduledAt = key.split('@')[1];
  await said(/only in January \(Asia\/Tokyo\); next run at \d+-01-01T00:00:00\+09:00/);
  const failed = { scheduledAt, worker: 'host-a', token, result: 'failed', exitCode: 3 };
  await expect
    .poll(async () => (await job('runs', 'nightly')).runs[0], EVENTUALLY)
    .toMatchObject(failed);
  expect((await job('runs', 'nightly')).runs[0].frame ?? null).toBeNull();
  expect((await shared.raftctl(['job', 'ls', 'night'])).stdout).toMatch(
    /nightly +failing +@yearly/,
  );
  expect((await shared.raftctl(['job', 'runs', 'nightly'])).stdout).toMatch(
    /failed .*host-a.*code 3/,
  );
  expect(await shared.raftctl(['doctor'])).toMatchObject({
    code: 0,
    stdout: expect.stringMatching(
      /job +warning +nightly: attempt 1 .* on host-a failed: CMD exited/,
    ),
  });
  expect(await job('retry', 'nightly')).toMatchObject({ action: 'retry', ticks: [scheduledAt] });
  expect((await tick()).slice(0, 2)).toEqual([key, '2']);
  await expect
    .poll(() => job('show', 'nightly'), EVENTUALLY)
    .toMatchObject({ state: 'idle', problem: null });
  for (const command of ['show', 'trigger'])
    expect((await shared.raftctl(['job', command, 'nigthly'])).code).toBe(3);
});

test('years without an instance stay open, until the command that doctor gives has run', async () => {
  const year = new Date().getUTCFullYear();
  await shared.client.put('schedule/away', JSON.stringify({ tick: `${year - 3}-06-01T00:00:00Z` }));
  const { tick, said } = startCron('away', 'true', ['--timezone', 'UTC'], '@yearly');
  const nextYear = async () => Number((await tick())[0].slice('away@'.length, 9));
  expect(await nextYear()).toBe(year);
  await said(/warning: job 'away': dropped/);
  const { stdout } = await shared.raftctl(['doctor']);
  const [, command] = /away: 2 ticks up to \S+ are open: run "raftctl (.*?)"/.exec(stdout);
  await shared.raftctl(command.split(' '));
  expect([await nextYear(), await nextYear()]).toEqual([year - 2, year - 1]);
  await expect.poll(async () => (await shared.client.job('away').show()).state).toBe('idle');
});

test('--keep-stderr stores no part of a password, wherever the kept text begins', async () => {
  const script = `printf "postgres://app:%0200d@db is ${'x'.repeat(600)}" 7 >&2; exit 3`;
  startCron('secret', script, ['--keep-stderr']);
  const job = shared.client.job('secret');
  await expect.poll(() => job.trigger(), EVENTUALLY).toBeDefined();
  const failure = async () => (await job.runs()).find(({ result }) => result === 'failed')?.error;
  await expect.poll(failure, EVENTUALLY).toContain('postgres://app:***@db is x');
});

test('--keep-stderr stores how stderr ends and passes all of it on, and the default stores none', async () => {
  const script =
    'echo first >&2; seq -s, 300 >&2; echo "$RAFTD_CAUSE on $RAFTD_DATE" >/dev/stderr; exit 3';
  const kept = startCron('kept', script, ['--keep-stderr']);
  const plain = startCron('plain', 'echo secret >&2; exit 3');
  const [[key]] = [await kept.tick(), await plain.tick()];
  const errorOf = async (name) => (await shared.client.job(name).runs()).at(-1).error;
  const ending = `299,300\nschedule on ${key.split('@')[1].slice(0, 10)}$`;
  await expect
    .poll(() => errorOf('kept'))
    .toMatch(new RegExp(`^CMD exited with code 3: [\\d,]+${ending}`));
  await expect.poll(() => errorOf('plain')).toBe('CMD exited with code 3');
  await kept.said(/first\n1,2,/);
});

test('a zone that is no IANA name is refused, and a stored one gets a warning', async () => {
  const refused = await shared.raftctl(['cron', 'a', '@daily', '--timezone', 'BST', '--', 'true']);
  expect(refused).toMatchObject({ code: 2, stderr: expect.stringContaining('not BST') });
  const schedules = [{ cron: '0 3 * * *', timezone: 'BST' }];
  await shared.client.put('schedule/british', JSON.stringify({ tick: new Date(), schedules }));
  for (const args of [['job', 'show', 'british'], ['doctor']])
    expect((await shared.raftctl(args)).stdout).toMatch(
      /warning.*BST, which is read as Asia\/Dhaka/,
    );
});

/** Returns a function that runs raftctl on a terminal, where its argument is typed. */
function terminal(context, args: string[]) {
  const script = requireProgram(context, 'script', ['-qec', 'true', '/dev/null']);
  const words = [process.execPath, RAFTCTL, '--endpoints', shared.cluster.endpoints, ...args];
  const line = words.map((word) => `'${word}'`).join(' ');
  return (input: string) =>
    spawnSync(script, ['-qec', line, '/dev/null'], { input, encoding: 'utf8', timeout: 60_000 });
}

test("commands show and take dates in the job's zone, and a doubtful skip asks", async (context) => {
  const schedules = [
    { cron: '30 23 1-3 1 * 2020,2090', timezone: 'Asia/Tokyo' },
    { cron: '30 0 1-3 1 * 2020,2090', timezone: 'Asia/Tokyo', sinceMs: Date.UTC(2020, 0, 2, 7) },
  ].map((it) => ({ ...it, cron: `0 ${it.cron}` }));
  const record = { tick: '2020-01-01T00:00:00Z', schedules };
  await shared.client.put('schedule/dated', JSON.stringify(record));
  const flags = ['--timezone', 'Asia/Tokyo', '--missed', 'all'];
  const { said } = startCron('dated', '[ $RAFTD_DATE != 2020-01-03 ]', flags, schedules[1].cron);
  await said(/no tick on 2020-01-02.*\(2020-01-03\), attempt 1: CMD exited/s);
  const text = async (...args: string[]) => (await shared.raftctl(args)).stdout;
  await expect
    .poll(() => text('job', 'ticks', 'dated', '--from', '2020-01-02', '--to', '2020-01-03'))
    .toMatch(/DATE\n2020-01-03T00:30:00\+09:00 +failed .*\n2020-01-02 +missing .*2020-01-02\n$/);
  for (const args of [['job', 'show', 'dated'], ['doctor']])
    expect(await text(...args)).toContain('raftctl job retry dated --all-failed');
  expect(await text('job', 'retry', 'dated', '2020-01-02')).toMatch(/: retry 2020-01-02\n/);
  await expect.poll(() => text('job', 'runs', 'dated')).toMatch(/\n2020-01-02 +1 +succeeded/);

  const skip = terminal(context, ['job', 'skip', 'dated']);
  const asked = expect.stringMatching(/next tick, 2090-01-01T.*open tick 2020-01-03T.*Continue/s);
  expect(skip('n\n')).toMatchObject({ status: 2, stdout: asked });
  expect((await job('show', 'dated')).requests).toEqual([]);
  expect(skip('y\n')).toMatchObject({ status: 0, stdout: asked });
  expect(await text('job', 'show', 'dated')).toMatch(/next run +2090-01-02T00:30:00\+09:00/);
});

test('job show says if an election has the name', async () => {
  await using _held = await shared.client.election('elected').campaign({ candidate: 'web-1' });
  expect(await shared.raftctl(['job', 'show', 'elected'])).toMatchObject({
    code: 3,
    stderr: expect.stringContaining('the election of this name is held by web-1'),
  });
});

const NEEDS_YES = { code: 2, stderr: expect.stringContaining('add --yes') };

test('a backfill lists unknown ticks first, and asks on a terminal', async (context) => {
  const stop = new AbortController();
  await shared.client.schedule('asked', { cron: '@every 1s', signal: stop.signal }, () =>
    stop.abort(),
  );
  const args = [
    'job',
    'backfill',
    'asked',
    '--from',
    '2020-01-01T00:00:00Z',
    '--to',
    '2020-01-01T00:00:01Z',
  ];
  const requests = async () => (await shared.client.job('asked').show()).requests.length;
  const onTerminal = terminal(context, args);
  expect((await shared.raftctl([...args, '--dry-run'])).stdout).toMatch(
    /00:00:01Z +run; may have run/,
  );
  const asked = expect.stringMatching(/may have run before:\s+\S+00Z\s+\S+01Z\s+Run them\?/);
  expect(onTerminal('\n')).toMatchObject({ status: 2, stdout: asked });
  expect(await requests()).toBe(0);
  expect(onTerminal('y\n')).toMatchObject({ status: 0, stdout: asked });
  expect(await requests()).toBe(1);
  const longer = args.with(-1, '2020-01-01T00:00:02Z');
  expect(await shared.raftctl(longer)).toMatchObject(NEEDS_YES);
  expect(await requests()).toBe(1);
  const { stderr } = await shared.raftctl([...longer, '--yes']);
  expect(stderr).toMatch(/before:\s+\S+02Z\n.*ticks left out: 2 owed/s);
  expect(await requests()).toBe(2);
});

test('a retry of unconfirmed ticks asks on a terminal, and else needs --yes', async (context) => {
  const schedules = [{ cron: '0 0 3 1-3 1 * 2020,2090', timezone: 'UTC' }];
  const record = { tick: '2020-01-01T03:00:00Z', schedules };
  await shared.client.put('schedule/unsure', JSON.stringify(record));
  await job('advance', 'now', 'unsure');
  const retry = terminal(context, ['job', 'retry', 'unsure', '--all-failed']);
  for (const ticks of [['--all-failed'], ['2020-01-02'], []])
    expect(await shared.raftctl(['job', 'retry', 'unsure', ...ticks])).toMatchObject(NEEDS_YES);
  const asked = expect.stringMatching(/may have run before:\s+\S+00Z\s+\S+00Z\s+Run them\?/);
  expect(retry('n\n')).toMatchObject({ status: 2, stdout: asked });
  expect((await job('show', 'unsure')).requests).toEqual([]);
  expect(retry('y\n')).toMatchObject({ status: 0, stdout: asked });
  expect((await job('show', 'unsure')).requests).toHaveLength(1);
});

test('--run-timeout ends a command, even one that then exits with 0', async () => {
  const script = 'trap "exit 0" TERM; sleep 300 & wait';
  const { tick, said } = startCron('slow', script, ['--run-timeout', '1s']);
  const [[first], [second]] = [await tick(), await tick()];
  expect(second).not.toBe(first);
  await said(/attempt 1: the run took longer than 1000 ms/);
  expect((await job('runs', 'slow')).runs.at(-1).result).toBe('timed-out');
});

test('a schedule without a future run says so, and job next explains an expression', async () => {
  const ended = await shared.raftctl(['cron', 'past', '0 0 0 1 1 * 2020', '--', 'true']);
  expect(ended).toMatchObject({
    code: 0,
    stderr: expect.stringMatching(/warning: .*no future run/),
  });
  const from = ['--from', '2026-01-05T12:00:00Z', '--count', '2'];
  expect(await job('next', '0 0 1-7 * */7', ...from)).toMatchObject({
    description: 'At 00:00, between day 1 and 7 of the month, and also on Sunday (UTC)',
    warnings: [expect.stringContaining('Linux')],
    next: ['2026-01-06T00:00:00Z', '2026-01-07T00:00:00Z'],
  });
});

test('at the quota, old and current records keep running; then the worker reports an outage', async () => {
  await using cluster = await startCluster({ nodes: 1, flags: ['--state-quota', '4MiB'] });
  await using client = await connect(cluster.endpoints);
  const start = (name) => startCron(name, 'exit 1', [], undefined, cluster.endpoints);
  const current = start('current');
  await current.tick();
  const held = await client.lock('old').acquire({ ttlMs: 60_000 });
  await client.put('schedule/old', JSON.stringify({ tick: new Date() }).padEnd(128));
  for (let at = 0, bytes = 1e6; bytes >= 1; at += 1)
    await client.put(`fill/${at}`, new Uint8Array(bytes)).catch(() => (bytes /= 10));
  await held.release();
  for (const [name, { said }] of Object.entries({ current, old: start('old') })) {
    await said(/left out of the history/);
    const failed = async () => (await client.job(name).show()).failed;
    await expect.poll(failed, EVENTUALLY).toBeGreaterThan((await failed()) + 1);
  }
  await client.close();
  await cluster.kill('n1');
  await current.said(/cannot run the job until the cluster answers: .*ECONNREFUSED/);
  await current.said(/lost the leadership/);
});
