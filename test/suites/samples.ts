/**
 * Chooses the size of a random sample. The suites take the `small` one with a fixed seed, and
 * `npm run soak` the `full` one with a new seed.
 */
export function sampleSize<T>(small: T, full: T): T {
  return process.env['RAFTD_SOAK'] === undefined ? small : full;
}

/** Every pair in the soak. The suites take just enough pairs to have each item once. */
export function samplePairs<A, B>(first: readonly A[], second: readonly B[]): [A, B][] {
  const length = Math.max(first.length, second.length);
  return sampleSize(
    Array.from({ length }, (_, at) => [first[at % first.length], second[at % second.length]]),
    first.flatMap((one) => second.map((other) => [one, other])),
  );
}
