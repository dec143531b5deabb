import { readFileSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { NodeId, Term } from '@raftd/raft';
import { beforeEach, expect, it } from 'vitest';
import { MarkFile } from '../src/log/mark.js';
import { assertNothingLost, readMark } from '../src/log/records.js';
import { encodeSeal, type Seal, UNCOMPACTED } from '../src/log/seal.js';
import { memoryDirectory } from './temporary-directory.js';

const SLOT_BYTES = 4096;

/**
 * The summaries of three log writes. The mark file alternates between two slots, so write 3
 * overwrites write 1 in the first slot, and write 2 is in the second.
 */
const SEALS = [1, 2, 3].map(
  (sequence): Seal => ({
    sequence,
    hardState: { term: 4 as Term, votedFor: 'n2' as NodeId, promiseMs: 7 },
    origin: UNCOMPACTED,
    lastIndex: sequence,
    lastTerm: 4,
    chain: sequence * 1000,
    identity: 5,
    start: 0,
  }),
);
const [CREATED, BEFORE, LATEST] = SEALS as [Seal, Seal, Seal];
const SEAL_BYTES = encodeSeal(LATEST).length;

let path: string;

beforeEach(() => {
  path = join(memoryDirectory(), 'mark');
  MarkFile.create(path, CREATED);
  const mark = MarkFile.open(path, readMark(path));
  mark.write(encodeSeal(BEFORE));
  mark.write(encodeSeal(LATEST));
  mark.close();
});

it('detects a missing last batch with any bit flipped', () => {
  const whole = readFileSync(path);
  const wrong: string[] = [];
  for (let bit = 0; bit < whole.length * 8; bit += 1) {
    const at = Math.floor(bit / 8);
    // Each of the file's two slots holds a summary of the store (`Seal`) and then padding. The
    // padding is never read, so flip only a few of its bits.
    if (at % SLOT_BYTES >= SEAL_BYTES && bit % 127 !== 0) continue;
    const corrupted = Buffer.from(whole);
    corrupted[at] = (corrupted[at] ?? 0) ^ (1 << (bit % 8));
    writeFileSync(path, corrupted);
    const isOlderSeal = at >= SLOT_BYTES && at < SLOT_BYTES + SEAL_BYTES;
    if (accepts(BEFORE) || accepts(LATEST) === isOlderSeal) wrong.push(`bit ${bit % 8} of ${at}`);
  }
  expect(wrong).toEqual([]);
});

it('detects a missing last batch when truncated at any offset', () => {
  const wrong: number[] = [];
  for (let bytes = readFileSync(path).length - 1; bytes >= 0; bytes -= 1) {
    truncateSync(path, bytes);
    const areBothThere = bytes >= SLOT_BYTES + SEAL_BYTES;
    if (accepts(BEFORE) || accepts(LATEST) !== areBothThere) wrong.push(bytes);
  }
  expect(wrong).toEqual([]);
});

it('gives the latest summary after its creation and after each write', () => {
  MarkFile.create(path, CREATED);
  expect(readMark(path)).toEqual({ seal: CREATED, slot: 0, bothValid: true });
  for (const seal of [BEFORE, LATEST]) {
    const mark = MarkFile.open(path, readMark(path));
    mark.write(encodeSeal(seal));
    mark.close();
    expect(readMark(path)).toMatchObject({ seal, bothValid: true });
  }
});

it('accepts a log whose last summary was torn, but not if both are lost', () => {
  truncateSync(path, SLOT_BYTES + 1);
  expect(accepts({ ...LATEST, sequence: 4 })).toBe(true);
  truncateSync(path, 1);
  expect(() => readMark(path)).toThrow('is damaged');
});

it('refuses a log with as many writes but other content', () => {
  expect(accepts({ ...LATEST, chain: 1 })).toBe(false);
});

it.each([
  ['n2', 3, 'n2', false],
  ['n2', 4, 'n3', false],
  ['n2', 4, undefined, false],
  ['n2', 4, 'n2', true],
  ['n2', 5, 'n3', true],
  [undefined, 4, 'n3', true],
])(
  'after a vote for %s in term 4, a log in term %i with a vote for %s: %s',
  (vote, term, votedFor, isAccepted) => {
    MarkFile.create(path, { ...BEFORE, hardState: { ...BEFORE.hardState, votedFor: vote } });
    expect(accepts({ ...LATEST, hardState: { term, votedFor, promiseMs: 7 } })).toBe(isAccepted);
  },
);

/**
 * Whether the check for lost writes accepts a log whose last write has the summary `seal`, given
 * the mark file at `path`.
 */
function accepts(seal: Seal): boolean {
  try {
    assertNothingLost(seal, readMark(path));
    return true;
  } catch {
    return false;
  }
}
