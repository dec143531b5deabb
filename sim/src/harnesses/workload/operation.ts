/**
 * A client operation as data. There are few keys, elections and resources, to cause contention.
 * Each write's value is its unique operation number.
 */
export type ClientOperation =
  | { readonly type: 'get'; readonly key: number; readonly stale: boolean }
  /** Of a key that lives as long as a lease. */
  | { readonly type: 'get-leased'; readonly key: number; readonly stale: boolean }
  | { readonly type: 'put'; readonly key: number }
  | { readonly type: 'delete'; readonly key: number }
  /** Reads, then writes if the version is still that one. */
  | { readonly type: 'compare-and-put'; readonly key: number }
  /** Reads and writes several keys at one revision. */
  | {
      readonly type: 'transact';
      readonly reads: readonly number[];
      readonly writes: readonly number[];
    }
  | { readonly type: 'range' }
  | { readonly type: 'delete-range'; readonly from: number; readonly to: number }
  /** A key that lives as long as a lease of its own, which is revoked or left to expire. */
  | {
      readonly type: 'put-leased';
      readonly key: number;
      readonly ttlMs: number;
      readonly holdMs: number;
      readonly end: 'revoke' | 'abandon';
    }
  /** Takes such a key from its lease, by somebody to whom the lease is nothing. */
  | {
      readonly type: 'unbind';
      readonly key: number;
      readonly by: 'put' | 'delete' | 'delete-range' | 'transact';
    }
  /**
   * Campaigns, and while it leads: `assertHeld()`, a guarded write and a write to the outside
   * resource with its token, every `workEveryMs`, for `holdMs`; then as `end` says. `careless`
   * workers write to the resource without asking first: what the token alone must catch.
   */
  | {
      readonly type: 'lead';
      readonly election: number;
      readonly ttlMs: number;
      readonly graceMs?: number | undefined;
      readonly holdMs: number;
      readonly workEveryMs: number;
      readonly careless: boolean;
      readonly waitMs: number | undefined;
      readonly end: 'resign' | 'abandon';
    }
  /** The same through `election.run`. */
  | {
      readonly type: 'run';
      readonly election: number;
      readonly ttlMs: number;
      readonly graceMs?: number | undefined;
      readonly holdMs: number;
      readonly workEveryMs: number;
    }
  /** A lock, held alone; with permits beside others: so many, or with 0 any number. */
  | {
      readonly type: 'acquire';
      readonly election: number;
      readonly permits?: number | undefined;
      readonly ttlMs: number;
      readonly graceMs?: number | undefined;
      readonly holdMs: number;
      readonly workEveryMs: number;
      readonly waitMs: number | undefined;
      readonly end: 'release' | 'abandon';
    }
  /**
   * An operator ends the grant that he sees, for the next in line or for the last, and may not want
   * to wait; pauses the election for a while; or sets its lock delay, or how many may share it.
   */
  | {
      readonly type: 'intervene';
      readonly election: number;
      readonly by: 'evict' | 'transfer' | 'pause' | 'lock-delay' | 'permits';
      readonly now: boolean;
      readonly forMs: number;
      /** 0: any number. */
      readonly permits: number;
    }
  | { readonly type: 'resume-election'; readonly election: number }
  | { readonly type: 'show-election'; readonly election: number }
  | { readonly type: 'observe'; readonly election: number; readonly forMs: number }
  | { readonly type: 'watch'; readonly from: number; readonly to: number; readonly forMs: number }
  /** A stranger ends the current grant of an election: by its lease, or by its campaign. */
  | { readonly type: 'end-grant'; readonly election: number; readonly by: 'revoke' | 'withdraw' }
  | { readonly type: 'fence-advance'; readonly election: number; readonly resource: number };

export type SubscriptionType = 'observe' | 'watch';

/** Whether the operation runs until it is cancelled. */
export function isSubscription({ type }: ClientOperation): boolean {
  return type === 'observe' || type === 'watch';
}
