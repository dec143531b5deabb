/** A failed assertion is a bug in this package or its caller. Never catch it. */
export function assert(condition: boolean, message: string): asserts condition {
  if (!condition) fail(message);
}

/** Like a failed `assert`, for frequent checks that should build their message only on failure. */
export function fail(message: string): never {
  throw new Error(`assertion failed: ${message}`);
}
