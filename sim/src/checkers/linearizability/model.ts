/** One call and its outcome. Times are in milliseconds on one clock that all processes share. */
export interface Operation<Input, Output> {
  /** Unique in its history. */
  readonly id: number;
  /** The client that made the call. */
  readonly process: string;
  readonly callMs: number;
  /**
   * Undefined if the outcome is unknown. The operation then stays open to the end of the history.
   */
  readonly returnMs: number | undefined;
  readonly input: Input;
  /** Undefined if and only if `returnMs` is undefined. */
  readonly output: Output | undefined;
}

export type History<Input, Output> = readonly Operation<Input, Output>[];

/** The process name for spontaneous operations, such as a lease expiry. */
export const CLUSTER_PROCESS = 'cluster';

/** Whether the operation's outcome is unknown, because it never returned. */
export function isUnknown({ returnMs }: Operation<unknown, unknown>): boolean {
  return returnMs === undefined;
}

/**
 * A sequential specification with immutable states. `Input` and `Output` are the request and the
 * result of an operation in a history. `Added` is an operation that happens without a client
 * request, such as a lease expiry.
 */
export interface Model<State extends object | string | number, Input, Output, Added = never> {
  readonly name: string;
  /**
   * Splits a history into parts that can be checked separately (P-compositionality): the history is
   * linearizable if and only if every part is. Should omit unknown outcomes that change nothing.
   */
  partition(history: History<Input, Output>): readonly Partition<Input, Output>[];
  /**
   * Finds a conflict between partitions that rules out every order. It may miss conflicts, but must
   * not report false ones.
   */
  conflict?(history: History<Input, Output>): Conflict<Input, Output> | undefined;
  /** Returns the state before the partition's first operation. */
  init(partition: Partition<Input, Output>): State;
  /**
   * The state after `input`, or undefined if the output is impossible. For an unknown outcome,
   * returns the state if it takes effect, or undefined if it would change nothing.
   */
  step(state: State, input: Input, output: Output | undefined, choice: number): State | undefined;
  /**
   * Whether the operation changes nothing. As an optimization, the search places such operations
   * without backtracking. Default: false.
   */
  isRead?(input: Input, output: Output): boolean;
  /** The number of possible next states, selected by `choice` from 0. Default: 1. */
  choices?(input: Input, output: Output | undefined): number;
  /**
   * The spontaneous operations of this state, such as a lease expiry. Each is optional and allowed
   * from `fromMs` on. `choice` counts from 0 until the result is undefined.
   */
  spontaneous?(state: State, choice: number): Spontaneous<State, Added> | undefined;
  /** Whether an operation of this rank (see `Hint`) can still follow. Default: true. */
  allowsRank?(state: State, rank: number): boolean;
  /**
   * Whether every continuation of `other` is also valid from `state`. Both states follow the same
   * set of known outcomes.
   */
  covers(state: State, other: State): boolean;
  /** The approximate size of a state, for memory and work limits. Default: 1. */
  words?(state: State): number;
  /** A 32-bit hash, which must be equal for a state and any state that it covers. */
  hash(state: State): number;
  /** Formats an operation and its result for a failure report. */
  describe(input: Input | Added, output: Output | undefined): string;
  describeState(state: State): string;
}

/** Two operations in different partitions that contradict each other. */
export interface Conflict<Input, Output> {
  /** The operation that must follow `after` but cannot. */
  readonly operation: Operation<Input, Output>;
  readonly after: Operation<Input, Output>;
  /** A description of the state that `after` proves. */
  readonly state: string;
}

/** An operation that happens without a client request, such as a lease expiry. */
export interface Spontaneous<State, Added> {
  /** The state after the operation. */
  readonly state: State;
  /** The earliest true time at which the operation may happen. */
  readonly fromMs: number;
  /** The operation, as failure reports show it. */
  readonly input: Added;
}

export interface Partition<Input, Output> {
  /** The keys or the lock, for failure reports. */
  readonly name: string;
  /** The operations, in any order. */
  readonly operations: History<Input, Output>;
  /** One ordering hint per operation. Hints speed up the search and never change the verdict. */
  readonly hints?: readonly (Hint | undefined)[] | undefined;
}

/** What a model knows about an operation's place in the order, used to speed up the search. */
export interface Hint {
  /**
   * The operation's order relative to others. It is placed only after all operations of lower rank
   * whose outcome is known.
   */
  readonly rank?: number | undefined;
  /**
   * Unknown outcomes with the same value here are interchangeable, so they are tried in call order.
   */
  readonly equivalenceKey?: string | undefined;
}

export type Verdict<Input = unknown, Output = unknown> =
  | { readonly type: 'linearizable'; readonly partitions: number; readonly steps: number }
  | NotLinearizable<Input, Output>
  | {
      readonly type: 'undecided';
      readonly partition: string;
      /** The number of steps spent on this partition. */
      readonly steps: number;
    };

export interface NotLinearizable<Input = unknown, Output = unknown> {
  readonly type: 'not-linearizable';
  readonly partition: string;
  /**
   * The history is linearizable up to this operation's return, but not including it. For an unknown
   * outcome, the return and output are inferred from other replies.
   */
  readonly firstUnplaceable: Operation<Input, Output>;
  /**
   * Up to `prefixesMax` of the longest valid orders before `firstUnplaceable`. Spontaneous
   * operations have the process `cluster` and a negative id.
   */
  readonly longestPrefixes: readonly (readonly Operation<Input, Output>[])[];
  /** A description of the state after each prefix. */
  readonly states: readonly string[];
  readonly steps: number;
}

/** The limits are counts and not durations, so a verdict is the same on every machine. */
export interface CheckLimits {
  /**
   * Model steps, or equivalent work, per partition before the verdict is `undecided`. The total
   * limit is 20 times this.
   */
  readonly stepsMax: number;
  /** The cache size per partition, in 32-bit words, above which the verdict is `undecided`. */
  readonly cacheWordsMax: number;
  /** The most valid orders that a `not-linearizable` verdict includes. */
  readonly prefixesMax: number;
}

export const DEFAULT_CHECK_LIMITS: CheckLimits = {
  stepsMax: 2_000_000,
  cacheWordsMax: 32 * 1024 * 1024,
  prefixesMax: 4,
};
