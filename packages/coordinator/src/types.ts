/** A string with one character (0–255) per byte. It sorts in byte order and works as a map key. */
export type ByteString = string & { readonly brand: 'ByteString' };

/**
 * Counts changes to keys and elections, from 1. Lease renewals and entries that only advance
 * cluster time do not increase it.
 */
export type Revision = number & { readonly brand: 'Revision' };

/** The keys in [start, end). */
export interface KeySpan {
  readonly start: ByteString;
  readonly end: ByteString;
}

/** Chosen at random by the client, never reused. */
export type LeaseId = string & { readonly brand: 'LeaseId' };

/** A random id that the client chooses for one campaign. `LeaderRecord.holder` stores it. */
export type CampaignId = string & { readonly brand: 'CampaignId' };

/**
 * A random id, chosen by the client, within which requests are deduplicated. A session's expiry
 * does not end any lease, leadership or lock.
 */
export type SessionId = string & { readonly brand: 'SessionId' };

/**
 * Increases each time any election or lock gets a new holder. Always below 2^53, and written as a
 * decimal string in JSON.
 */
export type FencingToken = bigint & { readonly brand: 'FencingToken' };

export interface KeyRecord {
  readonly key: ByteString;
  readonly value: Uint8Array;
  /**
   * The length of `value`. It is set only on records whose `value` is a getter that copies the
   * bytes, so that callers can get the length without that copy.
   */
  readonly valueBytes?: number;
  /** `value` with one character per byte. It is set on the same records as `valueBytes`. */
  readonly valueLatin1?: string;
  readonly createRevision: Revision;
  readonly modRevision: Revision;
  /** Starts at 1 when the key is created, and increases by 1 with each put. */
  readonly version: number;
  readonly lease: LeaseId | undefined;
}

/** A current holder of an election. */
export interface HolderRecord {
  readonly candidate: string;
  /** The id of the campaign that won. */
  readonly holder: CampaignId;
  readonly lease: LeaseId;
  readonly token: FencingToken;
  /** When the holder won, in cluster time. */
  readonly grantedAtMs: number;
  /** When the holder won, in Unix milliseconds. For display only. */
  readonly grantedAtWallMs: number;
  /**
   * Whether this holder is being removed, for example by an eviction or because another session
   * revoked its lease. If so, writes with its token fail, but no successor is promoted yet.
   */
  readonly ending: boolean;
}

/**
 * The full record of a candidate that holds an election or lock. If it holds the election
 * exclusively, it is the leader.
 */
export interface LeaderRecord extends HolderRecord {
  readonly election: string;
  /** The application's data that the candidate gave with its campaign, such as its address. */
  readonly metadata: Uint8Array;
  /** Whether other candidates may hold the election at the same time. */
  readonly shared: boolean;
}

/** Per-election settings. They default to 0 or empty. */
export interface ElectionSettings {
  /** The maximum number of shared holders, or 0 for no limit. */
  readonly permits: number;
  /**
   * How long the next holder must wait when a holder is removed without releasing the lock. The
   * delay lets the old holder's in-flight writes finish at resources that do not check fencing
   * tokens.
   */
  readonly lockDelayMs: number;
  /**
   * Key prefixes under which writes require this election's fencing token. The prefixes never
   * overlap, so a key belongs to at most one election.
   */
  readonly prefixes: readonly ByteString[];
}

/** A waiting candidate. The next in line has `position` 1. */
export interface QueuedCandidate {
  readonly candidate: string;
  readonly campaignId: CampaignId;
  readonly lease: LeaseId;
  readonly position: number;
  /** Whether the candidate requested shared access. */
  readonly shared: boolean;
}

/**
 * State machine limits. The `initialize` command stores them in the log, so all replicas enforce
 * the same ones.
 */
export interface Settings {
  /** The maximum number of keys that one log entry may write or delete. */
  readonly keysPerEntryMax: number;
  readonly keysPerLeaseMax: number;
  readonly leasesMax: number;
  readonly leaseTtlMinMs: number;
  readonly leaseTtlMaxMs: number;
  readonly electionsMax: number;
  readonly candidatesPerElectionMax: number;
  /** The maximum number of external resources for which a fencing token is stored. */
  readonly fencesMax: number;
  readonly sessionsMax: number;
  readonly sessionTtlMs: number;
  /**
   * The size of a session's window of accepted sequence numbers. The window starts at the lowest
   * sequence number whose reply the client still waits for.
   */
  readonly sessionWindow: number;
  /**
   * The maximum size of one session's cached replies. If a successful command's reply does not fit,
   * the cache records only that the command succeeded, and a retry gets REPLY_DROPPED.
   */
  readonly sessionReplyBytesMax: number;
  /**
   * The maximum number of campaign ids, used or withdrawn, that one lease remembers. A lease that
   * has reached it accepts no new campaign.
   */
  readonly withdrawalsPerLeaseMax: number;
  /**
   * The maximum total size of a transaction's `get` results. It is well below the frame limit, so
   * that the reply to an applied transaction can be delivered.
   */
  readonly txnReplyBytesMax: number;
  /** Limits on the election history. Default: `DEFAULT_HISTORY`, which is not encoded. */
  readonly history?: HistoryLimits | undefined;
}

/** The names of the numeric settings. */
export type NumericSetting = Exclude<keyof Settings, 'history'>;

/** The oldest history records are dropped when either limit is exceeded. */
export interface HistoryLimits {
  readonly perElectionMax: number;
  /** The maximum total size of the history of all elections. */
  readonly bytesMax: number;
}

/** Why an election's holder changed. */
export type HandOverCause =
  /** A candidate became a holder without replacing another one. */
  | 'campaigned'
  | 'resigned'
  /** The holder's campaign was withdrawn by a session that did not create the holder's lease. */
  | 'withdrawn'
  | 'lease-expired'
  | 'lease-revoked'
  | InterventionCause;

export type InterventionCause = 'evicted' | 'transferred' | 'paused' | 'resumed';

/** An operator action and the reason given for it. */
export interface Intervention {
  readonly cause: InterventionCause;
  readonly user?: string | undefined;
  readonly reason: string;
}

/** A holder as recorded in the history. */
export interface PastLeader {
  readonly candidate: string;
  readonly holder: CampaignId;
  readonly token: FencingToken;
}

/**
 * A change of holder. `from` and `to` are both undefined for an operator action that changed no
 * holder, such as pausing a vacant election.
 */
export interface HandOver {
  readonly election: string;
  readonly from: PastLeader | undefined;
  /** Undefined if there was no immediate successor. */
  readonly to: PastLeader | undefined;
  readonly cause: HandOverCause;
  /**
   * The user who sent the evict, transfer, pause or resume command. Undefined for an anonymous
   * client.
   */
  readonly user?: string | undefined;
  /** The operator's reason, or an empty string. */
  readonly reason: string;
  /** When the change happened, in cluster time. */
  readonly atMs: number;
  /** Unix time in milliseconds, for display only. */
  readonly atWallMs: number;
}

/** An election's pause. No candidate is promoted until an operator resumes the election. */
export interface Pause {
  readonly reason: string;
  /** When the pause began, in cluster time. */
  readonly sinceMs: number;
  /** When the pause began, in Unix milliseconds. For display only. */
  readonly sinceWallMs: number;
}
