/** The snapshot is incomplete, inconsistent or unsupported. The current state is unchanged. */
export class SnapshotError extends Error {
  override readonly name = 'SnapshotError';
}

export function expectValid(condition: boolean, fault: string): asserts condition {
  if (!condition) throw new SnapshotError(fault);
}
