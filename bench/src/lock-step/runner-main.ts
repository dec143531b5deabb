// Runs workloads on this checkout and a baseline in lock step. Prints a line of JSON for each: its
// name and the ratio of the servers' CPU times.

import { cpuMs } from '../growth/usage.js';
import type { Job, Workload } from '../load/job.js';
import { open } from '../load/open.js';
import { prepare } from '../load/workloads.js';
import { parallel } from '../parallel.js';
import { startRaftd } from '../systems/raftd.js';
import type { Cluster } from '../systems/system.js';
import { WORKLOADS } from '../throughput.js';
import { SLICES, type Slices } from './lock-step.js';

interface Load {
  runSlice(size: number): Promise<unknown>;
  close(): Promise<unknown>;
}

async function startLoad(cluster: Cluster, workload: Workload): Promise<Load> {
  const timing = { warmupMs: 0, measureMs: 0 };
  const job: Job = { ...(await cluster.target()), ...workload, ...timing, valueBytes: 256 };
  const drivers = await parallel(job.connections, 32, () => open(job));
  const steps = await prepare(job, drivers);
  let turn = 0;
  return {
    runSlice: (size) => {
      const end = turn + size;
      return Promise.all(
        steps.map(async (step) => {
          while (turn < end) await step(turn++);
        }),
      );
    },
    close: () => Promise.all(drivers.map((driver) => driver.close())),
  };
}

async function ratioOf(clusters: readonly Cluster[], name: string): Promise<number> {
  const { size, warmupCount, measuredCount } = SLICES[name] as Slices;
  const loads = await Promise.all(clusters.map((it) => startLoad(it, WORKLOADS[name] as Workload)));
  /** Returns the CPU time of each cluster so far. */
  const run = async (slices: number): Promise<readonly number[]> => {
    // The clusters take turns in starting first, so that the order favors neither.
    for (let slice = 0; slice < slices; slice += 1)
      await Promise.all(loads.reverse().map((load) => load.runSlice(size)));
    return clusters.map((cluster) => cpuMs(cluster.pids()));
  };
  const before = await run(warmupCount);
  const [own = 0, baseline = 0] = (await run(measuredCount)).map(
    (ms, at) => ms - (before[at] ?? 0),
  );
  await Promise.all(loads.map((load) => load.close()));
  return own / baseline;
}

// Exit handlers stop the servers.
process.on('SIGINT', () => process.exit(130)).on('SIGTERM', () => process.exit(143));

const [bin = '', ...names] = process.argv.slice(2);
const clusters = await Promise.all([startRaftd(), startRaftd({ bin })]);
for (const name of names)
  process.stdout.write(`${JSON.stringify([name, await ratioOf(clusters, name)])}\n`);
process.stdout.write('', () => process.exit());
