import { readFileSync } from 'node:fs';
import { setTimeout as realSleep } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { withTestCluster } from '@raftd/testing';

const GUIDE = readFileSync(
  new URL('../../../../docs/guides/elections.md', import.meta.url),
  'utf8',
);
const [WORKER] = /(?<=^await )client\.election\('cleanup'\)\.run.*?^\}\);/ms.exec(GUIDE);

/** Runs the worker of the election guide as it is written. */
async function startWorker(cluster, candidate) {
  const client = await cluster.connect();
  const lines = [];
  const run = new Function('client', 'sleep', 'candidate', 'console', `return ${WORKER}`);
  const done = run(client, cluster.advance, candidate, { log: (line) => lines.push(line) });
  await cluster.advance(1_000);
  return { client, lines, done };
}

test("the election guide's worker hands over at shutdown, before its TTL ends", () =>
  withTestCluster({ limitMs: 9_000 }, async (cluster) => {
    const [a, b] = [await startWorker(cluster, 'a'), await startWorker(cluster, 'b')];
    await a.client.shutdown();
    await expect(a.done).resolves.toBeUndefined();
    await cluster.until(() => b.lines.length === 1);
  }));

test("the election guide's worker leads again after a freeze", () =>
  withTestCluster({ nodes: 1, limitMs: 55_000 }, async (cluster) => {
    const { client, lines, done } = await startWorker(cluster, 'a');
    cluster.freeze(client);
    await cluster.advance(15_000);
    cluster.thaw(client);
    await Promise.race([done, cluster.until(() => lines.length === 2)]);
    expect(lines).toHaveLength(2);
  }));

test('advance settles as the setTimeout of node:timers/promises does', async () => {
  const outcomes = (sleep) => {
    const stop = new AbortController();
    const calls = [
      sleep(),
      sleep(1, 'value', { signal: new AbortController().signal }),
      sleep(0, 'value', { signal: AbortSignal.abort('before') }),
      sleep(3_600_000, 'value', { signal: stop.signal }),
      sleep(5).then(() => stop.abort('during')),
    ];
    return Promise.all(
      calls.map((call) => call.catch(({ name, code, cause }) => [name, code, cause])),
    );
  };
  const virtual = await withTestCluster({ nodes: 1 }, ({ advance }) => outcomes(advance));
  expect(virtual).toEqual(await outcomes(realSleep));
});
