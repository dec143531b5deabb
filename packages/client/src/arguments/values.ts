// Checks of single values. Each throws INVALID_ARGUMENT or LIMIT_EXCEEDED with the field's name.
// Arguments are validated before sending, because one malformed request would also fail all other
// requests in the same frame.

import {
  type Consistency,
  DEFAULT_WIRE_LIMITS,
  type FencingToken,
  type LeaseId,
} from '@raftd/protocol';
import { invalidArgument, limitExceeded } from '../base/errors.js';
import { TIMER_MAX_MS } from '../base/ports.js';

/**
 * Matches an unpaired surrogate. UTF-8 encodes all of them as U+FFFD, so different strings would
 * become the same bytes.
 */
const LONE_SURROGATE = /\p{Surrogate}/u;

const TOKEN_MAX = 2n ** 53n - 1n;

/** Checks for a string that can be encoded losslessly. */
export function checkText(field: string, text: unknown, charsMax: number = Infinity): string {
  if (typeof text !== 'string') throw invalidArgument(field, 'must be a string');
  if (text.length > charsMax) throw limitExceeded(field, charsMax);
  if (LONE_SURROGATE.test(text)) throw invalidArgument(field, 'has a lone surrogate');
  return text;
}

export function checkName(field: string, name: unknown): string {
  if (name === undefined) throw invalidArgument(field, 'is required');
  if (typeof name !== 'string' || name === '') {
    throw invalidArgument(field, 'must be a non-empty string');
  }
  return checkText(field, name, DEFAULT_WIRE_LIMITS.nameCharsMax);
}

export function checkLeaseId(field: string, id: unknown): LeaseId {
  return checkName(field, id) as LeaseId;
}

export function checkObject(field: string, value: unknown, expected = 'an object'): void {
  if (typeof value !== 'object' || value === null)
    throw invalidArgument(field, `must be ${expected}`);
}

export function checkList<T>(field: string, items: readonly T[]): readonly T[] {
  const isList: boolean = Array.isArray(items);
  if (!isList) throw invalidArgument(field, 'must be an array');
  return items;
}

export function checkFunction(field: string, value: unknown): void {
  if (typeof value !== 'function') throw invalidArgument(field, 'must be a function');
}

/** Accepts only booleans, because the string 'false' would be truthy. */
export function checkFlag(field: string, value: unknown): void {
  if (typeof value !== 'boolean') throw invalidArgument(field, 'must be true or false');
}

export function checkChoice(field: string, value: unknown, choices: readonly unknown[]): void {
  if (choices.includes(value)) return;
  throw invalidArgument(field, `must be one of ${choices.join(', ')}, not ${String(value)}`);
}

export function checkInteger(field: string, value: unknown, min: number, max?: number): void {
  const number = value as number;
  if (Number.isSafeInteger(number) && number >= min && number <= (max ?? number)) return;
  const range = max === undefined ? `of at least ${min}` : `from ${min} to ${max}`;
  throw invalidArgument(field, `must be a whole number ${range}`);
}

/** Unlike `checkInteger`, accepts fractions and Infinity. */
export function checkAtLeast(field: string, value: unknown, min: number): void {
  if (typeof value === 'number' && value >= min) return;
  throw invalidArgument(field, `must be a number of at least ${min}`);
}

/** Checks that an optional duration is in the range of a timer. */
export function checkWait(field: string, waitMs: unknown, minMs: 0 | 1 = 0): void {
  if (waitMs === undefined) return;
  if (typeof waitMs === 'number' && waitMs >= minMs && waitMs <= TIMER_MAX_MS) return;
  throw invalidArgument(field, `must be a number of ms from ${minMs} to ${TIMER_MAX_MS}`);
}

/** Checks for an `AbortSignal` without `instanceof`, which fails across JavaScript realms. */
export function checkSignal(field: string, signal: unknown): void {
  const { aborted, addEventListener } = (signal ?? {}) as Partial<AbortSignal>;
  if (typeof aborted === 'boolean' && typeof addEventListener === 'function') return;
  throw invalidArgument(field, 'must be an AbortSignal');
}

export function toToken(field: string, given: unknown): FencingToken {
  const token =
    typeof given === 'string' && /^\d{1,20}$/.test(given.trim()) ? BigInt(given) : given;
  if (typeof token !== 'bigint' || token < 1n || token > TOKEN_MAX) {
    throw invalidArgument(field, `must be a bigint or a decimal string from 1 to ${TOKEN_MAX}`);
  }
  return token as FencingToken;
}

export function toConsistency(consistency: Consistency = 'linearizable'): Consistency {
  if (consistency === 'linearizable' || consistency === 'stale') return consistency;
  throw invalidArgument('consistency', 'must be linearizable or stale');
}

/** Returns the maximum number of records per reply. */
export function toLimit(limit = 1_000): number {
  checkInteger('limit', limit, 1, DEFAULT_WIRE_LIMITS.rangeLimitMax);
  return limit;
}

/** An empty prefix is valid and matches all names. */
export function toNamePrefix(prefix = ''): string {
  return checkText('prefix', prefix, DEFAULT_WIRE_LIMITS.nameCharsMax);
}
