import type { StormProfile } from '../../harnesses/storm/profile.js';
import type { CanonicalLog } from './canonical-log.js';
import type { Broken, HistoryProbe } from './checker.js';

/** The state that all history checkers of one simulation run share. */
export interface HistoryContext {
  readonly probe: HistoryProbe;
  readonly profile: StormProfile;
  readonly log: CanonicalLog;
  /** Reports a violation by throwing, unless the invariant is disabled for this run. */
  readonly broken: Broken;
}
