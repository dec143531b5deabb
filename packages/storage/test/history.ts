import { cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ClusterIdentity, LogWrite, NodeId, Term } from '@raftd/raft';
import type { LoadedStore } from '../src/index.js';
import { StorageError } from '../src/index.js';
import { addition, append, close, describeEntries, load, open, suffix } from './fixtures.js';
import { memoryDirectory } from './temporary-directory.js';

/**
 * Writes that cover new terms, votes, appends, a change of only the hard state, and truncations. A
 * LevelDB record can hold several entries, so the truncations fall both inside and between records.
 */
export const WRITES: readonly LogWrite[] = [
  suffix(1, 5, 1),
  addition(6, 9, 1),
  suffix(4, 8, 2),
  // `suffix(from, to, term)` has no entries if `to` is below `from`. So this write changes only the
  // hard state, and `suffix(31, 30, 5)` below truncates the log but appends nothing.
  { ...suffix(9, 8, 3), truncateFrom: undefined, lastTerm: 2 as Term },
  suffix(9, 9, 3),
  suffix(1, 2, 4),
  addition(3, 60, 4),
  { ...suffix(31, 30, 5), lastTerm: 4 as Term },
  addition(31, 31, 5),
];

export const IDENTITY: ClusterIdentity = {
  clusterId: 'c1',
  members: [{ id: 'n1' as NodeId, incarnation: 'first-life' }],
};

export interface History {
  /** The directory of the store, which is closed after the last write. */
  readonly directory: string;
  /** The store's state after each batch. The first is that of the new directory. */
  readonly states: readonly string[];
  /** The contents of the file `mark`, which records the log's last write, after each batch. */
  readonly marks: readonly Buffer[];
}

export async function history(): Promise<History> {
  const directory = join(memoryDirectory(), 'data');
  const { store, loaded } = await open(directory);
  const entries = [...loaded.entries];
  let hardState = loaded.hardState;
  const states = [describeState(loaded)];
  const mark = join(directory, 'mark');
  const marks = [readFileSync(mark)];
  await new Promise((resolve) => store.saveIdentity(IDENTITY, resolve));
  const witness = (): void => {
    states.push(describeState({ ...loaded, cluster: IDENTITY, hardState, entries }));
    marks.push(readFileSync(mark));
  };
  witness();
  for (const write of WRITES) {
    await append(store, write);
    hardState = write.hardState ?? hardState;
    if (write.truncateFrom !== undefined) entries.length = write.truncateFrom - 1;
    entries.push(...write.entries);
    witness();
  }
  await close(store);
  return { directory, states, marks };
}

export function describeState(loaded: LoadedStore): string {
  const { cluster, hardState, entries } = loaded;
  return JSON.stringify([cluster ?? null, hardState, describeEntries(entries)]);
}

/** Corrupts a copy of `directory` and returns the state that it opens with, or the error code. */
export async function openCorrupted(
  directory: string,
  corrupt: (copy: string) => void,
): Promise<string> {
  copies += 1;
  const copy = `${directory}-${copies}`;
  cpSync(directory, copy, { recursive: true });
  corrupt(copy);
  try {
    return describeState(await load(copy));
  } catch (error) {
    if (!(error instanceof StorageError)) throw error;
    return error.code;
  }
}

let copies = 0;

export function writeAheadLog(directory: string): string {
  const name = readdirSync(join(directory, 'log')).find((file) => file.endsWith('.log'));
  if (name === undefined) throw new Error('no log file');
  return join('log', name);
}

/**
 * Returns the end offset of each record in a LevelDB write-ahead log. The file consists of 32 KiB
 * blocks, and each record has a 7-byte header.
 */
export function recordEnds(log: Buffer): readonly number[] {
  const ends: number[] = [];
  let at = 0;
  while (at + 7 <= log.length) {
    const left = 32_768 - (at % 32_768);
    if (left < 7) {
      at += left;
      continue;
    }
    at += 7 + log.readUInt16LE(at + 4);
    ends.push(at);
  }
  return ends;
}

export function flip(path: string, at: number): void {
  const bytes = readFileSync(path);
  bytes[at] = (bytes[at] ?? 0) ^ (1 << (at % 8));
  writeFileSync(path, bytes);
}
