import type { S3Client } from '@aws-sdk/client-s3';
import { checkArgumentCount, checkOptionNames } from '../arguments.js';
import { BaseFence, checkDriver, type FenceOptions } from '../base-fence.js';
import { FenceError, outcomeUnknown } from '../fence-error.js';
import { type GrantSource, onlyPart } from '../grant-source.js';
import { startWrite } from '../grant-view.js';
import type { Grant } from '../grant.js';
import type { Maximum } from '../rule.js';
import { WriteQueues } from '../write-queues.js';
import { isConflict, isThrottled, wasRejected } from './answers.js';
import { Bucket, type Condition, GIVE_UP_AFTER_MS, pauseAfter } from './bucket.js';
import {
  encodeManifest,
  fateOf,
  type Manifest,
  pathOf,
  readManifest,
  withNewWrite,
} from './manifest.js';
import { applyChanges, type Changes, changesOf, type S3Operation } from './operations.js';

export interface S3FenceOptions extends FenceOptions {
  readonly bucket: string;
  /** The start of every object key that the guard uses. Default: `raftd-fence/`. */
  readonly prefix?: string | undefined;
}

/**
 * Whether the manifest refers to a write's uploads, or may do so once a pending put is applied. If
 * so, the uploads must not be deleted when the write fails.
 */
interface UploadState {
  mayBeNamed: boolean;
}

/** Guards a set of keys per lock, stored in an S3 bucket. */
export function createFence(client: S3Client, options: S3FenceOptions): Fence {
  checkArgumentCount('createFence', arguments, 2);
  return new Fence(client, options);
}

export class Fence extends BaseFence {
  readonly #bucket: Bucket;
  readonly #queues = new WriteQueues();

  constructor(client: S3Client, options: S3FenceOptions) {
    super(options ?? {});
    checkOptionNames(options ?? {}, 'bucket', 'prefix');
    checkDriver(client, 'middlewareStack', 'an S3Client of the @aws-sdk/client-s3 package');
    const { bucket, prefix = 'raftd-fence/' } = options ?? {};
    if (typeof bucket !== 'string' || bucket === '') {
      throw new TypeError('the option bucket must be the name of a bucket');
    }
    if (typeof prefix !== 'string') throw new TypeError('the option prefix must be a string');
    this.#bucket = new Bucket(client, bucket, prefix);
  }

  /**
   * Stores the token, so that older tokens are refused. A new holder calls this before it reads.
   * Until then, `write` refuses that holder.
   */
  async raise(source: GrantSource): Promise<void> {
    checkArgumentCount('raise', arguments, 1);
    await this.write(source, []);
  }

  /**
   * Uploads the values as new objects. Then checks the fencing token, stores it and publishes all
   * operations with one conditional put of the lock's manifest.
   */
  write(source: GrantSource, operations: readonly S3Operation[]): Promise<void> {
    return startWrite(source, async () => {
      checkArgumentCount('write', arguments, 2);
      await this.#queueWrite(source, operations);
    });
  }

  async #queueWrite(source: GrantSource, operations: readonly S3Operation[]): Promise<void> {
    const parsed = this.parse(source);
    const { grant, lock } = parsed;
    if (lock === undefined) {
      throw new FenceError('INVALID_OPERATION', 'a write without a token needs the option lock');
    }
    const changes = changesOf(operations, grant?.token ?? 0n);
    if (parsed.changes.length > 0) await this.countChanges.apply(parsed.changes);
    const raised = await this.#queues
      .take(parsed, () => this.#write(lock, grant, changes))
      .catch((error: unknown) => this.failWrite(parsed.grants, error));
    this.countAccepted(parsed, raised);
  }

  /** Returns the committed value of one of the lock's keys. */
  async get(lock: string, key: string): Promise<Buffer | undefined> {
    checkArgumentCount('get', arguments, 2);
    let missing: string | undefined;
    for (;;) {
      const name = (await readManifest(this.#bucket, lock)).objects.get(key);
      if (name === undefined) return undefined;
      if (name === missing) {
        const message = `the object with the value of ${key} was deleted: ${pathOf(lock, name)}`;
        throw new FenceError('FENCE_DAMAGED', message, { lock });
      }
      const stored = await this.#bucket.get(pathOf(lock, name));
      if (stored !== undefined) return stored.body;
      // A write may have replaced the value since the manifest was read.
      missing = name;
    }
  }

  /** Returns the lock's keys, in the order in which they were added. */
  async keys(lock: string): Promise<string[]> {
    checkArgumentCount('keys', arguments, 1);
    return [...(await readManifest(this.#bucket, lock)).objects.keys()];
  }

  /**
   * Returns the highest token stored for a lock, together with that token's holder, or `undefined`
   * for a new lock.
   */
  async maximum(lock: string): Promise<Maximum | undefined> {
    return (await readManifest(this.#bucket, lock)).maximum;
  }

  protected override partsToCheck(source: GrantSource): readonly GrantSource[] {
    const limit =
      'S3 changes the keys of one lock at a time. Use one lock for keys that belong together';
    return [onlyPart(source, limit)];
  }

  /** Returns whether the write raised the stored token. */
  async #write(lock: string, grant: Grant | undefined, changes: Changes): Promise<boolean> {
    const bucket = this.#bucket;
    await bucket.verify();
    const uploads = [...changes.values()].filter((upload) => upload !== undefined);
    const grants = grant === undefined || changes.size === 0 ? [] : [grant];
    if (uploads.length > 0 || this.firstUnraised(grants) !== undefined)
      this.refuseUnraised(this.admitAll(grants, await this.maxima(grants)));
    const progress = { mayBeNamed: false };
    try {
      const puts = uploads.map(({ name, value }) => bucket.put(pathOf(lock, name), value));
      // Wait for all uploads, so that none finishes after the clean-up below.
      await Promise.allSettled(puts);
      await Promise.all(puts);
      return await this.#publish(lock, grant, changes, progress);
    } catch (error) {
      if (!progress.mayBeNamed) await bucket.discard(uploads.map(({ name }) => pathOf(lock, name)));
      throw error;
    }
  }

  /** Checks the token and replaces the manifest. Returns whether the token was raised. */
  async #publish(
    lock: string,
    grant: Grant | undefined,
    changes: Changes,
    progress: UploadState,
  ): Promise<boolean> {
    const giveUpAt = performance.now() + GIVE_UP_AFTER_MS;
    for (let attempt = 1; ; attempt += 1) {
      const stored = await readManifest(this.#bucket, lock);
      const { maximum, objects, unchanged } = stored;
      const raised = grant !== undefined && this.admitAll([grant], [maximum]).length > 0;
      if (!raised && changes.size === 0) return false;
      if (attempt > 1 && performance.now() >= giveUpAt) throw busy(lock, grant, maximum);
      const next = {
        ...withNewWrite(stored, raised),
        maximum: grant ?? maximum,
        objects: applyChanges(objects, changes),
      };
      progress.mayBeNamed = true;
      const fate = await this.#replace(lock, grant, next, unchanged, giveUpAt);
      if (fate === 'applied') {
        const replaced = [...changes.keys()].flatMap((key) => objects.get(key) ?? []);
        await this.#bucket.discard(replaced.map((name) => pathOf(lock, name)));
        return raised;
      }
      // Storing only a token can safely be repeated.
      if (fate === 'unknown' && changes.size > 0) {
        throw outcomeUnknown(grant, 'too many writes have followed it');
      }
      progress.mayBeNamed = false;
      await pauseAfter();
    }
  }

  /**
   * Puts the manifest, and returns what became of the put. After an error, it reads the stored
   * manifest to find out, because the SDK or a proxy may have repeated a put that was applied.
   */
  async #replace(
    lock: string,
    grant: Grant | undefined,
    next: Manifest,
    unchanged: Condition,
    giveUpAt: number,
  ): Promise<'applied' | 'lost' | 'unknown'> {
    let mayBeApplied = false;
    for (;;) {
      try {
        await this.#bucket.put(pathOf(lock), encodeManifest(lock, next), unchanged);
        return 'applied';
      } catch (error) {
        mayBeApplied ||= !wasRejected(error);
        const stored = await readManifest(this.#bucket, lock).catch(() => undefined);
        // A conflict may be with a copy of this very put.
        if (stored === undefined && isConflict(error)) throw outcomeUnknown(grant, error);
        const fate = stored === undefined ? 'pending' : fateOf(next, stored);
        if (fate !== 'pending') return fate;
        const mayPass = isConflict(error) || isThrottled(error);
        if (!mayPass || performance.now() >= giveUpAt) {
          if (mayBeApplied) throw outcomeUnknown(grant, error);
          throw mayPass ? keptRefusing(lock, grant, error) : error;
        }
        // The condition ensures that only one copy of the put is applied.
        await pauseAfter(error);
      }
    }
  }
}

function keptRefusing(lock: string, grant: Grant | undefined, cause: unknown): FenceError {
  const message = `the server keeps refusing the manifest of lock ${lock}: ${String(cause)}`;
  return new FenceError('FENCE_BUSY', message, { ...grant, lock, cause });
}

function busy(lock: string, grant: Grant | undefined, maximum: Maximum | undefined): FenceError {
  const { token: current, holder: currentHolder } = maximum ?? {};
  const writer = maximum ? `holder ${currentHolder} with token ${current}` : 'another writer';
  const message = `${writer} keeps replacing the manifest of lock ${lock}: try again`;
  return new FenceError('FENCE_BUSY', message, { ...grant, lock, current, currentHolder });
}
