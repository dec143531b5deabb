/** Methods that send nothing to the database. */
const HARMLESS = /^(escape|format|off$|remove|listener|toString$|valueOf$|hasOwnProperty$)/;

/**
 * Returns a proxy for a driver's object. `overrides` replace its members, and its other methods
 * call `assertOpen` first.
 */
export function restrict<T extends object>(
  target: T,
  assertOpen: () => void,
  overrides: Readonly<Record<string, unknown>> = {},
): T {
  const handle = new Proxy(target, {
    get(_, key): unknown {
      if (Object.hasOwn(overrides, key)) return overrides[key as string];
      const member: unknown = Reflect.get(target, key);
      if (typeof member !== 'function' || key === 'constructor') return member;
      return (...args: unknown[]): unknown => {
        if (!HARMLESS.test(String(key))) assertOpen();
        const result: unknown = Reflect.apply(member, target, args);
        return result === target ? handle : result;
      };
    },
  });
  return handle;
}

/** Returns the SQL text of a driver call's first argument, which is a string or an object. */
export function textOf(query: unknown): string {
  if (typeof query === 'string') return query;
  const { text, sql } = (query ?? {}) as { text?: unknown; sql?: unknown };
  return typeof text === 'string' ? text : typeof sql === 'string' ? sql : '';
}
