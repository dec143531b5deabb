import { randomUUID } from 'node:crypto';
import { unknownName } from '../arguments.js';
import { FenceError } from '../fence-error.js';
import { MAX_NAME_LENGTH } from '../grant.js';

export type S3Operation =
  | { readonly type: 'put'; readonly key: string; readonly value: string | Uint8Array }
  | { readonly type: 'del'; readonly key: string };

/** A value, and the name of the new object that will hold it. */
export interface Upload {
  readonly name: string;
  readonly value: string | Uint8Array;
}

/** For each changed key, its new value, or `undefined` to delete it. */
export type Changes = ReadonlyMap<string, Upload | undefined>;

/** Every write transfers the whole manifest twice, so its size is limited. */
const MAX_KEYS = 10_000;

/** Validates and copies the operations. The last one for a key wins. */
export function changesOf(operations: readonly S3Operation[], token: bigint): Changes {
  if (!Array.isArray(operations)) {
    throw invalid("operations must be an array, like [{ type: 'put', key, value }]");
  }
  const changes = new Map<string, Upload | undefined>();
  for (const operation of operations as readonly (Record<string, unknown> | undefined)[]) {
    const { type, key, value } = operation ?? {};
    if (type !== 'put' && type !== 'del') throw invalid("type must be 'put' or 'del'");
    if (typeof key !== 'string' || key.length === 0 || key.length > MAX_NAME_LENGTH) {
      throw invalid(`key must be a string of 1 to ${MAX_NAME_LENGTH} characters`);
    }
    const unknown = unknownName(operation ?? {}, 'type', 'key', 'value');
    if (unknown !== undefined) throw invalid(`unknown field ${unknown}; use type, key, value`);
    const name = `${token}/${randomUUID()}`;
    changes.set(key, type === 'put' ? { name, value: copyOf(key, value) } : undefined);
  }
  return changes;
}

/** Returns the objects of a manifest after the changes. */
export function applyChanges(
  objects: ReadonlyMap<string, string>,
  changes: Changes,
): ReadonlyMap<string, string> {
  const result = new Map(objects);
  for (const [key, upload] of changes) {
    if (upload === undefined) result.delete(key);
    else result.set(key, upload.name);
  }
  if (result.size > MAX_KEYS) throw invalid(`a lock can have at most ${MAX_KEYS} keys`);
  return result;
}

function copyOf(key: string, value: unknown): string | Uint8Array {
  if (typeof value === 'string') return value;
  if (value instanceof Uint8Array) return Buffer.from(value);
  throw invalid(`the value of ${key} must be a string, Buffer or Uint8Array`);
}

function invalid(message: string): FenceError {
  return new FenceError('INVALID_OPERATION', message);
}
