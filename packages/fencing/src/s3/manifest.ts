import { createHash, randomUUID } from 'node:crypto';
import { FenceError } from '../fence-error.js';
import { type Maximum, parseMaximum } from '../rule.js';
import type { Bucket, Condition } from './bucket.js';

/** The S3 object that holds a lock's highest token and its keys, so that one put replaces both. */
export interface Manifest {
  /**
   * Random ids of the last writes, oldest first. They give each version its own ETag, and tell a
   * writer whose reply was lost whether its put was applied.
   */
  readonly history: readonly string[];
  /**
   * The end of `history` at each of the last changes of the token. A leader whose last put has
   * dropped out of `history` while it was frozen still finds that put here.
   */
  readonly takeovers: readonly (readonly string[])[];
  /** Undefined if all writes so far had no token. */
  readonly maximum: Maximum | undefined;
  /** For each key, the name of the object with its value, relative to the lock's directory. */
  readonly objects: ReadonlyMap<string, string>;
}

/** The path of a lock's object. The lock's name is hashed, because it may be too long for a key. */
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
      takeovers: [],
      maximum: undefined,
      objects: new Map(),
      unchanged: { IfNoneMatch: '*' },
    };
  }
  return { ...decode(lock, stored.body.toString()), unchanged: { IfMatch: stored.etag } };
}

const HISTORY_LENGTH = 64;
const TAKEOVERS_LENGTH = 16;

/**
 * Returns the `history` and `takeovers` of the next manifest, with a new random id for this write.
 * `raises` says whether the write raises the token.
 */
export function withNewWrite(
  { history, takeovers }: Manifest,
  raises: boolean,
): Pick<Manifest, 'history' | 'takeovers'> {
  const ids = [...history, randomUUID()].slice(-HISTORY_LENGTH);
  const added = raises ? [ids.slice(-3)] : [];
  return { history: ids, takeovers: [...takeovers, ...added].slice(-TAKEOVERS_LENGTH) };
}

/**
 * What became of the put of `sent`, judging by the `stored` manifest. The put is `pending` while it
 * could still be applied, `lost` if another put replaced the same version, and `unknown` if the
 * stored history no longer reaches back far enough.
 */
export function fateOf(
  sent: Manifest,
  stored: Manifest,
): 'applied' | 'lost' | 'pending' | 'unknown' {
  const [previous = '', id = ''] = sent.history.slice(-2);
  if (stored.history.at(-1) === previous) return 'pending';
  const runs = [stored.history, ...stored.takeovers];
  if (runs.some((ids) => ids.includes(id))) return 'applied';
  return runs.some((ids) => ids.slice(0, -1).includes(previous)) ? 'lost' : 'unknown';
}

export function encodeManifest(lock: string, manifest: Manifest): string {
  const { history, takeovers, maximum } = manifest;
  const token = maximum?.token.toString() ?? null;
  const holder = maximum?.holder ?? null;
  const objects = [...manifest.objects];
  return JSON.stringify({ version: 1, lock, token, holder, history, takeovers, objects });
}

function decode(lock: string, text: string): Manifest {
  try {
    // The manifests of 0.2.0 have no `takeovers`.
    const { version, history, takeovers = [], token, holder, objects } = JSON.parse(text);
    if (version !== 1 || ![history, objects, ...takeovers].every(Array.isArray))
      throw new Error('unknown format');
    const maximum = token === null ? undefined : parseMaximum(lock, token, holder);
    return { history, takeovers, maximum, objects: new Map(objects) };
  } catch (cause) {
    const message = `the manifest of lock ${lock} is invalid`;
    throw new FenceError('FENCE_DAMAGED', message, { lock, cause });
  }
}
