import type { Client, Leadership } from '../../src/index.js';
import { expect, test } from 'vitest';
import { type TestCluster, withTestCluster } from '@raftd/testing';

const SEEDS = Number(process.env['RAFTD_SEEDS'] ?? 2);
const FIRST_SEED = Number(process.env['RAFTD_SEED'] ?? 1);
const FAULTS = 40;

/**
 * Returns a random number generator for the test. It is separate from the cluster's, so that using
 * it does not change the cluster's random numbers.
 */
function drawing(seed: number): (below: number) => number {
  let state = (seed * 2_654_435_761) >>> 0;
  return (below) => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((state / 2 ** 32) * below);
  };
}

interface Reign {
  readonly client: Client;
  readonly leadership: Leadership;
}

/** Campaigns in a loop, and adds each leadership that it wins to `reigns`. */
async function contend(client: Client, reigns: Reign[]): Promise<void> {
  const options = { candidate: 'worker', ttlMs: 3_000, graceMs: 400 };
  await client.election('billing').run(options, async (leadership) => {
    reigns.push({ client, leadership });
    await new Promise((resolve) => leadership.signal.addEventListener('abort', resolve));
  });
}

/**
 * Injects a random fault. Half of the time, the affected worker is `last`, the latest winner of the
 * election, instead of a random worker.
 */
async function strike(
  cluster: TestCluster,
  { workers, last }: { readonly workers: readonly Client[]; readonly last: Client | undefined },
  draw: (below: number) => number,
): Promise<void> {
  const anybody = workers[draw(workers.length)];
  const worker = draw(2) === 0 ? (last ?? anybody) : anybody;
  const node = cluster.nodes[draw(cluster.nodes.length)];
  if (worker === undefined || node === undefined) return;
  switch (draw(6)) {
    case 0:
      cluster.freeze(worker);
      break;
    case 1:
      cluster.partition([worker]);
      break;
    case 2:
      // Isolate the worker together with a node, which may still consider itself the Raft leader.
      cluster.partition([worker, node]);
      break;
    case 3:
      cluster.freeze(node);
      break;
    case 4:
      cluster.stop(node);
      await cluster.advance(draw(1_000));
      cluster.start(node);
      break;
    default:
      cluster.loseNextReply(worker);
      void worker.put('key', 'value', { timeoutMs: 1_000 }).catch(() => undefined);
  }
  await cluster.advance(draw(5_000));
  cluster.thaw(worker);
  cluster.thaw(node);
  cluster.heal();
  await cluster.advance(draw(2_000));
}

test.for(Array.from({ length: SEEDS }, (_, at) => FIRST_SEED + at))(
  'leaderships with a grace period never overlap under random faults: seed %i',
  (seed) =>
    withTestCluster({ seed, limitMs: 1_000_000 }, async (cluster) => {
      const draw = drawing(seed);
      const workers = [await cluster.connect(), await cluster.connect(), await cluster.connect()];
      const reigns: Reign[] = [];
      for (const worker of workers) void contend(worker, reigns).catch(() => undefined);
      let isOver = false;
      let overlap: readonly bigint[] = [];
      const watch = async (): Promise<void> => {
        while (!isOver && overlap.length === 0) {
          const believers = reigns.slice(-3).filter(({ leadership }) => leadership.held);
          if (believers.length > 1) overlap = believers.map(({ leadership }) => leadership.token);
          await cluster.advance(3);
        }
      };
      const watching = watch();
      for (let fault = 0; fault < FAULTS; fault += 1) {
        await strike(cluster, { workers, last: reigns.at(-1)?.client }, draw);
      }
      isOver = true;
      await watching;
      expect(overlap).toEqual([]);
      expect(reigns.length).toBeGreaterThan(FAULTS / 8);
    }),
);
