import { beforeAll, expect, test } from 'vitest';

import { Contender, Random, SharedCluster, strikeLeader } from '../../src/index.js';

const KILLS = 10;
const GRACE_MS = 300;
/** Longer than a test may run, so that only the grace period can end a lease. */
const TTL_MS = 600_000;
const SEED = Number(process.env['RAFTD_SEED'] ?? 1);

const shared = new SharedCluster();

beforeAll(() => console.info(`RAFTD_SEED=${SEED}`));

/**
 * Kills the leading worker while another candidate waits, and returns the milliseconds until that
 * candidate leads. Returns undefined if the machine was so busy that the worker lost its lease
 * before the kill.
 */
async function killLeader(election: string): Promise<number | undefined> {
  const { client, cluster } = shared;
  await using worker = await Contender.start({ name: 'worker', endpoints: cluster.endpoints });
  const leads = new Promise<void>((resolve, reject) => {
    void (async () => {
      for await (const { leader } of client.election(election).observe()) {
        if (leader?.candidate === 'worker') return resolve();
      }
    })().catch(reject);
  });
  worker.stand(election, TTL_MS, GRACE_MS);
  await leads;
  let killedAtMs = 0;
  // Wait two grace periods, so that the worker must keep its lease alive after the grant.
  const onQueued = (): void => {
    setTimeout(() => {
      killedAtMs = performance.now();
      worker.signal('SIGKILL');
    }, 2 * GRACE_MS);
  };
  const options = { candidate: 'next', ttlMs: TTL_MS, onQueued };
  const next = await client.election(election).campaign(options);
  const tookMs = performance.now() - killedAtMs;
  await next.resign();
  return killedAtMs === 0 ? undefined : tookMs;
}

test('after kill -9 of the leading worker, the next leads after the grace, not the TTL', async () => {
  const tookMs: number[] = [];
  for (let kill = 1; tookMs.length < KILLS; kill += 1) {
    const handOverMs = await killLeader(`killed/${kill}`);
    if (handOverMs !== undefined) tookMs.push(handOverMs);
  }
  const sorted = tookMs.map(Math.round).toSorted((one, other) => one - other);
  const median = sorted[KILLS / 2] ?? Number.NaN;
  console.info(
    `grace ${GRACE_MS} ms, next grant after ${sorted.join(', ')} ms; median ${median} ms`,
  );
  expect(sorted[0]).toBeGreaterThanOrEqual(GRACE_MS - 1);
}, 240_000);

test('a worker unaware that its connections closed stops within the grace period', async () => {
  const options = { fault: 'dropped', elections: 10, random: new Random(SEED) } as const;
  const runs = await strikeLeader(shared.cluster, { ...options, graceMs: 600 });
  const tookMs = runs.map((run) => Math.round(run.tookMs)).toSorted((one, other) => one - other);
  console.info(`grace 600 ms, next grant after ${tookMs.join(', ')} ms`);
  expect(
    runs.filter(({ overlapNs, staleAccepted }) => overlapNs > 0n || staleAccepted > 0),
  ).toEqual([]);
  expect(runs.some(({ counts }) => counts)).toBe(true);
}, 240_000);
