// Checks for arguments that a call would otherwise ignore.

/** The first property of `given` that is set and is not one of `known`. */
export function unknownName(given: object, ...known: readonly string[]): string | undefined {
  const isUnknown = ([name, value]: [string, unknown]): boolean =>
    value !== undefined && !known.includes(name);
  return Object.entries(given).find(isUnknown)?.[0];
}

/**
 * Throws for unknown options, because ignoring a misspelled `lock` would accept any lock's token.
 */
export function checkOptionNames(options: object, ...extra: string[]): void {
  const known = ['mode', 'lock', 'onRefused', ...extra];
  if (typeof options !== 'object')
    throw new TypeError(`the options must be an object with ${known.join(', ')}`);
  const name = unknownName(options, ...known);
  if (name !== undefined) throw new TypeError(`unknown option ${name}; use ${known.join(', ')}`);
}

/** Throws for arguments after the first `count`, except the index and array that `map` passes. */
export function checkArgumentCount(method: string, given: ArrayLike<unknown>, count: number): void {
  if (given.length <= count) return;
  const all = Array.from(given);
  const [item, index, array] = all;
  if (Array.isArray(array) && typeof index === 'number' && array[index] === item) return;
  const extra = all.findIndex((value, at) => at >= count && value !== undefined);
  if (extra !== -1) throw new TypeError(`${method}() has no argument ${extra + 1}`);
}
