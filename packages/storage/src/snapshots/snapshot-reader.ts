import { type FileHandle, open } from 'node:fs/promises';
import { assert } from '../assert.js';
import { diskError } from '../disk-error.js';
import { damaged, StorageError } from '../storage-error.js';
import { FileWindow } from './file-window.js';
import { SerialQueue } from './serial-queue.js';
import type { PartHeader, SnapshotFile } from './snapshot-file.js';
import {
  PARTS_AT,
  readFormat,
  readPart,
  readPartHeader,
  SNAPSHOT_FORMAT,
} from './snapshot-file.js';
import type { SnapshotReader } from './snapshot-store.js';

/** Reads a finished snapshot and verifies each part before returning it. */
export class SnapshotFileReader implements SnapshotReader {
  readonly #path: string;
  readonly #file: SnapshotFile;
  readonly #handle: FileHandle;
  readonly #window: FileWindow;
  readonly #queue: SerialQueue = new SerialQueue();
  readonly #onClose: (reader: SnapshotFileReader) => void;
  /**
   * The position in the file: the number (`#part`) and offset (`#at`) of a snapshot part, and the
   * checksum of the part before it. After `skipTo`, it stays behind `#wanted` until the next read.
   */
  #part = 0;
  #at: number = PARTS_AT;
  #checksum = 0;
  /** The number of the part that the next read returns. */
  #wanted = 0;
  #isBusy = false;
  #isClosed = false;

  private constructor(
    path: string,
    file: SnapshotFile,
    handle: FileHandle,
    window: FileWindow,
    onClose: (reader: SnapshotFileReader) => void,
  ) {
    this.#path = path;
    this.#file = file;
    this.#handle = handle;
    this.#window = window;
    this.#onClose = onClose;
  }

  /**
   * Opens a snapshot file and checks its length and header. Each chunk of data is verified later,
   * when it is read.
   */
  static async open(
    path: string,
    file: SnapshotFile,
    onClose: (reader: SnapshotFileReader) => void = () => undefined,
  ): Promise<SnapshotFileReader> {
    const handle = await open(path, 'r');
    try {
      const { size } = await handle.stat();
      if (size !== file.bytes) {
        throw damaged(`snapshot ${path} has ${size} bytes, expected ${file.bytes}`);
      }
      const window = new FileWindow(handle);
      checkFormat(path, await readFormat(window));
      return new SnapshotFileReader(path, file, handle, window, onClose);
    } catch (cause) {
      await handle.close();
      throw cause;
    }
  }

  get parts(): number {
    return this.#file.parts;
  }

  get checksum(): number {
    return this.#file.checksum;
  }

  skipTo(part: number): void {
    assert(!this.#isBusy, 'snapshot reader already has a call in flight');
    assert(part >= this.#wanted, `cannot seek back to part ${part}`);
    this.#wanted = part;
  }

  next(done: (error: StorageError | undefined, part: Uint8Array | undefined) => void): void {
    assert(!this.#isClosed, 'snapshot reader is closed');
    assert(!this.#isBusy, 'snapshot reader already has a call in flight');
    this.#isBusy = true;
    const finish = (error: StorageError | undefined, part: Uint8Array | undefined): void => {
      this.#isBusy = false;
      done(error, part);
    };
    this.#queue
      .take(() => this.#read())
      .then(
        (part) => finish(undefined, part),
        (cause: unknown) => finish(diskError(cause, `reading snapshot ${this.#path}`), undefined),
      );
  }

  close(): void {
    if (this.#isClosed) return;
    void this.release();
  }

  /** Closes the file after any pending read. */
  release(): Promise<void> {
    this.#isClosed = true;
    this.#onClose(this);
    return this.#queue.take(() => this.#handle.close().catch(() => undefined));
  }

  async #read(): Promise<Uint8Array | undefined> {
    while (this.#part < this.#file.parts) {
      const header = await this.#readHeader();
      const isWanted = this.#part === this.#wanted;
      const part = isWanted ? await readPart(this.#window, header, this.#checksum) : undefined;
      if (isWanted && part === undefined) throw this.#damagedPart();
      this.#part += 1;
      this.#at = header.endsAt;
      this.#checksum = header.checksum;
      if (part === undefined) continue;
      this.#wanted += 1;
      return part;
    }
    return undefined;
  }

  async #readHeader(): Promise<PartHeader> {
    const { parts, bytes, checksum } = this.#file;
    const header = await readPartHeader(this.#window, this.#at, bytes);
    if (header === undefined) throw this.#damagedPart();
    if (this.#part < parts - 1) return header;
    if (header.checksum !== checksum || header.endsAt !== bytes) throw this.#damagedPart();
    return header;
  }

  #damagedPart(): StorageError {
    const problem = `part ${this.#part} of snapshot ${this.#path} is damaged`;
    // Unlike other DATA_DAMAGED errors, this one does not advise --rejoin, because a running node
    // can replace the damaged snapshot with a new one.
    return new StorageError('DATA_DAMAGED', problem);
  }
}

/**
 * Reports an unknown snapshot format as corruption. A newer raftd release cannot have written the
 * file, because this node would then have rejected the data directory's format version earlier.
 */
function checkFormat(path: string, format: number | undefined): void {
  if (format !== SNAPSHOT_FORMAT) throw damaged(`${path} has an invalid snapshot header`);
}
