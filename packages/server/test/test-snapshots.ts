import { crc32 } from 'node:zlib';
import type { LogPosition, Snapshot } from '@raftd/raft';
import type { SnapshotReader, SnapshotStore, SnapshotWriter } from '../src/index.js';

/** Completes a disk operation later, by calling `apply` and then `done`. */
export type Later = (done: (error: Error | undefined) => void, apply: () => void) => void;

interface File extends LogPosition {
  readonly parts: Uint8Array[];
  checksum: number;
  /** Makes reads fail. */
  isDamaged?: boolean;
}

/** The snapshot files of a `TestDisk`, with the same preconditions as the real store. */
export class TestSnapshots implements SnapshotStore {
  /** Makes writes fail. */
  failing = false;
  finished: File[] = [];
  /** The partial download. */
  received: File | undefined;
  /** Files with an open reader. */
  readonly openFiles = new Set<File>();
  readonly #later: Later;

  constructor(later: Later) {
    this.#later = later;
  }

  create({ index, term }: Snapshot): SnapshotWriter {
    return new Writer({ index, term, parts: [], checksum: 0 }, this, this.#later);
  }

  resume(
    { index, term }: Snapshot,
    done: (error: Error | undefined, writer: SnapshotWriter | undefined) => void,
  ): void {
    const { received } = this;
    const isSame = received?.index === index && received.term === term;
    const file = isSame ? received : { index, term, parts: [], checksum: 0 };
    this.received = file;
    const writer = new Writer(file, this, this.#later);
    this.#later(
      () => done(undefined, writer),
      () => undefined,
    );
  }

  open(
    position: LogPosition,
    done: (error: Error | undefined, reader: SnapshotReader | undefined) => void,
  ): void {
    const file = this.#find(position);
    const reader = file && new Reader(file, this, this.#later);
    this.#later(
      () => done(undefined, reader),
      () => undefined,
    );
  }

  /** Deletes the snapshots that are older than the one at `position`. */
  keepFrom(position: LogPosition): void {
    if (this.#find(position) === undefined) {
      throw new Error(`the log begins with snapshot ${position.index}, which is not finished`);
    }
    this.finished = this.finished.filter((file) => file.index >= position.index);
  }

  crash(): void {
    this.openFiles.clear();
  }

  #find({ index, term }: LogPosition): File | undefined {
    return this.finished.find((file) => file.index === index && file.term === term);
  }
}

/** Throws if a call starts while another is in flight, or after `isOver` is set. */
class Turn {
  #isBusy = false;
  isOver = false;

  take(later: Later, done: (error: Error | undefined) => void, land: () => void): void {
    if (this.#isBusy) throw new Error('a second call in flight');
    if (this.isOver) throw new Error('a call after the end');
    this.#isBusy = true;
    later((error) => {
      this.#isBusy = false;
      done(error);
    }, land);
  }
}

class Writer implements SnapshotWriter {
  readonly #file: File;
  readonly #store: TestSnapshots;
  readonly #later: Later;
  readonly #turn = new Turn();

  constructor(file: File, store: TestSnapshots, later: Later) {
    this.#file = file;
    this.#store = store;
    this.#later = later;
  }

  get parts(): number {
    return this.#file.parts.length;
  }

  get checksum(): number {
    return this.#file.checksum;
  }

  write(part: Uint8Array, done: (error: Error | undefined) => void): void {
    this.writeAll([part], done);
  }

  writeAll(parts: readonly Uint8Array[], done: (error: Error | undefined) => void): void {
    const { failing } = this.#store;
    if (failing) this.#drop();
    const tell = (error: Error | undefined): void => {
      done(failing ? new Error('no space left') : error);
    };
    this.#turn.take(this.#later, tell, () => {
      for (const part of failing ? [] : parts) {
        this.#file.parts.push(part);
        this.#file.checksum = crc32(part, this.#file.checksum);
      }
    });
  }

  finish(done: (error: Error | undefined) => void): void {
    this.#turn.take(this.#later, done, () => {
      this.#turn.isOver = true;
      this.#store.finished.push(this.#file);
    });
  }

  abort(): void {
    this.#turn.isOver = true;
    this.#drop();
  }

  #drop(): void {
    if (this.#store.received === this.#file) this.#store.received = undefined;
  }
}

class Reader implements SnapshotReader {
  readonly #file: File;
  readonly #store: TestSnapshots;
  readonly #later: Later;
  readonly #turn = new Turn();
  #next = 0;

  constructor(file: File, store: TestSnapshots, later: Later) {
    this.#file = file;
    this.#store = store;
    this.#later = later;
    store.openFiles.add(file);
  }

  get parts(): number {
    return this.#file.parts.length;
  }

  get checksum(): number {
    return this.#file.checksum;
  }

  skipTo(part: number): void {
    this.#next = part;
  }

  next(done: (error: Error | undefined, part: Uint8Array | undefined) => void): void {
    const damage = this.#file.isDamaged === true ? new Error('damaged') : undefined;
    const part = damage === undefined ? this.#file.parts[this.#next] : undefined;
    this.#next += 1;
    this.#turn.take(
      this.#later,
      (error) => done(error ?? damage, part),
      () => undefined,
    );
  }

  close(): void {
    this.#turn.isOver = true;
    this.#store.openFiles.delete(this.#file);
  }
}
