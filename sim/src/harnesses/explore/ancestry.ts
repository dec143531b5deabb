const STATES_AT_FIRST = 1 << 12;

/**
 * The limit on successors per state, because a successor's position among them is stored in 16
 * bits.
 */
const SUCCESSORS_MAX = 1 << 16;

/** The parent of each state. The search is breadth-first, so parents form a shortest path. */
export class Ancestry {
  #parents = new Uint32Array(STATES_AT_FIRST);
  #ordinals = new Uint16Array(STATES_AT_FIRST);
  #size = 0;

  get bytes(): number {
    return this.#parents.byteLength + this.#ordinals.byteLength;
  }

  /** Adds a state and returns its number. States count from 0, and state 0 is its own parent. */
  add(parent: number, ordinal: number): number {
    if (ordinal >= SUCCESSORS_MAX) throw new RangeError(`a state has ${ordinal} successors`);
    if (this.#size === this.#parents.length) this.#grow();
    const number = this.#size;
    this.#parents[number] = parent;
    this.#ordinals[number] = ordinal;
    this.#size += 1;
    return number;
  }

  /** The ordinals that lead from the initial state to `state`. */
  wayTo(state: number): readonly number[] {
    const ordinals: number[] = [];
    for (let at = state; at !== 0; at = this.#parents[at] as number) {
      ordinals.push(this.#ordinals[at] as number);
    }
    return ordinals.reverse();
  }

  #grow(): void {
    const parents = new Uint32Array(2 * this.#parents.length);
    parents.set(this.#parents);
    this.#parents = parents;
    const ordinals = new Uint16Array(2 * this.#ordinals.length);
    ordinals.set(this.#ordinals);
    this.#ordinals = ordinals;
  }
}
