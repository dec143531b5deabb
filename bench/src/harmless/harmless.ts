import { type ChildProcess, fork } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';

import { type Client, connect } from '@raftd/client';

import type { Context } from '../context.js';
import { parallel } from '../parallel.js';
import type { Cluster, StartCluster } from '../systems/system.js';
import { Link } from './link.js';
import { NodeWatch } from './node-watch.js';
import type { WorkerResult, WorkerTask } from './worker-main.js';

/** The titles of the adverse conditions under which a worker must still get and keep a lock. */
export const CONDITIONS = {
  distance: '300 ms round trip',
  link: '20 Mbit/s link',
  fsync: '250 ms fsync',
  loop: 'busy event loop',
  outage: 'outage just ended',
  leases: '5,000 idle leases',
  neighbor: 'neighbor uploads',
} as const;

export type Condition = keyof typeof CONDITIONS;

const SYNCS = 'fsync,fdatasync';
const SLOW_DISK = [
  'strace',
  '-f',
  '--seccomp-bpf',
  '-qq',
  '-o',
  '/dev/null',
  '-e',
  `trace=${SYNCS}`,
  '-e',
  `inject=${SYNCS}:delay_exit=250000`,
];

/**
 * The worker asks for the free lock after `BEFORE_MS` plus `OUTAGE_MS`. In a case with an outage,
 * the nodes are frozen during `OUTAGE_MS`.
 */
const BEFORE_MS = 2_000;
const OUTAGE_MS = 2_000;

/**
 * Runs a worker under each condition and each pair of them, on a new cluster each time. Returns the
 * cases in which a free lock with the default TTL was refused, a lock was lost, or a node reported
 * a problem.
 */
export async function measureHarmless(
  { figures, printProgress }: Context,
  start: StartCluster,
  chosen: readonly Condition[],
): Promise<string[]> {
  const pairs = chosen.flatMap((one, at) => chosen.slice(at + 1).map((other) => [one, other]));
  const failures: string[] = [];
  for (const conditions of [...chosen.map((one) => [one]), ...pairs]) {
    const row = conditions.map((one) => CONDITIONS[one]).join(' and ');
    const has = (condition: Condition): boolean => conditions.includes(condition);
    await using cluster = await start(has('fsync') ? { wrapper: () => SLOW_DISK } : {});
    using watch = new NodeWatch((await cluster.target()).addresses);
    const result = await runCase(cluster, has).catch((error: unknown) => ({
      grantMs: Number.NaN,
      failure: String(error),
    }));
    const problems = [...watch.problems].join(', ') || undefined;
    const { grantMs, failure = problems } = result;
    const outcome = failure ?? `granted in ${grantMs.toFixed(0)} ms`;
    printProgress(`${cluster.name}, ${row}: ${outcome}; Raft elections: ${watch.elections}`);
    if (failure === undefined) figures.add('harmless', row, cluster.name, grantMs);
    else failures.push(`${row}: ${failure}`);
  }
  return failures;
}

async function runCase(cluster: Cluster, has: (one: Condition) => boolean): Promise<WorkerResult> {
  const { addresses, clientModule = import.meta.resolve('@raftd/client') } = await cluster.target();
  await using own = await connect(addresses, { callTimeoutMs: 60_000 });
  await own.put('value', new Uint8Array(2 ** 20));
  if (has('leases')) await parallel(5_000, 1_000, () => own.grantLease({ ttlMs: 3_600_000 }));
  using link = new Link(has('distance') ? 300 : 0, has('link') ? 20e6 : Number.POSITIVE_INFINITY);
  const routes: Record<string, string> = {};
  for (const { host, port } of addresses.map((address) => new URL(address))) {
    routes[host] = await link.proxyTo(Number(port));
  }
  const task: WorkerTask = {
    clientModule,
    routes,
    blocksEventLoop: has('loop'),
    transfersLargeValues: has('link'),
  };
  const neighbors = await parallel(has('neighbor') ? 6 : 0, 6, () => connect(addresses));
  const worker = fork(new URL('worker-main.js', import.meta.url), [JSON.stringify(task)]);
  const ended = new AbortController();
  try {
    await nextMessage(worker);
    for (const neighbor of neighbors) upload(neighbor, ended.signal);
    await sleep(BEFORE_MS);
    // A node under strace has its own process group, which a negative pid signals as a whole.
    const pids = has('outage') ? cluster.pids().map((pid) => (has('fsync') ? -pid : pid)) : [];
    for (const pid of pids) process.kill(pid, 'SIGSTOP');
    await sleep(OUTAGE_MS);
    for (const pid of pids) process.kill(pid, 'SIGCONT');
    worker.send('acquire');
    return (await nextMessage(worker)) as WorkerResult;
  } finally {
    ended.abort();
    worker.kill('SIGKILL');
    await Promise.all(neighbors.map((neighbor) => neighbor.close()));
  }
}

/** Keeps eight puts of 512 KiB in flight, and ignores whether they succeed. */
function upload(client: Client, signal: AbortSignal): void {
  const value = new Uint8Array(2 ** 19);
  const next = (): void => {
    if (!signal.aborted) client.put('upload', value, { signal }).then(next, next);
  };
  for (let count = 0; count < 8; count += 1) next();
}

function nextMessage(worker: ChildProcess): Promise<unknown> {
  return new Promise((resolve, reject) => {
    worker.once('message', resolve).once('exit', () => reject(new Error('the worker has exited')));
  });
}
