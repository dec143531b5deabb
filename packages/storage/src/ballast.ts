import { randomBytes } from 'node:crypto';
import { rmSync, statfsSync } from 'node:fs';
import { appendFile, rm, stat } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { StorageError } from './storage-error.js';
import { freeBytesOf } from './free-bytes.js';

const STEP_BYTES = 1024 * 1024;
const random = promisify(randomBytes);

/**
 * A file that only takes room, so that there is some to give: a disk that is full would keep the
 * node from starting, and only a node that runs can compact its log or delete what its users ask.
 */
export class Ballast {
  readonly #path: string;
  readonly #bytes: number;
  #isWhole: boolean;
  #step: Promise<void> | undefined = undefined;

  /** `bytes` 0: none. */
  constructor(directory: string, bytes: number) {
    this.#path = join(directory, 'ballast');
    this.#bytes = bytes;
    this.#isWhole = bytes === 0;
  }

  get bytes(): number {
    return this.#bytes;
  }

  /** One step towards its size: a node that lives for minutes has it, and no write ever waits. */
  grow(): void {
    if (this.#isWhole || this.#step !== undefined) return;
    const end = (): void => {
      this.#step = undefined;
    };
    this.#step = this.#addStep().then(end, end);
  }

  /** Lets the step in flight end. */
  async close(): Promise<void> {
    await this.#step;
  }

  /** Less is free than it takes. */
  isNeeded(): boolean {
    try {
      return freeBytesOf(statfsSync(dirname(this.#path))) < this.#bytes;
    } catch {
      // Not made yet, or not to be had: whoever needs it says what is wrong.
      return false;
    }
  }

  /** False if there was none. */
  release(): boolean {
    try {
      rmSync(this.#path);
      return true;
    } catch {
      return false;
    }
  }

  async #addStep(): Promise<void> {
    const size = await stat(this.#path).then(
      (stats) => stats.size,
      () => 0,
    );
    const left = this.#bytes - size;
    this.#isWhole = left <= STEP_BYTES;
    if (left <= 0) return;
    try {
      // Not zeros: a file system that compresses would take no room for them.
      await appendFile(this.#path, await random(Math.min(left, STEP_BYTES)));
    } catch {
      this.#isWhole = false;
      // The room is needed elsewhere.
      await rm(this.#path, { force: true });
    }
  }
}

/**
 * Does what a full disk must not keep from happening. The ballast goes if less is free than it
 * takes; and if there is still no room, so that there may be some for another try.
 */
export async function withRoom<T>(ballast: Ballast, attempt: () => Promise<T>): Promise<T> {
  if (ballast.isNeeded()) ballast.release();
  try {
    return await attempt();
  } catch (error) {
    const isFull = error instanceof StorageError && error.code === 'DISK_FULL';
    if (!isFull || !ballast.release()) throw error;
    return attempt();
  }
}
