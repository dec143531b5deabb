import type { State } from '@raftd/coordinator';
import type { Viewer } from '../viewer.js';

export const PAGE_ROWS = 50;

/** The state, and the time that has passed since its last entry. */
export interface TimedState {
  readonly state: State;
  readonly unloggedMs: number;
}

/** The time that a lease has left. */
export function remainingMsOf({ state, unloggedMs }: TimedState, expiresAtMs: number): number {
  return Math.max(0, expiresAtMs - state.clusterTimeMs - unloggedMs);
}

/** A dashboard request for one page of a list. */
export interface ListQuery extends TimedState {
  readonly viewer: Viewer;
  /** The only application to show. `viewer` sees nothing else then. */
  readonly app?: string;
  readonly search: string;
  /** Where the page starts: the `next` value of the previous page, or empty for the first. */
  readonly from: string;
}
