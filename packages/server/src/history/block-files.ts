import type { Ports } from '../ports.js';
import type { HistoryBlock, HistoryStore } from './history-ports.js';

/** The limit on concurrent writes. It leaves threads of the IO pool for the log and snapshots. */
const WRITES_MAX = 3;
const RETRY_MS = 10_000;
const READ_AGAIN_MS = 250;
const NO_DESCRIPTOR = /\b(EMFILE|ENFILE)\b/;

interface Waiter {
  readonly blocks: readonly HistoryBlock[];
  readonly done: () => void;
}

/**
 * Writes blocks in the background. A block is read from memory until it is written, so a slow or
 * full disk loses no history while the node runs.
 */
export class BlockFiles {
  readonly #store: HistoryStore;
  readonly #ports: Pick<Ports, 'timers' | 'log'>;
  readonly #unwritten = new Map<HistoryBlock, Uint8Array>();
  readonly #writing = new Set<HistoryBlock>();
  #unwrittenBytes = 0;
  #waiters: Waiter[] = [];
  /** Set while writes are paused after a failure. */
  #cancelRetry: (() => void) | undefined;
  #isStopped = false;

  constructor(store: HistoryStore, ports: Pick<Ports, 'timers' | 'log'>) {
    this.#store = store;
    this.#ports = ports;
  }

  get unwrittenBytes(): number {
    return this.#unwrittenBytes;
  }

  add(block: HistoryBlock, bytes: Uint8Array): void {
    this.#unwritten.set(block, bytes);
    this.#unwrittenBytes += block.bytes;
    this.#writeNext();
  }

  remove(block: HistoryBlock): void {
    if (this.#forget(block)) this.#release();
    else this.#store.remove(block);
  }

  /** Calls `done` asynchronously, unless the node stops first. */
  read(
    block: HistoryBlock,
    done: (error: Error | undefined, bytes: Uint8Array | undefined) => void,
  ): void {
    const tell: typeof done = (error, bytes) => {
      if (this.#isStopped) return;
      // The file is intact if the process only lacks a descriptor, so it must not be dropped.
      if (error === undefined || !NO_DESCRIPTOR.test(error.message)) return done(error, bytes);
      this.#ports.timers.after(READ_AGAIN_MS, () => {
        if (!this.#isStopped) this.read(block, done);
      });
    };
    const bytes = this.#unwritten.get(block);
    if (bytes === undefined) this.#store.read(block, tell);
    else this.#ports.timers.defer(() => tell(undefined, bytes));
  }

  /** Calls `done` once the blocks added so far are durable, or cannot be written. */
  whenDurable(done: () => void): void {
    this.#waiters.push({ blocks: [...this.#unwritten.keys()], done });
    this.#release();
  }

  stop(): void {
    this.#isStopped = true;
    this.#cancelRetry?.();
  }

  #forget(block: HistoryBlock): boolean {
    if (!this.#unwritten.delete(block)) return false;
    this.#unwrittenBytes -= block.bytes;
    return true;
  }

  #writeNext(): void {
    if (this.#cancelRetry !== undefined || this.#isStopped) return;
    for (const [block, bytes] of this.#unwritten) {
      if (this.#writing.size >= WRITES_MAX) return;
      // A block that was removed during its write may have been added again.
      if ([...this.#writing].some(({ after }) => after === block.after)) continue;
      this.#writing.add(block);
      this.#store.write(block, bytes, (error) => this.#onWritten(block, error));
    }
  }

  #onWritten(block: HistoryBlock, error: Error | undefined): void {
    this.#writing.delete(block);
    if (this.#isStopped) return;
    if (error !== undefined) this.#pause(error);
    else if (!this.#forget(block)) this.#store.remove(block);
    this.#writeNext();
    this.#release();
  }

  #pause(error: Error): void {
    if (this.#cancelRetry !== undefined || this.#isStopped) return;
    this.#ports.log.warn(
      { event: 'history_write_failed', error: error.message },
      'failed to write the event history; it is kept in memory until a retry succeeds',
    );
    this.#cancelRetry = this.#ports.timers.after(RETRY_MS, () => {
      this.#cancelRetry = undefined;
      this.#writeNext();
    });
  }

  #release(): void {
    const isPaused = this.#cancelRetry !== undefined;
    const waiters = this.#waiters;
    this.#waiters = [];
    for (const waiter of waiters) {
      if (!isPaused && waiter.blocks.some((block) => this.#unwritten.has(block))) {
        this.#waiters.push(waiter);
        continue;
      }
      this.#store.sync((error) => {
        if (error !== undefined) this.#pause(error);
        waiter.done();
      });
    }
  }
}
