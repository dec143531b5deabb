import type { Context } from './context.js';
import { LoadGenerator, type Sample } from './load/generator.js';
import type { Workload } from './load/job.js';
import { format } from './report/figures.js';
import type { System } from './systems/system.js';

export interface NamedWorkload extends Workload {
  readonly title: string;
}

function workload(
  title: string,
  operation: Workload['operation'],
  inFlight: number,
  connections = 1,
  keys = 1_000,
): NamedWorkload {
  return { title, operation, inFlight, connections, keys };
}

export const PUT_ONE: NamedWorkload = workload('Put, 1 in flight', 'put', 1);
export const PUT_MANY: NamedWorkload = workload('Put, 1,000 in flight', 'put', 1_000);
export const PUT_CONNECTIONS: NamedWorkload = workload('Put, 256 connections', 'put', 256, 256);
export const LOCK: NamedWorkload = workload('Lock handover, lease reused', 'lock', 8, 8, 1);
export const LOCK_NEW_LEASE: NamedWorkload = {
  ...LOCK,
  title: 'Lock handover, new lease each time',
  operation: 'lock-new-lease',
};

export const WORKLOADS: Readonly<Record<string, NamedWorkload>> = {
  'put-1000': PUT_MANY,
  'connections-256': PUT_CONNECTIONS,
  'put-1': PUT_ONE,
  'get-1': workload('Get, 1 in flight', 'get', 1, 1, 64),
  lock: LOCK,
  'lock-new-lease': LOCK_NEW_LEASE,
  renew: workload('Lease renewal, 64 in flight', 'renew', 64, 1, 1),
  watch: workload('Put seen by 100 of 10,000 watches', 'watch', 10, 100, 100),
  'connections-2000': workload('Put, 2,000 connections', 'put', 2_000, 2_000),
};

const OPERATIONS = {
  raftd: ['put', 'get', 'lock', 'lock-new-lease', 'renew', 'watch'],
  etcd: ['put', 'get', 'lock', 'renew', 'watch'],
  zookeeper: ['put', 'get', 'lock', 'watch'],
  floor: ['put'],
};

export function record(
  { figures, say }: Context,
  row: string,
  system: string,
  { perSecond, p50Ms, p99Ms, cpuMicros }: Sample,
  client = '',
): void {
  figures.add('rate', row, system, perSecond, client);
  if (perSecond === 0) return say(`${row}: ${system} ${client}: no operation completed`);
  figures.add('p50', row, system, p50Ms, client);
  figures.add('p99', row, system, p99Ms, client);
  figures.add('cpu', row, system, cpuMicros, client);
  const cost = `p50 ${format(p50Ms)} ms, ${format(cpuMicros)} µs of server CPU`;
  say(`${row}: ${system} ${client}: ${format(perSecond)}/s, ${cost}`);
}

/** Systems take turns in every round of every workload, so that machine noise affects them all. */
export async function measureThroughput(
  context: Context,
  systems: readonly System[],
  workloads: readonly NamedWorkload[],
): Promise<void> {
  const { rounds, measureMs } = context;
  const runners = systems.flatMap((system) =>
    system.clients.map((client) => ({ system, client, load: new LoadGenerator(system, client) })),
  );
  try {
    for (const one of workloads) {
      // Opening thousands of connections or watches takes longer than measuring them.
      const isLarge = one.connections > 1_000 || one.operation === 'watch';
      // Puts do not warm up the lock code, and handovers are too slow to do so in two seconds.
      const firstWarmupMs = (one === LOCK ? 15 : 2) * measureMs;
      for (let round = 0; round < (isLarge ? 1 : rounds); round += 1) {
        for (const { system, client, load } of runners) {
          if (!OPERATIONS[(await system.target()).protocol].includes(one.operation)) continue;
          const isPlainPut = one.operation === 'put' && one.connections === 1;
          if (client !== system.clients[0] && !isPlainPut) continue;
          const timing = {
            warmupMs: round === 0 ? firstWarmupMs : measureMs / 4,
            measureMs: isLarge ? rounds * measureMs : measureMs,
          };
          record(context, one.title, system.name, await load.run(one, timing), client);
        }
      }
    }
  } finally {
    for (const { load } of runners) await load[Symbol.asyncDispose]();
  }
}
