import type { LogPosition, Snapshot } from '@raftd/raft';
import type { SnapshotReader, SnapshotStore, SnapshotWriter } from '@raftd/server';

/** Extends the checksum `before` with `bytes`. Like `crc32`, it detects any single changed byte. */
export function checksum(bytes: Uint8Array, before = 0): number {
  let hash = before ^ 0x811c9dc5;
  for (const byte of bytes) hash = Math.imul(hash ^ byte, 0x01000193);
  return hash >>> 0;
}

/** A snapshot on a simulated disk, stored as an ordered list of chunks (`parts`). */
interface SnapshotFile extends LogPosition {
  readonly parts: readonly Uint8Array[];
  /** The chained checksum of all parts. */
  readonly checksum: number;
  /** The part with a wrong checksum. In a truncated file, no part is valid. */
  readonly damagedPart: number | undefined;
}

function emptyFile({ index, term }: LogPosition): SnapshotFile {
  return { index, term, parts: [], checksum: 0, damagedPart: undefined };
}

function withPart(file: SnapshotFile, part: Uint8Array): SnapshotFile {
  return { ...file, parts: [...file.parts, part], checksum: checksum(part, file.checksum) };
}

/** A host's snapshot directory, which survives restarts. */
export class SnapshotDirectory {
  /** The complete snapshots. */
  #finished: readonly SnapshotFile[] = [];
  /** A partial download, which the next attempt resumes. */
  #received: SnapshotFile | undefined;

  find({ index, term }: LogPosition): SnapshotFile | undefined {
    return this.#finished.findLast((file) => file.index === index && file.term === term);
  }

  /** Gives the file its final name. */
  finish(file: SnapshotFile): void {
    const others = this.#finished.filter((one) => !isSame(one, file));
    this.#finished = [...others, file];
    if (this.#received !== undefined && isSame(this.#received, file)) this.#received = undefined;
  }

  /** Deletes snapshots older than `index`. */
  keepFrom(index: number): void {
    this.#finished = this.#finished.filter((file) => file.index >= index);
  }

  /** Replaces the partial download. Undefined deletes it. */
  receive(file: SnapshotFile | undefined): void {
    this.#received = file;
  }

  /** Returns the partial download if it belongs to the snapshot at `position`. */
  received(position: LogPosition): SnapshotFile | undefined {
    const file = this.#received;
    return file !== undefined && isSame(file, position) ? file : undefined;
  }

  /** Simulates a power failure, which keeps only the fraction `share` of a partial download. */
  powerFail(share: number): void {
    const file = this.#received;
    if (file === undefined) return;
    const parts = file.parts.slice(0, Math.round(share * file.parts.length));
    this.#received = parts.reduce(withPart, emptyFile(file));
  }

  /** At startup, keeps only the current snapshot and any newer partial download. */
  open(current: LogPosition | undefined): void {
    this.#finished = this.#finished.filter(
      (file) => current !== undefined && isSame(file, current),
    );
    const { index = 0 } = current ?? {};
    if (this.#received !== undefined && this.#received.index <= index) this.#received = undefined;
  }

  /** Corrupts one part of a snapshot. Returns false if the snapshot does not exist. */
  damage(position: LogPosition, part: number): boolean {
    const file = this.find(position);
    if (file === undefined) return false;
    const damagedPart = part % file.parts.length;
    this.#finished = this.#finished.map((one) => (one === file ? { ...one, damagedPart } : one));
    return true;
  }

  clear(): void {
    this.#finished = [];
    this.#received = undefined;
  }
}

function isSame(one: LogPosition, other: LogPosition): boolean {
  return one.index === other.index && one.term === other.term;
}

type Done = (error: Error | undefined) => void;

/** An operation on a file other than the log. */
export interface FileOperation {
  /** Whether the operation waits for the disk, and not only for the page cache. */
  readonly synced: boolean;
  /** Applies the operation's effect. The disk calls it only if the operation succeeds. */
  readonly commit: () => void;
}

/** Runs the file operations of one simulated node process. */
interface FileWork {
  /**
   * Runs a file operation. Calls its `commit` on success, and `done` later unless the process has
   * exited.
   */
  run(work: FileOperation, done: Done): void;
  /** Called when a local snapshot is complete and durable. */
  onCreated(snapshot: Snapshot, file: SnapshotFile): void;
}

/** Implements `SnapshotStore` for one process on the simulated directory. */
export class SnapshotFiles implements SnapshotStore {
  readonly #directory: SnapshotDirectory;
  readonly #work: FileWork;
  /** The writer of the last snapshot that this node took itself. */
  #own: Writer | undefined;
  /** The writer of the last snapshot download. */
  #received: Writer | undefined;

  constructor(directory: SnapshotDirectory, work: FileWork) {
    this.#directory = directory;
    this.#work = work;
  }

  create(snapshot: Snapshot): SnapshotWriter {
    this.#own?.abort();
    const writer = new Writer(emptyFile(snapshot), this.#work, {
      onPart: () => undefined,
      onFinished: (file) => {
        this.#directory.finish(file);
        this.#work.onCreated(snapshot, file);
      },
      onDropped: () => undefined,
    });
    this.#own = writer;
    return writer;
  }

  resume(
    snapshot: Snapshot,
    done: (error: Error | undefined, writer: SnapshotWriter | undefined) => void,
  ): void {
    this.#received?.closeForResume();
    this.#received = undefined;
    const open = (): void => {
      const left = this.#directory.received(snapshot) ?? emptyFile(snapshot);
      this.#directory.receive(left);
      this.#received = new Writer(left, this.#work, {
        onPart: (file) => this.#directory.receive(file),
        onFinished: (file) => this.#directory.finish(file),
        onDropped: () => this.#directory.receive(undefined),
      });
    };
    this.#work.run({ synced: false, commit: open }, (error) => {
      done(error, error === undefined ? this.#received : undefined);
    });
  }

  open(
    position: LogPosition,
    done: (error: Error | undefined, reader: SnapshotReader | undefined) => void,
  ): void {
    const file = this.#directory.find(position);
    this.#work.run({ synced: false, commit: () => undefined }, () => {
      done(undefined, file && new Reader(file, this.#work));
    });
  }
}

interface Destination {
  onPart(file: SnapshotFile): void;
  onFinished(file: SnapshotFile): void;
  onDropped(): void;
}

class Writer implements SnapshotWriter {
  readonly #work: FileWork;
  readonly #destination: Destination;
  #file: SnapshotFile;
  #isBusy = false;
  #isOver = false;

  constructor(file: SnapshotFile, work: FileWork, place: Destination) {
    this.#file = file;
    this.#work = work;
    this.#destination = place;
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
    this.#call({ synced: false, done }, () => {
      this.#file = parts.reduce(withPart, this.#file);
      this.#destination.onPart(this.#file);
    });
  }

  finish(done: Done): void {
    this.#call({ synced: true, done }, () => {
      this.#isOver = true;
      this.#destination.onFinished(this.#file);
    });
  }

  abort(): void {
    if (this.#isOver) return;
    this.#isOver = true;
    this.#destination.onDropped();
  }

  /** Closes the writer and keeps the file, so that another writer can resume it. */
  closeForResume(): void {
    this.#isOver = true;
  }

  /**
   * Runs one operation on the file. Deletes the file after a failure, because its contents are then
   * unknown.
   */
  #call(
    { synced, done }: { readonly synced: boolean; readonly done: Done },
    act: () => void,
  ): void {
    if (this.#isOver) throw new Error('the snapshot writer is closed');
    if (this.#isBusy) throw new Error('the snapshot writer already has a call in flight');
    this.#isBusy = true;
    const commit = (): void => {
      if (!this.#isOver) act();
    };
    this.#work.run({ synced, commit }, (error) => {
      this.#isBusy = false;
      if (error !== undefined) this.abort();
      done(error);
    });
  }
}

class Reader implements SnapshotReader {
  readonly #file: SnapshotFile;
  readonly #work: FileWork;
  #next = 0;
  #isBusy = false;
  #isClosed = false;

  constructor(file: SnapshotFile, work: FileWork) {
    this.#file = file;
    this.#work = work;
  }

  get parts(): number {
    return this.#file.parts.length;
  }

  get checksum(): number {
    return this.#file.checksum;
  }

  skipTo(part: number): void {
    this.#assertIdle();
    if (part < this.#next) throw new Error(`cannot seek back to part ${part}`);
    this.#next = part;
  }

  next(done: (error: Error | undefined, part: Uint8Array | undefined) => void): void {
    if (this.#isClosed) throw new Error('the snapshot reader is closed');
    this.#assertIdle();
    this.#isBusy = true;
    const at = this.#next;
    this.#next += 1;
    this.#work.run({ synced: false, commit: () => undefined }, () => {
      this.#isBusy = false;
      const isDamaged = at === this.#file.damagedPart;
      if (isDamaged) done(new Error(`part ${at} of the snapshot is damaged`), undefined);
      else done(undefined, this.#file.parts[at]);
    });
  }

  close(): void {
    this.#isClosed = true;
  }

  #assertIdle(): void {
    if (this.#isBusy) throw new Error('the snapshot reader already has a call in flight');
  }
}
