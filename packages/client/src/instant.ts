/** A point in time on both the monotonic and the wall clock. */
export interface Instant {
  readonly monotonicMs: number;
  /** The sum of all forward jumps of the wall clock. It never decreases. */
  readonly asleepMs: number;
  /** The wall clock's current small lead, from resolution and slewing. */
  readonly aheadMs: number;
}
