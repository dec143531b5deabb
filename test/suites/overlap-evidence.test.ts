import { describe, expect, it } from 'vitest';

import {
  type Committed,
  type Evidence,
  handOverOf,
  type Hold,
  longestOverlapNs,
  staleWrites,
} from '../src/index.js';

/** Tests the analysis that the overlap process test uses, on logs with known results. */
const OLD = 7n;
const NEW = 9n;

function hold(worker: string, firstNs: bigint, lastNs: bigint, election = 'e'): Hold {
  return { worker, election, token: worker === 'old' ? OLD : NEW, firstNs, lastNs };
}

const committed = (type: Committed['type'], token: bigint, revision: number): Committed => {
  return { type, election: 'e', token, revision };
};

describe('overlaps between two workers', () => {
  it('last as long as both held the election', () => {
    expect(longestOverlapNs([hold('old', 0n, 500n), hold('new', 401n, 900n)])).toBe(100n);
    expect(longestOverlapNs([hold('new', 401n, 900n), hold('old', 0n, 500n)])).toBe(100n);
  });

  it('are found even if one worker passed only a single check', () => {
    expect(longestOverlapNs([hold('old', 0n, 500n), hold('new', 500n, 900n)])).toBe(1n);
    const slip = [hold('old', 0n, 100n), hold('new', 400n, 900n), hold('old', 600n, 600n)];
    expect(longestOverlapNs(slip)).toBe(1n);
  });

  it('are reported by the longest one', () => {
    const holds = [hold('old', 0n, 500n), hold('new', 491n, 700n), hold('old', 601n, 650n)];
    expect(longestOverlapNs(holds)).toBe(50n);
  });

  it('exclude consecutive leaders, leaders of different elections and a single worker', () => {
    expect(longestOverlapNs([hold('old', 0n, 499n), hold('new', 500n, 900n)])).toBe(0n);
    expect(longestOverlapNs([hold('old', 0n, 500n), hold('new', 0n, 500n, 'other')])).toBe(0n);
    expect(longestOverlapNs([hold('old', 0n, 500n), hold('old', 100n, 200n)])).toBe(0n);
  });
});

describe('a stale write', () => {
  it('is one accepted after a newer grant, even if the new leader has not written yet', () => {
    const stale = committed('write', OLD, 5);
    const order = [committed('grant', OLD, 1), committed('write', OLD, 2)];
    expect(staleWrites([...order, committed('grant', NEW, 3), stale])).toEqual([stale]);
    expect(staleWrites([...order, committed('grant', NEW, 6), stale])).toEqual([]);
  });
});

describe('a hand-over', () => {
  const evidence = (startedNs: bigint): Evidence => ({
    holds: [hold('new', 900n, 2_000n), hold('old', 0n, 300n)],
    refusals: [{ election: 'e', token: OLD, startedNs }],
    committed: [committed('grant', OLD, 1), committed('grant', NEW, 3)],
    strikes: [
      { startNs: 100n, endNs: 200n },
      { startNs: 400n, endNs: 1_000n },
    ],
  });

  it('is measured from the fault that caused it', () => {
    const overlap = { overlapNs: 0n, gapNs: 600n };
    const writes = { staleAccepted: 0, staleRefused: 1, counts: true };
    expect(handOverOf('e', evidence(1_001n))).toEqual({ ...overlap, ...writes, tookMs: 0.0005 });
  });

  it('counts only if the old leader wrote after it resumed', () => {
    expect(handOverOf('e', evidence(399n))?.counts).toBe(false);
  });

  it('is checked but not counted if no fault caused it', () => {
    const slow = handOverOf('e', { ...evidence(1_001n), strikes: [] });
    expect(slow).toMatchObject({ overlapNs: 0n, tookMs: 0, counts: false });
  });

  it('is undefined if there was no successor', () => {
    expect(handOverOf('e', { ...evidence(0n), holds: [hold('old', 0n, 300n)] })).toBeUndefined();
  });
});
