import type { Consistency } from '@raftd/protocol';
import { DEFAULT_WIRE_LIMITS } from '@raftd/protocol';
import type { CallBody } from './call.js';
import { invalidArgument, limitExceeded } from '../errors.js';
import { checkObject, checkText } from '../keys/keys.js';

/**
 * Arguments are validated before sending, because one malformed request would also fail all other
 * requests in the same frame.
 */

/** Checks the options that all calls share. */
export function checkCall(options: unknown): void {
  checkObject('options', options);
  checkSignal((options as { readonly signal?: unknown }).signal);
}

/**
 * Throws unless `signal` is undefined or looks like an `AbortSignal`. `instanceof` is not used,
 * because it fails across JavaScript realms.
 */
export function checkSignal(signal: unknown): void {
  if (signal === undefined) return;
  const { aborted, addEventListener } = (signal ?? {}) as Partial<AbortSignal>;
  if (typeof aborted === 'boolean' && typeof addEventListener === 'function') return;
  throw invalidArgument('signal', 'must be an AbortSignal');
}

const CONSISTENCIES: ReadonlySet<unknown> = new Set<Consistency>(['linearizable', 'stale']);

export function checkConsistency(consistency: unknown): void {
  if (consistency === undefined || CONSISTENCIES.has(consistency)) return;
  throw invalidArgument('consistency', 'must be linearizable or stale');
}

/** Checks the maximum number of records per reply. */
export function checkLimit(limit: unknown): void {
  const max = DEFAULT_WIRE_LIMITS.rangeLimitMax;
  if (typeof limit === 'number' && Number.isInteger(limit) && limit >= 1 && limit <= max) return;
  throw invalidArgument('limit', `must be a whole number from 1 to ${max}`);
}

/** An empty prefix is valid and matches all names. */
export function checkNamePrefix(prefix: unknown): void {
  if (typeof prefix !== 'string') throw invalidArgument('prefix', 'must be a string');
  const limit = DEFAULT_WIRE_LIMITS.nameCharsMax;
  if (prefix.length > limit) throw limitExceeded('prefix', limit);
  checkText('prefix', prefix);
}

/**
 * Returns the name of the first field of a query or administration request that cannot be encoded
 * because it is not a string, number, boolean or undefined. Returns undefined if there is none.
 */
export function foreignField(body: CallBody): string | undefined {
  if (body.type === 'command') return undefined;
  const asked = body.type === 'query' ? body.query : body.request;
  // An `etcd-read` query needs no check, because only the etcd gateway builds it, from a validated
  // request.
  if (asked.type === 'etcd-read') return undefined;
  const fields = asked.type === 'member-change' ? asked.change : asked;
  const values = fields as unknown as Readonly<Record<string, unknown>>;
  for (const field in values) if (!ENCODABLE_TYPES.has(typeof values[field])) return field;
  return undefined;
}

const ENCODABLE_TYPES: ReadonlySet<string> = new Set(['string', 'number', 'boolean', 'undefined']);
