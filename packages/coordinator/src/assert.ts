/** Signals a bug in raftd. Never catch it: the node must stop. */
class AssertionError extends Error {
  override readonly name = 'AssertionError';
}

export function assert(condition: boolean, message: string): asserts condition {
  if (!condition) throw new AssertionError(message);
}

/** Makes a `switch` over a union exhaustive at compile time. */
export function assertNever(value: never): never {
  throw new AssertionError(`unexpected: ${JSON.stringify(value)}`);
}
