import type { Entry, LogPosition } from '@raftd/raft';
import type { LevelDatabase } from '../leveldb/database.js';
import { damaged } from '../storage-error.js';
import { LOG_RANGE, logKey, logKeyIndex } from './keys.js';
import { RunIndex } from './run-index.js';
import type { LogPlace, LogPoint, Run } from './run.js';
import { recordsOf } from './run.js';
import type { Seal } from './seal.js';

export interface ScannedLog {
  readonly entries: readonly Entry[];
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
 * `origin` is the entry just before that record, and `base` is the last compacted entry.
 */
export async function scanLog(
  database: LevelDatabase,
  seal: Seal,
  origin: LogPlace,
  base: LogPosition | undefined,
): Promise<ScannedLog> {
  const entries: Entry[] = [];
  const runs = new RunIndex();
  const firstKey = logKey(origin.index + 1);
  let point: LogPoint = origin;
  for await (const records of database.batches({ ...LOG_RANGE, gte: firstKey })) {
    for (const [key, value] of records) {
      const firstIndex = origin.index + entries.length + 1;
      if (logKeyIndex(key) !== firstIndex) throw damaged(gapBefore(firstIndex, key));
      runs.add(firstIndex, point);
      point = readRun(entries, { firstIndex, before: point, bytes: asBuffer(value) });
    }
  }
  assertSealed(seal, { ...point, index: origin.index + entries.length });
  if (base !== undefined) dropThrough(base, origin, entries);
  const compacted = await database.keys({ ...LOG_RANGE, lt: firstKey });
  return { entries, runs, compacted: compacted.map(logKeyIndex).filter(Number.isSafeInteger) };
}

function assertSealed(seal: Seal, end: LogPlace): void {
  if (end.index !== seal.lastIndex) {
    throw damaged(`the log ends at entry ${end.index}, expected ${seal.lastIndex}`);
  }
  if (end.chain !== seal.chain) throw damaged(`the log checksum at entry ${end.index} is wrong`);
  if (end.term !== seal.lastTerm) {
    throw damaged(`the last entry has term ${end.term}, expected ${seal.lastTerm}`);
  }
}

/** Removes the compacted entries that the first LevelDB record still contains. */
function dropThrough(base: LogPosition, origin: LogPlace, entries: Entry[]): void {
  const gone = entries.splice(0, base.index - origin.index);
  const term = gone.at(-1)?.term ?? origin.term;
  if (term !== base.term) {
    throw damaged(`entry ${base.index} has term ${term}, expected ${base.term}`);
  }
}

/** Appends one LevelDB record's entries to `entries`. Returns the last one's checksum and term. */
function readRun(entries: Entry[], run: Run): LogPoint {
  let { chain, term }: LogPoint = run.before;
  let next = run.firstIndex;
  let endsAt = 0;
  for (const record of recordsOf(run)) {
    const { entry } = record;
    if (entry.term < term) {
      throw damaged(
        `entry ${entry.index} has term ${entry.term}, below the previous entry's ${term}`,
      );
    }
    entries.push(entry);
    term = entry.term;
    chain = record.chain;
    next = entry.index + 1;
    endsAt = record.endsAt;
  }
  if (endsAt !== run.bytes.length || endsAt === 0) {
    throw damaged(`entry ${next} is damaged`);
  }
  return { chain, term };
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
