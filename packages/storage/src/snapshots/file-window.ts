import type { FileHandle } from 'node:fs/promises';

/** The size of one read, enough for a few snapshot parts. The event loop runs between reads. */
const WINDOW_BYTES = 256 * 1024;

interface Window {
  readonly startsAt: number;
  /** Shorter than `WINDOW_BYTES` only at the end of the file. */
  readonly bytes: Buffer;
}

/**
 * Reads a file sequentially in large blocks ("windows"), one block ahead, because small reads would
 * spend most of their time on thread pool round trips. Each block is read into a new buffer, so
 * that callers can keep data without copying it, and the page faults for that memory happen off the
 * event loop.
 */
export class FileWindow {
  readonly #handle: FileHandle;
  #window: Window = { startsAt: 0, bytes: Buffer.alloc(0) };
  /** The read of the following window, which starts ahead of its use. */
  #next: Promise<Window> | undefined;

  constructor(handle: FileHandle) {
    this.#handle = handle;
  }

  /**
   * Returns exactly `length` bytes, possibly as a view of a larger buffer, or undefined if the file
   * ends first.
   */
  async read(length: number, at: number): Promise<Buffer | undefined> {
    if (at < this.#window.startsAt || at > endOf(this.#window)) await this.#moveTo(at);
    else if (at === endOf(this.#window)) await this.#advance();
    const from = at - this.#window.startsAt;
    const bytes = this.#window.bytes.subarray(from, from + length);
    return bytes.length === length ? bytes : this.#readAcross(bytes, length);
  }

  /**
   * Completes a read that extends past the buffered part of the file. `begun` holds the bytes read
   * so far.
   */
  async #readAcross(begun: Buffer, length: number): Promise<Buffer | undefined> {
    const whole = Buffer.allocUnsafeSlow(length);
    let filled = begun.copy(whole);
    while (filled < length) {
      await this.#advance();
      const copied = this.#window.bytes.copy(whole, filled);
      if (copied === 0) return undefined;
      filled += copied;
    }
    return whole;
  }

  async #moveTo(at: number): Promise<void> {
    this.#next = undefined;
    this.#window = { startsAt: at, bytes: Buffer.alloc(0) };
    await this.#advance();
  }

  async #advance(): Promise<void> {
    this.#window = await (this.#next ?? this.#readWindow(endOf(this.#window)));
    this.#next = this.#readWindow(endOf(this.#window));
    // Prevent an unhandled rejection if this read-ahead is never awaited.
    this.#next.catch(() => undefined);
  }

  async #readWindow(startsAt: number): Promise<Window> {
    const buffer = Buffer.allocUnsafeSlow(WINDOW_BYTES);
    let filled = 0;
    while (filled < buffer.length) {
      const left = buffer.length - filled;
      const { bytesRead } = await this.#handle.read(buffer, filled, left, startsAt + filled);
      if (bytesRead === 0) break;
      filled += bytesRead;
    }
    return { startsAt, bytes: buffer.subarray(0, filled) };
  }
}

function endOf({ startsAt, bytes }: Window): number {
  return startsAt + bytes.length;
}
