/**
 * A failed run. `checker` is an invariant id, `linearizability`, `liveness`, `assertion` (including
 * crashes) or `determinism`.
 */
export interface StormFailure {
  readonly checker: string;
  /** The failure message. */
  readonly sentence: string;
  /** The true time at which the failure was detected. */
  readonly atMs: number;
}
