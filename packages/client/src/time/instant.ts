/** A point in time on both the monotonic and the wall clock. */
export interface Instant {
  readonly monotonicMs: number;
  /**
   * An estimate of how long the machine has been suspended in total. It is the sum of the wall
   * clock's forward jumps relative to the monotonic clock.
   */
  readonly asleepMs: number;
  /**
   * How far the wall clock has drifted ahead of the monotonic clock, through rounding and gradual
   * clock adjustment. Large jumps are counted in `asleepMs` instead.
   */
  readonly aheadMs: number;
}
