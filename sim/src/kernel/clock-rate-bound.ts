/**
 * ρ: the maximum clock drift rate. It is not imported from the client, so that a wrong value there
 * cannot weaken the checkers.
 */
export const CLOCK_RATE_BOUND = 0.01;
