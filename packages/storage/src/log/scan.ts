import type { Entry, LogLoad, LogPosition } from '@raftd/raft';
import type { Database, LevelDatabase } from '../leveldb/database.js';
import { damaged } from '../storage-error.js';
import { readEntryRecord } from './entry-record.js';
import { LOG_RANGE, logKey, logKeyIndex } from './keys.js';
import { RunIndex } from './run-index.js';
import type { ChainedPosition } from './run.js';
import type { Seal } from './seal.js';

export interface ScannedLog {
  readonly runs: RunIndex;
  /**
   * The LevelDB records that hold only compacted entries and have not been deleted yet. Each is
   * identified by the index of its first entry.
   */
  readonly compacted: readonly number[];
}

/**
 * Reads the log and verifies its indexes, terms and checksums against the store summary (`Seal`).
 * Each LevelDB record holds several entries, so the first may still contain compacted ones.
 * `origin` is the entry just before that record, and `base` is the last compacted entry. `visit`
 * gets each entry after `base`.
 */
export async function scanLog(
  database: LevelDatabase,
  seal: Seal,
  origin: ChainedPosition,
  base: LogPosition | undefined,
  visit: (entry: Entry) => void,
): Promise<ScannedLog> {
  const runs = new RunIndex();
  const firstKey = logKey(origin.index + 1);
  const baseIndex = base?.index ?? 0;
  let baseTerm = origin.term;
  const visitKept = (entry: Entry): void => {
    if (entry.index > baseIndex) visit(entry);
    else baseTerm = entry.term;
  };
  let end = origin;
  for await (const records of database.batches({ ...LOG_RANGE, gte: firstKey })) {
    for (const record of records) {
      runs.add(end.index + 1, end);
      end = readRun(record, end, visitKept);
    }
  }
  assertSealed(seal, end);
  if (base !== undefined && baseTerm !== base.term) {
    throw damaged(`entry ${base.index} has term ${baseTerm}, expected ${base.term}`);
  }
  const compacted = await database.keys({ ...LOG_RANGE, lt: firstKey });
  return { runs, compacted: compacted.map(logKeyIndex).filter(Number.isSafeInteger) };
}

/**
 * Reads and verifies the entries of `load`. `origin` is the entry just before the LevelDB record
 * that holds the first of them. Writes that start after this call do not affect the result.
 */
export async function readEntries(
  database: Pick<Database, 'batches'>,
  origin: ChainedPosition,
  { after, through }: LogLoad,
): Promise<readonly Entry[]> {
  const entries: Entry[] = [];
  const visit = (entry: Entry): void => {
    if (entry.index > after && entry.index <= through) entries.push(entry);
  };
  let end = origin;
  const range = { gte: logKey(origin.index + 1), lt: logKey(through + 1) };
  for await (const records of database.batches(range)) {
    for (const record of records) end = readRun(record, end, visit);
  }
  if (end.index < through) throw damaged(`entries ${end.index + 1} to ${through} are missing`);
  return entries;
}

function assertSealed(seal: Seal, end: ChainedPosition): void {
  if (end.index !== seal.lastIndex) {
    throw damaged(`the log ends at entry ${end.index}, expected ${seal.lastIndex}`);
  }
  if (end.chain !== seal.chain) throw damaged(`the log checksum at entry ${end.index} is wrong`);
  if (end.term !== seal.lastTerm) {
    throw damaged(`the last entry has term ${end.term}, expected ${seal.lastTerm}`);
  }
}

/** Visits the entries of the LevelDB record that follows `before`. Returns the last position. */
function readRun(
  [key, value]: readonly [Uint8Array, Uint8Array],
  before: ChainedPosition,
  visit: (entry: Entry) => void,
): ChainedPosition {
  let { index, chain, term } = before;
  if (logKeyIndex(key) !== index + 1) throw damaged(gapBefore(index + 1, key));
  const bytes = asBuffer(value);
  let at = 0;
  do {
    index += 1;
    const record = readEntryRecord(bytes, at, index, chain);
    if (record === undefined) throw damaged(`entry ${index} is damaged`);
    const { entry } = record;
    if (entry.term < term) {
      throw damaged(`entry ${index} has term ${entry.term}, below the previous entry's ${term}`);
    }
    visit(entry);
    term = entry.term;
    chain = record.chain;
    at = record.endsAt;
  } while (at < bytes.length);
  return { index, chain, term };
}

function gapBefore(expected: number, key: Uint8Array): string {
  const found = logKeyIndex(key);
  return found > expected
    ? `entries ${expected} to ${found - 1} are missing`
    : `the log has an unexpected LevelDB key after entry ${expected - 1}`;
}

function asBuffer(bytes: Uint8Array): Buffer {
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
}
