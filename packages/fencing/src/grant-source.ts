import { FenceError } from './fence-error.js';
import { parseGrant, type PresentedGrant } from './grant.js';

/**
 * Anything that carries a fencing token: `{ lock, token, holder }`, a `Leadership`, the environment
 * variables that `raftctl elect` sets, or the headers of a request or message.
 */
export type GrantSource =
  | PresentedGrant
  | { readonly election: string; readonly token: bigint | string; readonly holder: string }
  | { get(name: string): string | null | undefined }
  | Readonly<Record<string, unknown>>;

export type GrantHeaders = Record<'fencing-lock' | 'fencing-token' | 'fencing-holder', string>;

type Fields = Readonly<Record<string, unknown>>;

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

/** Returns the headers that carry a fencing token. The lock and the holder are percent-encoded. */
export function fenceHeaders(source: GrantSource): GrantHeaders {
  const presented = readGrant(source);
  const grant = presented && parseGrant(presented);
  if (grant === undefined) throw new FenceError('TOKEN_REQUIRED', 'a fencing token is required');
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
