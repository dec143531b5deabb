import { FenceError } from './fence-error.js';

/** The lock name, fencing token and holder that accompany a write, before validation. */
export interface PresentedGrant {
  /** The name of the election or lock. A token is compared only with tokens of the same lock. */
  readonly lock: string;
  /** A `bigint` or a decimal string. `undefined`, `0n` and `'0'` mean no token. */
  readonly token?: bigint | string | undefined;
  /** The holder's campaign id. A token that was already used by a different holder is refused. */
  readonly holder?: string | undefined;
}

/** A validated lock name, fencing token and holder. */
export interface Grant {
  readonly lock: string;
  /** From 1 to 2^53 − 1. */
  readonly token: bigint;
  readonly holder: string;
}

/**
 * A token that a guard stores for its own purposes, not for a caller's write. The guard's options,
 * counters and `onRefused` do not apply to it.
 */
export class QuietGrant implements Grant {
  readonly lock: string;
  readonly token: bigint;
  readonly holder: string;

  constructor({ lock, token, holder }: Grant) {
    [this.lock, this.token, this.holder] = [lock, token, holder];
  }
}

/** The maximum length of a lock name or a holder, in UTF-16 code units. */
export const MAX_NAME_LENGTH = 1024;
/** The largest token that raftd issues. A JavaScript `number` represents it exactly. */
export const MAX_TOKEN: bigint = 2n ** 53n - 1n;

// Matches plain decimal digits without leading zeros, so that each token has only one spelling.
const DECIMAL = /^(?:0|[1-9][0-9]{0,15})$/;

/**
 * Validates a write's lock name, fencing token and holder. Returns `undefined` if there is no
 * token. Throws `INVALID_GRANT` if a field is malformed.
 */
export function parseGrant(presented: PresentedGrant): Grant | undefined {
  const { lock, token, holder } = presented;
  if (lock === undefined && typeof token === 'bigint') {
    const fix = 'pass the leadership or lock, such as tick.leadership, or { lock, token, holder }';
    throw invalidGrant(`the lock name is missing: ${fix}`);
  }
  if (!isName(lock)) throw invalidGrant(`the lock name must be ${NAME_RULE}`);
  if (token === undefined) return undefined;
  const value = parseToken(token);
  if (value === undefined) {
    throw invalidGrant('the token must be a bigint or a decimal string, from 1 to 2^53 - 1', lock);
  }
  if (value === 0n) return undefined;
  if (!isName(holder)) throw invalidGrant(`the holder must be ${NAME_RULE}`, lock);
  return { lock, token: value, holder };
}

/** Sorts by lock name, the same way in every locale, and drops repetitions. */
export function inLockOrder(grants: readonly Grant[]): readonly Grant[] {
  const byLock = new Map<string, Grant>();
  for (const grant of grants) {
    const first = byLock.get(grant.lock) ?? grant;
    if (first.token !== grant.token || first.holder !== grant.holder) {
      throw invalidGrant(`the list has two different grants of lock ${grant.lock}`, grant.lock);
    }
    byLock.set(grant.lock, first);
  }
  return [...byLock.values()].sort((one, other) => (one.lock < other.lock ? -1 : 1));
}

/** Parses a token. Returns undefined if it is malformed. Accepts 0, which means "no token". */
export function parseToken(token: unknown): bigint | undefined {
  if (typeof token === 'string') return DECIMAL.test(token) ? inRange(BigInt(token)) : undefined;
  return typeof token === 'bigint' ? inRange(token) : undefined;
}

const LENGTH_RULE = `1 to ${MAX_NAME_LENGTH} characters`;
export const NAME_RULE: string = `a string of ${LENGTH_RULE} without lone surrogates`;

function inRange(value: bigint): bigint | undefined {
  return value >= 0n && value <= MAX_TOKEN ? value : undefined;
}

// Names must not contain lone surrogates. UTF-8 encodes them all as the same bytes, so two
// different lock names would share one stored token.
const LONE_SURROGATE = /\p{Surrogate}/u;

/** Whether `name` is valid as a lock name or a holder. */
export function isName(name: unknown): name is string {
  if (typeof name !== 'string' || name.length === 0) return false;
  return name.length <= MAX_NAME_LENGTH && !LONE_SURROGATE.test(name);
}

function invalidGrant(what: string, lock?: string): FenceError {
  return new FenceError('INVALID_GRANT', what, { lock });
}
