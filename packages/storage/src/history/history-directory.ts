import { open, readdir, readFile, rename, stat, unlink } from 'node:fs/promises';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { crc32 } from 'node:zlib';
import { makeDirectory } from '../directory/directory.js';
import { diskError } from '../disk-error.js';
import { syncDirectoryInBackground } from '../platform.js';
import { damaged, type StorageError } from '../storage-error.js';

/** One file of history. It holds the changes of the revisions in (after, through]. */
export interface HistoryBlock {
  readonly after: number;
  readonly through: number;
  readonly events: number;
  readonly bytes: number;
}

type Done = (error: StorageError | undefined) => void;

const NAME = /^([0-9a-f]{8})-(\d+)-(\d+)-(\d+)(\.part)?$/;
const CHECKSUM_BYTES = 4;
const STEP_BYTES = 2 * 1024 * 1024;

/**
 * The event history, as files that never change. A file gets its name only once it is synced. Its
 * checksum covers that name, which includes a hash of the data directory's id. History that is left
 * from before a restore or a rejoin is therefore never used.
 */
export class HistoryDirectory {
  /** The blocks that existed when the directory was opened, in no particular order. */
  readonly found: HistoryBlock[] = [];
  /** Why the last write failed, if it did. */
  problem: string | undefined;
  readonly #path: string;
  /** A checksum of the node's incarnation, which starts the names of its files. */
  readonly #owner: string;
  /** The file operations in progress, which `close` waits for. */
  readonly #running = new Set<Promise<unknown>>();
  /** Writes wait for earlier removals, because they may use the same name. */
  #removals: Promise<unknown> = Promise.resolve();
  /** Whether the last write has created or found the folder, and has not failed. */
  #exists = false;

  private constructor(path: string, incarnation: string) {
    this.#path = path;
    this.#owner = crc32(incarnation).toString(16).padStart(8, '0');
  }

  /** Opens the directory. Never fails, because a node can run without its history. */
  static async open(path: string, incarnation: string): Promise<HistoryDirectory> {
    const directory = new HistoryDirectory(path, incarnation);
    const names = await readdir(path).catch(() => []);
    await Promise.allSettled(names.map((name) => directory.#find(name)));
    return directory;
  }

  write(block: HistoryBlock, bytes: Uint8Array, done: Done): void {
    this.#run(this.#write(this.#nameOf(block), bytes), 'writing the history', (error) => {
      this.problem = error?.message;
      done(error);
    });
  }

  read(
    block: HistoryBlock,
    done: (error: StorageError | undefined, bytes: Uint8Array | undefined) => void,
  ): void {
    this.#run(this.#read(this.#nameOf(block)), 'reading the history', done);
  }

  /** Makes the names of the written blocks durable. */
  sync(done: Done): void {
    this.#run(this.#sync(), 'syncing the history', done);
  }

  /** Deletes a block in the background. If that fails, the next start finds it again. */
  remove(block: HistoryBlock): void {
    const removal = unlink(join(this.#path, this.#nameOf(block))).catch(() => undefined);
    this.#removals = this.#removals.then(() => removal);
  }

  async close(): Promise<void> {
    await Promise.all(this.#running);
    await this.#removals;
  }

  /** Adds a history file to `found`, or deletes it if it is unfinished or another owner's. */
  async #find(name: string): Promise<void> {
    const [, owner, after, through, events, part] = NAME.exec(name) ?? [];
    if (owner === undefined) return;
    const path = join(this.#path, name);
    if (owner !== this.#owner || part !== undefined) return unlink(path);
    const bytes = Math.max(0, (await stat(path)).size - CHECKSUM_BYTES);
    this.found.push({
      after: Number(after),
      through: Number(through),
      events: Number(events),
      bytes,
    });
  }

  async #write(name: string, bytes: Uint8Array): Promise<void> {
    await this.#removals;
    // A clean-up job may have deleted the folder while it was empty.
    makeDirectory(this.#path);
    this.#exists = true;
    const checksum = Buffer.alloc(CHECKSUM_BYTES);
    checksum.writeUInt32BE(await checksumOf(name, bytes));
    const part = join(this.#path, `${name}.part`);
    try {
      const file = await open(part, 'w');
      try {
        const { bytesWritten } = await file.writev([checksum, bytes]);
        if (bytesWritten < CHECKSUM_BYTES + bytes.length) throw shortWrite();
        await file.datasync();
      } finally {
        await file.close();
      }
      await rename(part, join(this.#path, name));
    } catch (cause) {
      this.#exists = false;
      await unlink(part).catch(() => undefined);
      throw cause;
    }
  }

  async #read(name: string): Promise<Uint8Array> {
    const content = await readFile(join(this.#path, name));
    const bytes = content.subarray(CHECKSUM_BYTES);
    if (bytes.length > 0 && content.readUInt32BE() === (await checksumOf(name, bytes)))
      return bytes;
    throw damaged(`the history file ${name} has the wrong checksum`);
  }

  async #sync(): Promise<void> {
    if (!this.#exists && this.found.length === 0) return;
    makeDirectory(this.#path);
    await syncDirectoryInBackground(this.#path);
  }

  #nameOf({ after, through, events }: HistoryBlock): string {
    return `${this.#owner}-${after}-${through}-${events}`;
  }

  /** Tracks `work` in `#running`, and passes its result or its error to `done`. */
  #run<T>(
    work: Promise<T>,
    doing: string,
    done: (error: StorageError | undefined, result: T | undefined) => void,
  ): void {
    const running = work.then(
      (result) => done(undefined, result),
      (cause: unknown) => done(diskError(cause, doing), undefined),
    );
    this.#running.add(running);
    void running.finally(() => this.#running.delete(running));
  }
}

/** The CRC-32 of a file's name and content. Yields to the event loop every `STEP_BYTES`. */
async function checksumOf(name: string, bytes: Uint8Array): Promise<number> {
  let sum = crc32(name);
  for (let at = 0; at < bytes.length; at += STEP_BYTES) {
    if (at > 0) await setImmediate();
    sum = crc32(bytes.subarray(at, at + STEP_BYTES), sum);
  }
  return sum;
}

/** The error for a partial write, which in a regular file means that the disk is full. */
function shortWrite(): Error {
  return Object.assign(new Error('ENOSPC: no space left on device, write'), { code: 'ENOSPC' });
}
