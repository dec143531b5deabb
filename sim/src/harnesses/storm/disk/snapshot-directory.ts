import type { LogPosition } from '@raftd/raft';
import { checksum } from '../checksum.js';

/** The parts of a snapshot on a disk, in order. */
export interface SnapshotFile extends LogPosition {
  readonly parts: readonly Uint8Array[];
  /** Of all parts, chained. */
  readonly checksum: number;
  /** This part does not add up any more; a file that is too short has none that does. */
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
  /** What was on its way here: the next attempt goes on from it. */
  #received: SnapshotFile | undefined;

  find({ index, term }: LogPosition): SnapshotFile | undefined {
    return this.#finished.findLast((file) => file.index === index && file.term === term);
  }

  /** It has the name that it keeps. */
  finish(file: SnapshotFile): void {
    const others = this.#finished.filter((one) => !isSame(one, file));
    this.#finished = [...others, file];
    if (this.#received !== undefined && isSame(this.#received, file)) this.#received = undefined;
  }

  /** The log begins with the one at `index`: nothing older is ever asked for again. */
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

  /** The power is gone: of what was never synced some parts may be, from the end. */
  cut(share: number): void {
    const file = this.#received;
    if (file === undefined) return;
    const parts = file.parts.slice(0, Math.round(share * file.parts.length));
    this.#received = parts.reduce(withPart, emptyFile(file));
  }

  /** A start: only what the log begins with stays, and what may yet be newer. */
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
