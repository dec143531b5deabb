import type { FenceOperation, LevelLike } from '@raftd/fencing/level';
import type { Store } from './guard.js';

/** An in-memory database that loses unsynced writes in a crash and can be paused by a test. */
export class MemoryLevel implements LevelLike {
  readonly #disk: Map<string, unknown>;
  readonly #cache: Map<string, unknown>;
  /** Awaited before a batch is applied; may throw, as a failing disk does. */
  beforeBatch: () => Promise<void> = async () => undefined;
  batches = 0;

  constructor(disk: ReadonlyMap<string, unknown> = new Map()) {
    this.#disk = new Map(disk);
    this.#cache = new Map(disk);
  }

  /** The database after a power failure. */
  crash(): MemoryLevel {
    return new MemoryLevel(this.#disk);
  }

  async get(key: string): Promise<string | undefined> {
    await Promise.resolve();
    return this.#cache.get(key) as string | undefined;
  }

  async batch(operations: FenceOperation[], options: { sync: boolean }): Promise<void> {
    await this.beforeBatch();
    this.batches += 1;
    apply(operations, this.#cache);
    if (!options.sync) return;
    // As in a write-ahead log, a sync also persists all earlier writes.
    for (const [key, value] of this.#cache) this.#disk.set(key, value);
    for (const key of this.#disk.keys()) if (!this.#cache.has(key)) this.#disk.delete(key);
  }
}

function apply(operations: readonly FenceOperation[], target: Map<string, unknown>): void {
  for (const operation of operations) {
    if (operation.type === 'put') target.set(String(operation.key), operation.value);
    else target.delete(String(operation.key));
  }
}

export function memoryStore(db: MemoryLevel = new MemoryLevel()): Store {
  return { db, restart: async () => memoryStore(db.crash()) };
}
