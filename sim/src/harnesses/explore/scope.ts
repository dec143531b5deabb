import type { StateWriter } from './state-writer.js';

/** A rule that does not hold: its id in the list of invariants, and what broke it as a sentence. */
export interface Violation {
  readonly invariant: string;
  readonly sentence: string;
}

/**
 * A bounded state space. Successors must come in a deterministic order, because traces are rebuilt
 * by repeating the steps.
 */
export interface Scope<State> {
  readonly name: string;
  initial(): State;
  /**
   * Visits each successor. Neither `state` nor a visited `next` may be modified. `label` describes
   * the step and is called only for traces. Steps without effect may be skipped.
   */
  successors(state: State, visit: Visit<State>): void;
  /**
   * Encodes every field that behavior or an invariant depends on, so that equal encodings have
   * equal successors. Symmetric states may share an encoding.
   */
  encode(state: State, into: StateWriter): void;
  /** The first invariant that does not hold. A state that breaks one has no successors. */
  violation(state: State): Violation | undefined;
}

export type Visit<State> = (label: () => string, next: State) => void;

/** How far a search goes; every bound has a default in `explore`. */
export interface ExploreLimits {
  /** Distinct states after which the search gives up, not exhausted. */
  readonly statesMax: number;
  /** Broken states that are reported; with 1 the search stops at the first. */
  readonly violationsMax: number;
}

/** A violation with its shortest counterexample. */
export interface FoundViolation extends Violation {
  /** What happened, in order, from the initial state. */
  readonly trace: readonly string[];
}

export interface Exploration {
  readonly scope: string;
  /** The number of distinct state encodings. */
  readonly states: number;
  /** Visited successors, known ones included. */
  readonly transitions: number;
  /** Steps from the initial state to the last one found. */
  readonly depth: number;
  /** No state is left whose successors were not visited. */
  readonly exhausted: boolean;
  /** Most states of one depth: these are held as objects. */
  readonly frontierMax: number;
  /** Bytes of tables for all states: fingerprints, parents, actions. */
  readonly tableBytes: number;
  readonly violations: readonly FoundViolation[];
}
