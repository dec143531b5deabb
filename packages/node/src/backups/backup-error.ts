/** A backup file cannot be read or written. */
export class BackupError extends Error {
  override readonly name: string = 'BackupError';
  /** The name of raftctl's exit code for this error. */
  readonly kind: 'usage' | 'refused' | 'damaged' | 'diskFailed';

  constructor(kind: BackupError['kind'], message: string) {
    super(message);
    this.kind = kind;
  }
}
