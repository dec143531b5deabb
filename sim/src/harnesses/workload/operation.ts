/**
 * An operation that a simulated client performs. Clients share a few keys, elections and resources,
 * so that their operations conflict. Each write uses its unique operation number as the value.
 */
export type ClientOperation =
  | { readonly type: 'get'; readonly key: number; readonly stale: boolean }
  /** Reads a key that `put-leased` writes. */
  | { readonly type: 'get-leased'; readonly key: number; readonly stale: boolean }
  | { readonly type: 'put'; readonly key: number }
  | { readonly type: 'delete'; readonly key: number }
  /** Reads a key, then writes it if its version has not changed. */
  | { readonly type: 'compare-and-put'; readonly key: number }
  /** Reads and writes several keys at one revision. */
  | {
      readonly type: 'transact';
      readonly reads: readonly number[];
      readonly writes: readonly number[];
    }
  | { readonly type: 'range' }
  | { readonly type: 'delete-range'; readonly from: number; readonly to: number }
  /** Puts a key under a new lease, which is later revoked or left to expire. */
  | {
      readonly type: 'put-leased';
      readonly key: number;
      readonly ttlMs: number;
      readonly holdMs: number;
      readonly end: 'revoke' | 'abandon';
    }
  /** Detaches a leased key from its lease, by an overwrite or delete from any client. */
  | {
      readonly type: 'unbind';
      readonly key: number;
      readonly by: 'put' | 'delete' | 'delete-range' | 'transact';
    }
  /**
   * Campaigns, leads for `holdMs`, and then resigns or abandons the grant. Every `workEveryMs`, it
   * calls `assertHeld()`, makes a guarded write and writes to the external resource with its token.
   * A `careless` worker skips `assertHeld()`, so only the fencing token can stop it.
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
  /** Like `lead`, but uses `election.run`. */
  | {
      readonly type: 'run';
      readonly election: number;
      readonly ttlMs: number;
      readonly graceMs?: number | undefined;
      readonly holdMs: number;
      readonly workEveryMs: number;
    }
  /** Acquires a lock: exclusive without `permits`, shared if 0, and otherwise a semaphore. */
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
   * An operator command. `evict` ends the current grant, and `transfer` passes it to the last
   * candidate in the queue; with `now`, they do not wait for the holder. `pause` pauses the
   * election for `forMs`. `lock-delay` and `permits` change those settings.
   */
  | {
      readonly type: 'intervene';
      readonly election: number;
      readonly by: 'evict' | 'transfer' | 'pause' | 'lock-delay' | 'permits';
      readonly now: boolean;
      readonly forMs: number;
      /** 0 means no limit. */
      readonly permits: number;
    }
  | { readonly type: 'resume-election'; readonly election: number }
  | { readonly type: 'show-election'; readonly election: number }
  | { readonly type: 'observe'; readonly election: number; readonly forMs: number }
  | { readonly type: 'watch'; readonly from: number; readonly to: number; readonly forMs: number }
  /** A non-owner ends an election's current grant, by revoking its lease or withdrawing it. */
  | { readonly type: 'end-grant'; readonly election: number; readonly by: 'revoke' | 'withdraw' }
  | { readonly type: 'fence-advance'; readonly election: number; readonly resource: number };

export type SubscriptionType = 'observe' | 'watch';

/** Whether the operation runs until it is cancelled. */
export function isSubscription({ type }: ClientOperation): boolean {
  return type === 'observe' || type === 'watch';
}
