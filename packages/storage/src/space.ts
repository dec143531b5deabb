import { statfs } from 'node:fs';
import type { Ballast } from './ballast.js';
import { freeBytesOf } from './free-bytes.js';

/** With less than this free, room is short. */
const PLENTY_BYTES = 1024 * 1024 * 1024;

/** What is free on the disk, and what follows from it. */
export class Space {
  readonly #directory: string;
  readonly #ballast: Ballast;

  constructor(directory: string, ballast: Ballast) {
    this.#directory = directory;
    this.#ballast = ballast;
  }

  /**
   * Undefined where the file system does not say. Where room is short, `giveBack` is called; where
   * there is plenty, the ballast grows.
   */
  freeBytes(giveBack: () => void, done: (bytes: number | undefined) => void): void {
    statfs(this.#directory, (error, stats) => {
      const bytes = error === null ? freeBytesOf(stats) : undefined;
      if (bytes !== undefined) this.#adapt(bytes, giveBack);
      done(bytes);
    });
  }

  close(): Promise<void> {
    return this.#ballast.close();
  }

  #adapt(bytes: number, giveBack: () => void): void {
    if (bytes < PLENTY_BYTES) giveBack();
    else if (bytes >= PLENTY_BYTES + this.#ballast.bytes) this.#ballast.grow();
  }
}
