import { setTimeout as sleep } from 'node:timers/promises';

import { type Client, connect, type Leadership, RaftdError } from '@raftd/client';

import type { Context } from './context.js';
import { parallel } from './parallel.js';
import { startRaftd } from './systems/raftd.js';

const CLIENTS = 20;

/** The row titles of the `elections` result table. */
const ELECTIONS = {
  held: 'Elections held before the failover',
  lost: 'Lost, according to their holders',
  ended: 'Grants ended, according to the cluster',
} as const;

/**
 * Wins up to `count` elections, each on its own lease, kills the Raft leader and waits longer than
 * the TTL. If the cluster refuses a campaign, this doubles the number of campaigns in one burst, up
 * to `count`, to overload it. Throws if a grant is lost.
 */
export async function measureElections(
  { figures, printProgress }: Context,
  count: number,
  ttlMs: number,
): Promise<void> {
  await using cluster = await startRaftd();
  const { addresses } = await cluster.target();
  const clients = await parallel(CLIENTS, CLIENTS, () => connect(addresses));
  const electionAt = (index: number) => (clients[index % CLIENTS] as Client).election(`e${index}`);
  try {
    let isFull = false;
    const onFailure = (error: unknown): undefined => {
      if (!(error instanceof RaftdError && error.retryable)) throw error;
      if (!isFull) printProgress(`a campaign failed: ${error.message}`);
      isFull = true;
    };
    const grants: (Leadership | undefined)[] = [];
    const campaign = async (): Promise<void> => {
      const index = grants.push(undefined) - 1;
      grants[index] = await electionAt(index).campaign({ ttlMs }).catch(onFailure);
    };
    await parallel(count, 1_000, async () => (isFull ? undefined : campaign()));
    const excess = Math.min(grants.length, count - grants.length);
    await parallel(excess, excess, campaign);
    const started = grants.length;
    const given = grants.filter((grant) => grant !== undefined).length;
    const countLost = (): number => grants.filter((grant) => grant?.held === false).length;
    const pid = cluster.pids()[await cluster.leader()] as number;
    printProgress(
      `${given} of ${started} elections won, ${countLost()} lost; killing the Raft leader`,
    );
    process.kill(pid, 'SIGKILL');
    // A client renews all its leases together, so it is enough to watch one grant per client.
    const leftMs = await leastTimeLeftMs(grants.slice(0, CLIENTS), 1.2 * ttlMs);
    printProgress(`the grants had at least ${Math.floor(leftMs)} ms left`);
    const haveEnded = await parallel(started, 100, async (index) => {
      const token = grants[index]?.token;
      return token !== undefined && (await electionAt(index).show())?.leader?.token !== token;
    });
    const [lost, ended] = [countLost(), haveEnded.filter(Boolean).length];
    if (lost + ended > 0) {
      throw new Error(
        `of ${given} grants, the holders lost ${lost} and the cluster ended ${ended}`,
      );
    }
    figures.add('elections', ELECTIONS.held, 'raftd', given);
    figures.add('elections', ELECTIONS.lost, 'raftd', lost);
    figures.add('elections', ELECTIONS.ended, 'raftd', ended);
  } finally {
    await Promise.all(clients.map((client) => client.close()));
  }
}

async function leastTimeLeftMs(
  grants: readonly (Leadership | undefined)[],
  durationMs: number,
): Promise<number> {
  let leastMs = Number.POSITIVE_INFINITY;
  for (const endMs = performance.now() + durationMs; performance.now() < endMs; await sleep(10)) {
    for (const grant of grants) leastMs = Math.min(leastMs, grant?.remainingMs ?? leastMs);
  }
  return leastMs;
}
