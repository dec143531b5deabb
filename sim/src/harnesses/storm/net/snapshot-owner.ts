import type { ErrorBody } from '@raftd/protocol';
import type { SnapshotStream } from '@raftd/server';
import type { SimProcess } from '../../../kernel/process.js';

/** The channel from a snapshot's sender to its receiver. */
export interface PartsWay {
  carryPart(part: number, bytes: Uint8Array): void;
  carryEnd(parts: number, checksum: number): void;
  carryFailure(error: ErrorBody): void;
}

/** The sending end of a snapshot download. It sends one part per turn, within a window. */
export class SnapshotOwner implements SnapshotStream {
  readonly #process: SimProcess;
  readonly #life: number;
  readonly #windowBytes: number;
  readonly #way: PartsWay;
  /** The sizes of the unacknowledged parts, oldest first. */
  readonly #underWay: number[] = [];
  #next: (() => void) | undefined;
  #isClosed = false;
  #onClosed: (() => void) | undefined;

  constructor(process: SimProcess, windowBytes: number, way: PartsWay) {
    this.#process = process;
    this.#life = process.life;
    this.#windowBytes = windowBytes;
    this.#way = way;
  }

  send(part: number, bytes: Uint8Array, next: () => void): void {
    if (this.#isClosed) return;
    this.#underWay.push(bytes.length);
    this.#next = next;
    this.#way.carryPart(part, bytes);
    this.#askForNext();
  }

  end(parts: number, checksum: number): void {
    if (!this.#isClosed) this.#way.carryEnd(parts, checksum);
  }

  fail(error: ErrorBody): void {
    if (!this.#isClosed) this.#way.carryFailure(error);
  }

  onClosed(callback: () => void): void {
    if (this.#isClosed) callback();
    else this.#onClosed = callback;
  }

  /** Called when the receiver has written another part. */
  onTaken(): void {
    this.#inside(() => {
      this.#underWay.shift();
      this.#askForNext();
    });
  }

  /** Called when the connection closes. */
  onHungUp(): void {
    this.#inside(() => {
      if (this.#isClosed) return;
      this.#isClosed = true;
      this.#next = undefined;
      this.#onClosed?.();
    });
  }

  #askForNext(): void {
    const next = this.#next;
    const bytes = this.#underWay.reduce((sum, size) => sum + size, 0);
    if (next === undefined || bytes >= this.#windowBytes) return;
    this.#next = undefined;
    this.#process.defer(() => {
      if (!this.#isClosed) next();
    });
  }

  #inside(input: () => void): void {
    if (this.#process.life === this.#life) this.#process.deliver(input);
  }
}
