import { once } from 'node:events';
import { setImmediate } from 'node:timers/promises';
import { afterEach, expect, test, vi } from 'vitest';
import { startTestCluster, type TestCluster, withTestCluster } from '../src/index.js';

afterEach(() => {
  vi.useRealTimers();
});

/**
 * Stops the Raft leader, then runs three clients that repeatedly write one key and campaign in one
 * election. Returns a log of each put and each win, with its virtual time.
 */
async function race(cluster: TestCluster): Promise<readonly string[]> {
  const story: string[] = [];
  const tell = (what: string): void => void story.push(`${cluster.nowMs} ${what}`);
  const run = async (name: string): Promise<void> => {
    const client = await cluster.connect();
    for (let round = 0; round < 5; round += 1) {
      const { revision } = await client.put('key', name);
      tell(`${name} put ${revision}`);
      const leadership = await client.election('race').campaign({ candidate: name, ttlMs: 1_000 });
      tell(`${name} leads by ${leadership.token}`);
      await leadership.resign();
    }
  };
  cluster.stop(await cluster.leader());
  await Promise.all(['a', 'b', 'c'].map(run));
  return story;
}

test('the seed determines the order of events', async () => {
  const story = await withTestCluster({ seed: 7 }, race);
  expect(story).toHaveLength(30);
  expect(await withTestCluster({ seed: 7 }, race)).toEqual(story);
  expect(await withTestCluster({ seed: 8 }, race)).not.toEqual(story);
});

test('two clusters are independent', async () => {
  const alone = await withTestCluster({ seed: 7 }, race);
  const both = await Promise.all([
    withTestCluster({ seed: 7 }, race),
    withTestCluster({ seed: 8 }, race),
  ]);
  expect(both[0]).toEqual(alone);
});

test('a stuck test fails with the state of every process', async () => {
  const stuck = withTestCluster({ limitMs: 20_000 }, async (cluster) => {
    const [a, b] = [await cluster.connect(), await cluster.connect()];
    await a.election('billing').campaign({ candidate: 'a', ttlMs: 5_000 });
    cluster.freeze('n3');
    await b.election('billing').campaign({ candidate: 'b', ttlMs: 5_000 });
  });
  await expect(stuck).rejects.toThrow(/20000 ms of virtual time .*n3 frozen, client-1 running/);
});

test('the time limit applies even with no pending events', async () => {
  const stuck = withTestCluster({ limitMs: 2_000 }, async (cluster) => {
    for (const node of cluster.nodes) cluster.stop(node);
    await cluster.leader();
  });
  await expect(stuck).rejects.toThrow(/n1 stopped, n2 stopped, n3 stopped/);
});

test('startTestCluster reports failures and can close before its clients', async () => {
  const failures: Error[] = [];
  const onFailure = (error: Error): void => void failures.push(error);
  const cluster = await startTestCluster({ nodes: 1, limitMs: 5_000, onFailure });
  const client = await cluster.connect();
  await client.put('key', 'value');
  await expect(cluster.advance(10_000)).rejects.toThrow(/5000 ms of virtual time/);
  expect(failures).toHaveLength(1);

  const other = await startTestCluster({ nodes: 1 });
  const late = await other.connect();
  await late.put('key', 'value');
  await other.close();
  await late.close();
  await expect(other.advance(1)).rejects.toThrow('closed');
});

test('a worker that is asleep when its test ends never resumes', async () => {
  let isSettled = false;
  const settle = (): void => {
    isSettled = true;
  };
  await withTestCluster({ nodes: 1 }, async (cluster) => {
    void cluster.advance(1_000).then(settle, settle);
  });
  await setImmediate();
  expect(isSettled).toBe(false);
});

test('a failure without a handler is thrown as an uncaught exception', async () => {
  const runners = process.rawListeners('uncaughtException');
  process.removeAllListeners('uncaughtException');
  try {
    const thrown = once(process, 'uncaughtException');
    await startTestCluster({ nodes: 1, limitMs: 1_000 });
    expect(String((await thrown)[0])).toMatch(/1000 ms of virtual time/);
  } finally {
    for (const runner of runners) process.on('uncaughtException', runner as () => void);
  }
});

test('withTestCluster rejects with the error that the test throws', async () => {
  const failing = withTestCluster({ nodes: 1 }, async (cluster) => {
    await cluster.until(() => {
      throw new Error('of a condition');
    });
  });
  await expect(failing).rejects.toThrow('of a condition');
});

test('the cluster runs beside fake timers', async () => {
  vi.useFakeTimers();
  await withTestCluster({}, async (cluster) => {
    const client = await cluster.connect();
    await client.put('key', 'value');
    await cluster.advance(5_000);
    expect((await client.get('key'))?.valueText).toBe('value');
  });
});
