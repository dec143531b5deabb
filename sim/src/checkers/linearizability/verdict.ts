import type { Operation } from './operation.js';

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
  readonly prefixesMax: number;
}

export const DEFAULT_CHECK_LIMITS: CheckLimits = {
  stepsMax: 2_000_000,
  cacheWordsMax: 32 * 1024 * 1024,
  prefixesMax: 4,
};
