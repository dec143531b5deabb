import { checkArgumentCount } from './arguments.js';
import { FenceError } from './fence-error.js';
import { type Grant, parseGrant, type PresentedGrant } from './grant.js';
import {
  countChangesIn,
  type Fields,
  fromHeaders,
  type GrantHeaders,
  splitHeaders,
  toHeaders,
} from './grant-headers.js';
import { type CountChange, noteUnseenWrite, viewOf } from './grant-view.js';
import { lostToken } from './rule.js';

/**
 * Anything that carries fencing tokens: a `Leadership`, a held lock, the result of `locks()`, a
 * job's tick, `{ lock, token, holder }`, the environment variables that `raftctl elect` sets, the
 * headers of a request or message, or an array of these.
 */
export type GrantSource =
  | PresentedGrant
  | { readonly election: string; readonly token: bigint | string; readonly holder: string }
  | { get(name: string): string | null | undefined }
  | { readonly leadership: GrantSource }
  | (Iterable<GrantSource> & { readonly held: boolean })
  | readonly GrantSource[]
  | ReadonlySet<GrantSource>
  | Readonly<Record<string, unknown>>;

/** Splits a source into sources that carry one token each. */
export function partsOf(source: GrantSource): readonly GrantSource[] {
  if (typeof source !== 'object' || source === null) return [source];
  const { leadership } = source as { leadership?: GrantSource };
  if (leadership !== undefined && viewOf(leadership) !== undefined) return [leadership];
  // Headers are iterable too.
  const isLocks = Symbol.iterator in source && 'held' in source;
  if (!(isLocks || Array.isArray(source) || source instanceof Set)) {
    return isDirect(source) ? [source] : splitHeaders(source as Fields);
  }
  const items = [...(source as Iterable<GrantSource>)];
  const isList = items.some((it) => typeof it === 'object' && !Array.isArray(it));
  return isList ? items.flatMap(partsOf) : [source];
}

/** Whether the source has its token as a `bigint`, so that it cannot be headers. */
function isDirect(source: GrantSource): boolean {
  return typeof (source as Fields)['token'] === 'bigint';
}

/** The changes of a shard count that come with one token. */
export function countChangesOf(part: GrantSource): readonly CountChange[] {
  if (!isDirect(part)) return countChangesIn(part as Fields);
  const change = viewOf(part)?.countChange;
  return change === undefined ? [] : [change];
}

/** Adds the locks that were acquired together with any of the parts. */
export function withLocksAcquiredTogether(parts: readonly GrantSource[]): readonly GrantSource[] {
  const sets = new Set(parts.map((part) => viewOf(part)?.set ?? []));
  return [...new Set([...parts, ...([...sets].flat() as GrantSource[])])];
}

/**
 * Returns the only token of a source, for a store that takes just one. `limit` is the error's text,
 * which says why and what to do instead.
 */
export function onlyPart(source: GrantSource, limit: string): GrantSource {
  const [part = source, ...others] = partsOf(source);
  if (others.length === 0) return part;
  throw new FenceError('INVALID_OPERATION', `cannot check several locks: ${limit}`);
}

/** Throws if `part` is a read lock or a semaphore's permit. */
export function refuseShared(part: GrantSource, lock: string): void {
  if (viewOf(part)?.isShared !== true) return;
  const message =
    `the holders of the semaphore or read lock ${lock} have different tokens, so they would ` +
    'refuse each other. Write under an exclusive lock or a shard';
  throw new FenceError('INVALID_GRANT', message, { lock });
}

/**
 * Extracts the lock, fencing token and holder without validating them. Returns `undefined` if
 * `source` has none of them.
 */
export function readGrant(source: GrantSource): PresentedGrant | undefined {
  if (typeof source !== 'object' || source === null || source instanceof Promise) {
    const expected = 'a Leadership, process.env, headers or { lock, token, holder }';
    throw new FenceError('INVALID_GRANT', `the source of the fencing token must be ${expected}`);
  }
  const fields = source as Fields;
  const { lock, election, token, holder } = fields;
  const direct = { lock: lock ?? election, token, holder } as PresentedGrant;
  if (isDirect(source)) return direct;
  // Try the header and environment formats first, because headers and environments may have
  // unrelated entries named "token" or "lock".
  const hasFields = 'lock' in fields || 'election' in fields || 'holder' in fields;
  return fromHeaders(fields) ?? fromEnvironment(fields) ?? (hasFields ? direct : undefined);
}

/**
 * Returns the headers that carry all fencing tokens of `source`. Throws FENCED for a `Leadership`
 * that is lost, because the receiver cannot know that.
 */
export function fenceHeaders(source: GrantSource): GrantHeaders {
  checkArgumentCount('fenceHeaders', arguments, 1);
  const parts = withLocksAcquiredTogether(partsOf(source));
  noteUnseenWrite(source);
  return toHeaders(parts.map(grantToSend), parts.flatMap(countChangesOf));
}

function grantToSend(part: GrantSource): Grant {
  const presented = readGrant(part);
  const grant = presented && parseGrant(presented);
  if (grant === undefined) throw new FenceError('TOKEN_REQUIRED', 'a fencing token is required');
  refuseShared(part, grant.lock);
  if (viewOf(part)?.isLost() === true) throw lostToken(grant);
  return grant;
}

function fromEnvironment(fields: Fields): PresentedGrant | undefined {
  const { RAFTD_ELECTION: lock, RAFTD_TOKEN: token, RAFTD_HOLDER: holder } = fields;
  return (lock ?? token) === undefined ? undefined : ({ lock, token, holder } as PresentedGrant);
}
