import type { LogIndex } from '@raftd/raft';
import { describe, expect, it } from 'vitest';
import { SimulatedDisk } from '../../src/kernel/disk.js';
import { entry, log } from '../support/cluster-by-hand.js';

const first = 1 as LogIndex;

describe('a copy of a disk', () => {
  it('can be damaged without affecting the original', () => {
    const disk = written();
    const copy = disk.copy();
    copy.flipBit(first);
    expect(disk.entryAt(first)).toEqual(entry(1, 1));
    expect(copy.entryAt(first)).not.toEqual(entry(1, 1));
    expect(copy.entryAt(first)).toMatchObject({ index: 1, term: 1 });
    expect(copy.entryAt(2 as LogIndex)).toEqual(disk.entryAt(2 as LogIndex));
  });

  it('does not share the damage through a Buffer', () => {
    const payload = Buffer.from('abc');
    written([{ ...entry(1, 1), payload }, entry(2, 1), entry(3, 2)]).flipBit(first);
    expect(payload.toString()).toBe('abc');
  });

  it('can lose the end of its log', () => {
    const copy = written().copy();
    copy.loseFrom(2 as LogIndex);
    expect(copy.lastIndex).toBe(1);
  });

  function written(entries = log(1, 1, 2)): SimulatedDisk {
    const disk = new SimulatedDisk();
    const write = { hardState: undefined, truncateFrom: undefined, start: undefined, entries };
    const last = { lastIndex: 3 as LogIndex, lastTerm: entry(3, 2).term };
    disk.append({ type: 'log', write: { ...write, ...last } }, 0, () => undefined);
    disk.completeNext();
    return disk;
  }
});
