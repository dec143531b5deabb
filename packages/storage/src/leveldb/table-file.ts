import { closeSync, fstatSync, openSync, readSync } from 'node:fs';

/** The read buffer size: small enough for the data to stay in the CPU cache while checksummed. */
const WINDOW_BYTES = 512 * 1024;

/** Reads table files sequentially through one reused buffer. */
export class TableFile {
  /** The file descriptor. */
  #file = -1;
  #size = 0;
  #buffer: Buffer = Buffer.allocUnsafeSlow(WINDOW_BYTES);
  /** The file offset of the first byte in `#buffer`. */
  #startsAt = 0;
  #endsAt = 0;

  /**
   * Opens a table file, or returns false if that fails. It is safe to skip a file that another
   * process has deleted: that process holds LevelDB's lock, so opening the database will fail
   * anyway.
   */
  open(path: string): boolean {
    try {
      this.#file = openSync(path, 'r');
    } catch {
      return false;
    }
    this.#size = fstatSync(this.#file).size;
    this.#endsAt = this.#startsAt;
    return true;
  }

  get size(): number {
    return this.#size;
  }

  /** Returns exactly `length` bytes, valid until the next call, or undefined if out of range. */
  read(at: number, length: number): Buffer | undefined {
    if (at < 0 || at + length > this.#size) return undefined;
    if (at < this.#startsAt || at + length > this.#endsAt) this.#moveTo(at, length);
    if (at + length > this.#endsAt) return undefined;
    const from = at - this.#startsAt;
    return this.#buffer.subarray(from, from + length);
  }

  close(): void {
    closeSync(this.#file);
  }

  #moveTo(at: number, length: number): void {
    if (length > this.#buffer.length) this.#buffer = Buffer.allocUnsafeSlow(length);
    this.#startsAt = at;
    this.#endsAt = at;
    while (this.#endsAt < at + length) {
      const filled = this.#endsAt - at;
      const left = this.#buffer.length - filled;
      const bytesRead = readSync(this.#file, this.#buffer, filled, left, this.#endsAt);
      if (bytesRead === 0) return;
      this.#endsAt += bytesRead;
    }
  }
}
