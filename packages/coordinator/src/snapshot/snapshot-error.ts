/** The snapshot is incomplete, inconsistent or unsupported. The current state is unchanged. */
export class SnapshotError extends Error {
  override readonly name = 'SnapshotError';
}

/** Throws a `SnapshotError` with the message `fault` unless `condition` is true. */
export function expectValid(condition: boolean, fault: string): asserts condition {
  if (!condition) throw new SnapshotError(fault);
}
