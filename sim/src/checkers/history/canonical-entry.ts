import type { Changes, CommandResult, LeaseId, LoggedCommand } from '@raftd/protocol';
import type { NodeId } from '@raftd/raft';

/** One entry as the first node applied it; all others must do the same. */
export interface CanonicalEntry {
  readonly index: number;
  /** Who applied it first, and the true time of that. */
  readonly node: NodeId;
  readonly appliedAtMs: number;
  /** As stamped, and as the machine counts it: the highest stamp so far. */
  readonly stampMs: number;
  readonly clusterTimeMs: number;
  readonly payload: Uint8Array;
  /** Undefined: time only. */
  readonly logged: LoggedCommand | undefined;
  /** An earlier entry ran the same (session, sequence): this one only repeats its answer. */
  readonly isRepeat: boolean;
  /** That answer; undefined: this is no repeat. */
  readonly firstResult: CommandResult | undefined;
  readonly result: CommandResult;
  readonly changes: Changes | undefined;
  readonly leasesGone: readonly LeaseId[];
}
