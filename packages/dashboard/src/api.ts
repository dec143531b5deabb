// In these types, fencing tokens are decimal strings, and fields named `atMs` or `sinceMs` are Unix
// times in milliseconds. Behind a load balancer, an answer can come from a node of the previous
// release, so a field that this release adds must be optional.

import type { JobHistoryEntry, JobRun, JobState, JobStatus, JobTick, Recovery } from '@raftd/jobs';

export interface Unknown {
  /** Why the value is not known, as the end of a sentence. */
  readonly unknown: string;
}

/** A value, or the reason why it is not known. No default ever stands in for such a value. */
export type Known<Value> = Value | Unknown;

/** A `raftctl` command line, and what it is for. */
export interface Step {
  readonly to: string;
  readonly command: string;
}

export interface PauseView {
  readonly reason: string;
  /** For the pause of a recovery without `recovery`, the time of the recovered data. */
  readonly sinceMs: number;
  readonly isByRecovery: boolean;
  readonly recovery?: Recovery | undefined;
  /** How to end the pause. */
  readonly steps: readonly Step[];
}

export interface Page<Row> {
  readonly rows: readonly Row[];
  /** The `from` parameter of the next page, if there is one. */
  readonly next?: string | undefined;
  /** The number of rows on all pages, if the node knows it without a search. */
  readonly total?: number | undefined;
  /** Why the node cannot tell whether rows are missing. */
  readonly incomplete?: string | undefined;
}

export interface NodeRow {
  readonly id: string;
  readonly address: string;
  /**
   * The node's Raft role, or `learner` if it is not a voter, or `unreachable` if it did not answer.
   */
  readonly role: Known<string>;
  readonly term: Known<number>;
  /** The number of committed entries that the node has not applied. */
  readonly lag: Known<number>;
  readonly version: Known<string>;
}

export interface ClusterView {
  readonly name: string;
  /** The node that answered. */
  readonly node: string;
  readonly health: 'healthy' | 'degraded' | 'catching-up' | 'electing' | 'no-quorum' | 'forming';
  /** How many more voters can fail before the quorum is lost. Negative if too few answer. */
  readonly failureTolerance: number;
  readonly nodes: readonly NodeRow[];
  /** The messages of the problems that the node reports in `/status`. */
  readonly problems: readonly string[];
  readonly elections: Known<number>;
  readonly heldElections: Known<number>;
  readonly leases: Known<number>;
  readonly keys: Known<number>;
  readonly quotaUsedBytes: Known<number>;
  readonly quotaBytes: Known<number>;
}

/** The elections that a recovery has paused. `rows` has the first that the viewer may observe. */
export interface RecoveryPauses {
  readonly total: number;
  readonly rows: readonly ({ readonly name: string } & Pick<PauseView, 'steps' | 'recovery'>)[];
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
  readonly pause: PauseView | undefined;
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

export interface JobSummary extends Omit<JobStatus, 'state' | 'worker'> {
  readonly state: Known<JobState>;
  /** The leading worker. Null if there is none. */
  readonly worker: Known<string | null>;
  readonly nextRun: Known<{ readonly atMs: number; readonly isDue: boolean } | 'paused' | 'none'>;
}

export interface JobRow extends JobSummary {
  /** Newest first. */
  readonly recent: readonly Pick<JobRun, 'id' | 'scheduledAtMs' | 'result'>[];
}

export interface JobPage extends Page<JobRow> {
  /** In the list of problems, how many of the jobs on all pages are failing. */
  readonly failing?: Known<number>;
}

export interface JobDetail extends JobSummary {
  readonly pause: PauseView | undefined;
  /** What to do in the job's state. */
  readonly steps: readonly Step[];
  /** Newest first. */
  readonly history: readonly JobHistoryEntry[];
  /** Newest first. */
  readonly ticks: readonly JobTick[];
  /** The last recovery, if it concerns `ticks` or an open tick. */
  readonly recovery?: Recovery | undefined;
  /** The outcomes of `ticks` and of the open ticks. A step is for the latest tick of an outcome. */
  readonly outcomes: readonly {
    readonly outcome: JobTick['outcome'];
    readonly step: Step | undefined;
  }[];
  /** The oldest open ticks, in the format of `localTime`. They may precede `ticks`. */
  readonly openTicks: readonly string[];
  /** Lists the ticks. It comes before the steps that change them. */
  readonly listStep?: Step;
  /** How to retry and skip the open ticks. */
  readonly repairSteps: readonly Step[];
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

export type ProcessState = 'starting' | 'running' | 'frozen' | 'partitioned' | 'killed';

/** One attempt by a playground worker to charge an invoice. */
export interface LedgerRow {
  readonly invoice: number;
  readonly worker: string;
  readonly token: string;
  readonly outcome: 'charged' | 'refused' | 'duplicate';
}

/** What has happened since the user last froze the leading worker. */
export interface LeaderFreeze {
  readonly worker: string;
  /** The first charge by the worker that took over. */
  readonly successor?: LedgerRow;
  readonly isAwake?: boolean;
  /** The charge that the frozen worker sent when it woke up. */
  readonly lateCharge?: LedgerRow;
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
  readonly freeze: LeaderFreeze | undefined;
  readonly totals: Readonly<Record<LedgerRow['outcome'], number>>;
}
