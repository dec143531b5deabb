import type { Changes, CommandResult, LeaseId, LoggedCommand } from '@raftd/protocol';
import type { NodeId } from '@raftd/raft';

/**
 * A log entry and its outcome on the node that applied it first. All other nodes must get the same
 * outcome.
 */
export interface CanonicalEntry {
  readonly index: number;
  /** The node that applied it first, and when. */
  readonly node: NodeId;
  readonly appliedAtMs: number;
  /** The entry's own timestamp. Cluster time is the highest timestamp so far. */
  readonly stampMs: number;
  readonly clusterTimeMs: number;
  readonly payload: Uint8Array;
  /** Undefined if the entry only advances time. */
  readonly logged: LoggedCommand | undefined;
  /** Whether an earlier entry ran the same session and sequence, so this one repeats its reply. */
  readonly isRepeat: boolean;
  /** The first reply, if this is a repeated request. */
  readonly firstResult: CommandResult | undefined;
  readonly result: CommandResult;
  readonly changes: Changes | undefined;
  readonly leasesGone: readonly LeaseId[];
}
