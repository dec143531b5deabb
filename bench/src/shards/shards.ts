import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';

import type { Context } from '../context.js';
import { cpuMs } from '../growth/usage.js';
import { format, median } from '../report/figures.js';
import { startRaftd } from '../systems/raftd.js';
import type { Kind } from './worker-main.js';

const KINDS: readonly Kind[] = ['ids', 'schedules'];
const COUNTS = [1_000, 10_000];
const WORKERS = 3;
const IDLE_MS = 10_000;

/** CPU seconds of all workers and of all nodes, for the start and for `IDLE_MS` after it. */
type Usage = Record<'workers' | 'nodes' | 'idleWorkers' | 'idleNodes', number>;

/** Starts three workers at once, and waits until each id has a holder. */
export async function measureShards({ rounds, printProgress }: Context): Promise<unknown> {
  const results: Record<string, readonly Usage[]> = {};
  for (const [kind, count] of KINDS.flatMap((it) => COUNTS.map((count) => [it, count] as const))) {
    const samples: Usage[] = [];
    for (let round = 0; round < rounds; round += 1) samples.push(await runWorkers(kind, count));
    const of = (field: keyof Usage): string => format(median(samples.map((one) => one[field])));
    printProgress(
      `${format(count)} ${kind}: CPU s to start: workers ${of('workers')}, nodes ${of('nodes')}; ` +
        `in the next 10 s: workers ${of('idleWorkers')}, nodes ${of('idleNodes')}`,
    );
    results[`${count} ${kind}`] = samples;
  }
  return results;
}

async function runWorkers(kind: Kind, count: number): Promise<Usage> {
  await using cluster = await startRaftd();
  const { addresses } = await cluster.target();
  const script = new URL('worker-main.js', import.meta.url);
  const args = [kind, String(count), ...addresses];
  const children = Array.from({ length: WORKERS }, () => fork(script, args));
  using _kill = { [Symbol.dispose]: () => children.forEach((child) => child.kill('SIGKILL')) };
  await Promise.all(children.map((child) => once(child, 'message')));
  const groups = [children.map(({ pid }) => pid as number), cluster.pids()];
  const read = (): number[] => groups.map((pids) => cpuMs(pids) / 1_000);
  const before = read();
  const isSettled = (sizes: number[]): boolean =>
    sizes.reduce((sum, size) => sum + size) === count && sizes.every((size) => size > count / 4);
  while (!isSettled(await Promise.all(children.map(ask)))) await sleep(200);
  const started = read();
  await sleep(IDLE_MS);
  const [workers = 0, nodes = 0] = started.map((it, at) => it - (before[at] as number));
  const [idleWorkers = 0, idleNodes = 0] = read().map((it, at) => it - (started[at] as number));
  if (!isSettled(await Promise.all(children.map(ask)))) throw new Error('a worker has lost ids');
  return { workers, nodes, idleWorkers, idleNodes };
}

async function ask(child: ChildProcess): Promise<number> {
  child.send('count');
  return ((await once(child, 'message')) as [number])[0];
}
