import { describe, expect, it } from 'vitest';
import { lengthOf } from '../../src/mutants/shrinking.js';

describe('the length of a counterexample', () => {
  it('counts all steps, and separately the injected ones', () => {
    const trace = [
      'three elections, three values, a crash',
      'n1 begins an election and asks n2',
      'n1: the write completes',
      'n1: a client proposes value 1',
      'n2 receives append-request of n1',
      'n2: the write completes',
      'n1 crashes and restarts',
    ];
    expect(lengthOf(trace)).toEqual({ steps: 6, decisions: 3 });
  });

  it('skips the choice of a variant, and counts a request once', () => {
    const asked = ['lease-grant of A is applied', 'the reply to lease-grant of A arrives'];
    expect(lengthOf(['variant 1', 'variant 2', ...asked])).toEqual({ steps: 2, decisions: 1 });
    expect(lengthOf([...asked, 'A sends renewal 1'])).toEqual({ steps: 3, decisions: 1 });
  });
});
