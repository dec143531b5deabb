import { expect, it } from 'vitest';
import { runStorm } from '../../src/harnesses/storm/run.js';
import { handMadePlan } from './hand-made-plan.js';

// Seed 0x16c317c7: heartbeats of a healthy core stood in line behind what the storm had delayed,
// and the core changed its leader.
it.each([1, 2, 3, 4, 5, 6])(
  'what a storm delayed holds up nothing that the healed core sends (seed %i)',
  async (seed) => {
    const slow = { faults: ['delay'], slowPercent: 5, slowMs: 30_000, stormMs: 3_000 } as const;
    const { failure } = await runStorm({ ...handMadePlan([], slow), seed });
    expect(failure).toBeUndefined();
  },
);

// Seed 0x6dc3a8ee: the quorum needed a follower whose download took a round trip for each part.
it('a small snapshot window does not delay the healed core', async () => {
  const puts = Array.from({ length: 400 }, (_, key) => {
    const operation = { type: 'put', key } as const;
    return [2_000 + 10 * key, { type: 'operate', client: 0, operation }] as const;
  });
  const crash = [1_500, { type: 'crash', node: 2, landed: 'whole' }] as const;
  const snapshots = { logBytesMin: 4_096, logBytesMax: 4_096, partBytesMax: 16, windowBytes: 1 };
  const liveness = { core: [1, 2], broken: [{ node: 0, how: 'down' }] } as const;
  const profile = { snapshots, stormMs: 7_000, latencyMs: [10, 20] } as const;
  const { failure } = await runStorm(handMadePlan([crash, ...puts], profile, liveness));
  expect(failure).toBeUndefined();
});
