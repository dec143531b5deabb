import { readdirSync } from 'node:fs';
import { rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { LogPosition, Snapshot } from '@raftd/raft';
import { assert } from '../assert.js';
import { makeDirectory } from '../directory/directory.js';
import { diskError } from '../disk-error.js';
import { syncDirectoryInBackground } from '../platform.js';
import type { StorageError } from '../storage-error.js';
import { SerialQueue } from './serial-queue.js';
import type { SnapshotFile } from './snapshot-file.js';
import { snapshotFileName } from './snapshot-file.js';
import { SnapshotFileReader } from './snapshot-reader.js';
import type { SnapshotReader, SnapshotStore, SnapshotWriter } from './snapshot-store.js';
import { SnapshotFileWriter } from './snapshot-writer.js';
import { UnfinishedFile } from './unfinished-file.js';

/** Unfinished snapshot files are named `making` (local) or `receiving-INDEX-TERM` (downloaded). */
const OWN = 'making';
const RECEIVED = 'receiving';

/** Manages `snapshots/`: finished files, plus at most one being created and one being received. */
export class SnapshotDirectory implements SnapshotStore {
  readonly #path: string;
  /** Finished files by name, newest last: the current snapshot and any that may replace it. */
  readonly #files: Map<string, SnapshotFile> = new Map();
  readonly #readers: Set<SnapshotFileReader> = new Set();
  /** Serializes opens and deletions, so that a requested file is opened before it is deleted. */
  readonly #queue: SerialQueue = new SerialQueue();
  readonly #ownQueue: SerialQueue = new SerialQueue();
  readonly #receivedQueue: SerialQueue = new SerialQueue();
  /** The writer of the latest snapshot of the local state. */
  #ownWriter: SnapshotFileWriter | undefined = undefined;
  /** The writer of the latest download. */
  #receivedWriter: SnapshotFileWriter | undefined = undefined;

  private constructor(path: string) {
    this.#path = path;
  }

  /**
   * Checks the length and header of the `current` snapshot. Deletes all other files except the
   * newest partial download.
   */
  static async open(path: string, current: SnapshotFile | undefined): Promise<SnapshotDirectory> {
    const directory = new SnapshotDirectory(path);
    const kept: string[] = [];
    if (current !== undefined) {
      const name = snapshotFileName(current);
      await checkFile(join(path, name), current);
      directory.#files.set(name, current);
      kept.push(name);
    }
    makeDirectory(path);
    const names = readdirSync(path);
    const received = latestReceived(names, current?.index ?? 0);
    if (received !== undefined) kept.push(received);
    for (const name of names) if (!kept.includes(name)) await directory.#remove(name);
    return directory;
  }

  create(snapshot: Snapshot): SnapshotWriter {
    this.#ownWriter?.abort();
    const path = join(this.#path, OWN);
    const writer = this.#writer(snapshot, path, this.#ownQueue);
    void writer.open(async () => {
      // A clean-up job may have deleted the folder while it was empty.
      makeDirectory(this.#path);
      return UnfinishedFile.begin(path);
    });
    this.#ownWriter = writer;
    return writer;
  }

  resume(
    snapshot: Snapshot,
    done: (error: StorageError | undefined, writer: SnapshotWriter | undefined) => void,
  ): void {
    void this.#receivedWriter?.leave();
    const name = `${RECEIVED}-${snapshot.index}-${snapshot.term}`;
    const path = join(this.#path, name);
    const writer = this.#writer(snapshot, path, this.#receivedQueue);
    this.#receivedWriter = writer;
    const opened = writer.open(async () => {
      makeDirectory(this.#path);
      await this.#removeDownloadsExcept(name);
      return UnfinishedFile.resume(path);
    });
    void opened.then((error) => done(error, error === undefined ? writer : undefined));
  }

  open(
    position: LogPosition,
    done: (error: StorageError | undefined, reader: SnapshotReader | undefined) => void,
  ): void {
    const file = this.#find(position);
    if (file === undefined) {
      queueMicrotask(() => done(undefined, undefined));
      return;
    }
    const path = join(this.#path, snapshotFileName(file));
    const opened = this.#queue.take(async () => {
      const reader = await SnapshotFileReader.open(path, file, () => this.#readers.delete(reader));
      this.#readers.add(reader);
      return reader;
    });
    opened.then(
      (reader) => done(undefined, reader),
      (cause: unknown) => done(diskError(cause, `opening snapshot ${path}`), undefined),
    );
  }

  /** Returns the finished file at `position`, which must exist. */
  finished(position: LogPosition): SnapshotFile {
    const file = this.#find(position);
    assert(
      file !== undefined,
      `no finished snapshot at index ${position.index}, term ${position.term}`,
    );
    return file;
  }

  /** Deletes older snapshots once the log durably refers to `file`. */
  keep(file: SnapshotFile): void {
    const kept = snapshotFileName(file);
    for (const [name, { index }] of this.#files) {
      if (name === kept || index > file.index) continue;
      this.#files.delete(name);
      void this.#queue.take(() => this.#remove(name));
    }
  }

  /** Closes all files after pending operations finish. */
  async close(): Promise<void> {
    await this.#queue.take(async () => undefined);
    const readers = [...this.#readers].map((reader) => reader.release());
    await Promise.all([...readers, this.#ownWriter?.leave(), this.#receivedWriter?.leave()]);
  }

  #find({ index, term }: LogPosition): SnapshotFile | undefined {
    return [...this.#files.values()].findLast((file) => file.index === index && file.term === term);
  }

  #writer({ index, term }: Snapshot, path: string, queue: SerialQueue): SnapshotFileWriter {
    const publish = async (file: SnapshotFile): Promise<void> => {
      const name = snapshotFileName(file);
      await rename(path, join(this.#path, name));
      await syncDirectoryInBackground(this.#path);
      this.#files.delete(name);
      this.#files.set(name, file);
    };
    return new SnapshotFileWriter({ position: { index, term }, path, queue, publish });
  }

  async #removeDownloadsExcept(kept: string): Promise<void> {
    for (const name of readdirSync(this.#path)) {
      if (name.startsWith(RECEIVED) && name !== kept) await this.#remove(name);
    }
  }

  /** Deletes a file. Ignores errors, because leftover files are deleted at the next startup. */
  async #remove(name: string): Promise<void> {
    await rm(join(this.#path, name), { recursive: true, force: true }).catch(() => undefined);
  }
}

async function checkFile(path: string, file: SnapshotFile): Promise<void> {
  try {
    await (await SnapshotFileReader.open(path, file)).release();
  } catch (cause) {
    throw diskError(cause, `opening the current snapshot ${path}`);
  }
}

/** The partial download with the highest index above `index`, if any. */
function latestReceived(names: readonly string[], index: number): string | undefined {
  let latest: string | undefined;
  let reached = index;
  for (const name of names) {
    const [kind, end] = name.split('-');
    if (kind !== RECEIVED || Number(end) <= reached) continue;
    latest = name;
    reached = Number(end);
  }
  return latest;
}
