import { type TestCluster, withTestCluster } from '@raftd/testing';
import { randomStream } from '@raftd/testing/internal';
import { type Claims, contradictions, findingsOf } from './claims.js';
import { ELECTIONS, Worker } from './worker.js';

export interface StormOptions {
  readonly seed: number;
  /** The run ends after this many lost replies. */
  readonly losses: number;
  readonly resendsAsNew?: boolean;
}

export interface StormResult {
  readonly lost: number;
  /** Discrepancies between the outcomes that the clients saw and the cluster's state. */
  readonly faults: readonly string[];
  readonly claims: Claims;
}

const WORKERS = 8;
const LIMIT_MS = 24 * 3_600_000;
/**
 * The wait before the final check. It is longer than any TTL, so that abandoned campaigns expire.
 */
const SETTLING_MS = 8_000;

/**
 * Runs clients while nodes fail and replies are lost, then compares the outcomes that the clients
 * saw with the cluster's state.
 */
export function storm({ seed, losses, resendsAsNew }: StormOptions): Promise<StormResult> {
  return withTestCluster({ nodes: 3, seed, limitMs: LIMIT_MS }, async (cluster) => {
    const workers: Worker[] = [];
    for (let number = 1; number <= WORKERS; number += 1) {
      const name = `w${number}`;
      const draw = randomStream(seed, name);
      workers.push(await Worker.start(cluster, { name, draw, resendsAsNew }));
    }
    const isOver = (): boolean => cluster.repliesLost >= losses;
    await Promise.all([
      injectFaults(cluster, randomStream(seed, 'trouble'), isOver),
      ...workers.map(async (worker) => {
        while (!isOver()) await worker.act();
      }),
    ]);
    for (const worker of workers) worker.campaignForever();
    await cluster.advance(SETTLING_MS);
    const observer = await cluster.connect();
    const claims: Claims = {
      writes: workers.flatMap((worker) => worker.writes),
      wins: workers.flatMap((worker) => worker.wins),
      standing: workers.flatMap((worker) => worker.standing),
    };
    const faults = [
      ...workers.flatMap((worker) => worker.orphans),
      ...contradictions(claims, await findingsOf(observer, ELECTIONS)),
    ];
    return { lost: cluster.repliesLost, faults, claims };
  });
}

/**
 * Repeatedly injects a random node fault and undoes it after a random delay, until `isOver` returns
 * true.
 */
async function injectFaults(
  cluster: TestCluster,
  draw: () => number,
  isOver: () => boolean,
): Promise<void> {
  const below = (end: number): number => Math.floor(draw() * end);
  while (!isOver()) {
    await cluster.advance(below(3_000));
    const leader = await cluster.leader();
    const kind = below(4);
    if (kind === 0) {
      cluster.stop(leader);
      await cluster.advance(below(1_000));
      cluster.start(leader);
    } else if (kind === 1) {
      // Freeze the leader, so that its replies arrive after the clients have retried.
      cluster.freeze(leader);
      await cluster.advance(below(2_000));
      cluster.thaw(leader);
    } else if (kind === 2) {
      cluster.partition([leader]);
      await cluster.advance(below(2_000));
      cluster.heal();
    } else {
      for (const node of cluster.nodes) cluster.stop(node);
      await cluster.advance(below(500));
      for (const node of cluster.nodes) cluster.start(node);
    }
  }
}
