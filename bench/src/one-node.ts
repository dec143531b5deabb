import type { Context } from './context.js';
import { LoadGenerator } from './load/generator.js';
import type { System } from './systems/system.js';
import { type NamedWorkload, passRetention, record, workload } from './throughput.js';

export const RUN_MANY: NamedWorkload = workload('One node, 64 workers', 'lock-run', 64, 1, 0);
export const RUN_ONE: NamedWorkload = workload('One node, one at a time', 'lock-run', 1, 1, 0);

/** The workloads in running order. The faster one is first, because it fills the histories. */
export const ONE_NODE_WORKLOADS: readonly NamedWorkload[] = [RUN_MANY, RUN_ONE];

/** Measures `lock().run()` with an empty body, beside the locks of other single servers. */
export async function measureOneNode(context: Context, systems: readonly System[]): Promise<void> {
  const { rounds, measureMs } = context;
  const runners = systems.map((system) => ({ system, load: new LoadGenerator(system) }));
  try {
    for (const one of ONE_NODE_WORKLOADS) {
      for (let round = 0; round < rounds; round += 1) {
        for (const { system, load } of runners) {
          const { protocol } = await system.target();
          if (round === 0 && one === RUN_MANY && protocol === 'raftd')
            await passRetention(load, one);
          // Only raftd's client has a call that takes a body.
          const operation = protocol === 'raftd' ? one.operation : 'lock';
          // A round must be long enough to include garbage collections.
          const timing = { warmupMs: (round === 0 ? 5 : 1) * measureMs, measureMs: 5 * measureMs };
          record(context, one.title, system.name, await load.run({ ...one, operation }, timing));
        }
      }
    }
  } finally {
    for (const { load } of runners) await load[Symbol.asyncDispose]();
  }
}
