import type { State } from '../state/state.js';
import { expectValid, SnapshotError } from './snapshot-error.js';
import type { SnapshotCodec, SnapshotHead, SnapshotRecords } from './snapshot-parts.js';
import { StateBuilder } from './state-builder.js';

/** Builds a state from snapshot parts. The current state stays in use until `finish`. */
export class StateRestore {
  readonly #codec: SnapshotCodec;
  readonly #featureLevelMax: number;
  /** Installs the restored state in the state machine. */
  readonly #replace: (state: State) => void;
  #builder: StateBuilder | undefined;
  /** The snapshot's last applied log index. Every part after the header must carry this index. */
  #index = 0;
  #partsTaken = 0;

  constructor(codec: SnapshotCodec, featureLevelMax: number, replace: (state: State) => void) {
    this.#codec = codec;
    this.#featureLevelMax = featureLevelMax;
    this.#replace = replace;
  }

  /**
   * Adds the next part, in snapshot order.
   * @throws {SnapshotError}
   */
  add(bytes: Uint8Array): void {
    const decoded = this.#codec.decode(bytes);
    if (!decoded.ok) {
      throw new SnapshotError(`part ${this.#partsTaken} cannot be read: ${decoded.error.message}`);
    }
    if (decoded.value.type === 'head') this.#begin(decoded.value);
    else this.#addRecords(decoded.value);
    this.#partsTaken += 1;
  }

  /**
   * Replaces the current state with the restored one. Call it once.
   * @throws {SnapshotError} If the snapshot is invalid. The current state is then unchanged.
   */
  finish(): void {
    expectValid(this.#builder !== undefined, 'there is no snapshot to restore');
    const state = this.#builder.finish();
    this.#builder = undefined;
    this.#replace(state);
  }

  #begin(head: SnapshotHead): void {
    expectValid(this.#partsTaken === 0, 'unexpected second snapshot header');
    const { appliedIndex, featureLevel } = head;
    expectValid(
      featureLevel <= this.#featureLevelMax,
      `the snapshot needs feature level ${featureLevel}, but this node supports up to ` +
        `${this.#featureLevelMax}: upgrade this node`,
    );
    this.#index = appliedIndex;
    this.#builder = new StateBuilder(head);
  }

  #addRecords({ appliedIndex, part, records }: SnapshotRecords): void {
    const builder = this.#builder;
    const isNext = part === this.#partsTaken && appliedIndex === this.#index;
    expectValid(
      builder !== undefined && isNext,
      `got part ${part} of the snapshot at log index ${appliedIndex}, ` +
        `expected part ${this.#partsTaken} of the snapshot at log index ${this.#index}`,
    );
    for (const record of records) builder.add(record);
  }
}
