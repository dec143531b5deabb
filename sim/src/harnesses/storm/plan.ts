import type { TimedCommand } from './command.js';
import type { StormProfile } from './profile.js';

/** The permanent fault of a node outside the repaired quorum. */
export type LastingBreakage = 'down' | 'frozen' | 'isolated' | 'mute' | 'deaf';

/** Liveness mode: after the storm `core` is healed, and everything else stays broken. */
export interface LivenessPlan {
  /** Positions of nodes; a majority of the cluster, none of them wiped or corrupted. */
  readonly core: readonly number[];
  /** Every node outside the core. */
  readonly broken: readonly { readonly node: number; readonly how: LastingBreakage }[];
}

/**
 * A storm as data, which fully determines the run. Latencies, losses and timeouts come from keyed
 * streams of `seed`, so shrinking can remove a command without changing the others.
 */
export interface StormPlan {
  readonly version: 1;
  readonly seed: number;
  readonly profile: StormProfile;
  /** In order of time. */
  readonly commands: readonly TimedCommand[];
  /** Undefined: the run ends with the storm (what shrinking of a safety failure does). */
  readonly liveness: LivenessPlan | undefined;
}
