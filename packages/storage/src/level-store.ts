import type { ClusterIdentity, Entry, HardState, LogLoad, LogStart, LogWrite } from '@raftd/raft';
import { assert } from './assert.js';
import type { Space } from './directory/space.js';
import { diskError } from './disk-error.js';
import type { HistoryDirectory } from './history/history-directory.js';
import type { Database, Operation } from './leveldb/database.js';
import { IDENTITY_KEY, SEAL_KEY } from './log/keys.js';
import type { MarkFile } from './log/mark.js';
import { encodeDocument, recordChecksum } from './log/meta.js';
import { Purge } from './log/purge.js';
import type { RunIndex } from './log/run-index.js';
import { readEntries } from './log/scan.js';
import type { Seal } from './log/seal.js';
import { encodeSeal } from './log/seal.js';
import type { LogChange } from './log/stored-log.js';
import { StoredLog } from './log/stored-log.js';
import type { SnapshotDirectory } from './snapshots/snapshot-directory.js';
import type { SnapshotStore } from './snapshots/snapshot-store.js';
import { StorageError } from './storage-error.js';
import type { LogStore } from './store.js';

type Done = (error: StorageError | undefined) => void;

/** The components of a store, already validated by `openLevelStorage`. */
export interface LevelStoreParts {
  readonly database: Database;
  readonly mark: Pick<MarkFile, 'write' | 'sync' | 'close'>;
  readonly snapshots: SnapshotStore & Pick<SnapshotDirectory, 'finished' | 'keep' | 'close'>;
  readonly space: Pick<Space, 'freeBytes' | 'close'>;
  readonly history?: HistoryDirectory;
  /** The first entry index of each LevelDB record of the log. */
  readonly runs: RunIndex;
  /**
   * The LevelDB records that hold only compacted entries and have not been deleted yet. Each is
   * identified by the index of its first entry.
   */
  readonly compacted: readonly number[];
  readonly start: LogStart | undefined;
  readonly seal: Seal;
}

/** The durable store of one node. */
export class LevelStore implements LogStore {
  readonly snapshots: SnapshotStore;
  readonly history: HistoryDirectory | undefined;
  readonly #parts: LevelStoreParts;
  readonly #log: StoredLog;
  readonly #purge: Purge;
  /** The summary of the store (hard state, last entry, checksums) as of the last write started. */
  #seal: Seal;
  #isWriting = false;
  #isClosed = false;
  /** Finishes closing the store after the write in flight, if `close` was called during it. */
  #whenIdle: (() => void) | undefined = undefined;
  /** The first write error. Every later write fails with it. */
  #failure: StorageError | undefined = undefined;

  constructor(parts: LevelStoreParts) {
    const { database, runs, start, compacted, seal } = parts;
    this.snapshots = parts.snapshots;
    this.history = parts.history;
    this.#parts = parts;
    this.#log = new StoredLog(database, runs, start);
    this.#purge = new Purge(database, compacted);
    this.#seal = seal;
    this.#purgeInBackground();
  }

  append(write: LogWrite, done: Done): void {
    if (!this.#begin(done)) return;
    const { snapshots } = this.#parts;
    const { start } = write;
    const record = start && { start, file: snapshots.finished(start.snapshot) };
    let change: LogChange;
    try {
      change = this.#log.change(write, this.#seal, record);
    } catch (cause) {
      if (!(cause instanceof StorageError)) throw cause;
      this.#fail(cause, 'writing the log', done);
      return;
    }
    this.#purge.add(change.compacted);
    this.#purge.addToBatch(change.operations);
    this.#write(change.operations, change.seal, (error) => {
      if (error === undefined && record !== undefined) snapshots.keep(record.file);
      done(error);
    });
  }

  read(load: LogLoad, done: (error: Error | undefined, entries: readonly Entry[]) => void): void {
    const { database, runs } = this.#parts;
    const read = async (): Promise<readonly Entry[]> =>
      readEntries(database, runs.chainedPositionBefore(load.after + 1), load);
    read().then(
      (entries) => done(undefined, entries),
      (cause: unknown) => done(diskError(cause, 'reading the log'), []),
    );
  }

  saveIdentity(identity: ClusterIdentity, done: Done): void {
    if (!this.#begin(done)) return;
    assert(this.#seal.identity === 0, 'cluster identity is already stored');
    const value = encodeDocument(identity);
    const sequence = this.#seal.sequence + 1;
    const seal: Seal = { ...this.#seal, sequence, identity: recordChecksum(value) };
    this.#write([{ type: 'put', key: IDENTITY_KEY, value }], seal, done);
  }

  freeBytes(done: (bytes: number | undefined) => void): void {
    this.#parts.space.freeBytes(() => this.#purge.compact(), done);
  }

  close(done: () => void): void {
    assert(!this.#isClosed, 'closed twice');
    this.#isClosed = true;
    if (this.#isWriting) this.#whenIdle = () => this.#release(done);
    else this.#release(done);
  }

  /** Whether a write may start. If the store has failed, also passes the error to `done`. */
  #begin(done: Done): boolean {
    assert(!this.#isClosed, 'cannot write after close');
    assert(!this.#isWriting, 'only one write in flight is allowed');
    const failure = this.#failure;
    if (failure !== undefined) {
      queueMicrotask(() => done(failure));
      return false;
    }
    return true;
  }

  /**
   * Writes and syncs a batch together with the new store summary (`Seal`). Then copies the summary
   * to the `MarkFile`, which is outside LevelDB, and calls `done`.
   */
  #write(operations: Operation[], seal: Seal, done: Done): void {
    this.#isWriting = true;
    const before = this.#seal;
    this.#seal = seal;
    const encodedSeal = encodeSeal(seal);
    operations.push({ type: 'put', key: SEAL_KEY, value: encodedSeal });
    this.#writeBatch(operations).then(
      () => this.#writeMark(encodedSeal, changesVote(before.hardState, seal.hardState), done),
      (cause: unknown) => this.#fail(cause, 'writing the log', done),
    );
  }

  /**
   * Writes and syncs a batch, after any background deletion of compacted entries has finished. If
   * that deletion failed, the write fails too.
   */
  #writeBatch(operations: Operation[]): Promise<void> {
    const { database } = this.#parts;
    const purged = this.#purge.pause();
    if (purged === undefined) return database.writeSynced(operations);
    return purged.then(() => {
      if (this.#failure !== undefined) throw this.#failure;
      return database.writeSynced(operations);
    });
  }

  #writeMark(encodedSeal: Buffer, isVote: boolean, done: Done): void {
    const { mark } = this.#parts;
    try {
      mark.write(encodedSeal);
    } catch (cause) {
      this.#fail(cause, 'recording the last log write in the file "mark"', done);
      return;
    }
    if (!isVote) {
      this.#finish(undefined, done);
      return;
    }
    mark.sync((cause) => {
      if (cause === null) this.#finish(undefined, done);
      else this.#fail(cause, 'syncing the file "mark", which records the last log write', done);
    });
  }

  #fail(cause: unknown, doing: string, done: Done): void {
    const failure = diskError(cause, doing);
    this.#failure = failure;
    queueMicrotask(() => this.#finish(failure, done));
  }

  #finish(error: StorageError | undefined, done: Done): void {
    this.#isWriting = false;
    const whenIdle = this.#whenIdle;
    this.#whenIdle = undefined;
    done(error);
    whenIdle?.();
    this.#purgeInBackground();
  }

  #purgeInBackground(): void {
    if (this.#isWriting || this.#isClosed || this.#failure !== undefined) return;
    this.#purge.run((cause) => {
      this.#failure = diskError(cause, 'deleting compacted log entries');
    });
  }

  /** Closes the store's files and its database. */
  #release(done: () => void): void {
    const { database, mark, snapshots, space } = this.#parts;
    const release = (): void => {
      mark.close();
      done();
    };
    // All acknowledged data is synced, so errors on close can be ignored.
    Promise.all([this.#purge.pause(), snapshots.close(), space.close(), this.history?.close()])
      .then(() => database.close())
      .then(release, release);
  }
}

/**
 * Whether the term or vote changed. Such a change must also be synced to the `MarkFile`, the copy
 * outside LevelDB, before messages that depend on it are sent.
 */
function changesVote(before: HardState, after: HardState): boolean {
  return before.term !== after.term || before.votedFor !== after.votedFor;
}
