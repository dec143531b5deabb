/** A point in time on both the monotonic and the wall clock. */
export interface Instant {
  readonly monotonicMs: number;
  /** The total time that the machine was suspended: the sum of the wall clock's forward jumps. */
  readonly asleepMs: number;
  /**
   * The wall clock's small lead over the monotonic clock, caused by rounding and gradual clock
   * adjustment. Larger jumps are counted in `asleepMs`.
   */
  readonly aheadMs: number;
}
