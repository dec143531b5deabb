import { hashNumber, hashText } from './hash.js';

/**
 * The value of a register or key. Values are compared with `===`, so equal arrays and objects must
 * be the same instance. `readHistory` ensures this.
 */
export type Value = string | number | boolean | null | object;

/** A cheap hash that separates most states. All objects hash alike and are compared with `===`. */
export function hashValue(value: Value): number {
  switch (typeof value) {
    case 'string':
      return hashText(value);
    case 'number':
      return hashNumber(value);
    case 'boolean':
      return value ? 1 : 2;
    default:
      return 3;
  }
}

export function describeValue(value: Value): string {
  return value === UNSEEN ? '(a value that was never read)' : JSON.stringify(value);
}

/** Replaces the value of a write with an unknown outcome if no reply or comparison uses it. */
export const UNSEEN: object = Object.freeze({ toJSON: () => undefined });
