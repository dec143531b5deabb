import { avalanche } from '../../kernel/random.js';
import {
  type Exploration,
  type ExploreLimits,
  type FoundViolation,
  type Scope,
  StateWriter,
  type Violation,
} from './scope.js';

const DEFAULT_LIMITS: ExploreLimits = { statesMax: 100_000_000, violationsMax: 1 };

/**
 * Searches a bounded state space (`scope`) breadth-first. Only the states that are still in the
 * queue are stored in full. For each other state, typed arrays hold its hash, its parent and its
 * position among the parent's successors.
 */
export function explore<State>(
  scope: Scope<State>,
  limits: Partial<ExploreLimits> = {},
): Exploration {
  return new Search(scope, { ...DEFAULT_LIMITS, ...limits }).run();
}

class Search<State> {
  readonly #scope: Scope<State>;
  readonly #limits: ExploreLimits;
  readonly #seen = new FingerprintTable();
  readonly #ancestry = new Ancestry();
  readonly #writer = new StateWriter();
  readonly #violations: FoundViolation[] = [];
  /** The states found at the next depth. Their numbers are consecutive. */
  #found: (State | undefined)[] = [];
  #transitions = 0;
  /** The largest number of states at one depth so far. */
  #frontierMax = 0;

  constructor(scope: Scope<State>, limits: ExploreLimits) {
    this.#scope = scope;
    this.#limits = limits;
  }

  run(): Exploration {
    this.#addIfNew(this.#scope.initial(), 0, 0);
    let depth = 0;
    let first = 0;
    let frontier = this.#found;
    while (frontier.length > 0 && !this.#isOver()) {
      this.#frontierMax = Math.max(this.#frontierMax, frontier.length);
      this.#found = [];
      this.#expandAll(frontier, first);
      first += frontier.length;
      frontier = this.#found;
      if (frontier.length > 0) depth += 1;
    }
    return {
      scope: this.#scope.name,
      states: this.#seen.size,
      transitions: this.#transitions,
      depth,
      exhausted: frontier.length === 0 && !this.#isOver(),
      frontierMax: this.#frontierMax,
      tableBytes: this.#seen.bytes + this.#ancestry.bytes,
      violations: this.#violations,
    };
  }

  /** Whether the search has reached its limit on states or violations. */
  #isOver(): boolean {
    if (this.#violations.length >= this.#limits.violationsMax) return true;
    return this.#seen.size >= this.#limits.statesMax;
  }

  #expandAll(frontier: (State | undefined)[], first: number): void {
    for (let at = 0; at < frontier.length && !this.#isOver(); at += 1) {
      const state = frontier[at];
      // Skip states that violate an invariant, and free each state once it is expanded.
      frontier[at] = undefined;
      if (state !== undefined) this.#expand(state, first + at);
    }
  }

  #expand(state: State, number: number): void {
    let ordinal = 0;
    try {
      this.#scope.successors(state, (_label, next) => {
        this.#transitions += 1;
        this.#addIfNew(next, number, ordinal);
        ordinal += 1;
      });
    } catch (thrown) {
      const found = violationOf(thrown);
      const trace = [...this.#traceTo(number), `then the code threw: ${found.sentence}`];
      this.#violations.push({ ...found, trace });
    }
  }

  #addIfNew(state: State, parent: number, ordinal: number): void {
    this.#writer.clear();
    this.#scope.encode(state, this.#writer);
    if (!this.#seen.add(this.#writer)) return;
    const number = this.#ancestry.add(parent, ordinal);
    const violation = this.#scope.violation(state);
    if (violation === undefined) {
      this.#found.push(state);
      return;
    }
    this.#found.push(undefined);
    if (this.#violations.length >= this.#limits.violationsMax) return;
    this.#violations.push({ ...violation, trace: this.#traceTo(number) });
  }

  /** Rebuilds the trace by replaying the path. Successors have a deterministic order. */
  #traceTo(number: number): string[] {
    const trace: string[] = [];
    let state = this.#scope.initial();
    for (const ordinal of this.#ancestry.pathTo(number)) {
      const step = this.#stepFrom(state, ordinal);
      trace.push(step.label);
      state = step.next;
    }
    return trace;
  }

  #stepFrom(state: State, wanted: number): { readonly label: string; readonly next: State } {
    let ordinal = 0;
    let step: { readonly label: string; readonly next: State } | undefined;
    try {
      this.#scope.successors(state, (label, next) => {
        if (ordinal === wanted) step = { label: label(), next };
        ordinal += 1;
      });
    } catch (thrown) {
      // The original search threw here too, but only after it had visited the wanted successor.
      if (step === undefined) throw thrown;
    }
    if (step === undefined) throw new Error(`${this.#scope.name} is not deterministic`);
    return step;
  }
}

/**
 * Converts an exception to a violation. An error from a simulator checker names its invariant. Any
 * other error comes from the code under test, and counts as `assertion` or `crash`.
 */
function violationOf(thrown: unknown): Violation {
  if (!(thrown instanceof Error)) return { invariant: 'crash', sentence: String(thrown) };
  const invariant = 'invariant' in thrown ? String(thrown.invariant) : invariantOf(thrown);
  return { invariant, sentence: thrown.message };
}

function invariantOf(thrown: Error): string {
  return thrown.name === 'InvariantViolation' ? 'assertion' : 'crash';
}

/** The load factor at which the table grows. */
const LOAD_MAX = 0.625;
const SLOTS_AT_FIRST = 1 << 12;

/**
 * An open-addressing set of 64-bit fingerprints in a typed array, because a JavaScript Set holds
 * only about 2^24 items. A collision would merge two states; among 10^7 states its chance is about
 * 3 in 10^6.
 */
export class FingerprintTable {
  #slots = new Int32Array(2 * SLOTS_AT_FIRST);
  #size = 0;

  get size(): number {
    return this.#size;
  }

  /** The memory that the table occupies. */
  get bytes(): number {
    return this.#slots.byteLength;
  }

  /** Adds the fingerprint of an encoded state. Returns true if it is new. */
  add(written: StateWriter): boolean {
    let first = 0x9e3779b9 | 0;
    let second = 0x7f4a7c15 | 0;
    const { length } = written;
    for (let at = 0; at < length; at += 1) {
      const word = written.at(at);
      first = mix(first ^ word, 0x85ebca6b);
      second = mix(second + Math.imul(word, 0x27d4eb2f), 0xc2b2ae35);
    }
    first = avalanche(first ^ length);
    // The second word must not be 0, because zeros mark an empty slot.
    second = avalanche(second ^ length) || 1;
    const isNew = insert(this.#slots, first, second);
    if (!isNew) return false;
    this.#size += 1;
    if (this.#size > (this.#slots.length / 2) * LOAD_MAX) this.#grow();
    return true;
  }

  #grow(): void {
    const old = this.#slots;
    const slots = new Int32Array(2 * old.length);
    for (let at = 0; at < old.length; at += 2) {
      const second = old[at + 1] as number;
      if (second !== 0) insert(slots, old[at] as number, second);
    }
    this.#slots = slots;
  }
}

function insert(slots: Int32Array, first: number, second: number): boolean {
  const mask = slots.length / 2 - 1;
  for (let slot = first & mask; ; slot = (slot + 1) & mask) {
    const known = slots[2 * slot + 1] as number;
    if (known === 0) {
      slots[2 * slot] = first;
      slots[2 * slot + 1] = second;
      return true;
    }
    if (known === second && slots[2 * slot] === first) return false;
  }
}

function mix(hash: number, factor: number): number {
  const product = Math.imul(hash, factor);
  return product ^ (product >>> 15);
}

const STATES_AT_FIRST = 1 << 12;

/**
 * The limit on successors per state, because a successor's position among them is stored in 16
 * bits.
 */
const SUCCESSORS_MAX = 1 << 16;

/** The parent of each state. The search is breadth-first, so parents form a shortest path. */
class Ancestry {
  #parents = new Uint32Array(STATES_AT_FIRST);
  /** For each state, its position among its parent's successors. */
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
  pathTo(state: number): readonly number[] {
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
