import { fork } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';

import { startCluster } from '@raftd/scripts';

import { rounded } from '../rounded.js';
import type { CandidatesAnswer, CandidatesOptions } from './candidates.js';

const CANDIDATES = fileURLToPath(new URL('./candidates.js', import.meta.url));

/** What a queue of `waiting` candidates costs whoever is next. */
export interface HandOverRow {
  readonly waiting: number;
  readonly handOvers: number;
  readonly medianMs: number;
  readonly maxMs: number;
  /** After the death of a leader with a lease of one second: the median of `DEATHS`. */
  readonly afterDeathMs: number;
  /** 1: each release woke nobody but the next candidate. */
  readonly wokenMax: number;
}

const DEATHS = 9;

/** One cluster, one election after the other. */
export async function measureHandOvers(
  queues: readonly number[],
  handOvers: number,
  say: (line: string) => void,
): Promise<readonly HandOverRow[]> {
  const cluster = await startCluster({ nodes: 3 });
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
      const others = `${afterDeathMs} ms after a death; woken at once: ${wokenMax}`;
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
      throw new Error(`the candidates ended with ${code}`);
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
