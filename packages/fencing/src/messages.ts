import { checkArgumentCount } from './arguments.js';
import { FenceError, isRefusal } from './fence-error.js';
import { fenceHeaders, type GrantHeaders, type GrantSource, readGrant } from './grant-source.js';

export { FenceError } from './fence-error.js';
export type { GrantHeaders, GrantSource } from './grant-source.js';

const STAMP_FIELD = /^fencing-(?:lock|token|holder)$/i;

/**
 * Returns a copy of a message's fields or headers, with the lock, fencing token and holder added.
 */
export function stamp<Fields extends object>(
  source: GrantSource,
  fields: Fields,
): Fields & GrantHeaders {
  checkArgumentCount('stamp', arguments, 2);
  if (typeof fields !== 'object' || fields === null || Symbol.iterator in fields) {
    throw new TypeError('the fields of a message must be a plain object');
  }
  const stamped: Record<string, unknown> = { ...(fields as object) };
  // A forwarded message may have an older stamp in another letter case, which would be read first.
  for (const name of Object.keys(stamped)) if (STAMP_FIELD.test(name)) delete stamped[name];
  return { ...(stamped as Fields), ...fenceHeaders(source) };
}

/** Converts the `[name, value, …]` list of a Redis stream entry to an object. */
export function streamFields(list: readonly string[]): Record<string, string> {
  const names = list.filter((_, index) => index % 2 === 0);
  return Object.fromEntries(names.map((name, index) => [name, list[2 * index + 1] ?? '']));
}

/**
 * The result of `consume`. `stale` is true if a newer leader has replaced the sender, so that
 * redelivery cannot help. A message that was refused for another reason, such as a missing fencing
 * token, must not be discarded.
 */
export type Consumed =
  | { readonly accepted: true; readonly stale: false; readonly result: unknown }
  | { readonly accepted: false; readonly stale: boolean; readonly refusal: FenceError };

/**
 * Runs `fence.write` with the fencing token that a message carries. If the token is refused,
 * returns the refusal instead of throwing it. Acknowledge the message only if it was `accepted` or
 * is `stale`, and not if this function throws.
 */
export async function consume<Work>(
  fence: { write(source: GrantSource, work: Work): unknown },
  message: object,
  work: NoInfer<Work>,
): Promise<Consumed> {
  checkArgumentCount('consume', arguments, 3);
  const source = stampOf(message);
  try {
    return { accepted: true, stale: false, result: await fence.write(source, work) };
  } catch (error) {
    if (!isRefusal(error)) throw error;
    if (Object.keys(source).length === 0) refuseWrapper(message, error);
    // The work may have been refused by another guard, with another grant.
    const grant = error.code === 'FENCED' ? readGrant(source) : undefined;
    const stale = grant?.lock === error.lock && String(grant?.token) === String(error.token);
    return { accepted: false, stale: grant !== undefined && stale, refusal: error };
  }
}

/** Reads only the `fencing-*` fields: the payload may have its own "lock", "token" or "holder". */
function stampOf(message: object): Record<string, unknown> {
  const isMap = message instanceof Map || message instanceof Headers;
  const entries: [string, unknown][] = isMap ? [...message] : Object.entries(message);
  return Object.fromEntries(entries.filter(([name]) => STAMP_FIELD.test(name)));
}

/** Throws if the caller passed a queue's wrapper, such as `job` instead of `job.data`. */
function refuseWrapper(message: object, cause: FenceError): void {
  for (const [name, value] of Object.entries(message)) {
    if (typeof value !== 'object' || value === null || ArrayBuffer.isView(value)) continue;
    if (Object.keys(stampOf(value)).length === 0) continue;
    const reason = `the stamp is in the field ${name}: pass message.${name} to consume()`;
    throw new FenceError('INVALID_OPERATION', reason, { cause });
  }
}
