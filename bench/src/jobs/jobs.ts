import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';

import type { Context } from '../context.js';
import { format, median } from '../report/figures.js';
import { startRaftd } from '../systems/raftd.js';
import type { Kind, Usage } from './worker-main.js';

const WORKER = fileURLToPath(new URL('worker-main.js', import.meta.url));
const COUNT = 2_000;
const KINDS: readonly Kind[] = ['elections', 'equal-jobs', 'different-jobs'];

/** Compares a worker that runs many jobs with one that leads as many elections. */
export async function measureJobs({ rounds, printProgress }: Context): Promise<unknown> {
  const results: Partial<Record<Kind, readonly Usage[]>> = {};
  for (const kind of KINDS) {
    const samples: Usage[] = [];
    for (let round = 0; round < rounds; round += 1) samples.push(await runWorker(kind));
    const of = (field: keyof Usage): string => format(median(samples.map((one) => one[field])));
    printProgress(
      `${format(COUNT)} ${kind}: peak memory ${of('peakMB')} MB, CPU ${of('cpuSeconds')} s, ` +
        `${of('started')} started, at most ${of('lateSeconds')} s late, ${of('lost')} lost`,
    );
    results[kind] = samples;
  }
  return results;
}

async function runWorker(kind: Kind): Promise<Usage> {
  await using cluster = await startRaftd();
  const { addresses } = await cluster.target();
  const args = [WORKER, kind, String(COUNT), ...addresses];
  const { stdout } = await promisify(execFile)(process.execPath, args);
  return JSON.parse(stdout) as Usage;
}
