import type { StateWriter } from './state-writer.js';

/** A violated invariant: its id in docs/internals/invariants.md, and a description. */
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
  /** Returns the first violated invariant. A state with a violation is not expanded. */
  violation(state: State): Violation | undefined;
}

export type Visit<State> = (label: () => string, next: State) => void;

/** The limits of a search. `explore` has a default for each. */
export interface ExploreLimits {
  /** The search stops after this many distinct states, and does not count as exhausted. */
  readonly statesMax: number;
  /** The search stops after it has found this many violations. */
  readonly violationsMax: number;
}

/** A violation with its shortest counterexample. */
export interface FoundViolation extends Violation {
  /** The steps from the initial state to the violation. */
  readonly trace: readonly string[];
}

export interface Exploration {
  readonly scope: string;
  /** The number of distinct state encodings. */
  readonly states: number;
  /** The number of visited successors, including those already known. */
  readonly transitions: number;
  /** The number of steps from the initial state to the last state found. */
  readonly depth: number;
  /** Whether the successors of every state were visited. */
  readonly exhausted: boolean;
  /** The largest number of states at one depth. Only these are held in memory as objects. */
  readonly frontierMax: number;
  /** The size of the tables that store each state's fingerprint, parent and ordinal. */
  readonly tableBytes: number;
  readonly violations: readonly FoundViolation[];
}
