import { QueueMap } from '@raftd/queues';
import type { Ports } from '../ports.js';
import type { HistoryBlock, HistoryStore } from './history-ports.js';

/** The limit on concurrent writes. It leaves threads of the IO pool for the log and snapshots. */
const WRITES_MAX = 3;
const RETRY_MS = 10_000;
const READ_AGAIN_MS = 250;
const NO_DESCRIPTOR = /\b(EMFILE|ENFILE)\b/;

/** The bytes of a block, or the remaining steps of encoding them. */
export type BlockContent = Uint8Array | Iterator<void, Uint8Array>;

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
  readonly #unwritten = new QueueMap<HistoryBlock, BlockContent>();
  readonly #writing = new Set<HistoryBlock>();
  #unwrittenBytes = 0;
  #waiters: Waiter[] = [];
  /** Set while writes are paused after a failure. */
  #cancelRetry: (() => void) | undefined;
  #isEncoding = false;
  #isStopped = false;

  constructor(store: HistoryStore, ports: Pick<Ports, 'timers' | 'log'>) {
    this.#store = store;
    this.#ports = ports;
  }

  /** The total size of the blocks that are only in memory so far. */
  get unwrittenBytes(): number {
    return this.#unwrittenBytes;
  }

  /** Queues a block for writing. If it is not encoded yet, it is encoded in steps first. */
  add(block: HistoryBlock, content: BlockContent): void {
    this.#unwritten.set(block, content);
    this.#unwrittenBytes += block.bytes;
    if (content instanceof Uint8Array) this.#writeNext();
    else if (!this.#isEncoding) this.#encodeLater();
  }

  /** Deletes a block, from the write queue or from the disk. */
  remove(block: HistoryBlock): void {
    if (this.#forget(block)) this.#release();
    else this.#store.remove(block);
  }

  /**
   * Reads a block from memory or disk. Calls `done` asynchronously, unless the node stops first.
   */
  read(
    block: HistoryBlock,
    done: (error: Error | undefined, bytes: Uint8Array | undefined) => void,
  ): void {
    const tell: typeof done = (error, bytes) => {
      if (this.#isStopped) return;
      // If the process is out of file descriptors, read again later. Reporting the error would
      // make the caller drop this block and all older ones.
      if (error === undefined || !NO_DESCRIPTOR.test(error.message)) return done(error, bytes);
      this.#ports.timers.after(READ_AGAIN_MS, () => {
        if (!this.#isStopped) this.read(block, done);
      });
    };
    const content = this.#unwritten.get(block);
    if (content === undefined) return this.#store.read(block, tell);
    this.#ports.timers.defer(() => {
      if (content instanceof Uint8Array) tell(undefined, content);
      else if (!this.#isStopped) this.read(block, done);
    });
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

  /** Takes one step in the next loop iteration, for the oldest block that is not encoded yet. */
  #encodeLater(): void {
    this.#isEncoding = true;
    this.#ports.timers.defer(() => {
      this.#isEncoding = false;
      if (this.#isStopped) return;
      for (const [block, content] of this.#unwritten) {
        if (content instanceof Uint8Array) continue;
        const step = content.next();
        if (step.done === true) this.#unwritten.set(block, step.value);
        this.#encodeLater();
        return this.#writeNext();
      }
    });
  }

  #writeNext(): void {
    if (this.#cancelRetry !== undefined || this.#isStopped) return;
    for (const [block, bytes] of this.#unwritten) {
      if (this.#writing.size >= WRITES_MAX) return;
      if (!(bytes instanceof Uint8Array)) continue;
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

  /** Logs a failed write, and suspends writing until a retry is due. */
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

  /** Syncs and calls back the waiters whose blocks are written, or all if writing is paused. */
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
