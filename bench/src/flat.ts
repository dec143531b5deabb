import type { Context } from './context.js';
import { LoadGenerator } from './load/generator.js';
import { format } from './report/figures.js';
import type { StartCluster } from './systems/system.js';
import { type NamedWorkload, PUT_MANY, warmupMs } from './throughput.js';

const COSTS = { cpuMicros: 'servers', clientCpuMicros: 'client' } as const;

/**
 * Runs a workload on a new cluster in one long run, and compares the CPU time per
 * operation in the last tenth with that in the second. The first tenth is the warm-up.
 */
export async function measureFlatness(
  context: Context,
  start: StartCluster,
  workload: NamedWorkload,
): Promise<void> {
  const { figures, rounds, measureMs, printProgress } = context;
  await using cluster = await start({ flags: workload.flags ?? [] });
  await using load = new LoadGenerator(cluster);
  await load.run(PUT_MANY, { warmupMs: 0, measureMs: 12 * measureMs });
  const tenthMs = warmupMs(context, workload) + rounds * measureMs;
  const timing = { warmupMs: tenthMs, measureMs: 9 * tenthMs, parts: 9 };
  const { parts, operations } = await load.run(workload, timing);
  for (const cost of Object.keys(COSTS) as (keyof typeof COSTS)[]) {
    const row = `${workload.title}, ${COSTS[cost]}`;
    const micros = parts.map((part) => part[cost]);
    const ratio = (micros.at(-1) ?? NaN) / (micros[0] ?? NaN);
    if (!Number.isFinite(ratio)) throw new Error(`${row}: a tenth completed no operation`);
    figures.add('flat', row, cluster.name, ratio);
    printProgress(
      `${row}: ${cluster.name}: ${micros.map(format).join(' ')} µs in ${operations} operations`,
    );
  }
}
