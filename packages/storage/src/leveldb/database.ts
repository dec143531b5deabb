import { resolve } from 'node:path';
import { Level } from 'level';
import { needsDriveFlush, syncDirectoryInBackground } from '../platform.js';
import { checkTables } from './table-check.js';

export type Operation =
  | { readonly type: 'put'; readonly key: Uint8Array; readonly value: Uint8Array }
  | { readonly type: 'del'; readonly key: Uint8Array };

/** The LevelDB operations that the store uses. `clear` is omitted because it is not durable. */
export interface Database {
  /** Writes an atomic batch and resolves once it is synced. */
  writeSynced(operations: Operation[]): Promise<void>;
  /** Writes an atomic batch that a power failure may lose. */
  write(operations: Operation[]): Promise<void>;
  /** Reclaims the space of deleted records in the range. */
  compact(from: Uint8Array, to: Uint8Array): Promise<void>;
  readNow(key: Uint8Array): Uint8Array | undefined;
  /** Reads a key range in order, as it is when the iteration starts. */
  batches(range: KeyRange): AsyncIterable<readonly (readonly [Uint8Array, Uint8Array])[]>;
  close(): Promise<void>;
}

export interface KeyRange {
  readonly gte: Uint8Array;
  readonly lt: Uint8Array;
}

export interface LevelOptions {
  readonly path: string;
  /** If false, a missing database is an error. */
  readonly create: boolean;
  /** Size of LevelDB's memtable and write-ahead log. */
  readonly writeBufferBytes: number;
}

/** Batch size of the startup scan. */
const SCAN_BYTES = 4 * 1024 * 1024;
const SCAN_RECORDS = 1000;
const TABLE_FILE_BYTES = 32 * 1024 * 1024;
const SYNCED = { sync: true } as const;

/** Methods of the LevelDB binding that the types of `level` omit. */
interface Binding {
  compactRange(from: Uint8Array, to: Uint8Array): Promise<void>;
}

/** The databases that this process has open, or is opening. */
const opened = new Set<Level<Uint8Array, Uint8Array>>();

/** Whether this process has the database open. File locks exclude only other processes. */
export function isOpenInThisProcess(path: string): boolean {
  return [...opened].some(({ location }) => resolve(location) === resolve(path));
}

/** LevelDB with byte keys and byte values. */
export class LevelDatabase implements Database {
  readonly #level: Level<Uint8Array, Uint8Array> & Binding;

  private constructor(level: Level<Uint8Array, Uint8Array>) {
    this.#level = level as Level<Uint8Array, Uint8Array> & Binding;
  }

  static async open(options: LevelOptions): Promise<LevelDatabase> {
    checkTables(options.path);
    // Create `Level` only after the tables are checked, because its constructor opens the database.
    const level = new Level<Uint8Array, Uint8Array>(options.path, {
      keyEncoding: 'view',
      valueEncoding: 'view',
      createIfMissing: options.create,
      writeBufferSize: options.writeBufferBytes,
      maxFileSize: TABLE_FILE_BYTES,
      // Entries are already compact, and compressing them would use a whole CPU core on a busy
      // node.
      compression: false,
    });
    opened.add(level);
    try {
      await level.open();
    } catch (error) {
      opened.delete(level);
      throw error;
    }
    return new LevelDatabase(level);
  }

  async writeSynced(operations: Operation[]): Promise<void> {
    await this.#level.batch(operations, SYNCED);
    if (needsDriveFlush()) await syncDirectoryInBackground(this.#level.location);
  }

  async write(operations: Operation[]): Promise<void> {
    await this.#level.batch(operations);
  }

  async compact(from: Uint8Array, to: Uint8Array): Promise<void> {
    await this.#level.compactRange(from, to);
  }

  readNow(key: Uint8Array): Uint8Array | undefined {
    return this.#level.getSync(key);
  }

  async isEmpty(): Promise<boolean> {
    const keys = await this.#level.keys({ limit: 1 }).all();
    return keys.length === 0;
  }

  async keys(range: KeyRange): Promise<readonly Uint8Array[]> {
    return this.#level.keys({ ...range, fillCache: false }).all();
  }

  /** Reads a key range in order, in batches of bounded size. */
  async *batches(
    range: KeyRange,
  ): AsyncGenerator<readonly (readonly [Uint8Array, Uint8Array])[], void, undefined> {
    const iterator = this.#level.iterator({
      ...range,
      fillCache: false,
      highWaterMarkBytes: SCAN_BYTES,
    });
    // Read one batch ahead. If the caller stops early, an error from that read is ignored.
    const readNext = (): ReturnType<typeof iterator.nextv> => {
      const records = iterator.nextv(SCAN_RECORDS);
      records.catch(() => undefined);
      return records;
    };
    try {
      let next = readNext();
      for (let records = await next; records.length > 0; records = await next) {
        next = readNext();
        yield records;
      }
    } finally {
      await iterator.close();
    }
  }

  async close(): Promise<void> {
    await this.#level.close();
    opened.delete(this.#level);
  }
}
