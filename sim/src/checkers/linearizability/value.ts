/** Mixes a word into a hash cheaply. Every bit of both inputs affects the high 16 bits. */
export function mix(hash: number, word: number): number {
  const mixed = Math.imul(hash ^ word, 0x9e3779b1);
  return mixed ^ (mixed >>> 15);
}

/** FNV-1a over UTF-16 units. */
function hashText(text: string): number {
  let hash = 0x811c9dc5;
  for (let at = 0; at < text.length; at += 1) {
    hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193);
  }
  return hash;
}

/** Hashes an integer of up to 53 bits. */
export function hashNumber(value: number): number {
  return mix(value | 0, (value / 0x1_0000_0000) | 0);
}

/** The hash contribution of one bit, added and removed with `^`. */
export function bitKey(bit: number): number {
  let hash = Math.imul(bit + 1, 0x9e3779b1);
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
  return hash ^ (hash >>> 13);
}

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
