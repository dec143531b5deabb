/** The exit codes of `npm run sim`. Scripts depend on them. */
export const EXIT: SimExitCodes = {
  ok: 0,
  gate: 1,
  usage: 2,
  assertion: 127,
  liveness: 128,
  correctness: 129,
};

interface SimExitCodes {
  readonly ok: number;
  /**
   * No invariant was violated, but the run was too slow, injected too few faults, missed a planted
   * bug or could not decide a history.
   */
  readonly gate: number;
  /** Invalid arguments or an invalid file. */
  readonly usage: number;
  /** A failed assertion in the code under test, or a crash. */
  readonly assertion: number;
  /** The cluster did not make progress. */
  readonly liveness: number;
  /** A safety invariant was violated. */
  readonly correctness: number;
}

type ExitClass = 'gate' | 'assertion' | 'liveness' | 'correctness';

/** The class of a failure, from the id of the checker that found it. */
export function exitClassOf(checker: string): ExitClass {
  switch (checker) {
    case 'undecided':
      return 'gate';
    case 'assertion':
    // The id that `explore` gives to exceptions other than assertions.
    case 'crash':
      return 'assertion';
    case 'liveness':
      return 'liveness';
    default:
      return 'correctness';
  }
}

export function exitCodeOf(checker: string): number {
  return EXIT[exitClassOf(checker)];
}

/** The kind of error in the command line or in a file that it names. */
type UsageErrorCode =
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
