import { setTimeout as sleep } from 'node:timers/promises';

import { startCluster } from '@raftd/scripts';

import type { Context } from '../context.js';
import { parallel } from '../parallel.js';
import { format } from '../report/figures.js';
import type { StartCluster } from '../systems/system.js';
import { type Candidacy, Worker } from './worker.js';

export const WORKER_FAULTS = {
  resign: 'Resignation',
  throw: 'Uncaught error',
  SIGKILL: 'kill -9',
  SIGSTOP: 'SIGSTOP',
} as const;

type Fault = keyof typeof WORKER_FAULTS;

/** The TTL of the workers' leases, which is raftd's default. */
export const WORKER_TTL_MS = 10_000;
/** The system name under which the results of a raftd cluster with TLS are reported. */
export const WITH_TLS = 'raftd, TLS';
const WITH_GRACE = 'raftd, `graceMs: 2000`';

/** Lets the last successor join its election before the first fault. */
const SETTLE_MS = 1_000;
const FAILOVERS_MAX_MS = 60_000;

/** Measures the time from a fault of the leading worker until its successor leads. */
export async function measureWorkerFailover(
  context: Context,
  starts: readonly StartCluster[],
  trials: number,
): Promise<void> {
  for (const start of starts) {
    await using cluster = await start();
    const target = await cluster.target();
    await measure(context, cluster.name, target, trials);
    if (cluster.name === 'raftd')
      await measure(context, WITH_GRACE, { ...target, graceMs: 2_000 }, trials);
  }
  await using secure = await startCluster({ nodes: 3, shippedTiming: true, secure: true });
  const addresses = secure.ids.map((id) => secure.address(id));
  const target = { protocol: 'raftd', addresses, clientOptions: secure.admin } as const;
  await measure(context, WITH_TLS, target, trials);
}

/** Each sample has its own election and two workers, so the waits for the TTL overlap. */
async function measure(
  { figures, printProgress }: Context,
  system: string,
  target: Omit<Candidacy, 'election' | 'ttlMs'>,
  trials: number,
): Promise<void> {
  const faults = Object.keys(WORKER_FAULTS) as Fault[];
  const renewalMs = WORKER_TTL_MS / (target.protocol === 'raftd' ? 4 : 3);
  const workers: Worker[] = [];
  const killAll = (): void => workers.forEach((worker) => worker.kill('SIGKILL'));
  const join = (election: string): Worker => {
    const worker = new Worker({ ...target, election, ttlMs: WORKER_TTL_MS });
    workers.push(worker);
    return worker;
  };
  process.once('exit', killAll);
  try {
    const pairs = await parallel(faults.length * trials, 2, async (index) => {
      const election = `/election-${Date.now()}-${index}`;
      const leader = join(election);
      const electedAt = await leader.until('leading');
      const successor = join(election);
      await successor.until('connected');
      return { leader, electedAt, successor };
    });
    const readyAt = performance.now() + SETTLE_MS;
    setTimeout(killAll, FAILOVERS_MAX_MS).unref();
    const samples = pairs.map(async ({ leader, electedAt, successor }, index) => {
      const kind = Math.floor(index / trials);
      const fault = faults[kind] as Fault;
      // Each kind of fault is injected in a different renewal period. The kinds with a slow
      // failover come first.
      const earliest = readyAt + (faults.length - 1 - kind) * renewalMs;
      // Spread the faults evenly over the renewal period, so that a few trials give a stable
      // median.
      const phase = electedAt + (((index % trials) + Math.random()) / trials) * renewalMs;
      const dueAt = phase + Math.ceil((earliest - phase) / renewalMs) * renewalMs;
      const [from, to] = await Promise.all([
        inject(leader, fault, dueAt),
        successor.until('leading'),
      ]);
      if (to < from) throw new Error(`${system} replaced a worker before its fault`);
      return { row: WORKER_FAULTS[fault], ms: to - from };
    });
    for (const { row, ms } of await Promise.all(samples)) figures.add('workers', row, system, ms);
    for (const row of Object.values(WORKER_FAULTS))
      printProgress(
        `${row}: ${system}: replaced in ${format(figures.value('workers', row, system))} ms`,
      );
  } finally {
    process.off('exit', killAll);
    killAll();
  }
}

/** Resolves to the time of the fault. */
async function inject(worker: Worker, fault: Fault, dueAt: number): Promise<number> {
  await sleep(dueAt - performance.now());
  const at = performance.now();
  if (fault === 'resign' || fault === 'throw') worker.send(fault);
  else worker.kill(fault);
  return at;
}
