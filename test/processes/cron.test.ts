import { expect, onTestFinished, test } from 'vitest';

import { SharedCluster } from '../src/index.js';

const shared = new SharedCluster();

function startCron(name: string, then: string, flags: string[] = []) {
  const script = `echo $RAFTD_IDEMPOTENCY_KEY $RAFTD_ATTEMPT $RAFTD_TOKEN; ${then}`;
  const args = ['cron', name, '* * * * * *', '--ttl', '5s', ...flags, '--', 'sh', '-c', script];
  const cron = shared.startRaftctl(args);
  onTestFinished(() => void cron.process.kill('SIGKILL'));
  return { ...cron, tick: async () => (await cron.next()).split(' ') };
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
  [['@daily', '--timezone', 'Berlin', '--', 'true'], 'timezone'],
  [['@daily', '--', 'no-such-program'], 'cannot run'],
])('%j is refused at the start', async ([args, text]) => {
  const ran = await shared.raftctl(['cron', 'bad', ...args]);
  expect(ran).toMatchObject({ code: 2, stderr: expect.stringContaining(text) });
});
