import { existsSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';

import { connect } from '@raftd/client';

import type { Context } from './context.js';
import { totalCpuMs } from './growth/usage.js';
import { LoadGenerator } from './load/generator.js';
import { open } from './load/open.js';
import { parallel } from './parallel.js';
import { format } from './report/figures.js';
import { RESOURCES } from './resources.js';
import type { Cluster } from './systems/system.js';
import { PUT_CONNECTIONS } from './throughput.js';

const RESTART_MAX_MS = 180_000;
/** The number of keys that one transaction creates. go/fill.go uses the same number. */
const KEYS_PER_TRANSACTION = 40;
/**
 * The most puts that overwrite keys. It is enough to cause a snapshot in etcd and ZooKeeper, which
 * take one after at most 100,000 entries.
 */
const PUTS_MAX = 135_000;
const IDLE_CPU_MS_PER_SECOND = 200;
const IDLE_WAIT_SECONDS = 30;
/** Long enough for a node to notice that the load has ended. */
const CALM_MS = 3_000;

const keyAt = (index: number): string => `/put-${index}`;

/** Fills all clusters first, so that their restarts follow each other closely. */
export async function measureRestart(
  { figures, printProgress }: Context,
  clusters: readonly Cluster[],
  keys: number,
): Promise<void> {
  const row = RESOURCES.restart.replace('1,000,000', keys.toLocaleString('en'));
  for (const cluster of clusters) {
    printProgress(`filling ${cluster.name}`);
    const { protocol } = await cluster.target();
    await (protocol === 'raftd' ? fillRaftd : fillPeer)(cluster, keys);
    await untilIdle(cluster);
    if (protocol === 'raftd')
      printProgress(`${cluster.name} will replay up to ${await replayed(cluster)} entries`);
    await killAll(cluster);
  }
  for (const cluster of clusters) {
    const seconds = await restartSeconds(cluster);
    figures.add('resources', row, cluster.name, seconds);
    printProgress(`${row}: ${cluster.name}: ${format(seconds)}`);
    const reader = await open(await cluster.target());
    const last = await reader.get(keyAt(keys - 1)).finally(() => reader.close());
    if (last === undefined) throw new Error(`${cluster.name} lost a key in the restart`);
    if (cluster !== clusters.at(-1)) await killAll(cluster);
  }
}

async function fillRaftd(cluster: Cluster, keys: number): Promise<void> {
  await using client = await connect((await cluster.target()).addresses);
  const value = new Uint8Array(256);
  await parallel(Math.ceil(keys / KEYS_PER_TRANSACTION), 32, async (batch) => {
    const first = batch * KEYS_PER_TRANSACTION;
    const length = Math.min(KEYS_PER_TRANSACTION, keys - first);
    const names = Array.from({ length }, (_, at) => keyAt(first + at));
    await client.txn({ then: names.map((key) => ({ type: 'put', key, value })) });
  });
  await parallel(Math.min(keys, PUTS_MAX), 1_000, async (at) => {
    await client.put(keyAt(at), value);
  });
}

/** The number of entries after the oldest of the nodes' snapshots. */
async function replayed(cluster: Cluster): Promise<number> {
  await using client = await connect((await cluster.target()).addresses);
  const nodes = (await client.status()).nodes.filter((node) => node.reachable);
  return Math.max(...nodes.map((node) => node.commitIndex - (node.snapshotIndex ?? 0)));
}

async function fillPeer(cluster: Cluster, keys: number): Promise<void> {
  await using load = new LoadGenerator(cluster);
  const overwrites = Math.min(keys, PUTS_MAX);
  const workload = { ...PUT_CONNECTIONS, inFlight: 1_024, keys, overwrites };
  await load.run(workload, { warmupMs: 0, measureMs: 0 });
}

/** Lets the nodes finish a snapshot that they have begun. */
async function untilIdle(cluster: Cluster): Promise<void> {
  await sleep(CALM_MS);
  for (let second = 0; second < IDLE_WAIT_SECONDS; second += 1) {
    const before = totalCpuMs(cluster.pids());
    await sleep(1_000);
    if (totalCpuMs(cluster.pids()) - before < IDLE_CPU_MS_PER_SECOND) return;
  }
}

async function killAll(cluster: Cluster): Promise<void> {
  const pids = cluster.pids();
  for (const pid of pids) process.kill(pid, 'SIGKILL');
  while (pids.some((pid) => existsSync(`/proc/${pid}`))) await sleep(10);
}

/** Returns the time from the start of all nodes to the first acknowledged write. */
async function restartSeconds(cluster: Cluster): Promise<number> {
  const pids = cluster.pids();
  const started = performance.now();
  // A ZooKeeper probe waits for its connection without a time limit.
  const limit = sleep(RESTART_MAX_MS, 'late', { ref: false });
  await Promise.all(pids.map((_, node) => cluster.restart(node)));
  let cause: unknown;
  for (let attempt = 0; ; attempt += 1) {
    try {
      const probe = cluster.probe(attempt % pids.length, `/restarted-${attempt}`);
      if ((await Promise.race([limit, probe])) === 'late') break;
      return (performance.now() - started) / 1000;
    } catch (error) {
      cause = error;
      await sleep(50);
    }
  }
  throw new Error(`${cluster.name} accepted no write after its restart`, { cause });
}
