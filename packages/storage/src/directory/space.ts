import { statfs } from 'node:fs';
import type { Ballast } from './ballast.js';
import { freeBytesOf } from '../platform.js';

/** Free disk space below this amount counts as low. */
const LOW_SPACE_BYTES = 1024 * 1024 * 1024;

/** Monitors free disk space and grows the `Ballast` file, which reserves some of it. */
export class Space {
  readonly #directory: string;
  readonly #ballast: Ballast;

  constructor(directory: string, ballast: Ballast) {
    this.#directory = directory;
    this.#ballast = ballast;
  }

  /**
   * Reports free space, or undefined if unknown. Calls `reclaim` if space is low, and reserves more
   * space in the `Ballast` file if there is plenty.
   */
  freeBytes(reclaim: () => void, done: (bytes: number | undefined) => void): void {
    statfs(this.#directory, (error, stats) => {
      const bytes = error === null ? freeBytesOf(stats) : undefined;
      if (bytes !== undefined) this.#adapt(bytes, reclaim);
      done(bytes);
    });
  }

  close(): Promise<void> {
    return this.#ballast.close();
  }

  /** Calls `reclaim` if the free `bytes` are low, and grows the ballast if they are ample. */
  #adapt(bytes: number, reclaim: () => void): void {
    if (bytes < LOW_SPACE_BYTES) reclaim();
    else if (bytes >= LOW_SPACE_BYTES + this.#ballast.bytes) this.#ballast.grow();
  }
}
