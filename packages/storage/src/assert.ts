/** A failed assertion is a bug in this package or its caller. Never catch it. */
export function assert(condition: boolean, message: string): asserts condition {
  if (!condition) throw new Error(`assertion failed: ${message}`);
}
