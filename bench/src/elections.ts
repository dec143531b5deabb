import { setTimeout as sleep } from 'node:timers/promises';

import { type Client, connect } from '@raftd/client';

import type { Context } from './context.js';
import { parallel } from './parallel.js';
import { startRaftd } from './systems/raftd.js';

const TTL_MS = 10_000;
const CLIENTS = 20;

export const ELECTIONS = {
  held: 'Elections held before the failover',
  lost: 'Lost, according to their holders',
  ended: 'Grants ended, according to the cluster',
} as const;

/** Holds elections, each on its own lease, kills the Raft leader and waits longer than the TTL. */
export async function measureElections({ figures, say }: Context, count: number): Promise<void> {
  await using cluster = await startRaftd();
  const { addresses } = await cluster.target();
  const clients = await parallel(CLIENTS, CLIENTS, () => connect(addresses));
  const electionAt = (index: number) => (clients[index % CLIENTS] as Client).election(`e${index}`);
  const add = (row: string, value: number): void => figures.add('elections', row, 'raftd', value);
  try {
    // A failed campaign means overload. It and those that were not started count as lost.
    let hasFailed = false;
    const onFailure = (error: unknown): undefined => {
      if (!hasFailed) say(`a campaign failed: ${String(error)}`);
      hasFailed = true;
    };
    let held = 0;
    const onLost = (): void => void (held -= 1);
    const grants = await parallel(count, 1_000, async (index) => {
      if (hasFailed) return undefined;
      const grant = await electionAt(index).campaign({ ttlMs: TTL_MS }).catch(onFailure);
      if (grant?.held === true) held += 1;
      grant?.signal.addEventListener('abort', onLost);
      return grant;
    });
    const pid = cluster.pids()[await cluster.leader()] as number;
    add(ELECTIONS.held, held);
    say(`${held} elections held; killing the Raft leader`);
    process.kill(pid, 'SIGKILL');
    await sleep(1.2 * TTL_MS);
    const kept = await parallel(count, 1_000, async (index) => {
      const token = grants[index]?.token;
      return token !== undefined && (await electionAt(index).show())?.leader?.token === token;
    });
    add(ELECTIONS.lost, grants.filter((grant) => grant?.held !== true).length);
    add(ELECTIONS.ended, kept.filter((isKept) => !isKept).length);
  } finally {
    await Promise.all(clients.map((client) => client.close()));
  }
}
