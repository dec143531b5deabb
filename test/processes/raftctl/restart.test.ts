import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

import { expect, test } from 'vitest';

import { isRunning, type RaftctlProcess, SharedCluster } from '../../src/index.js';

const EXIT_GRANT_LOST = 120;

const shared = new SharedCluster();

/** Prints its token and runs until it is signaled. */
const SERVICE = 'echo "$RAFTD_TOKEN"; exec sleep 600';
/** Prints its token and exits with code 3 the first time and with code 0 afterwards. */
const FAILS_ONCE = 'echo "$RAFTD_TOKEN"; [ -e "$0" ] && exit 0; touch "$0"; exit 3';

function start(name: string, restart: string, ...script: readonly string[]): RaftctlProcess {
  const options = ['--restart', restart, '--ttl', '20s'];
  return shared.startRaftctl(['elect', name, ...options, '--', 'sh', '-c', ...script]);
}

async function tokenOf(elected: RaftctlProcess): Promise<bigint> {
  return BigInt((await elected.next()) ?? '');
}

async function evict(name: string, expectToken: bigint): Promise<void> {
  await shared.client.election(name).evict({ expectToken });
}

test.each(['on-lost', 'on-failure', 'always'])(
  '--restart %s: a command whose grant is lost restarts with a higher token',
  async (restart) => {
    const elected = start(`lost/${restart}`, restart, SERVICE);
    const first = await tokenOf(elected);
    await evict(`lost/${restart}`, first);
    const second = await tokenOf(elected);
    expect(second).toBeGreaterThan(first);
    const { leader } = (await shared.client.election(`lost/${restart}`).show()) ?? {};
    expect(leader?.token).toBe(second);
    // After SIGTERM, raftctl does not restart the command.
    elected.process.kill('SIGTERM');
    expect(await elected.exit).toBe(128 + 15);
    expect(await elected.next()).toBeUndefined();
  },
);

test('--restart never: a command whose grant is lost does not restart', async () => {
  const elected = start('lost/never', 'never', SERVICE);
  await evict('lost/never', await tokenOf(elected));
  expect(await elected.exit).toBe(EXIT_GRANT_LOST);
  expect(await elected.next()).toBeUndefined();
});

test.each([
  { restart: 'never', runs: 1, code: 3 },
  { restart: 'on-lost', runs: 1, code: 3 },
  { restart: 'on-failure', runs: 2, code: 0 },
])(
  '--restart $restart: a command that fails once runs $runs times and exits with $code',
  async ({ restart, runs, code }) => {
    const file = join(shared.cluster.directory, restart);
    const args = ['lock', restart, '--restart', restart, '--', 'sh', '-c', FAILS_ONCE, file];
    const ran = await shared.raftctl(args);
    const tokens = ran.stdout.trim().split('\n');
    expect({ runs: new Set(tokens).size, code: ran.code }).toEqual({ runs, code });
  },
);

test('--restart always: a command that exits with 0 queues again behind the others', async () => {
  const elected = start('turns', 'always', 'echo "$RAFTD_TOKEN"');
  const first = await tokenOf(elected);
  const other = await shared.client.election('turns').campaign({ candidate: 'other' });
  expect(other.token).toBeGreaterThan(first);
  await other.resign();
  // The command may have run again before the other candidate was granted.
  let last = first;
  while (last < other.token) last = await tokenOf(elected);
  elected.process.kill('SIGTERM');
  await elected.exit;
});

test('--restart on-lost: a command comes back after an outage of the whole cluster', async () => {
  const { cluster } = shared;
  const options = ['--restart', 'on-lost', '--ttl', '5s', '--timeout', '2s'];
  const script = 'echo "$$"; echo "$RAFTD_TOKEN"; exec sleep 600';
  const elected = shared.startRaftctl(['elect', 'outage', ...options, '--', 'sh', '-c', script]);
  const pid = Number(await elected.next());
  const first = await tokenOf(elected);
  await Promise.all(cluster.ids.map((id) => cluster.kill(id)));
  while (isRunning(pid)) await sleep(50);
  await Promise.all(cluster.ids.map((id) => cluster.startNode(id)));
  await elected.next();
  expect(await tokenOf(elected)).toBeGreaterThan(first);
  elected.process.kill('SIGTERM');
  expect(await elected.exit).toBe(128 + 15);
});

test('a command restarts even if the stderr of raftctl is closed', async () => {
  const elected = start('unheard', 'always', 'echo "$RAFTD_TOKEN"; exit 1');
  elected.process.stderr?.destroy();
  const tokens = [await tokenOf(elected), await tokenOf(elected), await tokenOf(elected)];
  expect(new Set(tokens).size).toBe(3);
  elected.process.kill('SIGTERM');
  await elected.exit;
});

test.each(['', '/etc/passwd', '/etc/passwd/none', '/tmp', 'no-such-program'])(
  "a command that cannot be started is refused, and not tried again: '%s'",
  async (command) => {
    const options = ['elect', 'unstartable', '--restart', 'always', '--'];
    const { code, stderr } = await shared.raftctl([...options, command]);
    expect(stderr).toContain(`raftctl: cannot run '${command}': `);
    expect(code).toBe(2);
  },
);

test('a command that immediately kills its watchdog does not outlive its grant', async () => {
  const elected = start('orphan', 'never', 'echo $$; kill -9 $PPID; exec sleep 600');
  const pid = Number(await elected.next());
  expect(await elected.exit).toBe(128 + 9);
  expect(isRunning(pid)).toBe(false);
});
