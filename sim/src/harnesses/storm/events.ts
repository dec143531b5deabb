import type { ByteString, Changes, CommandResult, LeaseId, Stamp } from '@raftd/protocol';
import type { NodeId } from '@raftd/raft';
import type { WorldEvent } from '../../kernel/events.js';
import type { FaultKind, StormCommand } from './plan.js';
import type { Protection } from './sometimes/sometimes.js';

/**
 * A node's state machine applied an entry. An entry with an empty `payload` only advances the state
 * machine's clock to `clusterTimeMs`.
 */
export interface MachineApplied {
  readonly type: 'machine-applied';
  readonly node: NodeId;
  readonly index: number;
  readonly clusterTimeMs: number;
  readonly payload: Uint8Array;
  readonly result: CommandResult;
  readonly changes: Changes | undefined;
  /** The leases that this expiry or release entry named and that no longer exist. */
  readonly leasesGone: readonly LeaseId[];
}

/** A full state was observed at an index, while taking or restoring a snapshot. */
export interface StateSeen {
  readonly type: 'state-seen';
  readonly node: NodeId;
  readonly index: number;
  /** The checksum of a snapshot of that state. */
  readonly checksum: number;
}

/** A snapshot download started, resumed or ended. */
export interface SnapshotFetched {
  readonly type: 'snapshot-fetched';
  readonly node: NodeId;
  readonly from: NodeId;
  readonly index: number;
  /** The first part that was requested. It is above 0 if the download resumes. */
  readonly fromPart: number;
  readonly outcome: 'begun' | 'complete' | 'failed';
}

/** A node exited with the fatal error `code`. */
export interface NodeEnded {
  readonly type: 'node-ended';
  readonly node: NodeId;
  readonly code: string;
  readonly message: string;
}

/** A node refused to start, for example because its data is damaged. */
export interface NodeRefused {
  readonly type: 'node-refused';
  readonly node: NodeId;
  readonly code: string;
}

/** A starting node found a partly written batch and truncated it. */
export interface TornTailTruncated {
  readonly type: 'tail-cut';
  readonly node: NodeId;
}

export interface ClientProcessChanged {
  readonly type: 'client-started' | 'client-killed' | 'client-frozen' | 'client-thawed';
  readonly client: string;
}

/** A fault took effect. A plan command whose target does not exist causes no such event. */
export interface FaultInjected {
  readonly type: 'fault-injected';
  readonly kind: FaultKind;
  /** The node or client that the fault affected, unless another event names it. */
  readonly of?: string;
}

/** The result of an operator's request. */
export interface AdminRequestEnded {
  readonly type: 'administered';
  readonly request: string;
  /** `done`, or the error code. */
  readonly outcome: string;
}

/** The simulator is about to execute a command of the plan. */
export interface PlanCommandRun {
  readonly type: 'commanded';
  readonly command: StormCommand;
}

export type PhaseChanged =
  | { readonly type: 'phase'; readonly phase: 'storm' }
  | { readonly type: 'phase'; readonly phase: 'liveness'; readonly core: readonly NodeId[] }
  /** The repaired quorum has converged. Every open watch must now deliver all logged events. */
  | { readonly type: 'phase'; readonly phase: 'converged' }
  /** The watches have delivered those events, or their time to do so is over. */
  | { readonly type: 'phase'; readonly phase: 'all-shown' };

/** A client library call started. Operation ids count from 1 across the whole run. */
export interface OperationInvoked {
  readonly type: 'operation-invoked';
  readonly client: string;
  readonly operation: number;
  readonly call: Call;
}

/** A call, as the checkers see it. Each written value is the operation id as a string. */
export type Call =
  | { readonly type: 'get'; readonly key: string; readonly stale: boolean }
  | {
      readonly type: 'put';
      readonly key: string;
      readonly value: string;
      readonly guarded: GuardSeen | undefined;
      /** The lease to attach the key to. */
      readonly lease?: string | undefined;
    }
  | { readonly type: 'delete'; readonly key: string }
  /** A transaction whose reads run before its writes. */
  | {
      readonly type: 'transact';
      readonly compares: readonly { readonly key: string; readonly version: number }[];
      readonly reads: readonly string[];
      readonly writes: readonly { readonly key: string; readonly value: string }[];
    }
  | { readonly type: 'range'; readonly start: string; readonly end: string }
  | {
      readonly type: 'past-range';
      readonly start: string;
      readonly end: string;
      readonly revision: number;
    }
  /**
   * A client sees that its lease is still `held`. The client chose the id, which other leases may
   * reuse, so the unique `ttlMs` identifies the lease.
   */
  | { readonly type: 'rely-on-lease'; readonly lease: string; readonly ttlMs: number }
  | { readonly type: 'delete-range'; readonly start: string; readonly end: string }
  /** An arbitrary transaction, which may use any comparison and any step. */
  | {
      readonly type: 'odd-transaction';
      readonly compares: readonly RecordedCompare[];
      readonly then: readonly TxnStep[];
      readonly otherwise: readonly TxnStep[];
      readonly guarded: GuardSeen | undefined;
    }
  /** Raises the fence of `resource` to the token. */
  | { readonly type: 'fence-advance'; readonly resource: string; readonly guarded: GuardSeen }
  /** Reads the last checkpoint, to continue the work of earlier leaders. */
  | { readonly type: 'resume'; readonly by: GuardSeen }
  | {
      readonly type: 'checkpoint';
      readonly value: CheckpointSeen;
      readonly guarded: GuardSeen;
    }
  /** Queries the cluster's elections or leases. */
  | { readonly type: 'look'; readonly at: StateQuery; readonly stale: boolean }
  /** Any other library call. Only its error class and code are checked. */
  | { readonly type: 'other'; readonly name: string };

export type CompareOperator = '=' | '!=' | '<' | '>';

/** One comparison of a transaction, as the client sent it. */
export type RecordedCompare =
  | {
      readonly target: 'value';
      readonly key: string;
      readonly operator: CompareOperator;
      readonly operand: string;
    }
  | {
      readonly target: 'version' | 'create-revision' | 'mod-revision';
      readonly key: string;
      readonly operator: CompareOperator;
      readonly operand: number;
    };

/** One step in a branch of a transaction. */
export type TxnStep =
  | {
      readonly type: 'put';
      readonly key: string;
      readonly value: string;
      readonly lease?: string | undefined;
    }
  | { readonly type: 'get' | 'delete'; readonly key: string }
  | { readonly type: 'delete-range'; readonly start: string; readonly end: string };

/** The result of one transaction step. */
export type TxnStepResult =
  | { readonly type: 'put'; readonly version: number }
  | { readonly type: 'get'; readonly record: SeenRecord | undefined }
  | { readonly type: 'delete'; readonly deleted: number }
  | { readonly type: 'delete-range'; readonly deleted: number; readonly more: boolean };

/** The subject of a `look` call: one election or lease, or the list of all of them. */
export type StateQuery =
  | { readonly type: 'election'; readonly election: string }
  | { readonly type: 'elections' }
  | { readonly type: 'lease'; readonly lease: string }
  | { readonly type: 'leases' };

/** The grant that guards a write. */
export interface GuardSeen {
  readonly election: string;
  readonly token: bigint;
  /** If several locks were acquired together, all of their grants. The write needs each of them. */
  readonly set?: readonly GuardSeen[] | undefined;
}

/** The progress that an election's leader saves, so that the next leader can continue from it. */
export interface CheckpointSeen {
  /** The id of the operation that wrote the checkpoint. It identifies the checkpoint. */
  readonly step: number;
  /** The `step` of the previous checkpoint, or 0 for the first one. */
  readonly after: number;
}

/** A key's record, as a client received it. */
export interface SeenRecord {
  readonly key: string;
  readonly value: string;
  readonly version: number;
  readonly createRevision: number;
  readonly modRevision: number;
  /** The key's lease. */
  readonly lease?: string | undefined;
}

/** An election's state, as a client received it. */
export interface SeenElection {
  readonly election: string;
  readonly leader:
    | {
        readonly token: bigint;
        readonly holder: string;
        readonly lease: string;
        readonly ending: boolean;
        readonly candidate: string;
        readonly metadata: ByteString;
        /** The cluster time of the grant. */
        readonly grantedAtMs: number;
      }
    | undefined;
  /** The leader, or all holders of a shared lock, oldest first. */
  readonly holders: readonly { readonly token: bigint; readonly ending: boolean }[];
  /** The ids of the waiting campaigns, in queue order. */
  readonly queue: readonly string[];
  readonly paused: boolean;
}

/** A lease's state, as a client received it. */
export interface SeenLease {
  readonly lease: string;
  readonly ttlMs: number;
  /** The remaining TTL, in cluster time. */
  readonly remainingMs: number;
  /** The number of the last renewal that extended the lease. */
  readonly attempt: number;
  /** Whether another session has revoked the lease, so that it cannot be renewed. */
  readonly ending: boolean;
  /** The ids of the campaigns that hold a grant under this lease. */
  readonly grants: readonly string[];
}

/** The result of a successful call. */
export type Answer =
  | { readonly type: 'record'; readonly record: SeenRecord | undefined }
  | { readonly type: 'written'; readonly revision: number; readonly version: number }
  | {
      readonly type: 'deleted';
      readonly revision: number;
      readonly deleted: number;
      /** Whether a range delete stopped at the limit on keys per log entry. */
      readonly more?: boolean | undefined;
    }
  | {
      readonly type: 'transacted';
      readonly revision: number;
      readonly succeeded: boolean;
      /** The results of the reads, in order. Empty unless the transaction succeeded. */
      readonly records: readonly (SeenRecord | undefined)[];
    }
  /** The result of an arbitrary transaction, with one item per step of the branch that ran. */
  | {
      readonly type: 'steps';
      readonly revision: number;
      readonly succeeded: boolean;
      readonly steps: readonly TxnStepResult[];
    }
  | { readonly type: 'page'; readonly revision: number; readonly records: readonly SeenRecord[] }
  /** A query for one election or lease returns at most one item. `more` marks a truncated list. */
  | {
      readonly type: 'elections';
      readonly elections: readonly SeenElection[];
      readonly more: boolean;
    }
  | { readonly type: 'leases'; readonly leases: readonly SeenLease[]; readonly more: boolean }
  | { readonly type: 'progress'; readonly last: CheckpointSeen | undefined }
  | { readonly type: 'nothing' };

/** A call returned. Calls of a killed client have no such event. */
export interface OperationReturned {
  readonly type: 'operation-returned';
  readonly client: string;
  readonly operation: number;
  readonly outcome:
    | { readonly type: 'answered'; readonly answer: Answer }
    | {
        readonly type: 'failed';
        /** Whether the call may have taken effect. */
        readonly class: 'rejected' | 'indeterminate' | 'invalid';
        readonly code: string;
      };
}

/** A client won an election. `isHeld` calls the real `assertHeld()`, on the client's clocks. */
export interface LeadershipWon {
  readonly type: 'leadership-won';
  readonly client: string;
  readonly election: string;
  readonly token: bigint;
  /** The id of the winning campaign. */
  readonly holder: string;
  readonly lease: string;
  readonly ttlMs: number;
  /** The limit on concurrent holders that clients expect, if any. */
  readonly permits?: number | undefined;
  readonly isHeld: () => boolean;
}

/** A client noticed that its leadership has ended. */
export interface LeadershipEnded {
  readonly type: 'leadership-ended';
  readonly client: string;
  readonly election: string;
  readonly token: bigint;
  readonly reason: string;
}

/** A write to an external resource, which rejects tokens below the highest that it has seen. */
export interface ResourceWrite {
  readonly type: 'resource-write';
  readonly client: string;
  readonly election: string;
  readonly token: bigint;
  readonly accepted: boolean;
  /** Whether `assertHeld()` passed right before the write was sent. */
  readonly asked: boolean;
}

/** One of a client's watches requested changes that the node has already discarded. */
export interface WatchCompacted {
  readonly type: 'watch-compacted';
  readonly client: string;
}

/** A node or client has used a protection against overload. */
export interface OverloadProtectionUsed {
  readonly type: 'protected';
  /** The name of the node or client. */
  readonly by: string;
  /** The limit, queue or budget that took effect. */
  readonly what: Protection;
  /**
   * Set if a new lease was delayed or refused. It is an upper bound on the renewals per second that
   * the node's leases, or the leases that the client has requested, need.
   */
  readonly renewalsPerSecond?: number;
}

/** A command reached a node whose log ended at `lastIndex`. Reported only in storms with load. */
export interface CommandReceived {
  readonly type: 'command-received';
  readonly stamp: Stamp;
  readonly lastIndex: number;
}

/** An event in the life of a key watch or an election observer. Watch ids count from 1. */
export type WatchSeen =
  | {
      readonly type: 'watch-opened';
      readonly client: string;
      readonly watch: number;
      readonly scope:
        | {
            readonly type: 'keys';
            readonly start: string;
            readonly end: string;
            /** The first revision requested. If undefined, the watch starts at the next change. */
            readonly fromRevision: number | undefined;
          }
        | { readonly type: 'election'; readonly election: string };
    }
  /** A node accepted a key watch, which starts at `fromRevision`. Reported once per watch. */
  | { readonly type: 'watch-stands'; readonly watch: number; readonly fromRevision: number }
  | {
      readonly type: 'watch-event';
      readonly watch: number;
      readonly event:
        | { readonly type: 'put'; readonly revision: number; readonly record: SeenRecord }
        | {
            readonly type: 'delete';
            readonly revision: number;
            readonly key: string;
            readonly reason: string;
          }
        /** The token of the election's leader, or undefined if there is no leader. */
        | { readonly type: 'leader'; readonly token: bigint | undefined };
    }
  | { readonly type: 'watch-closed'; readonly watch: number; readonly code: string | undefined };

export type StormEvent =
  | WorldEvent
  | MachineApplied
  | StateSeen
  | SnapshotFetched
  | NodeEnded
  | NodeRefused
  | TornTailTruncated
  | ClientProcessChanged
  | FaultInjected
  | AdminRequestEnded
  | PlanCommandRun
  | PhaseChanged
  | OperationInvoked
  | OperationReturned
  | LeadershipWon
  | LeadershipEnded
  | ResourceWrite
  | OverloadProtectionUsed
  | CommandReceived
  | WatchCompacted
  | WatchSeen;

/** Receives each event of a storm right after it occurs. */
export interface StormObserver {
  /** The event types to receive. Default: all. */
  readonly wants?: readonly StormEvent['type'][];
  observe(event: StormEvent): void;
  /** Called at the end of the run. */
  finish?(): void;
}
