import type { ElectionSettings, HistoryLimits, Settings } from './types.js';

/**
 * The highest feature level this code knows. Raised with every change of what apply does.
 * 2: `check-state`, and members that know of snapshots and of configurations in the log.
 * 3: operators end, move and pause leadership; the state has a history. Grants can be shared,
 * elections have settings and candidates priorities. Leases can have a grace.
 * 4: `trim`.
 */
export const FEATURE_LEVEL = 4;

/** From these levels on every member can do what `FEATURE_LEVEL` says of them. */
export const CHECKS_FROM_LEVEL = 2;
export const INTERVENTIONS_FROM_LEVEL = 3;
export const SHARING_FROM_LEVEL = 3;
export const GRACE_FROM_LEVEL = 3;
export const TRIM_FROM_LEVEL = 4;

/** Apply reads it, so it changes with a feature level only. */
export const GRACE_MIN_MS = 200;

/** What `initialize` sets; a replicated value, so a later default changes no running cluster. */
export const DEFAULT_SETTINGS: Settings = {
  keysPerEntryMax: 10_000,
  keysPerLeaseMax: 10_000,
  leasesMax: 1_000_000,
  leaseTtlMinMs: 500,
  // A day: a TTL in a wrong unit (K-007) is refused, and no client timer overflows 2^31 − 1 ms.
  leaseTtlMaxMs: 24 * 60 * 60 * 1000,
  electionsMax: 100_000,
  candidatesPerElectionMax: 10_000,
  fencesMax: 100_000,
  sessionsMax: 100_000,
  sessionTtlMs: 10 * 60 * 1000,
  sessionWindow: 1024,
  sessionReplyBytesMax: 1024 * 1024,
  withdrawalsPerLeaseMax: 10_000,
  // Above the largest value, so that any single record can be read in a transaction.
  txnReplyBytesMax: 1536 * 1024,
};

/**
 * Where the settings name no limits. Apply reads it, so it changes with a feature level only.
 */
export const DEFAULT_HISTORY: HistoryLimits = {
  perElectionMax: 1000,
  bytesMax: 64 * 1024 * 1024,
};

/** What an election is until somebody configures it. */
export const DEFAULT_ELECTION: ElectionSettings = { permits: 0, lockDelayMs: 0, prefixes: [] };

/** Apply reads it, so it changes with a feature level only. */
export const PREFIXES_PER_ELECTION_MAX = 100;

/** No candidate asks for more: above it stands whoever an operator transfers the grant to. */
export const PRIORITY_MAX = 1_000_000;

/** An election in which nobody leads, waits or set anything for this long is removed. */
export const ELECTION_VACANT_MS: number = 24 * 60 * 60 * 1000;

/**
 * The same where half of the elections that there may be are there: who takes a lock for each
 * invoice would soon get no other. Its history goes with it, its tokens never come again.
 */
export const ELECTION_VACANT_CROWDED_MS = 10_000;

/** How many expiries, ended grants or removals one entry carries at most (K-009). */
export const SYSTEM_BATCH_MAX = 1000;
