import type { Parcel } from './one-way.js';

/** The process that reads from a socket. */
export interface Reader {
  readonly isFrozen: boolean;
  deliver(input: () => void): void;
}

/** Buffers received data until the process reads it, for example after a freeze. */
export class SocketBuffer<Item> {
  readonly #reader: Reader;
  readonly #read: (parcel: Parcel<Item>) => void;
  #waiting: Parcel<Item>[] = [];
  #isRung = false;

  constructor(reader: Reader, read: (parcel: Parcel<Item>) => void) {
    this.#reader = reader;
    this.#read = read;
  }

  arrive(parcel: Parcel<Item>): void {
    this.#waiting.push(parcel);
    // Queue only one wake-up, because a frozen process's inbox is bounded.
    if (this.#isRung && this.#reader.isFrozen) return;
    this.#isRung = true;
    this.#reader.deliver(this.#drain);
  }

  clear(): void {
    this.#waiting = [];
  }

  /** Reads all buffered data in one turn, as from a real socket. */
  readonly #drain = (): void => {
    this.#isRung = false;
    const waiting = this.#waiting;
    this.#waiting = [];
    for (const parcel of waiting) this.#read(parcel);
  };
}
