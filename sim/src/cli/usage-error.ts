/** The kind of error in the command line or in a file that it names. */
export type UsageErrorCode =
  | 'INVALID_NUMBER'
  | 'INVALID_SEED'
  | 'OUT_OF_RANGE'
  | 'UNKNOWN_NAME'
  | 'NOTHING_CHOSEN'
  | 'TOO_MANY_CHOSEN'
  | 'BUG_NOT_PLANTED'
  | 'FILE_UNREADABLE'
  | 'FILE_UNWRITABLE'
  | 'INVALID_FILE';

/** Makes the CLI exit with code 2. The message names the argument, its value and the limit. */
export class UsageError extends Error {
  readonly code: UsageErrorCode;

  constructor(code: UsageErrorCode, message: string) {
    super(message);
    this.name = 'UsageError';
    this.code = code;
  }
}
