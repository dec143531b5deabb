import type { HistoryBlock, HistoryStore } from '@raftd/server';
import type { FileOperation } from './snapshot-files.js';

interface HistoryFile {
  readonly block: HistoryBlock;
  readonly bytes: Uint8Array;
  isSynced: boolean;
  isDamaged: boolean;
}

type Run = (work: FileOperation, done: (error: Error | undefined) => void) => void;

/** The history files on a host's disk. Until a sync, a crash may undo any write or removal. */
export class HistoryDirectory {
  readonly #files = new Map<string, HistoryFile>();
  /** The files that were removed since the last sync. A crash may bring them back. */
  #removed: HistoryFile[] = [];

  /** Simulates a power failure. `isUndone` decides for each change that is not synced. */
  powerFail(isUndone: () => boolean): void {
    for (const [name, file] of this.#files)
      if (!file.isSynced && isUndone()) this.#files.delete(name);
    for (const file of this.#removed) if (isUndone()) this.#files.set(nameOf(file.block), file);
    this.#sync();
  }

  /** Corrupts the file at position `at`, modulo their number. */
  damage(at: number): void {
    const file = [...this.#files.values()][at % this.#files.size];
    if (file !== undefined) file.isDamaged = true;
  }

  clear(): void {
    this.#files.clear();
    this.#removed = [];
  }

  /** Returns the store of one process. `run` performs a file operation on the disk. */
  open(run: Run): HistoryStore {
    return {
      found: Array.from(this.#files.values(), ({ block }) => block).reverse(),
      write: (block, bytes, done) => {
        const file = { block, bytes, isSynced: false, isDamaged: false };
        run({ synced: true, commit: () => void this.#files.set(nameOf(block), file) }, done);
      },
      read: (block, done) => {
        run({ synced: false, commit: () => undefined }, (error) => {
          const file = this.#files.get(nameOf(block));
          if (error === undefined && file?.isDamaged === false) done(undefined, file.bytes);
          else done(error ?? new Error('the history file is missing or damaged'), undefined);
        });
      },
      sync: (done) => {
        run({ synced: true, commit: () => this.#sync() }, done);
      },
      remove: (block) => {
        const file = this.#files.get(nameOf(block));
        if (file !== undefined) this.#removed.push(file);
        this.#files.delete(nameOf(block));
      },
    };
  }

  #sync(): void {
    for (const file of this.#files.values()) file.isSynced = true;
    this.#removed = [];
  }
}

function nameOf({ after, through }: HistoryBlock): string {
  return `${after}-${through}`;
}
