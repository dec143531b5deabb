/**
 * Chooses the size of a random sample. The suites take the `small` one with a fixed seed, and
 * `npm run soak` the `full` one with a new seed.
 */
export function sampleSize<T>(small: T, full: T): T {
  return process.env['RAFTD_SOAK'] === undefined ? small : full;
}
