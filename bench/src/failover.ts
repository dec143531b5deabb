import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';

import type { Context } from './context.js';
import { open } from './load/open.js';
import { measureOutage } from './outage.js';
import { format } from './report/figures.js';
import type { Cluster } from './systems/system.js';

export interface Fault {
  readonly title: string;
  readonly signal: 'SIGKILL' | 'SIGSTOP';
  /** Writes through one long-lived client, so the outage includes its timeouts and back-off. */
  readonly keepsClient?: boolean;
}

export const KILL: Fault = { title: 'kill -9', signal: 'SIGKILL' };
const STOP: Fault = { title: 'SIGSTOP', signal: 'SIGSTOP' };

/**
 * The name under which results are reported for etcd with raftd's heartbeat interval and election
 * timeout.
 */
export const TUNED_ETCD = 'etcd, raftd timeouts';

/**
 * The faults to measure. Those that are measured for every system are listed before those for raftd
 * only.
 */
export const FAULTS: Readonly<Record<string, Fault>> = {
  kill: KILL,
  stop: STOP,
  'kill-client': withClient(KILL),
  'stop-client': withClient(STOP),
};

function withClient(fault: Fault): Fault {
  return { ...fault, title: `${fault.title}, connected client`, keepsClient: true };
}

/** Lets a restarted node's peers reconnect to it before the next fault. */
const SETTLE_MS = 700;

/** Measures write outages, and throws if an acknowledged write is missing afterwards. */
export async function measureFailover(
  { figures, printProgress }: Context,
  cluster: Cluster,
  { title, signal, keepsClient }: Fault,
  trials: number,
): Promise<void> {
  const acknowledged: string[] = [];
  for (let trial = 0; trial < trials; trial += 1) {
    await cluster.leader();
    await sleep(SETTLE_MS);
    const leader = await cluster.leader();
    const pid = cluster.pids()[leader] as number;
    const client = keepsClient === true ? await open(await cluster.target()) : undefined;
    const outageMs = await measureOutage({
      write: async (attempt) => {
        const key = `/${randomUUID()}`;
        const follower = (leader + 1 + (attempt % 2)) % 3;
        await (client?.put(key, Buffer.from('1')) ?? cluster.probe(follower, key));
        acknowledged.push(key);
      },
      fault: () => process.kill(pid, signal),
    });
    figures.add('failover', title, cluster.name, outageMs);
    printProgress(`${title}: ${cluster.name}: no write for ${format(outageMs)} ms`);
    if (signal === 'SIGSTOP') process.kill(pid, 'SIGCONT');
    else await cluster.restart(leader);
    await client?.close();
  }
  const reader = await open(await cluster.target());
  const values = await Promise.all(acknowledged.map((key) => reader.get(key)));
  await reader.close();
  if (values.includes(undefined)) throw new Error(`${cluster.name} lost an acknowledged write`);
}
