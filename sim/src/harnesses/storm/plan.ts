import type { TimedCommand } from './command.js';
import type { StormProfile } from './profile.js';

/**
 * A fault that a node keeps during the last phase of a run. That phase checks that the fault-free
 * nodes make progress. A `mute` node cannot send to its peers, and a `deaf` node cannot receive
 * from them.
 */
export type LastingBreakage = 'down' | 'frozen' | 'isolated' | 'mute' | 'deaf';

/** The liveness phase repairs the nodes in `core` and leaves the others faulty. */
export interface LivenessPlan {
  /** The positions of the nodes to repair: a majority, with no wiped or corrupted node. */
  readonly core: readonly number[];
  /** The permanent fault of each node outside `core`. */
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
  /** Sorted by time. */
  readonly commands: readonly TimedCommand[];
  /** If undefined, the run has no liveness phase. Shrinking a safety failure removes it. */
  readonly liveness: LivenessPlan | undefined;
}
