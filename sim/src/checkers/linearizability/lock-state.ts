import { hashNumber, mix } from './hash.js';
import type { Acquire } from './lock-operations.js';

/**
 * The lock's current holder: the acquire operation that obtained the lock, and its fencing token.
 */
export interface LockGrant {
  readonly acquire: Acquire;
  /** Undefined after an acquire with an unknown outcome. It is then at least `lastToken`. */
  readonly token: number | undefined;
  /** Whether another client asked to end the grant. */
  readonly ending: boolean;
}

export interface LockState {
  readonly grant: LockGrant | undefined;
  /** The highest token granted, or a lower bound if that is unknown. 0 before the first grant. */
  readonly lastToken: number;
  /**
   * Set after an expiry, when a release of that grant may still report success. Its token is
   * `lastToken` (`last`), or at least that (`unknown`).
   */
  readonly ranOut: 'no' | 'last' | 'unknown';
}

export const FREE: LockState = { grant: undefined, lastToken: 0, ranOut: 'no' };

/** A lock state covers another if it differs only by a lower token. */
export function coversLock(state: LockState, other: LockState): boolean {
  const { grant, ranOut, lastToken } = state;
  if (ranOut !== other.ranOut || lastToken > other.lastToken) return false;
  if (ranOut === 'last' && lastToken !== other.lastToken) return false;
  const { grant: otherGrant } = other;
  if (grant === undefined || otherGrant === undefined) return grant === otherGrant;
  return (
    grant.acquire.owner === otherGrant.acquire.owner &&
    (grant.acquire.heldUntilMs ?? -Infinity) <= (otherGrant.acquire.heldUntilMs ?? -Infinity) &&
    grant.token === otherGrant.token &&
    grant.ending === otherGrant.ending
  );
}

export function hashLock({ grant, ranOut }: LockState): number {
  if (grant === undefined) return ranOut.length;
  return mix(grant.ending ? 1 : 0, hashNumber(grant.token ?? 0));
}

export function describeLockState({ grant, lastToken }: LockState): string {
  if (grant === undefined) return `nobody holds the lock; last token ${lastToken}`;
  const { acquire, token, ending } = grant;
  const named = token === undefined ? `a token of ${lastToken} or above` : `token ${token}`;
  const until =
    acquire.heldUntilMs === undefined ? '' : `, at least until ${acquire.heldUntilMs} ms`;
  return `${acquire.owner} holds the lock with ${named}${until}${ending ? ', and is ending' : ''}`;
}
