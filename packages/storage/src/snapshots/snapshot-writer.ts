import { rm } from 'node:fs/promises';
import type { LogPosition } from '@raftd/raft';
import { assert } from '../assert.js';
import { diskError } from '../disk-error.js';
import type { StorageError } from '../storage-error.js';
import type { SerialQueue } from './serial-queue.js';
import type { SnapshotFile } from './snapshot-file.js';
import type { SnapshotWriter } from './snapshot-store.js';
import { PART_BYTES_MAX } from './snapshot-store.js';
import type { UnfinishedFile } from './unfinished-file.js';

type Done = (error: StorageError | undefined) => void;

export interface WriterTarget {
  readonly position: LogPosition;
  /** The path of the file while it is unfinished. */
  readonly path: string;
  /** Orders the file operations of this writer after those of the writer that it replaces. */
  readonly queue: SerialQueue;
  /** Renames the synced and closed file to its final name. */
  readonly publish: (file: SnapshotFile) => Promise<void>;
}

/** Implements `SnapshotWriter` with a file that gets its final name only when it is complete. */
export class SnapshotFileWriter implements SnapshotWriter {
  readonly #target: WriterTarget;
  /** The file, while it is open. */
  #file: UnfinishedFile | undefined = undefined;
  #parts = 0;
  #checksum = 0;
  #isBusy = false;
  /**
   * Whether the writer has been closed by `finish`, `abort` or `leave`, and accepts no more calls.
   */
  #isOver = false;
  #failure: StorageError | undefined = undefined;

  constructor(target: WriterTarget) {
    this.#target = target;
  }

  get parts(): number {
    return this.#parts;
  }

  get checksum(): number {
    return this.#checksum;
  }

  /** Opens the file. Call this first. There is no need to await it: later calls are queued. */
  open(begin: () => Promise<UnfinishedFile>): Promise<StorageError | undefined> {
    return this.#attempt(async () => {
      this.#file = await begin();
    });
  }

  write(part: Uint8Array, done: Done): void {
    this.writeAll([part], done);
  }

  writeAll(parts: readonly Uint8Array[], done: Done): void {
    for (const { length } of parts) {
      assert(length <= PART_BYTES_MAX, `snapshot part of ${length} bytes is too large`);
    }
    this.#call(done, (file) => file.append(parts));
  }

  finish(done: Done): void {
    this.#call(done, async (file) => {
      const { parts, bytes, checksum } = file;
      await file.sync();
      await this.#close();
      const { index, term } = this.#target.position;
      await this.#target.publish({ index, term, parts, bytes, checksum });
      this.#isOver = true;
    });
  }

  abort(): void {
    if (this.#isOver) return;
    this.#isOver = true;
    void this.#target.queue.take(() => this.#drop());
  }

  /** Closes the writer and keeps the file, so that another writer can resume it. */
  leave(): Promise<void> {
    this.#isOver = true;
    return this.#target.queue.take(() => this.#close());
  }

  /** Runs one operation on the open file. Only one may be in progress. */
  #call(done: Done, operation: (file: UnfinishedFile) => Promise<void>): void {
    assert(!this.#isOver, 'snapshot writer is closed');
    assert(!this.#isBusy, 'snapshot writer already has a call in flight');
    this.#isBusy = true;
    const attempt = this.#attempt(async () => {
      assert(this.#file !== undefined, 'snapshot writer is not open');
      await operation(this.#file);
    });
    void attempt.then((error) => {
      this.#isBusy = false;
      done(error);
    });
  }

  /**
   * Queues a file operation. After the first error, the file is deleted and every call fails,
   * because a failed sync leaves its contents on disk unknown, even if reads succeed.
   */
  #attempt(operation: () => Promise<void>): Promise<StorageError | undefined> {
    return this.#target.queue.take(async () => {
      if (this.#failure !== undefined) return this.#failure;
      try {
        await operation();
        this.#parts = this.#file?.parts ?? this.#parts;
        this.#checksum = this.#file?.checksum ?? this.#checksum;
      } catch (cause) {
        this.#failure = diskError(cause, `writing snapshot ${this.#target.path}`);
        await this.#drop();
      }
      return this.#failure;
    });
  }

  /** Closes and deletes the unfinished file. */
  async #drop(): Promise<void> {
    await this.#close();
    // Ignore errors: the next start deletes leftover files.
    await rm(this.#target.path, { force: true }).catch(() => undefined);
  }

  async #close(): Promise<void> {
    const file = this.#file;
    this.#file = undefined;
    await file?.close().catch(() => undefined);
  }
}
