import { QueueSet } from '@raftd/queues';
import type { Timers } from '../ports.js';

/** A frame is large once this much of it has been read. */
export const LARGE_FRAME_BYTES: number = 64 * 1024;

interface Reader {
  pause(reason: 'large'): void;
  resume(reason: 'large'): void;
}

/**
 * Lets one connection read large frames in each event loop iteration, round-robin. `ws` unmasks a
 * frame as soon as it is complete, so many connections would otherwise make one long iteration.
 */
export class LargeReads {
  readonly #timers: Pick<Timers, 'defer'>;
  readonly #waiting = new QueueSet<Reader>();
  /** The connection that may read large frames in this event loop iteration. */
  #current: Reader | undefined;

  constructor(timers: Pick<Timers, 'defer'>) {
    this.#timers = timers;
  }

  /** Reports that `reader` has read a part of a large frame. */
  onRead(reader: Reader): void {
    if (this.#current === undefined) this.#begin(reader);
    if (this.#current === reader) return;
    reader.pause('large');
    this.#waiting.add(reader);
  }

  #begin(reader: Reader): void {
    this.#current = reader;
    this.#timers.defer(this.#next);
  }

  readonly #next = (): void => {
    this.#current = undefined;
    const [reader] = this.#waiting;
    if (reader === undefined) return;
    this.#waiting.delete(reader);
    this.#begin(reader);
    reader.resume('large');
  };
}
