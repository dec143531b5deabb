import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';

import { type Client, connect, type ReachableNode } from '@raftd/client';
import { type LocalCluster, startCluster } from '@raftd/scripts';

import type { FillOptions, FillProgress } from './filler.js';
import { type LoopDelays, watchLoop } from './loop-delays.js';
import { diskMiB, giveOwnCore, memoryMiB } from './usage.js';

const FILLER = fileURLToPath(new URL('./filler.js', import.meta.url));
const LOOP_DELAYS = new URL('./loop-delays.js', import.meta.url).href;
const VALUE_BYTES = 256;

export interface GrowthOptions {
  readonly puts: number;
  readonly keys: number;
  readonly printProgress: (line: string) => void;
}

/** The resource use and timings of a cluster with default limits after many writes. */
export interface GrowthSummary {
  readonly puts: number;
  readonly keys: number;
  readonly perSecond: number;
  /** The peak over all nodes. */
  readonly diskMaxMiB: number;
  readonly memoryMaxMiB: number;
  /** The time from the start of a stopped node's process until it serves requests. */
  readonly restartMs: number;
  /** The time from the same start until the node has caught up with the leader. */
  readonly caughtUpMs: number;
  /**
   * The leader's event loop delays under light load, while it takes a snapshot and sends one to a
   * new node.
   */
  readonly snapshotLoop: LoopDelays;
  /** The delays of an idle process during the same time, which show the machine's own noise. */
  readonly idleLoop: LoopDelays;
}

export async function measureGrowth(options: GrowthOptions): Promise<GrowthSummary> {
  const { puts, keys, printProgress } = options;
  let isWatched = true;
  const wrapper = (id: string): readonly string[] => (isWatched ? delaysWrapper(id) : []);
  const cluster = await startCluster({ nodes: 3, shippedTiming: true, wrapper });
  try {
    const started = performance.now();
    const most = await fillAndWatch(cluster, options);
    const perSecond = Math.round((puts / (performance.now() - started)) * 1000);
    const { diskMaxMiB, memoryMaxMiB } = most;
    const use = `disk ${diskMaxMiB}, memory ${memoryMaxMiB} MiB`;
    printProgress(`${perSecond} puts per second; peak per node: ${use}`);
    await using client = await connect(cluster.endpoints);
    // Restart without the event loop monitor, so that its cost is not counted as start-up time.
    isWatched = false;
    const restarted = await restartFollower(cluster, client);
    printProgress(
      `restart: serving in ${restarted.restartMs} ms, caught up in ${restarted.caughtUpMs} ms`,
    );
    const loops = await takeAndSendSnapshot(cluster, client);
    const { snapshotLoop: leader, idleLoop: idle } = loops;
    printProgress(
      `snapshot transfer: leader loop delay p99.9 ${leader.p999Ms}, max ${leader.maxMs} ms`,
    );
    printProgress(`idle process at the same time: p99.9 ${idle.p999Ms}, max ${idle.maxMs} ms`);
    return { puts, keys, perSecond, ...most, ...restarted, ...loops };
  } finally {
    await cluster.stop();
  }
}

/** Returns the command prefix that starts a node with the event loop monitor. */
export function delaysWrapper(id: string): readonly string[] {
  const file = `BENCH_LOOP_DELAYS=${delaysFile(id)}`;
  return ['env', `NODE_OPTIONS=--import=${LOOP_DELAYS}`, file];
}

const delaysFile = (id: string): string => join('/tmp', `bench-loop-${process.pid}-${id}`);

/** Returns the node's event loop delays since the last call. */
export async function loopDelays(cluster: LocalCluster, id: string): Promise<LoopDelays> {
  const file = delaysFile(id);
  await rm(file, { force: true });
  cluster.node(id).kill('SIGUSR2');
  for (;;) {
    const text = await readFile(file, 'utf8').catch(() => undefined);
    if (text !== undefined) {
      await rm(file);
      return JSON.parse(text) as LoopDelays;
    }
    await sleep(10);
  }
}

async function fillAndWatch(
  cluster: LocalCluster,
  { puts, keys, printProgress }: GrowthOptions,
): Promise<Pick<GrowthSummary, 'diskMaxMiB' | 'memoryMaxMiB'>> {
  let diskMaxMiB = 0;
  let memoryMaxMiB = 0;
  let said = 0;
  const { endpoints } = cluster;
  const filler = fill({ endpoints, keys, puts, inFlight: 1_000, valueBytes: VALUE_BYTES });
  for (;;) {
    const [progress] = (await once(filler, 'message')) as [FillProgress];
    const disks = await Promise.all(cluster.ids.map((id) => diskMiB(cluster.dataDirectory(id))));
    const memories = await Promise.all(cluster.ids.map((id) => memoryMiB(cluster.node(id).pid)));
    diskMaxMiB = Math.max(diskMaxMiB, ...disks);
    memoryMaxMiB = Math.max(memoryMaxMiB, ...memories);
    if (progress.done || progress.acknowledged - said >= puts / 10) {
      said = progress.acknowledged;
      const use = `disk ${disks.join(' ')} MiB, memory ${memories.join(' ')} MiB`;
      printProgress(`${said.toLocaleString('en')} puts: ${use}`);
    }
    if (progress.done) return { diskMaxMiB, memoryMaxMiB };
  }
}

function fill(options: FillOptions): ChildProcess {
  return fork(FILLER, [JSON.stringify(options)]);
}

async function restartFollower(
  cluster: LocalCluster,
  client: Client,
): Promise<Pick<GrowthSummary, 'restartMs' | 'caughtUpMs'>> {
  const { leader } = await client.status();
  const id = cluster.ids.find((other) => other !== leader) ?? 'n1';
  await cluster.kill(id, 'SIGTERM');
  const started = performance.now();
  await cluster.startNode(id);
  const restartMs = Math.round(performance.now() - started);
  await untilNode(client, id, (node) => node.lag === 0);
  return { restartMs, caughtUpMs: Math.round(performance.now() - started) };
}

/**
 * Large values make the log reach the snapshot threshold soon, with little work for the nodes,
 * which share one machine. Few keys keep the size of the state constant.
 */
const LIGHT_LOAD = { keys: 64, valueBytes: 16 * 1024, inFlight: 4, puts: undefined };

/** Applies light load until a new member has caught up and the leader has a newer snapshot. */
async function takeAndSendSnapshot(
  cluster: LocalCluster,
  client: Client,
): Promise<Pick<GrowthSummary, 'snapshotLoop' | 'idleLoop'>> {
  const leader = await untilLeader(client);
  const before = leader.snapshotIndex ?? 0;
  const followers = cluster.ids.filter((id) => id !== leader.id);
  giveOwnCore(cluster.node(leader.id).pid, [
    process.pid,
    ...followers.map((id) => cluster.node(id).pid),
  ]);
  await loopDelays(cluster, leader.id);
  const idleDelays = watchLoop();
  const filler = fill({ endpoints: cluster.endpoints, ...LIGHT_LOAD });
  const added = await cluster.addNode();
  await cluster.startNode(added);
  await untilNode(client, added, (node) => (node.snapshotIndex ?? 0) > 0 && node.lag < 1_000);
  await untilNode(client, leader.id, (node) => (node.snapshotIndex ?? 0) > before);
  const snapshotLoop = await loopDelays(cluster, leader.id);
  const idleLoop = idleDelays();
  filler.send('end');
  await once(filler, 'close');
  const { id } = await untilLeader(client);
  if (id !== leader.id) throw new Error(`${leader.id} lost its leadership during the measurement`);
  return { snapshotLoop, idleLoop };
}

async function untilLeader(client: Client): Promise<ReachableNode> {
  for (;;) {
    const { leader, nodes } = await client.status();
    const node = nodes.find(({ id }) => id === leader);
    if (node?.reachable === true) return node;
    await sleep(50);
  }
}

async function untilNode(
  client: Client,
  id: string,
  holds: (node: ReachableNode) => boolean,
): Promise<void> {
  for (;;) {
    const { nodes } = await client.status();
    const node = nodes.find((report) => report.id === id);
    if (node?.reachable === true && holds(node)) return;
    await sleep(50);
  }
}
