import { DEFAULT_OPTIONS, type NodeId, type RaftState } from '@raftd/raft';
import { expect, test } from 'vitest';
import { memberHealth } from '../src/membership/member-health.js';

const LEARNER = 'n4' as NodeId;

/** Whether a learner at `match` is caught up with a leader at `commitIndex`. */
function isCaughtUp(commitIndex: number, match: number): boolean {
  const progress = [{ id: LEARNER, match, flow: { type: 'replicate' } }];
  const role = { type: 'leader', progress };
  const state = { role, commitIndex, options: { ...DEFAULT_OPTIONS, id: 'n1' } };
  return memberHealth(state as unknown as RaftState, 0, {
    isStalled: () => false,
    hasLessRoom: () => false,
    hasReported: () => true,
  }).isCaughtUp(LEARNER);
}

test('R-050: the allowed lag of a learner is a number of entries, not a share of the log', () => {
  expect(isCaughtUp(2_000, 1_000)).toBe(true);
  expect(isCaughtUp(2_000, 999)).toBe(false);
  expect(isCaughtUp(10_000_000, 9_990_000)).toBe(false);
});
