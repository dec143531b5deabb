import { type FenceError, isRefusal } from './fence-error.js';
import { fenceHeaders, type GrantHeaders, type GrantSource } from './grant-source.js';

export { FenceError } from './fence-error.js';
export type { GrantHeaders, GrantSource } from './grant-source.js';

/**
 * Returns a copy of a message's fields or headers, with the lock, fencing token and holder added.
 */
export function stamp<Fields extends object>(
  source: GrantSource,
  fields: Fields,
): Fields & GrantHeaders {
  if (typeof fields !== 'object' || fields === null || Symbol.iterator in fields) {
    throw new TypeError('the fields of a message must be a plain object');
  }
  return { ...fields, ...fenceHeaders(source) };
}

/** Converts the `[name, value, …]` list of a Redis stream entry to an object. */
export function streamFields(list: readonly string[]): Record<string, string> {
  const names = list.filter((_, index) => index % 2 === 0);
  return Object.fromEntries(names.map((name, index) => [name, list[2 * index + 1] ?? '']));
}

export type Consumed =
  | { readonly accepted: true; readonly result: unknown }
  | { readonly accepted: false; readonly refusal: FenceError };

/**
 * Runs `fence.write` with the fencing token that a message carries. If the token is refused,
 * returns the refusal instead of throwing it, because redelivering the message cannot help. If this
 * function throws, do not acknowledge the message, so that it is redelivered.
 */
export async function consume<Work>(
  fence: { write(source: GrantSource, work: Work): unknown },
  message: object,
  work: NoInfer<Work>,
): Promise<Consumed> {
  // Read only the `fencing-*` fields: the payload may have its own "lock", "token" or "holder".
  const fields = Object.entries(message).filter(([name]) => /^fencing-/i.test(name));
  try {
    return { accepted: true, result: await fence.write(Object.fromEntries(fields), work) };
  } catch (error) {
    if (isRefusal(error)) return { accepted: false, refusal: error };
    throw error;
  }
}
