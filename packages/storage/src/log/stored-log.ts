import type { LogStart, LogWrite } from '@raftd/raft';
import { diskError } from '../disk-error.js';
import type { Database, Operation } from '../leveldb/database.js';
import { logKey, START_KEY } from './keys.js';
import { recordChecksum } from './meta.js';
import type { RunIndex } from './run-index.js';
import type { ChainedPosition } from './run.js';
import { RunEncoder } from './run.js';
import type { Seal } from './seal.js';
import type { StartRecord } from './start-record.js';
import { encodeStart } from './start-record.js';
import { assertContinues, assertTermContinues } from './write-check.js';

/** The LevelDB batch for one `LogWrite`, and the store summary (`seal`) after it. */
export interface LogChange {
  readonly operations: Operation[];
  readonly seal: Seal;
  /**
   * The LevelDB records that can be deleted, because this write compacted their last entry. Each is
   * identified by the index of its first entry.
   */
  readonly compacted: readonly number[];
}

/** Translates a `LogWrite` into database operations: truncate, compact, then append. */
export class StoredLog {
  readonly #database: Database;
  readonly #runs: RunIndex;
  readonly #encoder: RunEncoder = new RunEncoder();
  #start: LogStart | undefined;

  constructor(database: Database, runs: RunIndex, start: LogStart | undefined) {
    this.#database = database;
    this.#runs = runs;
    this.#start = start;
  }

  /**
   * Returns the database operations for `write`, which are valid until the next call. If `write`
   * moves the start of the log, `record` holds `write.start` and the details of the snapshot file.
   * Throws a `StorageError` if a truncation must rewrite stored entries and cannot read them.
   */
  change(write: LogWrite, seal: Seal, record: StartRecord | undefined): LogChange {
    const { hardState, lastIndex } = seal;
    assertContinues({ hardState, start: this.#start, lastIndex }, write);
    const operations: Operation[] = [];
    const kept = this.#truncate(write.truncateFrom, seal, operations);
    const begun = this.#begin(record, kept, seal, operations);
    assertTermContinues(begun.end.term, write);
    const encoded = this.#encoder.encode(write.entries, begun.end);
    for (const run of encoded.runs) {
      operations.push({ type: 'put', key: logKey(run.firstIndex), value: run.bytes });
      this.#runs.add(run.firstIndex, run.before);
    }
    return {
      operations,
      compacted: begun.compacted,
      seal: {
        sequence: seal.sequence + 1,
        origin: begun.origin,
        start: begun.start,
        hardState: write.hardState ?? hardState,
        lastIndex: write.lastIndex,
        lastTerm: write.lastTerm,
        chain: encoded.chain,
        identity: seal.identity,
      },
    };
  }

  /** Adds operations that delete the entries from `from` on, if any. Returns the new log end. */
  #truncate(from: number | undefined, seal: Seal, operations: Operation[]): ChainedPosition {
    const { lastIndex, lastTerm, chain } = seal;
    if (from === undefined || from > lastIndex) return { index: lastIndex, term: lastTerm, chain };
    try {
      return { index: from - 1, ...this.#runs.truncate(from, this.#database, operations) };
    } catch (cause) {
      throw diskError(cause, 'truncating the log');
    }
  }

  /**
   * If `record` is given, compacts the log up to entry `record.start.base`, and adds the operation
   * that stores `record`. `kept` is the last entry that remains after truncation. New entries are
   * appended after the returned `end`.
   */
  #begin(
    record: StartRecord | undefined,
    kept: ChainedPosition,
    seal: Seal,
    operations: Operation[],
  ): Pick<Seal, 'origin' | 'start'> &
    Pick<LogChange, 'compacted'> & { readonly end: ChainedPosition } {
    if (record === undefined) {
      return { origin: seal.origin, start: seal.start, end: kept, compacted: [] };
    }
    const { base } = record.start;
    this.#start = record.start;
    const value = encodeStart(record);
    operations.push({ type: 'put', key: START_KEY, value });
    const start = recordChecksum(value);
    const { origin, compacted } = this.#runs.begin(base.index, kept);
    if (base.index <= kept.index) return { origin, start, end: kept, compacted };
    // The snapshot replaces the whole log, so the log's running checksum restarts. Its new seed is
    // the checksum of the snapshot's metadata record.
    const restarted: ChainedPosition = { ...base, chain: start };
    return { origin: restarted, start, end: restarted, compacted };
  }
}
