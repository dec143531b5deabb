/** A point in time on both the monotonic and the wall clock. */
export interface Instant {
  readonly monotonicMs: number;
  /** The total suspend time, measured as the sum of all forward jumps of the wall clock. */
  readonly asleepMs: number;
  /** How far the wall clock is ahead through timer resolution and slewing, rather than a jump. */
  readonly aheadMs: number;
}
