// In these types, fencing tokens are decimal strings, and fields named `atMs` or `sinceMs` are Unix
// times in milliseconds.

import type { JobHistoryEntry, JobRun, JobStatus, JobTick } from '@raftd/jobs';

export interface Page<Row> {
  readonly rows: readonly Row[];
  /** The `from` parameter of the next page, if there is one. */
  readonly next?: string | undefined;
  /** The number of rows on all pages, if the node knows it without a search. */
  readonly total?: number | undefined;
}

export interface NodeRow {
  readonly id: string;
  readonly address: string;
  /**
   * The node's Raft role, or `learner` if it is not a voter, or `unreachable` if it did not answer.
   */
  readonly role: string;
  readonly term?: number;
  /** The number of committed entries that the node has not applied. */
  readonly lag?: number;
  readonly version?: string;
}

export interface ClusterView {
  readonly name: string;
  /** The node that answered. */
  readonly node: string;
  readonly health: 'healthy' | 'degraded' | 'catching-up' | 'electing' | 'no-quorum' | 'forming';
  /** How many more voters can fail before the quorum is lost. */
  readonly failureTolerance: number;
  readonly nodes: readonly NodeRow[];
  readonly elections: number;
  readonly heldElections: number;
  readonly leases: number;
  readonly keys: number;
  readonly quotaUsedBytes: number | undefined;
  readonly quotaBytes: number | undefined;
}

export interface Holder {
  /** The worker's name. In a list, `workerId` is appended if another worker has the same name. */
  readonly candidate: string;
  readonly workerId: string;
  readonly token: string;
  /** When the holder won. */
  readonly sinceMs: number;
  readonly ttlMs: number;
  /** The time left on the holder's lease. */
  readonly remainingMs: number;
  /** Whether the holder is being removed, so that writes with its token already fail. */
  readonly ending: boolean;
}

export interface ElectionRow {
  readonly name: string;
  /** The holders, oldest first. The list may be truncated; `holderCount` is the total number. */
  readonly holders: readonly Holder[];
  readonly holderCount: number;
  readonly queueLength: number;
  readonly paused: boolean;
  readonly refusedWrites: number;
}

export interface ElectionDetail extends ElectionRow {
  /** The candidates at the front of the queue. `queueLength` is the total number. */
  readonly queue: readonly string[];
}

type PastHolder = Pick<Holder, 'candidate' | 'workerId' | 'token'>;

/** A group of writes refused for the same stale token. `atMs` is the time of the latest. */
export interface RefusedWrite {
  readonly type: 'refused';
  readonly atMs: number;
  readonly election: string;
  readonly token: string;
  readonly candidate: string | undefined;
  readonly currentToken: string | undefined;
  /** The number of refused writes. */
  readonly count: number;
}

export type ActivityEvent =
  | RefusedWrite
  | {
      readonly type: 'holder';
      readonly atMs: number;
      readonly election: string;
      readonly from: PastHolder | undefined;
      readonly to: PastHolder | undefined;
      readonly cause: string;
      readonly reason: string;
      /** The operator who caused the change. */
      readonly user: string | undefined;
    }
  | {
      readonly type: 'raft';
      readonly atMs: number;
      readonly leader: string;
      readonly term: number;
      /** The time from the last contact with the previous leader until this leader was known. */
      readonly gapMs: number | undefined;
    };

export interface JobRow extends JobStatus {
  /** Newest first. */
  readonly recent: readonly Pick<JobRun, 'id' | 'scheduledAtMs' | 'result'>[];
}

export interface JobPage extends Page<JobRow> {
  /** In the list of problems, how many of the jobs on all pages are failing. */
  readonly failing?: number;
}

export interface JobDetail extends JobStatus {
  /** Newest first. */
  readonly history: readonly JobHistoryEntry[];
  /** Newest first. */
  readonly ticks: readonly JobTick[];
  /** The oldest open ticks, in the format of `localTime`. They may precede `ticks`. */
  readonly openTicks: readonly string[];
  /** The `raftctl` command lines that retry and skip the open ticks. */
  readonly repairCommands: readonly string[];
  readonly requests: readonly {
    readonly id: number;
    readonly action: string;
    readonly ticks: number;
    readonly firstTickMs: number;
    readonly user: string | undefined;
    readonly reason: string | undefined;
  }[];
}

export interface KeyRow {
  /** The key in base64url. */
  readonly id: string;
  readonly key: string;
  /** Text, or hexadecimal bytes if `isBinary`. */
  readonly value: string;
  readonly isBinary: boolean;
  readonly isTruncated: boolean;
  readonly bytes: number;
  readonly version: number;
  readonly modRevision: number;
  /** Time left on the key's lease. */
  readonly remainingMs: number | undefined;
}

export type ProcessState = 'running' | 'frozen' | 'partitioned' | 'killed';

/** One attempt by a playground worker to charge an invoice. */
export interface LedgerRow {
  readonly invoice: number;
  readonly worker: string;
  readonly token: string;
  readonly outcome: 'charged' | 'refused' | 'duplicate';
}

/** The state of the playground, a demonstration cluster in which the user can cause faults. */
export interface PlaygroundView {
  readonly nodes: readonly { readonly id: string; readonly state: ProcessState }[];
  readonly workers: readonly {
    readonly id: string;
    readonly state: ProcessState;
    readonly leads: boolean;
  }[];
  /** Whether the ledger checks the workers' fencing tokens. */
  readonly fencing: boolean;
  /** Newest first. */
  readonly ledger: readonly LedgerRow[];
  /**
   * The first refused or duplicate charge in the ledger. It is reset whenever the user freezes a
   * worker.
   */
  readonly incident: LedgerRow | undefined;
  readonly totals: Readonly<Record<LedgerRow['outcome'], number>>;
}
