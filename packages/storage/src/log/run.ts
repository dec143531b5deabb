import type { Entry } from '@raftd/raft';
import type { EntryRecord } from './entry-record.js';
import { entryRecordBytes, readEntryRecord, writeEntryRecord } from './entry-record.js';

/** The size limit of one LevelDB record of entries. It bounds how much a truncation rewrites. */
const RUN_BYTES = 256 * 1024;
/** Writes up to this size reuse one buffer. Larger ones allocate their own. */
const SCRATCH_BYTES = 1024 * 1024;

/**
 * An entry's term, and the running checksum of the log up to that entry (`chain`). An empty log has
 * the initial checksum and term 0.
 */
export interface TermAndChain {
  readonly chain: number;
  readonly term: number;
}

/** An entry's index and term, and the running checksum of the log up to that entry. */
export interface ChainedPosition extends TermAndChain {
  readonly index: number;
}

/** Consecutive entries of one batch, stored as one LevelDB record keyed by the first index. */
export interface Run {
  readonly firstIndex: number;
  /** The term and running checksum of the entry just before `firstIndex`. */
  readonly before: TermAndChain;
  readonly bytes: Buffer;
}

export interface EncodedEntries {
  readonly runs: readonly Run[];
  /** The running checksum of the log up to the last entry. */
  readonly chain: number;
}

/**
 * Groups entries into LevelDB records. `encode` reuses one buffer, so its result is valid only
 * until the next call.
 */
export class RunEncoder {
  readonly #scratch: Buffer = Buffer.allocUnsafeSlow(SCRATCH_BYTES);

  encode(entries: readonly Entry[], before: TermAndChain): EncodedEntries {
    const buffer = this.#bufferFor(entries);
    const runs: Run[] = [];
    const lastIndex = entries.at(-1)?.index;
    let start = { firstIndex: entries[0]?.index ?? 0, before };
    let startsAt = 0;
    let chain = before.chain;
    let at = 0;
    for (const entry of entries) {
      chain = writeEntryRecord(buffer, at, entry, chain);
      at += entryRecordBytes(entry);
      if (at - startsAt < RUN_BYTES && entry.index !== lastIndex) continue;
      const bytes = buffer.subarray(startsAt, at);
      runs.push({ firstIndex: start.firstIndex, before: start.before, bytes });
      start = { firstIndex: entry.index + 1, before: { chain, term: entry.term } };
      startsAt = at;
    }
    return { runs, chain };
  }

  #bufferFor(entries: readonly Entry[]): Buffer {
    let bytes = 0;
    for (const entry of entries) bytes += entryRecordBytes(entry);
    return bytes <= SCRATCH_BYTES ? this.#scratch : Buffer.allocUnsafeSlow(bytes);
  }
}

/**
 * Yields the entries of one LevelDB record, stopping before the first invalid one. The caller must
 * check that the whole record was read.
 */
export function* recordsOf(run: Run): Generator<EntryRecord, void, undefined> {
  let index = run.firstIndex;
  let previous = run.before.chain;
  let at = 0;
  while (at < run.bytes.length) {
    const record = readEntryRecord(run.bytes, at, index, previous);
    if (record === undefined) return;
    yield record;
    index += 1;
    previous = record.chain;
    at = record.endsAt;
  }
}
