import { describe, expect, it } from 'vitest';
import type { StormCommand } from '../../src/harnesses/storm/plan.js';
import { runStorm } from '../../src/harnesses/storm/run.js';
import { handMadePlan } from './hand-made-plan.js';

type Timed = readonly [atMs: number, command: StormCommand];

function stalled(atMs: number, extraMs: number): readonly Timed[] {
  return [0, 1, 2].map((node) => [atMs, { type: 'stall-disk', node, extraMs }]);
}

describe('a leader that changes the members', () => {
  it('crashes in the joint configuration, and the next leader finishes the change', async () => {
    const plan = handMadePlan(
      [
        [3_000, { type: 'crash-mid-change', landed: 'whole', afterMs: 2 }],
        [3_000, { type: 'join', node: 3, replaces: 'follower' }],
        [6_000, { type: 'restart-all' }],
      ],
      // After 2 ms the others have heard of it, and the leader not of them.
      { spareCount: 1, nodeSkews: [0, 0, 0, 0], latencyMs: [1, 1], writeMs: [2, 2] },
      { core: [0, 1, 2, 3], broken: [] },
    );
    const { failure, faults, sometimes } = await runStorm(plan);
    expect(failure).toBeUndefined();
    expect(faults.crash).toBe(1);
    expect(sometimes['leader crashes during a membership change']).toBe(1);
    expect(sometimes['joint change finished by another leader']).toBe(1);
  });

  it('is not crashed once the faults have ended', async () => {
    const plan = handMadePlan(
      [
        [3_000, { type: 'crash-mid-change', landed: 'whole', afterMs: 1_200 }],
        [3_000, { type: 'join', node: 3, replaces: 'follower' }],
      ],
      { spareCount: 1, nodeSkews: [0, 0, 0, 0], stormMs: 4_000 },
      { core: [0, 1, 2, 3], broken: [] },
    );
    const { failure, faults } = await runStorm(plan);
    expect(failure).toBeUndefined();
    expect(faults).toMatchObject({ 'member-change': 1, crash: 0 });
  });

  it('removes itself where nobody can take over, and is gone once that is committed', async () => {
    const plan = handMadePlan([
      ...stalled(3_000, 700),
      [3_000, { type: 'stall-disk', node: 'leader', extraMs: 0 }],
      [3_150, { type: 'remove-member', node: 'leader' }],
      ...stalled(4_000, 0),
    ]);
    const { failure, sometimes } = await runStorm(plan);
    expect(failure).toBeUndefined();
    expect(sometimes['leader removes itself']).toBe(1);
    expect(sometimes['removed node exits']).toBe(1);
  });

  it('has all members compare their states', async () => {
    const { failure, sometimes } = await runStorm(
      handMadePlan([[3_000, { type: 'check-states' }]]),
    );
    expect(failure).toBeUndefined();
    expect(sometimes['replica states compared']).toBe(1);
  });
});
