/** A point in time on both the monotonic and the wall clock. */
export interface Instant {
  readonly monotonicMs: number;
  /** The total suspend time, measured as the sum of all forward jumps of the wall clock. */
  readonly asleepMs: number;
  /**
   * The wall clock's small lead over the monotonic clock, caused by rounding and gradual clock
   * adjustment. Larger jumps are counted in `asleepMs`.
   */
  readonly aheadMs: number;
}
