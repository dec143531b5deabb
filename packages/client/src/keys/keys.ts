import type { ByteString } from '@raftd/protocol';
import {
  byteString,
  bytesOf,
  DEFAULT_WIRE_LIMITS,
  prefixEnd,
  utf8ByteString,
} from '@raftd/protocol';
import { invalidArgument, limitExceeded, RaftdError } from '../errors.js';

/** A key or a value. Strings are encoded as UTF-8. */
export type Bytes = string | Uint8Array;

/** All keys with a prefix, or from `start` (inclusive) to `end` (exclusive; default: no limit). */
export type KeyRange =
  | { readonly prefix: Bytes }
  | { readonly start: Bytes; readonly end?: Bytes | undefined };

export interface ByteRange {
  readonly start: ByteString;
  readonly end: ByteString | undefined;
}

/**
 * Matches an unpaired surrogate. UTF-8 encodes all of them as U+FFFD, so different strings would
 * become the same bytes.
 */
const LONE_SURROGATE = /\p{Surrogate}/u;

/** Throws INVALID_ARGUMENT if the text cannot be encoded losslessly. */
export function checkText(field: string, text: string): void {
  if (LONE_SURROGATE.test(text)) throw invalidArgument(field, 'has a lone surrogate');
}

/** Throws INVALID_ARGUMENT unless the value is an object. */
export function checkObject(field: string, value: unknown, expected = 'an object'): void {
  if (typeof value === 'object' && value !== null) return;
  throw invalidArgument(field, `must be ${expected}`);
}

export function checkCallback(field: string, value: unknown): void {
  if (value === undefined || typeof value === 'function') return;
  throw invalidArgument(field, 'must be a function');
}

/** Accepts only booleans and undefined, because the string 'false' would be truthy. */
export function checkFlag(field: string, value: unknown): void {
  if (value === undefined || typeof value === 'boolean') return;
  throw invalidArgument(field, 'must be true or false');
}

export function checkName(field: string, name: unknown): string {
  if (name === undefined) throw invalidArgument(field, 'is required');
  if (typeof name !== 'string' || name === '') {
    throw invalidArgument(field, 'must be a non-empty string');
  }
  const limit = DEFAULT_WIRE_LIMITS.nameCharsMax;
  if (name.length > limit) throw limitExceeded(field, limit);
  checkText(field, name);
  return name;
}

function checkBytes(field: string, bytes: unknown): void {
  if (typeof bytes === 'string') checkText(field, bytes);
  else if (!(bytes instanceof Uint8Array)) {
    throw invalidArgument(field, 'must be a string or a Uint8Array');
  }
}

/** Validates and encodes a key. Throws INVALID_ARGUMENT or LIMIT_EXCEEDED. */
export function toKey(key: Bytes, field = 'key'): ByteString {
  checkBytes(field, key);
  const bytes = toByteString(key);
  const limit = DEFAULT_WIRE_LIMITS.keyBytesMax;
  if (bytes.length > limit) throw limitExceeded(field, limit, 'bytes');
  return bytes;
}

function toByteString(key: Bytes): ByteString {
  return typeof key === 'string' ? utf8ByteString(key) : byteString(key);
}

export function toValue(value: Bytes): Uint8Array {
  checkBytes('value', value);
  // Copy the value, because the caller may change its buffer later. `Buffer.from()` is fast for
  // small values, because it allocates them from a pool.
  const bytes = typeof value === 'string' ? Buffer.from(value, 'utf8') : Buffer.from(value);
  const limit = DEFAULT_WIRE_LIMITS.valueBytesMax;
  if (bytes.length > limit) throw limitExceeded('value', limit, 'bytes');
  return bytes;
}

export function toRange(range: KeyRange): ByteRange {
  checkObject('range', range, '{ prefix } or { start, end }');
  if ('prefix' in range) {
    const start = toKey(range.prefix, 'prefix');
    return { start, end: prefixEnd(start) };
  }
  return {
    start: toKey(range.start, 'start'),
    end: range.end === undefined ? undefined : toKey(range.end, 'end'),
  };
}

/** The range that contains only this key: it ends at the key followed by a zero byte. */
export function toSingleRange(key: Bytes): ByteRange {
  const start = toKey(key);
  return { start, end: `${start}\0` as ByteString };
}

export function keyBytes(key: ByteString): Uint8Array {
  return bytesOf(key);
}

export function textOf(bytes: Uint8Array): string {
  const { buffer, byteOffset, byteLength } = bytes;
  return Buffer.from(buffer, byteOffset, byteLength).toString('utf8');
}

/** The error for a reply whose type does not match the request. */
export function mismatch(asked: string, answered: string): RaftdError {
  return new RaftdError('MALFORMED_FRAME', `expected a ${asked} reply, got ${answered}`);
}
