import type { LogPosition } from '@raftd/raft';
import { checksum } from '../checksum.js';

/** A snapshot on a simulated disk, stored as an ordered list of chunks (`parts`). */
export interface SnapshotFile extends LogPosition {
  readonly parts: readonly Uint8Array[];
  /** The chained checksum of all parts. */
  readonly checksum: number;
  /** The part with a wrong checksum. In a truncated file, no part is valid. */
  readonly damagedPart: number | undefined;
}

export function emptyFile({ index, term }: LogPosition): SnapshotFile {
  return { index, term, parts: [], checksum: 0, damagedPart: undefined };
}

export function withPart(file: SnapshotFile, part: Uint8Array): SnapshotFile {
  return { ...file, parts: [...file.parts, part], checksum: checksum(part, file.checksum) };
}

/** A host's snapshot directory, which survives restarts. */
export class SnapshotDirectory {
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

  receive(file: SnapshotFile | undefined): void {
    this.#received = file;
  }

  received(position: LogPosition): SnapshotFile | undefined {
    const file = this.#received;
    return file !== undefined && isSame(file, position) ? file : undefined;
  }

  /** Simulates a power failure, which may lose the last unsynced parts. */
  cut(share: number): void {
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
