import { crc32 } from 'node:zlib';
import type { LogPosition, Snapshot } from '@raftd/raft';
import { assert } from '../assert.js';
import type { StorageError } from '../storage-error.js';
import type { SnapshotReader, SnapshotStore, SnapshotWriter } from './snapshot-store.js';

type Done = (error: StorageError | undefined) => void;

interface MemoryFile extends LogPosition {
  readonly parts: Uint8Array[];
  checksum: number;
}

/** The in-memory `SnapshotStore` of a `MemoryStore`. */
export class MemorySnapshots implements SnapshotStore {
  #finished: MemoryFile[] = [];
  #ownWriter: MemoryWriter | undefined = undefined;
  #receivedWriter: MemoryWriter | undefined = undefined;

  /** Simulates a restart: keeps the current snapshot of `earlier` and any partial download. */
  constructor(earlier?: MemorySnapshots, current?: LogPosition) {
    if (earlier === undefined) return;
    const file = current && earlier.#find(current);
    if (file !== undefined) this.#finished = [file];
    const left = earlier.#receivedWriter?.leave();
    this.#receivedWriter = left && this.#writer(left);
  }

  create({ index, term }: Snapshot): SnapshotWriter {
    this.#ownWriter?.abort();
    this.#ownWriter = this.#writer({ index, term, parts: [], checksum: 0 });
    return this.#ownWriter;
  }

  resume(
    { index, term }: Snapshot,
    done: (error: StorageError | undefined, writer: SnapshotWriter | undefined) => void,
  ): void {
    const left = this.#receivedWriter?.leave();
    const isSame = left?.index === index && left.term === term;
    const writer = this.#writer(isSame ? left : { index, term, parts: [], checksum: 0 });
    this.#receivedWriter = writer;
    setImmediate(() => done(undefined, writer));
  }

  open(
    position: LogPosition,
    done: (error: StorageError | undefined, reader: SnapshotReader | undefined) => void,
  ): void {
    const file = this.#find(position);
    setImmediate(() => done(undefined, file && new MemoryReader(file)));
  }

  assertFinished(position: LogPosition): void {
    const isThere = this.#find(position) !== undefined;
    assert(isThere, `no finished snapshot at index ${position.index}, term ${position.term}`);
  }

  /** Deletes snapshots older than `index`. */
  keepFrom(index: number): void {
    this.#finished = this.#finished.filter((file) => file.index >= index);
  }

  #find({ index, term }: LogPosition): MemoryFile | undefined {
    return this.#finished.findLast((file) => file.index === index && file.term === term);
  }

  #writer(file: MemoryFile): MemoryWriter {
    return new MemoryWriter(file, () => this.#finished.push(file));
  }
}

class MemoryWriter implements SnapshotWriter {
  readonly #file: MemoryFile;
  readonly #publish: () => void;
  #isBusy = false;
  #isOver = false;

  constructor(file: MemoryFile, publish: () => void) {
    this.#file = file;
    this.#publish = publish;
  }

  get parts(): number {
    return this.#file.parts.length;
  }

  get checksum(): number {
    return this.#file.checksum;
  }

  write(part: Uint8Array, done: Done): void {
    this.writeAll([part], done);
  }

  writeAll(parts: readonly Uint8Array[], done: Done): void {
    this.#call(done, () => {
      for (const part of parts) {
        this.#file.parts.push(part.slice());
        this.#file.checksum = crc32(part, this.#file.checksum);
      }
    });
  }

  finish(done: Done): void {
    this.#call(done, () => {
      this.#isOver = true;
      this.#publish();
    });
  }

  abort(): void {
    this.#isOver = true;
  }

  /** Closes the writer and returns its unfinished file, so that another writer can resume it. */
  leave(): MemoryFile | undefined {
    if (this.#isOver) return undefined;
    this.#isOver = true;
    return this.#file;
  }

  #call(done: Done, apply: () => void): void {
    assert(!this.#isOver, 'snapshot writer is closed');
    assert(!this.#isBusy, 'snapshot writer already has a call in flight');
    this.#isBusy = true;
    setImmediate(() => {
      apply();
      this.#isBusy = false;
      done(undefined);
    });
  }
}

class MemoryReader implements SnapshotReader {
  readonly #file: MemoryFile;
  #next = 0;
  #isBusy = false;
  #isClosed = false;

  constructor(file: MemoryFile) {
    this.#file = file;
  }

  get parts(): number {
    return this.#file.parts.length;
  }

  get checksum(): number {
    return this.#file.checksum;
  }

  skipTo(part: number): void {
    assert(!this.#isBusy, 'snapshot reader already has a call in flight');
    assert(part >= this.#next, `cannot seek back to part ${part}`);
    this.#next = part;
  }

  next(done: (error: StorageError | undefined, part: Uint8Array | undefined) => void): void {
    assert(!this.#isClosed, 'snapshot reader is closed');
    assert(!this.#isBusy, 'snapshot reader already has a call in flight');
    this.#isBusy = true;
    const part = this.#file.parts[this.#next];
    if (part !== undefined) this.#next += 1;
    setImmediate(() => {
      this.#isBusy = false;
      done(undefined, part);
    });
  }

  close(): void {
    this.#isClosed = true;
  }
}
