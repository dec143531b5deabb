/**
 * Returns a copy that `JSON.stringify` accepts even though fencing tokens are bigints. Each nested
 * object that holds a token gets a hidden `toJSON`, which writes the token as a decimal string.
 */
export function serializable<T>(value: T): T {
  if (typeof value !== 'object' || value === null || value instanceof Uint8Array) return value;
  if (Array.isArray(value)) return value.map(serializable) as T;
  const copy = mapValues(value, serializable);
  if (Object.values(copy).some((field) => typeof field === 'bigint')) {
    Object.defineProperty(copy, 'toJSON', { value: toJSON });
  }
  return copy as T;
}

function toJSON(this: object): object {
  return mapValues(this, (field) => (typeof field === 'bigint' ? field.toString() : field));
}

function mapValues(object: object, map: (field: unknown) => unknown): object {
  return Object.fromEntries(Object.entries(object).map(([name, field]) => [name, map(field)]));
}
