import { setTimeout as sleep } from 'node:timers/promises';

import type { Context } from './context.js';
import { cpuMs, largestMB } from './growth/usage.js';
import { LoadGenerator } from './load/generator.js';
import type { StartCluster, System } from './systems/system.js';
import { PUT_MANY } from './throughput.js';

/** The row titles of the `resources` result table. */
export const RESOURCES = {
  idleMemory: 'Idle memory, MB',
  idleCpu: 'Idle CPU of three nodes, % of a core',
  loadedMemory: 'Peak memory under puts to 1,000 keys, MB',
  largeMemory: 'Peak memory under puts to 1,000,000 keys, MB',
  largeCost: 'Server CPU per put at 1,000,000 keys, µs',
  restart: 'Restart of all nodes with 1,000,000 keys, s',
} as const;

/** Measures newly started systems side by side. */
export async function measureIdle(context: Context, systems: readonly System[]): Promise<void> {
  const { figures, rounds, measureMs } = context;
  await sleep(10 * measureMs);
  for (let round = 0; round < rounds; round += 1) {
    await Promise.all(
      systems.map(async (system) => {
        const before = cpuMs(system.pids());
        await sleep(2 * measureMs);
        const percent = (100 * (cpuMs(system.pids()) - before)) / (2 * measureMs);
        const memory = largestMB(system.pids(), 'VmRSS');
        figures.add('resources', RESOURCES.idleCpu, system.name, percent);
        figures.add('resources', RESOURCES.idleMemory, system.name, memory);
      }),
    );
  }
}

/** Records the peak memory under sustained writes, which also warm up the servers. */
export async function measureLoaded(
  { figures, measureMs }: Context,
  system: System,
): Promise<void> {
  await using load = new LoadGenerator(system);
  await load.run(PUT_MANY, { warmupMs: 0, measureMs: 12 * measureMs });
  figures.add('resources', RESOURCES.loadedMemory, system.name, largestMB(system.pids(), 'VmHWM'));
}

export async function measureLargeState(
  { figures, measureMs }: Context,
  start: StartCluster,
  keys: number,
): Promise<void> {
  await using cluster = await start();
  await using load = new LoadGenerator(cluster);
  const add = (row: string, value: number): void =>
    figures.add(
      'resources',
      row.replace('1,000,000', keys.toLocaleString('en')),
      cluster.name,
      value,
    );
  // Long enough to include a snapshot of the large state.
  const timing = { warmupMs: 0, measureMs: 20 * measureMs };
  add(RESOURCES.largeCost, (await load.run({ ...PUT_MANY, keys }, timing)).cpuMicros);
  add(RESOURCES.largeMemory, largestMB(cluster.pids(), 'VmHWM'));
}
