import type { ElectionSettings, HistoryLimits, Settings } from './types.js';

/**
 * The highest feature level (version of the state machine's behavior) that this release supports.
 * Raise it whenever the behavior of `apply` changes.
 * - 2: `check-state`, snapshots and membership changes.
 * - 3: operator commands, history, shared locks, election settings, priorities and grace periods.
 * - 4: `trim`.
 * - 5: users and roles, and commands that name their sender.
 * - 6: the commands of the etcd and HTTP APIs.
 * - 7: removing a user disowns its leases, and large replies need not stay cached.
 * - 8: locks in two commands, early removal of unused elections, larger limits for the etcd API,
 *   and permissions for key ranges and backups.
 * - 9: a lease is told apart from earlier ones with its id, a semaphore's permits can expire,
 *   and the keys of an etcd lease decide who may renew and revoke it.
 */
export const FEATURE_LEVEL = 9;

/**
 * Each `_FROM_LEVEL` constant is the feature level at which a feature becomes available. This one
 * is for the `check-state` command.
 */
export const CHECKS_FROM_LEVEL = 2;
/** Enables the evict, transfer, pause and resume commands, and the election history. */
export const INTERVENTIONS_FROM_LEVEL = 3;
/** Enables shared holders, priorities, election settings and `reclaim`. */
export const SHARING_FROM_LEVEL = 3;
/** Enables leases with a grace period (`graceMs`). */
export const GRACE_FROM_LEVEL = 3;
export const TRIM_FROM_LEVEL = 4;
export const AUTH_FROM_LEVEL = 5;

/**
 * The maximum total size of users and roles, so that they fit in one reply. Changing it changes the
 * result of `apply`, so it requires raising `FEATURE_LEVEL`.
 */
export const AUTH_BYTES_MAX: number = 1024 * 1024;
/** Enables the commands of the etcd and HTTP APIs. */
export const GATEWAY_FROM_LEVEL = 6;
/** From this level, removing a user also ends that user name's ownership of its leases. */
export const DISOWN_FROM_LEVEL = 7;
/** From this level, a reply above `LARGE_REPLY_BYTES` need not stay cached. */
export const LARGE_REPLIES_FROM_LEVEL = 7;
/** Enables the `acquire` and `release` commands. */
export const ACQUIRE_FROM_LEVEL = 8;
/** From this level, unused elections are removed at once above 3/4 of `electionsMax`. */
export const EARLY_REMOVAL_FROM_LEVEL = 8;
/** From this level, a lease is told apart from earlier leases with the same id. */
export const LEASE_INSTANCES_FROM_LEVEL = 9;
/** Enables `semaphore-configure`, and campaigns that carry a semaphore's permits. */
export const SEMAPHORES_FROM_LEVEL = 9;
/** From this level, the keys of an etcd lease decide who may renew and revoke it. */
export const ETCD_LEASE_KEYS_FROM_LEVEL = 9;

/**
 * A reply of more than this many bytes need not stay in its session's reply cache. Changing this
 * limit requires a new feature level.
 */
export const LARGE_REPLY_BYTES = 4_096;

/**
 * When a client campaigns in an election through the HTTP API, the id of its lease starts with this
 * prefix. The `lease-release` command accepts only such leases.
 */
export const HTTP_LEASE_PREFIX = 'http:';

/**
 * The shortest grace period that a lease may have after its client disconnects. `apply` depends on
 * this limit, so changing it requires raising `FEATURE_LEVEL`.
 */
export const GRACE_MIN_MS = 200;

/**
 * The first log entry of a cluster stores its settings, so changing a default does not affect
 * existing clusters.
 */
export const DEFAULT_SETTINGS: Settings = {
  keysPerEntryMax: 10_000,
  keysPerLeaseMax: 10_000,
  leasesMax: 1_000_000,
  leaseTtlMinMs: 500,
  // One day. This catches TTLs in the wrong unit (K-007) and keeps client timers below 2^31 ms.
  leaseTtlMaxMs: 24 * 60 * 60 * 1000,
  electionsMax: 100_000,
  candidatesPerElectionMax: 10_000,
  fencesMax: 100_000,
  sessionsMax: 100_000,
  sessionTtlMs: 10 * 60 * 1000,
  sessionWindow: 1024,
  sessionReplyBytesMax: 1024 * 1024,
  withdrawalsPerLeaseMax: 10_000,
  // Larger than the maximum value size, so that a transaction can read any single record.
  txnReplyBytesMax: 1536 * 1024,
};

/**
 * Default limits on election history. `apply` depends on them, so changing them requires raising
 * `FEATURE_LEVEL`.
 */
export const DEFAULT_HISTORY: HistoryLimits = {
  perElectionMax: 1000,
  bytesMax: 64 * 1024 * 1024,
};

/** The settings of an unconfigured election. */
export const DEFAULT_ELECTION: ElectionSettings = { permits: 0, lockDelayMs: 0, prefixes: [] };

/**
 * The maximum number of key prefixes that one election can protect with its fencing token. All
 * replicas must enforce the same limit, so changing it requires raising `FEATURE_LEVEL`.
 */
export const PREFIXES_PER_ELECTION_MAX = 100;

/**
 * The highest priority that a candidate may request. `election-transfer` gives its target a
 * priority above this limit, so that the target stays first in the queue.
 */
export const PRIORITY_MAX = 1_000_000;

/** An election that is not in use (see `isInUse`) is removed after this time. */
export const ELECTION_VACANT_MS: number = 24 * 60 * 60 * 1000;

/**
 * Replaces `ELECTION_VACANT_MS` once the number of elections exceeds half of `electionsMax`, so
 * that many short-lived locks do not exhaust the limit. Removing an election deletes its history,
 * but its fencing tokens are never reused. Above three quarters of `electionsMax`, unused
 * elections are removed at once.
 */
export const ELECTION_VACANT_CROWDED_MS = 10_000;

/**
 * The most items that one system command may expire or remove, such as leases or sessions (K-009).
 */
export const SYSTEM_BATCH_MAX = 1000;
