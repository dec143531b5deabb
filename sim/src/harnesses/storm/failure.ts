/**
 * A failed run. `checker` is an invariant id, `linearizability`, `liveness`, `assertion` (including
 * crashes) or `determinism`.
 */
export interface StormFailure {
  readonly checker: string;
  /** The failure message. */
  readonly sentence: string;
  /** True time at which it was found. */
  readonly atMs: number;
}
