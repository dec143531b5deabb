/** The exit codes of `npm run sim`. Scripts depend on them. */
export const EXIT: SimExitCodes = {
  ok: 0,
  gate: 1,
  usage: 2,
  assertion: 127,
  liveness: 128,
  correctness: 129,
};

export interface SimExitCodes {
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

export type ExitClass = 'gate' | 'assertion' | 'liveness' | 'correctness';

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
