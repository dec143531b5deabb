/** Limits the search, in case the chain of causes is circular. */
const DEPTH_MAX = 16;

/**
 * Whether the error or one of its causes has this `code`. Codes are compared instead of classes,
 * because the fencing guards have their own error class.
 */
export function hasCode(error: unknown, code: string): boolean {
  let link = error;
  for (let depth = 0; depth < DEPTH_MAX && typeof link === 'object' && link !== null; depth += 1) {
    if ('code' in link && link.code === code) return true;
    link = 'cause' in link ? link.cause : undefined;
  }
  return false;
}
