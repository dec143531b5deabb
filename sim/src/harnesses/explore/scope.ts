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

/** Receives one successor state, and a function that describes the step to it. */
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

/** The result of searching one scope. */
export interface Exploration {
  /** The name of the scope. */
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

/**
 * Collects the encoding of a state as 32-bit words. The model checker stores only the hash of these
 * words.
 */
export class StateWriter {
  #words = new Int32Array(256);
  #length = 0;

  get length(): number {
    return this.#length;
  }

  clear(): void {
    this.#length = 0;
  }

  /** Writes a 32-bit integer. The caller splits larger ones. */
  word(value: number): void {
    if (this.#length === this.#words.length) this.#grow();
    this.#words[this.#length] = value;
    this.#length += 1;
  }

  /** Writes a boolean as one word. */
  flag(value: boolean): void {
    this.word(value ? 1 : 0);
  }

  /** Writes the length first, so that the boundary between two strings is unambiguous. */
  text(value: string): void {
    this.word(value.length);
    for (let at = 0; at < value.length; at += 1) this.word(value.charCodeAt(at));
  }

  /** Writes an optional number. Undefined differs from every value. */
  optional(value: number | undefined): void {
    this.flag(value !== undefined);
    if (value !== undefined) this.word(value);
  }

  /** Returns the word at this position of the encoding. */
  at(position: number): number {
    return this.#words[position] ?? 0;
  }

  #grow(): void {
    const larger = new Int32Array(2 * this.#words.length);
    larger.set(this.#words);
    this.#words = larger;
  }
}

/**
 * A state of the scope (bounded state space) that `oneOf` builds from several scopes. The first
 * step chooses one of them, and `world` is its index. Before that step, `world` is undefined.
 */
export type CombinedState<State> =
  | { readonly world: number; readonly state: State }
  | { readonly world: undefined; readonly state: undefined };

/**
 * Combines scopes into one whose first step chooses among them. Use it when combined bounds would
 * be too large.
 */
export function oneOf<State>(
  name: string,
  worlds: readonly { readonly what: string; readonly scope: Scope<State> }[],
): Scope<CombinedState<State>> {
  const scopeOf = (world: number): Scope<State> => {
    const chosen = worlds[world];
    if (chosen === undefined) throw new RangeError(`${name} has no world ${world}`);
    return chosen.scope;
  };
  return {
    name,
    initial: () => ({ world: undefined, state: undefined }),
    successors: (chosen, visit) => {
      if (chosen.world === undefined) {
        for (const [world, { what, scope }] of worlds.entries()) {
          visit(() => what, { world, state: scope.initial() });
        }
        return;
      }
      const { world } = chosen;
      scopeOf(world).successors(chosen.state, (label, state) => {
        visit(label, { world, state });
      });
    },
    encode: (chosen, into) => {
      into.word(chosen.world ?? -1);
      if (chosen.world !== undefined) scopeOf(chosen.world).encode(chosen.state, into);
    },
    violation: ({ world, state }) =>
      world === undefined ? undefined : scopeOf(world).violation(state),
  };
}
