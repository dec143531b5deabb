import { randomFill } from 'node:crypto';
import { rmSync, statfsSync } from 'node:fs';
import { appendFile, rm, stat } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { StorageError } from '../storage-error.js';
import { freeBytesOf } from '../platform.js';

const STEP_BYTES = 1024 * 1024;
const random = promisify<Buffer, Buffer>(randomFill);

/**
 * A file that reserves disk space. When the disk is full, deleting the file frees enough space for
 * the node to start, compact its log and handle requests that delete data.
 */
export class Ballast {
  readonly #path: string;
  readonly #bytes: number;
  #isFullSize: boolean;
  /**
   * One buffer is reused for all writes. A new buffer per write would stay in memory for a long
   * time, because an idle node rarely runs garbage collection.
   */
  readonly #buffer = Buffer.allocUnsafeSlow(STEP_BYTES);
  /** The step that is growing the file, if any. */
  #step: Promise<void> | undefined = undefined;

  /** `bytes` is the disk space to reserve, and may be 0. */
  constructor(directory: string, bytes: number) {
    this.#path = join(directory, 'ballast');
    this.#bytes = bytes;
    this.#isFullSize = bytes === 0;
  }

  /** The size that the file should reach. */
  get bytes(): number {
    return this.#bytes;
  }

  /**
   * Grows the file in the background by at most `STEP_BYTES`, so that log writes are not delayed.
   */
  grow(): void {
    if (this.#isFullSize || this.#step !== undefined) return;
    const end = (): void => {
      this.#step = undefined;
    };
    this.#step = this.#addStep().then(end, end);
  }

  /** Waits for a pending `grow` to finish. */
  async close(): Promise<void> {
    await this.#step;
  }

  /**
   * Whether this file should be deleted to free its reserved space: true if the disk has less free
   * space than the size of the reservation.
   */
  isNeeded(): boolean {
    try {
      return freeBytesOf(statfsSync(dirname(this.#path))) < this.#bytes;
    } catch {
      // The directory is missing or inaccessible. Ignore that here, because opening the directory
      // later reports any real error.
      return false;
    }
  }

  /** Deletes the file. Returns false if there was none. */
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
    this.#isFullSize = left <= STEP_BYTES;
    if (left <= 0) return;
    try {
      // Use random bytes, because zeros take no space on a compressing file system.
      await appendFile(this.#path, await random(this.#buffer.subarray(0, left)));
    } catch {
      this.#isFullSize = false;
      // The disk is probably full, so delete this reserve file to free its space.
      await rm(this.#path, { force: true });
    }
  }
}

/**
 * Runs `attempt`, first deleting the file that reserves disk space if space is low. If the disk
 * fills up while that file still exists, deletes it and retries once.
 */
export async function withDiskSpace<T>(ballast: Ballast, attempt: () => Promise<T>): Promise<T> {
  if (ballast.isNeeded()) ballast.release();
  try {
    return await attempt();
  } catch (error) {
    const isFull = error instanceof StorageError && error.code === 'DISK_FULL';
    if (!isFull || !ballast.release()) throw error;
    return attempt();
  }
}
