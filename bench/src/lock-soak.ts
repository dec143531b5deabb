import { connect } from '@raftd/client';

import type { Context } from './context.js';
import { largestMB } from './growth/usage.js';
import { LoadGenerator } from './load/generator.js';
import { format } from './report/figures.js';
import { startRaftd } from './systems/raftd.js';
import { LOCK_NEW_NAMES } from './throughput.js';

const SAMPLES = 300;
const GROWTH_MAX = 1.1;

/**
 * Locks new names at full speed. Throws if a call fails, a Raft term starts, or the memory of the
 * nodes or of the client keeps growing.
 */
export async function soakLocks({ printProgress }: Context, minutes: number): Promise<object> {
  const measureMs = minutes * 60_000;
  await using cluster = await startRaftd();
  await using load = new LoadGenerator(cluster);
  await using client = await connect((await cluster.target()).addresses);
  const term = async (): Promise<number> =>
    Math.max(...(await client.status()).nodes.map((node) => (node.reachable ? node.term : NaN)));
  const firstTerm = await term();
  const memory = { nodes: [] as number[], client: [] as number[] };
  const sampling = setInterval(() => {
    const count = memory.nodes.push(largestMB(cluster.pids(), 'VmRSS'));
    memory.client.push(largestMB([load.pid], 'VmRSS'));
    if (count % (SAMPLES / 10) === 0)
      printProgress(`largest node: ${format(memory.nodes.at(-1) ?? 0)} MB`);
  }, measureMs / SAMPLES);
  const { operations, perSecond } = await load
    .run(LOCK_NEW_NAMES, { warmupMs: 0, measureMs })
    .finally(() => clearInterval(sampling));
  printProgress(`${format(operations)} locks, ${format(perSecond)}/s`);
  if (operations === 0) throw new Error('no lock was acquired');
  if ((await term()) !== firstTerm) throw new Error('a Raft term started, or a node is down');
  for (const [name, samples] of Object.entries(memory)) {
    const [middle, last] = peaksOf(samples);
    const text = `${name}: ${format(middle)} MB in the middle third, then ${format(last)} MB`;
    if (!(last <= GROWTH_MAX * middle)) throw new Error(`memory grew. Peak of the ${text}`);
    printProgress(`peak of the ${text}`);
  }
  return { operations, perSecond, memory };
}

/**
 * Returns the highest samples of the middle and the last third of the run. The first third is
 * ignored, because the log and the histories are still growing to their limits.
 */
function peaksOf(samples: readonly number[]): [middle: number, last: number] {
  const third = Math.ceil(samples.length / 3);
  return [Math.max(...samples.slice(-2 * third, -third)), Math.max(...samples.slice(-third))];
}
