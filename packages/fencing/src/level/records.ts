import { FenceError } from '../fence-error.js';
import type { Grant } from '../grant.js';
import { parseToken } from '../grant.js';
import type { Maximum } from '../rule.js';
import type { FenceOperation, LevelLike } from './database.js';

// The prefix that `db.sublevel('raftd-fence')` would use, so that users can inspect the records.
const PREFIX = '!raftd-fence!';
const PREFIX_BYTES = Uint8Array.from(PREFIX, (character) => character.charCodeAt(0));
const UTF8 = { keyEncoding: 'utf8', valueEncoding: 'utf8' } as const;

/** The highest token stored for a lock, or `undefined` for a new lock. */
export async function readMaximum(db: LevelLike, lock: string): Promise<Maximum | undefined> {
  const text = await db.get(PREFIX + lock, UTF8);
  return text === undefined ? undefined : decodeMaximum(lock, text);
}

/**
 * Returns the operation that stores a lock's highest fencing token. It goes in the same batch as
 * the write that the token protects.
 */
export function putMaximum({ lock, token, holder }: Grant): FenceOperation {
  const value = JSON.stringify([String(token), holder]);
  return { type: 'put', key: PREFIX + lock, value, ...UTF8 };
}

/** Whether the operation would change the reserved keys in which the fencing tokens are stored. */
export function touchesRecords(operation: FenceOperation): boolean {
  const { key, sublevel } = operation;
  if (sublevel !== undefined) return sublevel.prefix.includes(PREFIX);
  if (typeof key === 'string') return key.startsWith(PREFIX);
  return key instanceof Uint8Array && PREFIX_BYTES.every((byte, index) => key[index] === byte);
}

function decodeMaximum(lock: string, text: string): Maximum {
  const damaged = new FenceError(
    'FENCE_DAMAGED',
    `the stored token of lock ${lock} is invalid: ${text}`,
    {
      lock,
    },
  );
  let record: unknown;
  try {
    record = JSON.parse(text);
  } catch {
    throw damaged;
  }
  const [token, holder] = Array.isArray(record) ? (record as readonly unknown[]) : [];
  const value = typeof token === 'string' ? parseToken(token) : undefined;
  if (value === undefined || typeof holder !== 'string') throw damaged;
  return { token: value, holder };
}
