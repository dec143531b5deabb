import { sampleSize } from '@raftd/test/samples';
import { describe, expect, it } from 'vitest';
import { type Carelessness, settleWith } from './settlement/careless.js';
import { settle } from './settlement/settle.js';
import { type Job, type Outcome, strike } from './settlement/strike.js';

/** Each seed determines when the faults occur in one run. */
const FIRST_SEED = Number(process.env['RAFTD_SEED'] ?? 1);
const SEEDS = Array.from({ length: sampleSize(12, 40) }, (_, at) => FIRST_SEED + at);

async function firstFault(job: Job): Promise<string | undefined> {
  for (const seed of SEEDS) {
    const [fault] = (await strike(job, seed)).faults;
    if (fault !== undefined) return fault;
  }
  return undefined;
}

describe('a settlement whose leaders are killed, frozen and cut off', () => {
  it('settles each payment exactly once, with each leader resuming from the checkpoint', async () => {
    const outcomes: (Outcome & { readonly seed: number })[] = [];
    for (const seed of SEEDS) outcomes.push({ seed, ...(await strike(settle, seed)) });
    const faulty = outcomes.filter(({ faults }) => faults.length > 0);
    expect(faulty, 'set RAFTD_SEED to a listed seed to reproduce').toEqual([]);
    // Check that the faults interrupted the job: in most runs, more than two leaders settled
    // payments.
    const takenOver = outcomes.filter(({ leaders }) => leaders > 2);
    expect(takenOver.length).toBeGreaterThan(SEEDS.length / 2);
  });

  it.for<Carelessness>(['checkpoint-apart', 'without-guard'])(
    'fails the check with the bug %s',
    async (carelessness) => {
      expect(await firstFault(settleWith(carelessness))).toBeDefined();
    },
  );
});
