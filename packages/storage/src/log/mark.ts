import {
  closeSync,
  fdatasync,
  fsyncSync,
  openSync,
  readFileSync,
  renameSync,
  writeFileSync,
  writeSync,
} from 'node:fs';
import { dirname } from 'node:path';
import { syncDirectory } from '../platform.js';
import type { Seal } from './seal.js';
import { decodeSeal, encodeSeal } from './seal.js';

/**
 * The file `mark` has two slots, each for the summary of one log write. They are in different disk
 * pages, so that one torn write cannot damage both.
 */
const SLOT_BYTES = 4096;
const FILE_BYTES = 2 * SLOT_BYTES;

export interface MarkContent {
  /** The newest valid summary in the file. Each summary describes the store after one write. */
  readonly seal: Seal;
  /** Which of the file's two slots holds `seal`. */
  readonly slot: 0 | 1;
  /** Whether both of the file's two slots hold a valid summary. */
  readonly bothValid: boolean;
}

/**
 * The file `mark`, which holds a summary (`Seal`) of each of the log's last two writes. LevelDB
 * silently drops a damaged end of its write-ahead log, and comparing this file with the database
 * detects that loss. After a batch is synced, its summary overwrites the older of the two.
 */
export class MarkFile {
  readonly #descriptor: number;
  /** The slot that holds the latest seal. The next write goes to the other one. */
  #slot: 0 | 1;

  private constructor(descriptor: number, slot: 0 | 1) {
    this.#descriptor = descriptor;
    this.#slot = slot;
  }

  /** Creates the file atomically and durably. Must precede the first write to LevelDB. */
  static create(path: string, seal: Seal): void {
    const bytes = Buffer.alloc(FILE_BYTES);
    bytes.set(encodeSeal(seal), 0);
    bytes.set(encodeSeal(seal), SLOT_BYTES);
    const fresh = `${path}.new`;
    writeFileSync(fresh, bytes, { flush: true });
    renameSync(fresh, path);
    syncDirectory(dirname(path));
  }

  /**
   * Reads the newest valid summary in the file. Returns undefined if neither of its two summaries
   * is valid.
   */
  static read(path: string): MarkContent | undefined {
    const bytes = readFileSync(path);
    const first = decodeSeal(bytes.subarray(0, SLOT_BYTES));
    const second = decodeSeal(bytes.subarray(SLOT_BYTES, FILE_BYTES));
    if (first === undefined) {
      return second === undefined ? undefined : { seal: second, slot: 1, bothValid: false };
    }
    if (second === undefined) return { seal: first, slot: 0, bothValid: false };
    if (second.sequence > first.sequence) return { seal: second, slot: 1, bothValid: true };
    return { seal: first, slot: 0, bothValid: true };
  }

  static open(path: string, content: MarkContent): MarkFile {
    return new MarkFile(openSync(path, 'r+'), content.slot);
  }

  /**
   * Writes a summary of the store (`Seal`) to the file, replacing the older of its two summaries.
   * Until it is synced, the write survives a process crash but not a power failure.
   */
  write(encodedSeal: Buffer): void {
    const slot = this.#slot === 0 ? 1 : 0;
    const at = slot * SLOT_BYTES;
    writeSync(this.#descriptor, encodedSeal, 0, encodedSeal.length, at);
    this.#slot = slot;
  }

  sync(done: (error: Error | null) => void): void {
    fdatasync(this.#descriptor, done);
  }

  /** A blocking sync, for use during startup. */
  syncNow(): void {
    fsyncSync(this.#descriptor);
  }

  close(): void {
    closeSync(this.#descriptor);
  }
}
