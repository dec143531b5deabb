import type { Changes, CommandResult, LeaseId, LoggedCommand } from '@raftd/protocol';
import type { NodeId } from '@raftd/raft';

/** One entry as the first node applied it; all others must do the same. */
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
  /** An earlier entry ran the same (session, sequence): this one only repeats its answer. */
  readonly isRepeat: boolean;
  /** The first reply, if this is a repeated request. */
  readonly firstResult: CommandResult | undefined;
  readonly result: CommandResult;
  readonly changes: Changes | undefined;
  readonly leasesGone: readonly LeaseId[];
}
