import type { State } from '../state/state.js';
import type { SnapshotCodec } from './snapshot-parts.js';
import { partsOf } from './snapshot-walk.js';

/**
 * A copy-on-write snapshot, created in constant time and read in parts while entries are applied.
 * It retains old versions of changed records, so read it to the end or release it.
 */
export class StateSnapshot {
  /** The index of the last entry included. */
  readonly index: number;
  readonly #tables: readonly { release(): void }[];
  #parts: Generator<Uint8Array, void> | undefined;

  constructor(state: State, codec: SnapshotCodec, partBytesMax?: number) {
    this.index = state.appliedIndex;
    const sessions = state.sessions.view();
    const leases = state.leases.view();
    const elections = state.elections.view();
    const handOvers = state.handOvers.view();
    this.#tables = [sessions, leases, elections, handOvers];
    const [fences, keys] = [state.fences.clone(), state.keys.clone()];
    const records = { sessions, leases, elections, fences, handOvers, keys };
    this.#parts = partsOf({ ...state, ...records }, codec, partBytesMax);
  }

  /**
   * Returns the next part, or undefined at the end or after `release`. A part has at most 64 KiB
   * unless a single record is larger.
   */
  next(): Uint8Array | undefined {
    const part = this.#parts?.next();
    if (part === undefined || part.done === true) {
      this.release();
      return undefined;
    }
    return part.value;
  }

  /** Frees the snapshot. Safe to call early or repeatedly. */
  release(): void {
    this.#parts = undefined;
    for (const table of this.#tables) table.release();
  }
}
