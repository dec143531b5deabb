import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

import { expect, test } from 'vitest';

import { isRunning, run, SharedCluster, startStubborn } from '../../src/index.js';

const EXIT_WAIT_PASSED = 121;
const EXIT_UNREACHABLE = 122;

const shared = new SharedCluster(1);

/** Appends a line with its token to the given file when it starts and when it ends. */
const JOB = 'echo "begin $RAFTD_TOKEN" >> "$0"; sleep 0.1; echo "end $RAFTD_TOKEN" >> "$0"';

test('jobs started at once run one at a time, each with a higher token', async () => {
  const file = join(shared.cluster.directory, 'jobs');
  const job = ['lock', 'jobs', '--', 'sh', '-c', JOB, file];
  const ended = await Promise.all([job, job, job, job].map((args) => shared.raftctl(args)));
  expect(ended.map(({ code }) => code)).toEqual([0, 0, 0, 0]);
  const lines = readFileSync(file, 'utf8').trim().split('\n');
  const tokens = lines.filter((_, at) => at % 2 === 0).map((line) => line.replace('begin ', ''));
  expect(lines).toEqual(tokens.flatMap((token) => [`begin ${token}`, `end ${token}`]));
  expect(new Set(tokens).size).toBe(4);
  expect(tokens.map(BigInt)).toEqual(tokens.map(BigInt).sort((a, b) => Number(a - b)));
});

test('if raftctl is killed, a job and its child are gone before the next grant', async () => {
  const job = await startStubborn(shared.cluster.endpoints, ['lock', 'killed', '--ttl', '10s']);
  const { token, holder } = (await shared.client.election('killed').show())?.leader ?? {};
  expect(job).toMatchObject({ token, holder, election: 'killed' });
  expect(job.pids.every(isRunning)).toBe(true);
  job.raftctl.kill('SIGKILL');
  await using next = await shared.client.lock('killed').acquire();
  expect(job.pids.filter(isRunning)).toEqual([]);
  expect(next.token).toBeGreaterThan(job.token);
});

/** On SIGTERM, works for one more second and then exits. */
const WORKER =
  'trap "trap : TERM; sleep 1; touch $0; exit" TERM; echo $$; while :; do sleep 0.05; done';

test('on SIGTERM, a process under `timeout` finishes before the next grant', async () => {
  const file = join(shared.cluster.directory, 'last-work');
  // The outer shell exits immediately on SIGTERM.
  const script = 'timeout 600 bash -c "$0" "$1"; echo unreachable';
  const job = shared.startRaftctl(['lock', 'bounded', '--', 'sh', '-c', script, WORKER, file]);
  const pid = Number(await job.next());
  job.process.kill('SIGTERM');
  await using next = await shared.client.lock('bounded').acquire();
  const seen = { held: next.held, running: isRunning(pid), finished: existsSync(file) };
  expect(seen).toEqual({ held: true, running: false, finished: true });
  expect(await job.exit).toBe(128 + 15);
});

test("lock passes on its job's exit code, and is free at once", async () => {
  const job = ['lock', 'code', '--ttl', '60s', '--', 'sh', '-c', 'exit 42'];
  const { code } = await shared.raftctl(job);
  expect(code).toBe(42);
  await using next = await shared.client.lock('code').acquire({ waitMs: 0 });
  expect(next.held).toBe(true);
});

// The wait must outlast a slow first answer from the node, or the exit code is 122.
test.each(['0', '5s'])(
  'lock --wait %s exits with code 121 without running its job while another job runs',
  async (wait) => {
    await using lock = await shared.client.lock('busy').acquire();
    const job = ['lock', 'busy', '--wait', wait, '--', 'echo', 'ran'];
    const { code, stdout, stderr } = await shared.raftctl(job);
    expect(code).toBe(EXIT_WAIT_PASSED);
    expect(stdout).toBe('');
    expect(stderr).toContain('busy was not acquired');
    expect(await shared.client.election('busy').show()).toMatchObject({
      leader: { token: lock.token },
      queue: [],
    });
  },
);

test('lock --wait 0 runs its job if the lock is free', async () => {
  const job = ['lock', 'free', '--wait', '0', '--', 'echo', 'ran'];
  const { code, stdout } = await shared.raftctl(job);
  expect({ code, stdout }).toEqual({ code: 0, stdout: 'ran\n' });
});

/** Exits once the other job has started too, so the jobs finish only if they run concurrently. */
const MEET = 'touch "$0.$1"; until [ -e "$0.$2" ]; do sleep 0.05; done';

test.each(['--shared', '--permits 2'])('jobs under lock %s run concurrently', async (how) => {
  const name = `beside${how.replace(' ', '')}`;
  const file = join(shared.cluster.directory, name);
  const job = (own: string, other: string): ReturnType<typeof run> =>
    shared.raftctl(['lock', name, ...how.split(' '), '--', 'sh', '-c', MEET, file, own, other]);
  const ended = await Promise.all([job('a', 'b'), job('b', 'a')]);
  expect(ended.map(({ code }) => code)).toEqual([0, 0]);
});

test('lock --permits 2 runs no third job, and --shared none beside an exclusive one', async () => {
  const semaphore = shared.client.semaphore('exports', { permits: 2 });
  await semaphore.acquire();
  await semaphore.acquire();
  const third = ['lock', 'exports', '--permits', '2', '--wait', '0', '--', 'echo', 'ran'];
  expect(await shared.raftctl(third)).toMatchObject({ code: EXIT_WAIT_PASSED, stdout: '' });
  await shared.client.lock('ledger').acquire();
  const reader = ['lock', 'ledger', '--shared', '--wait', '0', '--', 'echo', 'ran'];
  expect(await shared.raftctl(reader)).toMatchObject({ code: EXIT_WAIT_PASSED, stdout: '' });
});

test('a command without -- is refused, because raftctl would take its options', async () => {
  const { code, stderr } = await shared.raftctl(['lock', 'apart', 'echo', '--timeout', '5s']);
  expect([code, stderr]).toEqual([2, expect.stringMatching(/add -- before the command/)]);
});

test('lock exits with code 122 if the cluster cannot be reached', async () => {
  const args = ['--endpoints', 'ws://127.0.0.1:9', '--timeout', '500ms'];
  const { code } = await run('raftctl', [...args, 'lock', 'nobody', '--', 'true']);
  expect(code).toBe(EXIT_UNREACHABLE);
});
