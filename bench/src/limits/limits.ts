import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

import { type Client, connect } from '@raftd/client';

import type { Context } from '../context.js';
import type { Cluster, StartCluster } from '../systems/system.js';
import { type Api, type ApiName, OPEN } from './apis.js';
import type { Case } from './cases.js';
import { startHolders } from './holders.js';

const PROBE = new URL('probe-main.js', import.meta.url).href;
const HOLDER_TTL_MS = 2_000;

/** The time for work that follows a reply, such as writing the history. */
const SETTLE_MS = 1_000;

/**
 * Runs each case through each of its APIs on a new cluster, and records the longest event loop
 * iteration of any node. Returns what failed: a request, the Raft leader, or another client's lock.
 */
export async function measureLimits(
  { figures, printProgress }: Context,
  start: StartCluster,
  cases: readonly (readonly [string, Case])[],
): Promise<readonly string[]> {
  const failures: string[] = [];
  for (const [row, one] of cases) {
    for (const api of one.apis) {
      const directory = mkdtempSync(join(tmpdir(), 'raftd-bench-turns-'));
      await using cluster = await start({
        wrapper: (node) => [
          'env',
          `NODE_OPTIONS=${process.env['NODE_OPTIONS'] ?? ''} --import=${PROBE}`,
          `BENCH_TURNS=${join(directory, node)}`,
        ],
      });
      const label = `${cluster.name} ${api}`;
      const { turnsMs, renewalMs, faults } = await runCase(cluster, directory, one, api)
        .catch((error: unknown) => ({
          turnsMs: [],
          renewalMs: NaN,
          faults: [`not measured: ${String(error)}`],
        }))
        .finally(() => rmSync(directory, { recursive: true }));
      figures.add('turns', row, label, Math.max(...turnsMs));
      const turns = `${row}, ${label}: ${turnsMs.map(Math.round).join(', ')} ms`;
      printProgress([turns, `slowest renewal ${Math.round(renewalMs)} ms`, ...faults].join('; '));
      failures.push(...faults.map((fault) => `${row}, ${label}: ${fault}`));
    }
  }
  return failures;
}

async function runCase(
  cluster: Cluster,
  directory: string,
  { prepare }: Case,
  name: ApiName,
): Promise<{ turnsMs: readonly number[]; renewalMs: number; faults: readonly string[] }> {
  const { addresses } = await cluster.target();
  const opened: Api[] = [];
  const open = async (): Promise<Api> => {
    // A follower also has to decode the leader's replies, so one API goes through it.
    const api = await OPEN[name](addresses[name === 'JSON' ? 1 : 0] as string);
    opened.push(api);
    return api;
  };
  const closeAll = (): Promise<unknown> => Promise.all(opened.splice(0).map((api) => api.close()));
  await using client = await connect(addresses, { callTimeoutMs: 60_000 });
  try {
    const api = await open();
    // The first call loads the API's code.
    await api.read({ start: 'a', end: 'b' });
    const act = await prepare({ addresses, name, api, client, open });
    await using holder = await startHolders({
      addresses,
      name: 'holder',
      count: 1,
      ttlMs: HOLDER_TTL_MS,
    });
    await sleep(SETTLE_MS);
    const term = await termOf(client);
    await longestTurns(cluster, directory);
    const faults: string[] = [];
    await act().catch((error: unknown) => faults.push(String(error)));
    await closeAll();
    await sleep(SETTLE_MS);
    const turnsMs = await longestTurns(cluster, directory);
    if ((await termOf(client)) !== term) faults.push('a Raft election');
    const { leaderships, renewals, loopLagMaxMs } = await holder.metrics();
    const stall = `its holder stalled for up to ${Math.round(loopLagMaxMs)} ms`;
    if (leaderships.length === 0) faults.push(`a lost lock (${stall})`);
    return { turnsMs, renewalMs: renewals.roundTripMaxMs, faults };
  } finally {
    await closeAll();
  }
}

async function termOf(client: Client): Promise<number> {
  const { nodes } = await client.status();
  return Math.max(...nodes.map((node) => (node.reachable ? node.term : 0)));
}

/** Returns the CPU time of each node's longest event loop iteration since the last call. */
function longestTurns(cluster: Cluster, directory: string): Promise<readonly number[]> {
  const read = async (pid: number, node: number): Promise<number> => {
    const file = join(directory, `n${node + 1}`);
    rmSync(file, { force: true });
    process.kill(pid, 'SIGUSR2');
    // Signal 0 throws if the node has exited.
    while (!existsSync(file) && process.kill(pid, 0)) await sleep(20);
    return Number(readFileSync(file, 'utf8'));
  };
  return Promise.all(cluster.pids().map(read));
}
