/** The time after which the creation or renewal of a lease is late. */
export function lateMs(ttlMs: number): number {
  return Math.max(250, ttlMs / 10);
}
