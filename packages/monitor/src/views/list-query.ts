import type { State } from '@raftd/coordinator';
import type { Viewer } from '../viewer.js';

export const PAGE_ROWS = 50;

/** A dashboard request for one page of a list. */
export interface ListQuery {
  readonly state: State;
  readonly viewer: Viewer;
  readonly search: string;
  /** Where the page starts: the `next` value of the previous page, or empty for the first. */
  readonly from: string;
}
