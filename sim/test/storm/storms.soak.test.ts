import { describe, expect, it } from 'vitest';
import { planStorm } from '../../src/harnesses/storm/planner/plan-storm.js';
import { runStorm } from '../../src/harnesses/storm/run.js';
import { SOMETIMES, type Sometimes } from '../../src/harnesses/storm/sometimes/sometimes.js';

/**
 * A sample of what `npm run sim -- storm` runs by the thousand, here so that the branches which
 * simulation alone takes are counted. Seeds are fixed: a red build stays red.
 */
const FIXED_SEED = 20_250_101;
const FIRST_SEED = Number(process.env['RAFTD_SEED'] ?? FIXED_SEED);
/** With the fixed seed, only the last one has a torn write. */
const SEEDS = [...Array(36).keys(), 53].map((offset) => FIRST_SEED + offset);
const STORM_MS = 25_000;

/** So many seeds may pass without these; and without a few others, where seeds are not fixed. */
const SELDOM: readonly Sometimes[] = [
  'leader sees a term at least two higher',
  'snapshot download resumed',
  'snapshot interrupted by a crash',
  'snapshot ignored because the log already has its entries',
  'corrupt snapshot detected during a restore',
  'membership change rolled back',
  'leader removes itself',
  'write refused by the state quota',
  'leader queue full',
  'leader queue full during a leader change',
  'too many pending queries',
  'unused semaphore removed',
  'wiped node refused by its peers',
  'node exits on a full disk',
  'node exits after a failed write',
  'lease expires while its holder is frozen',
  'two clients both consider themselves leader',
];
const OTHERS_MAX = FIRST_SEED === FIXED_SEED ? 0 : 3;

describe('storms', () => {
  it(`${SEEDS.length} seeds pass all checkers`, async () => {
    const happened = new Map<string, number>();
    for (const seed of SEEDS) {
      const result = await runStorm(planStorm(seed, { stormMs: STORM_MS }));
      const page = `npm run sim -- replay ${seed}: ${JSON.stringify(result.failure)}`;
      expect(result.failure, page).toBeUndefined();
      for (const [name, count] of Object.entries(result.sometimes)) {
        happened.set(name, (happened.get(name) ?? 0) + count);
      }
    }
    const never = SOMETIMES.filter((name) => (happened.get(name) ?? 0) === 0);
    const others = never.filter((name) => !SELDOM.includes(name));
    expect(others.length, others.join(', ')).toBeLessThanOrEqual(OTHERS_MAX);
  });
});
