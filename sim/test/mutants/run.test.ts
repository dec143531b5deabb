import { describe, expect, it } from 'vitest';
import type { Mutant } from '../../src/mutants/bug.js';
import { isConfirmed, detectionRequestFor, runPlanted } from '../../src/mutants/run.js';

/** A few votes short of a majority: nothing is easier to find. */
const HALF_A_QUORUM: Mutant = {
  id: 'T1',
  title: 'takes half of the cluster for a quorum',
  class: 'a',
  edits: [
    {
      file: 'packages/raft/src/quorum.ts',
      anchor: 'return Math.floor(voterCount / 2) + 1;',
      replacement: 'return Math.max(1, Math.floor(voterCount / 2));',
    },
  ],
  caughtBy: ['S16', 'S10'],
  by: ['storm'],
};

const HARMLESS: Mutant = {
  ...HALF_A_QUORUM,
  id: 'T2',
  edits: [
    {
      file: 'packages/raft/src/quorum.ts',
      anchor: 'return Math.floor(voterCount / 2) + 1;',
      replacement: 'return 1 + Math.floor(voterCount / 2);',
    },
  ],
};

const BROKEN: Mutant = {
  ...HALF_A_QUORUM,
  id: 'T3',
  edits: [
    {
      file: 'packages/raft/src/quorum.ts',
      anchor: 'return Math.floor(voterCount / 2) + 1;',
      replacement: 'process.exit(3);',
    },
  ],
};

async function hunt(bug: Mutant, stormMs = 6_000): ReturnType<typeof runPlanted> {
  return runPlanted({ catalogue: [bug], ranges: 1, seedsMax: 2, stormMs, cores: 1 });
}

it('starts at `quickSeed` only with `once`, and keeps the seed budget', () => {
  const bug = { ...HALF_A_QUORUM, quickSeed: 9 };
  expect(detectionRequestFor(bug, { once: true }).ranges).toEqual([{ first: 9, count: 100 }]);
  expect(detectionRequestFor(bug, {}).ranges.map(({ first }) => first)).toEqual([
    1, 1_000_001, 2_000_001,
  ]);
});

describe('the search for a mutant', { timeout: 180_000 }, () => {
  it('with `once`, finds a bug in one seed range and does not repeat it', async () => {
    const options = { catalogue: [HALF_A_QUORUM], once: true, seedsMax: 2, stormMs: 6_000 };
    const { found, missed, outcomes } = await runPlanted(options);
    expect(outcomes[0]?.attempts.map(({ isRepeatable }) => isRepeatable)).toEqual([undefined]);
    expect({ found, missed }).toEqual({ found: 1, missed: [] });
    expect(['S10', 'S16']).toContain(outcomes[0]?.attempts[0]?.checker);
    expect(outcomes[0]?.attempts[0]?.seed).toBeGreaterThan(0);
  });

  it('misses a bug that another checker finds first', async () => {
    const { missed, outcomes } = await hunt({ ...HALF_A_QUORUM, caughtBy: ['L4'] });
    expect(missed).toEqual(['T1']);
    expect(Object.keys(outcomes[0]?.attempts[0]?.others ?? {}).length).toBeGreaterThan(0);
  });

  it('finds nothing if the edit does not change behavior', async () => {
    const { missed, outcomes } = await hunt(HARMLESS, 1_000);
    expect(missed).toEqual(['T2']);
    expect(outcomes[0]?.attempts[0]).toMatchObject({ tried: 2, others: {} });
  });

  it('counts a failure that does not repeat as a miss', async () => {
    const { outcomes } = await hunt(HALF_A_QUORUM);
    const [found] = outcomes[0]?.attempts ?? [];
    if (found === undefined) throw new Error('no hunt');
    expect(found.isRepeatable).toBe(true);
    expect([isConfirmed(found), isConfirmed({ ...found, isRepeatable: false })]).toEqual([
      true,
      false,
    ]);
  });

  it('counts a process that breaks as a miss, and says how it ended', async () => {
    const { missed, outcomes } = await hunt(BROKEN);
    expect(missed).toEqual(['T3']);
    expect(outcomes[0]?.processError).toContain('exit 3');
  });
});
