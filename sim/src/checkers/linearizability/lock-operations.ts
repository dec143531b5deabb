import type { Operation } from './operation.js';

/**
 * A request to acquire a lock. The fencing token that it returns is a whole number above 0 and
 * below 2^53.
 */
export interface Acquire {
  readonly type: 'acquire';
  readonly lock: string;
  /** An owner may acquire the lock again after releasing it. */
  readonly owner: string;
  /**
   * The earliest true time at which the grant may expire, given the last known renewal. If
   * undefined, it may expire at any time.
   */
  readonly heldUntilMs?: number | undefined;
}

export type LockInput =
  | Acquire
  /** A release by the owner or another client. Without a token, it means the grant of `owner`. */
  | {
      readonly type: 'release';
      readonly lock: string;
      readonly owner: string;
      readonly token?: number | undefined;
    }
  /** A write that commits only while the grant of this token is current. */
  | {
      readonly type: 'write';
      readonly lock: string;
      readonly owner: string;
      readonly token: number;
    }
  | { readonly type: 'holder'; readonly lock: string };

/** A spontaneous operation: the grant's lease expires. */
export interface Expire {
  readonly type: 'expire';
  readonly acquire: Acquire;
}

export type LockOutput =
  | { readonly type: 'acquire'; readonly token: number }
  /** The acquire failed because the lock was held. */
  | { readonly type: 'busy' }
  /**
   * `released`: the lock is now free. `ending`: another client revoked the grant, so writes are
   * refused and the lock is free once the lease ends. `not-held`: the grant was not current.
   */
  | { readonly type: 'release'; readonly outcome: 'released' | 'ending' | 'not-held' }
  /** `current` is the current token, or undefined if there is none or it was not recorded. */
  | {
      readonly type: 'write';
      readonly accepted: boolean;
      readonly current?: number | undefined;
    }
  | {
      readonly type: 'holder';
      readonly holder: { readonly owner: string; readonly token: number } | undefined;
    };

export type LockOperation = Operation<LockInput, LockOutput>;
