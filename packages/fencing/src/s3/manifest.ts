import { createHash, randomUUID } from 'node:crypto';
import { FenceError } from '../fence-error.js';
import { type Maximum, parseMaximum } from '../rule.js';
import type { Bucket, Condition } from './bucket.js';

/** One object per lock holds its highest token and its keys, so one put replaces both. */
export interface Manifest {
  /**
   * Random ids of the last writes, oldest first. They give each version its own ETag, and tell a
   * writer whose reply was lost whether its put was applied.
   */
  readonly history: readonly string[];
  /** Undefined if all writes so far had no token. */
  readonly maximum: Maximum | undefined;
  /** For each key, the name of the object with its value, relative to the lock's directory. */
  readonly objects: ReadonlyMap<string, string>;
}

/** The lock is hashed, because its name may be longer than an object key. */
export function pathOf(lock: string, name = 'manifest.json'): string {
  return `${createHash('sha256').update(lock).digest('hex')}/${name}`;
}

/** Returns the manifest, and the condition under which a put replaces exactly this version. */
export async function readManifest(
  bucket: Bucket,
  lock: string,
): Promise<Manifest & { readonly unchanged: Condition }> {
  const stored = await bucket.get(pathOf(lock));
  if (stored === undefined) {
    return {
      history: ['new'],
      maximum: undefined,
      objects: new Map(),
      unchanged: { IfNoneMatch: '*' },
    };
  }
  return { ...decode(lock, stored.body.toString()), unchanged: { IfMatch: stored.etag } };
}

const HISTORY_LENGTH = 64;

export function withNewWrite(history: readonly string[]): readonly string[] {
  return [...history, randomUUID()].slice(-HISTORY_LENGTH);
}

/** Whether the put of `sent` was applied. Undefined if it still may be, or is too long ago. */
export function wasApplied(sent: Manifest, stored: Manifest): boolean | undefined {
  const [previous = '', id] = sent.history.slice(-2);
  const at = stored.history.indexOf(previous);
  const winner = at === -1 ? undefined : stored.history[at + 1];
  return winner === undefined ? undefined : winner === id;
}

export function encodeManifest(lock: string, { history, maximum, objects }: Manifest): string {
  const token = maximum?.token.toString() ?? null;
  const holder = maximum?.holder ?? null;
  return JSON.stringify({ version: 1, lock, token, holder, history, objects: [...objects] });
}

function decode(lock: string, text: string): Manifest {
  try {
    const { version, history, token, holder, objects } = JSON.parse(text);
    if (version !== 1 || ![history, objects].every(Array.isArray))
      throw new Error('unknown format');
    const maximum = token === null ? undefined : parseMaximum(lock, token, holder);
    return { history, maximum, objects: new Map(objects) };
  } catch (cause) {
    const message = `the manifest of lock ${lock} is invalid`;
    throw new FenceError('FENCE_DAMAGED', message, { lock, cause });
  }
}
