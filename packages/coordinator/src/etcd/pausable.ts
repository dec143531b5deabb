/** Work that yields wherever its caller may let other work run. */
export type Pausable<Result = void> = Generator<void, Result, void>;

/** The number of records or events that are visited between two pauses. */
export const STEP_RECORDS = 4_096;

/** Runs the work without a pause. */
export function finish<Result>(work: Pausable<Result>): Result {
  for (;;) {
    const step = work.next();
    if (step.done === true) return step.value;
  }
}
