// Most libraries let the application transform results, and cannot exempt one statement from that.
// So each of the guard's statements returns one text value that looks like neither JSON nor a date,
// and the guard throws if that text does not have the expected form.

import { FenceError } from '../fence-error.js';

/**
 * Returns the first value of a result's first row as text. Accepts `{ rows }`, `[rows, fields]` or
 * the rows alone, with each row an object or an array.
 */
export function firstValue(result: unknown): string | undefined {
  if (result instanceof Uint8Array) return new TextDecoder().decode(result);
  if (typeof result !== 'object' || result === null) return result?.toString();
  if (Array.isArray(result)) return firstValue(result[0]);
  return firstValue('rows' in result ? result.rows : Object.values(result)[0]);
}

/**
 * Removes the `#` that a statement has put before JSON so that no driver or library parses it.
 * Throws if the `#` is missing.
 */
export function withoutJsonPrefix(value: string | undefined): string {
  if (value?.startsWith('#') !== true) throw resultChanged();
  return value.slice(1);
}

export function resultChanged(): FenceError {
  const message =
    "a hook or type parser of the application has changed the result of the guard's own " +
    'statement: let it pass plain text and the rows of raw statements unchanged';
  return new FenceError('UNSAFE_STORE', message);
}
