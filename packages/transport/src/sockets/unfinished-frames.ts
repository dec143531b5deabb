import { errorBody, type ErrorBody } from '@raftd/protocol';

/** A connection with incomplete or queued frames. */
export interface Sender {
  refuse(error: ErrorBody): void;
}

/**
 * Limits the memory held by incomplete frames, which a sender might never finish. Above the limit,
 * closes the connection that holds the most.
 */
export class UnfinishedFrames {
  readonly #bytesMax: number;
  readonly #buffered = new Map<Sender, number>();
  #bytes = 0;

  constructor(bytesMax: number) {
    this.#bytesMax = bytesMax;
  }

  /** Records how many bytes `sender` currently has buffered. */
  update(sender: Sender, bytes: number): void {
    const before = this.#buffered.get(sender) ?? 0;
    if (bytes === before) return;
    this.#bytes += bytes - before;
    if (bytes === 0) this.#buffered.delete(sender);
    else this.#buffered.set(sender, bytes);
    if (this.#bytes > this.#bytesMax) this.#refuseLargest();
  }

  #refuseLargest(): void {
    let largest: Sender | undefined;
    let most = 0;
    for (const [sender, bytes] of this.#buffered) {
      if (bytes <= most) continue;
      largest = sender;
      most = bytes;
    }
    if (largest === undefined) return;
    this.update(largest, 0);
    const limit = this.#bytesMax;
    const message = `the node has buffered over ${limit} bytes of requests; connect again`;
    largest.refuse(errorBody('OVERLOADED', message, { limit }));
  }
}
