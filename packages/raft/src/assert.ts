/** Signals a bug in raftd. Never catch it: a node with a broken invariant must stop. */
export class InvariantViolation extends Error {
  override readonly name: string = 'InvariantViolation';
}

export function assert(condition: boolean, rule: string): asserts condition {
  if (!condition) violated(rule);
}

/** Use instead of `assert` when the message is expensive to build. */
export function violated(rule: string): never {
  throw new InvariantViolation(rule);
}

/** Makes a `switch` over a union exhaustive at compile time. */
export function assertNever(value: never): never {
  return violated(`unexpected variant ${JSON.stringify(value)}`);
}
