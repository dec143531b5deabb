import { fork } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';

import { startCluster } from '@raftd/scripts';

import { rounded } from '../rounded.js';
import type { CandidatesAnswer, CandidatesOptions } from './candidates.js';

const CANDIDATES = fileURLToPath(new URL('./candidates.js', import.meta.url));

/** The handover times in an election with `waiting` queued candidates. */
export interface HandOverRow {
  readonly waiting: number;
  readonly handOvers: number;
  readonly medianMs: number;
  readonly maxMs: number;
  /** The median time to the next grant over `DEATHS` deaths of a leader with a 1 s TTL. */
  readonly afterDeathMs: number;
  /** The most candidates that one release woke. 1 means only the next candidate. */
  readonly wokenMax: number;
}

const DEATHS = 9;

/** Measures each queue length in turn, in its own election on one cluster. */
export async function measureHandOvers(
  queues: readonly number[],
  handOvers: number,
  say: (line: string) => void,
): Promise<readonly HandOverRow[]> {
  const cluster = await startCluster({ nodes: 3, shippedTiming: true });
  try {
    const rows: HandOverRow[] = [];
    for (const waiting of queues) {
      const { endpoints } = cluster;
      const row = await measureQueue({
        endpoints,
        election: `q${waiting}`,
        waiting,
        handOvers,
        deaths: DEATHS,
      });
      const { medianMs, maxMs, afterDeathMs, wokenMax } = row;
      const released = `${handOvers} hand-overs, median ${medianMs} ms, max ${maxMs} ms`;
      const others = `${afterDeathMs} ms after a leader died; most woken at once: ${wokenMax}`;
      say(`${waiting.toLocaleString('en')} waiting: ${released}; ${others}`);
      rows.push(row);
    }
    return rows;
  } finally {
    await cluster.stop();
  }
}

async function measureQueue(options: CandidatesOptions): Promise<HandOverRow> {
  const candidates = fork(CANDIDATES, [JSON.stringify(options)]);
  const [answer] = (await Promise.race([
    once(candidates, 'message'),
    once(candidates, 'exit').then(([code]) => {
      throw new Error(`the candidates process exited with code ${code}`);
    }),
  ])) as [CandidatesAnswer];
  const { waiting, handOvers } = options;
  const times = sorted(answer.handOverMs);
  const deaths = sorted(answer.afterDeathMs);
  return {
    waiting,
    handOvers,
    medianMs: rounded(times[Math.floor(times.length / 2)] ?? Number.NaN),
    maxMs: rounded(times.at(-1) ?? Number.NaN),
    afterDeathMs: rounded(deaths[Math.floor(deaths.length / 2)] ?? Number.NaN),
    wokenMax: answer.wokenMax,
  };
}

const sorted = (times: readonly number[]): number[] => [...times].sort((one, two) => one - two);
