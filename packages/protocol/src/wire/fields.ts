import type { ByteString, FencingToken } from '@raftd/coordinator';
import { assert } from '../assert.js';
import { byteString } from './byte-string.js';
import { DecodeFault, exceeded, invalid } from './decoded.js';

/**
 * These readers validate decoded msgpack values. Each throws a `DecodeFault` that names the field.
 */

/** Reads an integer from 0 to 2^53 − 1. Values above 2^32 are encoded as exact float64. */
export function natural(value: unknown, field: string): number {
  if (typeof value !== 'number' || !Number.isSafeInteger(value) || value < 0) {
    throw invalid(field, 'must be an integer from 0 to 2^53 − 1');
  }
  return value === 0 ? 0 : value;
}

/** Validates a decoded value as an integer above 0. */
export function positive(value: unknown, field: string): number {
  const number = natural(value, field);
  if (number === 0) throw invalid(field, 'must be above 0');
  return number;
}

/** Reads a safe integer, which may be negative. */
export function integer(value: unknown, field: string): number {
  if (typeof value !== 'number' || !Number.isSafeInteger(value)) {
    throw invalid(field, 'must be an integer between −2^53 and 2^53');
  }
  return value === 0 ? 0 : value;
}

/** Reads an integer from 1 to `max`. */
export function atMost(value: unknown, field: string, max: number): number {
  const number = positive(value, field);
  if (number > max) throw exceeded(field, max, number);
  return number;
}

/** Validates a decoded value as a boolean. */
export function flag(value: unknown, field: string): boolean {
  if (typeof value !== 'boolean') throw invalid(field, 'must be true or false');
  return value;
}

/** Reads a possibly empty string of at most `charsMax` UTF-16 code units. */
export function text(value: unknown, field: string, charsMax: number): string {
  if (typeof value !== 'string') throw invalid(field, 'must be text');
  if (value.length > charsMax) throw exceeded(field, charsMax, value.length, 'characters');
  return value;
}

/** Reads a non-empty string, cast to the branded type `T`. */
export function name<T extends string = string>(
  value: unknown,
  field: string,
  charsMax: number,
): T {
  const result = text(value, field, charsMax);
  if (result.length === 0) throw invalid(field, 'must not be empty');
  return result as T;
}

/** Reads bytes without copying them. Copy them with `retain` if they must outlive the frame. */
export function bytes(value: unknown, field: string, bytesMax: number): Uint8Array {
  if (!(value instanceof Uint8Array)) throw invalid(field, 'must be bytes');
  if (value.length > bytesMax) throw exceeded(field, bytesMax, value.length, 'bytes');
  return value;
}

/** Reads the start or end of a key range, which unlike a key may be empty. */
export function bound(value: unknown, field: string, bytesMax: number): ByteString {
  return byteString(bytes(value, field, bytesMax));
}

/** Validates a decoded value as a key: at most `bytesMax` bytes, and not empty. */
export function key(value: unknown, field: string, bytesMax: number): ByteString {
  const result = byteString(bytes(value, field, bytesMax));
  if (result.length === 0) throw invalid(field, 'must not be empty');
  return result;
}

const TOKEN_MAX = 2n ** 63n - 1n;

/** Reads a fencing token, which is always encoded as a 64-bit integer. */
export function token(value: unknown, field: string): FencingToken {
  if (typeof value !== 'bigint' || value < 0n || value > TOKEN_MAX) {
    throw invalid(field, 'must be a 64-bit integer from 0 to 2^63 − 1');
  }
  return value as FencingToken;
}

/** Returns the token unchanged, after asserting that it fits in 63 bits. */
export function packToken(value: FencingToken): bigint {
  assert(value >= 0n && value <= TOKEN_MAX, `token ${value} does not fit in 63 bits`);
  return value;
}

/** Reads a field that may be nil, or absent because the sender's version does not have it. */
export function optional<T>(value: unknown, read: (present: unknown) => T): T | undefined {
  return value === null || value === undefined ? undefined : read(value);
}

/** Reads an enum value, encoded as its position in `choices`. */
export function choice<T>(value: unknown, field: string, choices: readonly T[]): T {
  const chosen = typeof value === 'number' ? choices[value] : undefined;
  if (chosen === undefined) throw invalid(field, `must be from 0 to ${choices.length - 1}`);
  return chosen;
}

/** Reads an array of exactly `length` fields. */
export function row(value: unknown, field: string, length: number): readonly unknown[] {
  if (!Array.isArray(value)) throw invalid(field, 'must be an array');
  expectLength(value, field, length);
  return value;
}

/**
 * Reads an array that starts with a type tag. The caller checks the length once it knows the tag.
 */
export function taggedRow(value: unknown, field: string): readonly unknown[] {
  if (!Array.isArray(value) || value.length === 0) {
    throw invalid(field, 'must be an array that starts with a tag');
  }
  return value;
}

/** Throws a `DecodeFault` unless the array has exactly `length` fields. */
export function expectLength(value: readonly unknown[], field: string, length: number): void {
  if (value.length !== length) {
    throw invalid(field, `must have ${length} fields, not ${value.length}`);
  }
}

/** Reads a list of at most `itemsMax` items. Errors include the item's index. */
export function list<T>(
  value: unknown,
  field: string,
  itemsMax: number,
  read: (item: unknown) => T,
): T[] {
  if (!Array.isArray(value)) throw invalid(field, 'must be an array');
  if (value.length > itemsMax) throw exceeded(field, itemsMax, value.length, 'items');
  let at = 0;
  try {
    // Use `map` instead of pushing to a `[]` literal. V8 decides per literal where to allocate, and
    // all decoders share this code. If one decoder's lists were long-lived, V8 would allocate the
    // lists of all decoders in the old generation.
    return value.map((item: unknown, index) => {
      at = index;
      return read(item);
    });
  } catch (fault) {
    if (fault instanceof DecodeFault) throw fault.within(`${field}[${at}]`);
    throw fault;
  }
}

/** Creates the INVALID_ARGUMENT fault for an unknown type tag. */
export function unknownTag(field: string, tag: unknown): DecodeFault {
  return invalid(field, `has an unknown type tag (${typeof tag === 'number' ? tag : typeof tag})`);
}
