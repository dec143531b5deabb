import { FenceError, type FenceErrorDetails } from './fence-error.js';
import { type Grant, parseToken } from './grant.js';

/** The highest token seen for one lock, and that token's holder. */
export interface Maximum {
  readonly token: bigint;
  readonly holder: string;
}

/**
 * The result of an accepted token check. With `raise`, the store must save the token as its new
 * maximum, together with the write. With `hold`, the maximum stays.
 */
export type Admission = { readonly type: 'hold' } | { readonly type: 'raise' };

const FOREIGN =
  'Unless this worker was evicted just now, a worker of another raftd cluster or namespace wrote ' +
  'to the store: see "Tokens from another cluster" in docs/reference/fencing.md';

/**
 * Checks a fencing token against the highest stored one. A greater token becomes the new maximum,
 * and an equal token from the same holder is accepted. Throws for a smaller token, or an equal one
 * from another holder. `held` says that the writer is known to hold its lock still.
 */
export function admit(grant: Grant, maximum: Maximum | undefined, held = false): Admission {
  if (maximum === undefined || grant.token > maximum.token) return { type: 'raise' };
  if (grant.token < maximum.token) throw staleToken(grant, maximum, held);
  if (grant.holder !== maximum.holder) {
    const owner = `belongs to holder ${maximum.holder}`;
    const message = `token ${describe(grant)} of lock ${grant.lock} ${owner}`;
    throw new FenceError('TOKEN_CONFLICT', message, detailsOf(grant, maximum));
  }
  return { type: 'hold' };
}

/** Builds the FENCED error for a token that is lower than the stored `maximum`. */
export function staleToken(grant: Grant, maximum: Maximum, held = false): FenceError {
  const [presented, current] = [describe(grant), describe(maximum)];
  const message = held
    ? `token ${presented} holds ${grant.lock}, but the store has token ${current}. ${FOREIGN}`
    : `token ${presented} is stale: lock ${grant.lock} already has token ${current}`;
  return new FenceError('FENCED', message, { ...detailsOf(grant, maximum), foreignToken: held });
}

/** Builds the FENCED error for a leadership or lock that the client knows to be lost. */
export function lostToken(grant: Grant): FenceError {
  const message = `token ${grant.token} of lock ${grant.lock} was lost, so it can no longer write`;
  return new FenceError('FENCED', message, grant);
}

/** Builds the error for a holder that writes before it has stored its token. */
export function unraisedToken(grant: Grant): FenceError {
  const message =
    `the holder of ${grant.lock} must await raise() of this guard before it reads or writes. ` +
    'Until then, the previous holder can still write, so its work could be repeated or lost';
  return new FenceError('INVALID_OPERATION', message, grant);
}

function describe({ token, holder }: Maximum): string {
  return `${token} (holder ${holder})`;
}

function detailsOf(grant: Grant, maximum: Maximum): FenceErrorDetails {
  return { ...grant, current: maximum.token, currentHolder: maximum.holder };
}

/** Validates a lock's highest fencing token and its holder, as read from a store. */
export function parseMaximum(lock: string, token: unknown, holder: unknown): Maximum {
  const value = parseToken(token);
  if (value !== undefined && typeof holder === 'string') return { token: value, holder };
  throw new FenceError('FENCE_DAMAGED', `the stored token of lock ${lock} is invalid`, { lock });
}
