import type { StormProfile } from '../../harnesses/storm/profile.js';
import type { CanonicalLog } from './canonical-log.js';
import type { Broken, HistoryProbe } from './checker.js';

/** What all checkers of one run share. */
export interface HistoryContext {
  readonly probe: HistoryProbe;
  readonly profile: StormProfile;
  readonly log: CanonicalLog;
  /** Throws, unless this invariant was left out of the run. */
  readonly broken: Broken;
}
