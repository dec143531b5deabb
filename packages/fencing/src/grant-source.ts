import { checkArgumentCount } from './arguments.js';
import { warnOfCountChange } from './count-change.js';
import { FenceError } from './fence-error.js';
import { parseGrant, type PresentedGrant } from './grant.js';
import { lostToken, SHARED } from './rule.js';
import { viewOf } from './grant-view.js';
import { warnOnce } from './warnings.js';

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

/** The headers or message fields that carry a fencing token. */
export type GrantHeaders = Record<'fencing-lock' | 'fencing-token' | 'fencing-holder', string>;

type Fields = Readonly<Record<string, unknown>>;

/** Splits a source into sources that carry one token each. */
export function partsOf(source: GrantSource): readonly GrantSource[] {
  if (typeof source !== 'object' || source === null) return [source];
  const { leadership } = source as { leadership?: GrantSource };
  if (leadership !== undefined && viewOf(leadership) !== undefined) return [leadership];
  // Headers are iterable too.
  const isLocks = Symbol.iterator in source && 'held' in source;
  if (!(isLocks || Array.isArray(source) || source instanceof Set)) return [source];
  const items = [...(source as Iterable<GrantSource>)];
  const isList = items.some((it) => typeof it === 'object' && !Array.isArray(it));
  return isList ? items.flatMap(partsOf) : [source];
}

/** Adds the locks that were acquired together with any of the parts. */
export function withLocksAcquiredTogether(parts: readonly GrantSource[]): readonly GrantSource[] {
  const sets = new Set(parts.map((part) => viewOf(part)?.set ?? []));
  return [...new Set([...parts, ...([...sets].flat() as GrantSource[])])];
}

/**
 * Returns the only token of a source, for a store or message that takes just one. `limit` is the
 * error's text, which says why and what to do instead.
 */
export function onlyPart(source: GrantSource, limit: string): GrantSource {
  const [part = source, ...others] = partsOf(source);
  if (others.length > 0) {
    throw new FenceError('INVALID_OPERATION', `cannot check several locks: ${limit}`);
  }
  if (withLocksAcquiredTogether([part]).length > 1) {
    const lock = readGrant(part)?.lock ?? '';
    const message = `the locks that were acquired with ${lock} are not checked: ${limit}`;
    warnOnce('RAFTD_UNCHECKED_LOCKS', lock, message);
  }
  return part;
}

/** Warns once per lock if `part` is a read lock or a semaphore's permit. */
export function warnIfShared(part: GrantSource, lock: string): void {
  if (viewOf(part)?.isShared !== true) return;
  warnOnce('RAFTD_SHARED_GRANT', lock, `a guard was given a shared grant of ${lock}. ${SHARED}`);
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
  if (typeof token === 'bigint') return direct;
  // Try the header and environment formats first, because headers and environments may have
  // unrelated entries named "token" or "lock".
  const isDirect = 'lock' in fields || 'election' in fields || 'holder' in fields;
  return fromHeaders(fields) ?? fromEnvironment(fields) ?? (isDirect ? direct : undefined);
}

const ONE_PER_MESSAGE =
  'a request or message carries one token. Take the locks in the service that writes, or use one ' +
  'lock that covers all of the data';

/**
 * Returns the headers that carry a fencing token. The lock and the holder are percent-encoded.
 * Throws FENCED for a `Leadership` that is lost, because the receiver cannot know that.
 */
export function fenceHeaders(source: GrantSource): GrantHeaders {
  checkArgumentCount('fenceHeaders', arguments, 1);
  const part = onlyPart(source, ONE_PER_MESSAGE);
  const presented = readGrant(part);
  const grant = presented && parseGrant(presented);
  if (grant === undefined) throw new FenceError('TOKEN_REQUIRED', 'a fencing token is required');
  const view = viewOf(part);
  if (view?.isLost() === true) throw lostToken(grant);
  if (view?.countChange) warnOfCountChange(view.countChange, 'a request or message');
  warnIfShared(part, grant.lock);
  return {
    'fencing-lock': encodeURIComponent(grant.lock),
    'fencing-token': String(grant.token),
    'fencing-holder': encodeURIComponent(grant.holder),
  };
}

function fromEnvironment(fields: Fields): PresentedGrant | undefined {
  const { RAFTD_ELECTION: lock, RAFTD_TOKEN: token, RAFTD_HOLDER: holder } = fields;
  return (lock ?? token) === undefined ? undefined : ({ lock, token, holder } as PresentedGrant);
}

function fromHeaders(fields: Fields): PresentedGrant | undefined {
  const lock = header(fields, 'fencing-lock');
  const token = header(fields, 'fencing-token');
  if ((lock ?? token) === undefined) return undefined;
  return { lock, token, holder: header(fields, 'fencing-holder') } as PresentedGrant;
}

function header(fields: Fields, name: string): unknown {
  const found: unknown =
    typeof fields['get'] === 'function'
      ? fields['get'](name)
      : fields[Object.keys(fields).find((key) => key.toLowerCase() === name) ?? name];
  const value: unknown = Array.isArray(found) && found.length === 1 ? found[0] : found;
  const text = value instanceof Uint8Array ? new TextDecoder().decode(value) : value;
  if (typeof text !== 'string') return text ?? undefined;
  try {
    return decodeURIComponent(text);
  } catch {
    throw new FenceError('INVALID_GRANT', `${name} must be percent-encoded UTF-8`);
  }
}
