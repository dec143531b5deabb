import type { NumericSetting, Settings } from '../types.js';
import type { CommandResult, Refusal } from './results.js';

/** Wraps a refusal as the result of a command. */
export function refused(refusal: Refusal): CommandResult {
  return { type: 'refused', refusal };
}

/**
 * Builds an INVALID_ARGUMENT refusal. `reason` is stored in the session's reply cache, so it is
 * replicated state and must be the same on all nodes. Rewording the reason for a client command
 * therefore requires a new feature level (state machine version).
 */
export function invalidArgument(field: string, reason: string): Refusal {
  return { code: 'INVALID_ARGUMENT', field, reason };
}

/** Returns a refusal unless `value` is an integer from 0 to `max`. */
export function outOfRange(field: string, value: number, max: number): Refusal | undefined {
  if (Number.isSafeInteger(value) && value >= 0 && value <= max) return undefined;
  return invalidArgument(field, `must be an integer from 0 to ${max}, not ${value}`);
}

/** Builds the refusal for a request that is larger than the setting `field` allows. */
export function limitExceeded(field: NumericSetting, settings: Settings): Refusal {
  return { code: 'LIMIT_EXCEEDED', field, limit: settings[field] };
}

/** Builds the refusal for a cluster that has reached the limit in the setting `what`. */
export function capacityReached(what: NumericSetting, settings: Settings): Refusal {
  return { code: 'CAPACITY_REACHED', what, limit: settings[what] };
}

/** Returns a refusal for the first of `fields` that is an empty string, if any. */
export function emptyName(fields: Readonly<Record<string, string>>): Refusal | undefined {
  for (const field in fields) {
    if (fields[field] === '') return invalidArgument(field, 'must not be empty');
  }
  return undefined;
}
