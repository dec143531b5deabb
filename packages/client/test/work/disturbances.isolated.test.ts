// Progress under disturbances that never end. The storms check it only after their faults.

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { DISTURBANCES, isSurvivable, KINDS, runScenario } from './disturbances/scenario.js';

const RUNS = Number(process.env['RAFTD_DISTURBANCES'] ?? 8);

/** A percentage of the TTL, often a small one. */
const percent = fc.oneof(
  fc.constant(0),
  { weight: 3, arbitrary: fc.nat(58) },
  { weight: 2, arbitrary: fc.nat(150) },
);

const scenarios = fc
  .record({
    kind: fc.constantFrom(...Object.keys(KINDS)),
    disturbance: fc.constantFrom(...Object.keys(DISTURBANCES)),
    ttlMs: fc.constantFrom(
      1_000,
      2_000,
      3_000,
      3_000,
      5_000,
      5_000,
      10_000,
      10_000,
      10_000,
      30_000,
    ),
    length: percent,
    gap: percent,
    hitsStandby: fc.boolean(),
    option: fc.option(fc.constantFrom('calmMs', 'graceMs'), { freq: 2 }),
    hasOption: fc.boolean(),
    seed: fc.nat(),
  })
  .map(({ length, gap, option, hasOption, ...rest }) => ({
    ...rest,
    lengthMs: Math.max(10, (length * rest.ttlMs) / 100),
    gapMs: (gap * rest.ttlMs) / 100,
    options: option && hasOption ? { [option]: rest.ttlMs / 2 } : {},
  }));

async function check(scenario) {
  const { isSilentlyIdle, events, warnings, ...seen } = await runScenario(scenario);
  expect(isSilentlyIdle).toBe(false);
  const undisturbed = { idleRounds: [], handovers: 0, errors: [], warnings: [] };
  // The manual promises a warning after 10 s without an answer, which includes the reconnect.
  const isLongOutage = scenario.disturbance !== 'block' && scenario.lengthMs > 9_000;
  const needless = warnings.filter((it) => !(isLongOutage && it.endsWith('CLUSTER_UNREACHABLE')));
  expect({ ...seen, warnings: needless }).toMatchObject(isSurvivable(scenario) ? undisturbed : {});
  return [...events];
}

test(
  'work goes on between disturbances, or a warning says why not',
  { timeout: RUNS * 10_000 },
  async () =>
    await fc.assert(
      fc.property(scenarios, async (scenario) => void (await check(scenario))),
      { numRuns: RUNS, plugins: [fc.unbiased()] },
    ),
);

// The events show that the property reaches each wait in docs/internals/client.md.
test.for([
  ['job', 'block', 10_000, 3_000, 5_000, {}, ['job_skipped']],
  ['election', 'block', 20_000, 11_000, 1_000, {}, ['suspect']],
  ['election', 'block', 30_000, 40_200, 0, {}, ['leases_expiring']],
  ['election', 'closed connections', 2_000, 10, 300, { calmMs: 1_000 }, ['work_paused']],
  ['lock', 'slow replies', 500, 260, 0, {}, ['work_paused']],
  ['shard', 'closed connections', 2_000, 1_000, 1_660, {}, ['dial refused', 'watch', 'suspect']],
  ['lock', 'slow replies', 5_000, 2_000, 1_500, {}, ['node_silent', 'status']],
  ['election', 'slow replies', 1_000, 1_100, 0, {}, ['queue_position_lost', 'leases_expiring']],
  ['shard', 'slow replies', 1_000, 1_100, 0, {}, ['join_retry', 'leases_expiring']],
  ['election', 'restart', 1_000, 5_000, 1_000, {}, ['cleanup_failed', 'cluster_unreachable']],
  ['job', 'slow replies', 30_000, 2_100, 0, {}, ['request_retry']],
  ['job', 'slow replies', 10_000, 3_500, 0, {}, ['request_retry', 'job_cluster_unreachable']],
])('%s, %s with a TTL of %i: for %i ms after each %i ms, %o', async (example) => {
  const [kind, disturbance, ttlMs, lengthMs, gapMs, options, reached] = example;
  const scenario = { kind, disturbance, ttlMs, lengthMs, gapMs, options };
  const events = await check({ ...scenario, hitsStandby: true, seed: 1 });
  expect(events).toEqual(expect.arrayContaining(reached));
});
