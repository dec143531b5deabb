import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import type { Context } from './context.js';
import { LoadGenerator } from './load/generator.js';
import type { StartCluster } from './systems/system.js';
import { PUT_MANY, PUT_ONE } from './throughput.js';

/** Counts the disk syncs of all nodes with strace, which slows them, so nothing is timed. */
export async function countSyncs(
  { figures, measureMs }: Context,
  start: StartCluster,
): Promise<void> {
  const directory = mkdtempSync(join(tmpdir(), 'raftd-bench-'));
  const calls = 'trace=fsync,fdatasync,sync_file_range,msync';
  const strace = ['strace', '-f', '--seccomp-bpf', '-qq', '-e', calls, '-o'];
  // strace prints an interrupted call on two lines, and only the second has the result.
  const count = (): number =>
    readdirSync(directory).flatMap(
      (name) => readFileSync(join(directory, name), 'utf8').match(/sync.*= 0$/gm) ?? [],
    ).length;
  try {
    await using system = await start({ wrapper: (node) => [...strace, join(directory, node)] });
    await using load = new LoadGenerator(system);
    for (const one of [PUT_ONE, PUT_MANY]) {
      const counts: number[] = [];
      const timing = { warmupMs: measureMs, measureMs };
      const { operations } = await load.run(one, timing, () => counts.push(count()));
      const [before = 0, after = 0] = counts;
      figures.add('resources', `${one.title}: syncs`, system.name, (after - before) / operations);
    }
  } finally {
    rmSync(directory, { recursive: true, force: true });
  }
}
