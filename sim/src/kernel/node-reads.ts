import type { ConfirmedRead, LogIndex } from '@raftd/raft';
import type { ReadKind, ReadOutcome } from './events.js';

export interface ReadDependencies {
  readonly node: string;
  appliedIndex(): LogIndex;
  answer(kind: ReadKind, floorIndex: LogIndex, outcome: ReadOutcome): void;
}

/** Pending linearizable reads. Each is served once its index is confirmed and applied. */
export class NodeReads {
  readonly #around: ReadDependencies;
  readonly #floors = new Map<number, LogIndex>();
  #confirmed: readonly ConfirmedRead[] = [];

  constructor(around: ReadDependencies) {
    this.#around = around;
  }

  /** `floorIndex` is the highest commit index on any node when the read began. */
  register(readId: number, floorIndex: LogIndex): void {
    this.#floors.set(readId, floorIndex);
  }

  confirm(reads: readonly ConfirmedRead[]): void {
    this.#confirmed = [...this.#confirmed, ...reads];
  }

  abort(readIds: readonly number[]): void {
    for (const readId of readIds) this.#settle(readId, { type: 'aborted' });
  }

  serve(): void {
    const appliedIndex = this.#around.appliedIndex();
    const waiting: ConfirmedRead[] = [];
    for (const read of this.#confirmed) {
      if (read.index > appliedIndex) waiting.push(read);
      else this.#settle(read.readId, { type: 'served', readIndex: read.index, appliedIndex });
    }
    this.#confirmed = waiting;
  }

  clear(): void {
    this.#floors.clear();
    this.#confirmed = [];
  }

  #settle(readId: number, outcome: ReadOutcome): void {
    const { node } = this.#around;
    const floorIndex = this.#floors.get(readId);
    if (floorIndex === undefined) throw new Error(`${node} settled an unknown read ${readId}`);
    this.#floors.delete(readId);
    this.#around.answer('quorum', floorIndex, outcome);
  }
}
