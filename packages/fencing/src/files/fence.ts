// A writer stages its content, then looks for a higher token, and then renames the content into
// place. A successor stores its token, then deletes what older holders have staged.
//
// So suppose that A (token 5) freezes, and B (token 6) calls `raise`. If A had not staged yet, it
// will see B's record. If it had, B has deleted the staged file, and A's rename fails.

import { lstat, rename } from 'node:fs/promises';
import { dirname, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { checkArgumentCount, checkOptionNames } from '../arguments.js';
import { BaseFence, type FenceOptions, type ParsedSource } from '../base-fence.js';
import { FenceError, outcomeUnknown } from '../fence-error.js';
import { type GrantSource, onlyPart } from '../grant-source.js';
import { startWrite } from '../grant-view.js';
import type { Grant } from '../grant.js';
import type { Maximum } from '../rule.js';
import { adopt, type FileContent, startReading } from './content.js';
import { ignoringCodes, syncDirectory } from './disk.js';
import { highestOf, LockFolder, type Staged } from './lock-folder.js';
import { targetOf } from './target.js';

/** Guards the files in an existing directory and below it. */
export function createFence(directory: string | URL, options: FenceOptions = {}): Fence {
  checkArgumentCount('createFence', arguments, 2);
  return new Fence(directory, options);
}

export class Fence extends BaseFence {
  readonly #directory: string;

  constructor(directory: string | URL, options: FenceOptions = {}) {
    super(options);
    checkOptionNames(options);
    const path = directory instanceof URL ? fileURLToPath(directory) : directory;
    if (typeof path !== 'string' || path === '')
      throw new TypeError('createFence needs the path of a directory');
    this.#directory = resolve(path);
  }

  /**
   * Stores the token, so that older tokens are refused. A new holder calls this before it reads.
   * Until then, `write` refuses that holder.
   */
  async raise(source: GrantSource): Promise<void> {
    checkArgumentCount('raise', arguments, 1);
    const parsed = this.parse(source);
    const { grant, changes } = parsed;
    if (grant === undefined) return this.countAccepted(parsed, false);
    await this.countChanges.apply(changes);
    const folder = new LockFolder(this.#directory, grant.lock);
    const own = await folder.read(grant.token);
    await this.#prepare(folder, grant, own);
    this.countAccepted(parsed, await this.#raise(folder, grant, own));
  }

  /**
   * Checks the token, and creates or replaces one file, atomically and durably. `path` is relative
   * to the guard's directory. A replaced file keeps its mode. A Node.js stream is always closed.
   */
  write(source: GrantSource, path: string, content: FileContent): Promise<void> {
    return startWrite(source, async () => {
      const close = adopt(content);
      try {
        // Refuse options: ignoring one such as `{ flag: 'a' }` would lose the old content.
        if (arguments[3] !== undefined || typeof source === 'string') {
          const message =
            'use write(leadership, path, content): it has no options and cannot append';
          throw new FenceError('INVALID_OPERATION', message);
        }
        const parsed = this.parse(source);
        const { grants } = parsed;
        // Refuse a lost grant before a generator starts its work.
        if (this.firstLost(grants) !== undefined) this.admitAll(grants, await this.maxima(grants));
        const reading = startReading(content);
        await this.#write(parsed, path, reading.content).finally(reading.stop);
      } finally {
        close();
      }
    });
  }

  /**
   * Returns the highest token stored for a lock, together with that token's holder, or `undefined`
   * for a new lock.
   */
  maximum(lock: string): Promise<Maximum | undefined> {
    return new LockFolder(this.#directory, lock).maximum();
  }

  protected override partsToCheck(source: GrantSource): readonly GrantSource[] {
    return [onlyPart(source, 'a file is guarded by one lock. Use the same one for all its writes')];
  }

  async #write(parsed: ParsedSource, path: string, content: FileContent): Promise<void> {
    const { grant, grants, changes } = parsed;
    await this.countChanges.apply(changes);
    const folder = new LockFolder(this.#directory, grant?.lock);
    const [target, own] = await Promise.all([
      targetOf(this.#directory, path),
      grant && folder.read(grant.token),
    ]);
    if (own === undefined && this.firstUnraised(grants) !== undefined)
      this.refuseUnraised(this.admitAll(grants, await this.maxima(grants)));
    await this.#prepare(folder, grant, own);
    const publish = async (staged: Staged): Promise<boolean> => {
      const raised = grant !== undefined && (await this.#raise(folder, grant, own));
      await refuseReplaced(staged, grant);
      this.refuseLost(grants);
      await rename(staged.path, target.path).catch(async (error: unknown) => {
        const isGone = !(await ignoringCodes(lstat(staged.path), 'ENOENT'));
        if (isGone && grant !== undefined) await this.#refuse(folder, grant);
        throw error;
      });
      return raised;
    };
    const raised = await folder.withStaged(grant?.token ?? 0n, content, target, publish);
    await syncDirectory(dirname(target.path)).catch((error: unknown) => {
      throw outcomeUnknown(grant, error);
    });
    this.countAccepted(parsed, raised);
  }

  /**
   * Prepares the first write of a token: refuses a stale token early, creates the folder, and
   * deletes what older holders have staged. Does nothing if the token has a record (`own`).
   */
  async #prepare(folder: LockFolder, grant: Grant | undefined, own?: Maximum): Promise<void> {
    if (own !== undefined) return;
    const maximum = await folder.maximum();
    if (grant !== undefined) this.admitAll([grant], [maximum]);
    if (maximum === undefined) await folder.create();
    // Files that a killed holder has staged may have filled the disk.
    await folder.discardStaged(grant?.token ?? 0n);
  }

  /**
   * Stores the token's record unless it is `known`, and deletes the files of older tokens. Returns
   * whether this call added the record.
   */
  async #raise(folder: LockFolder, grant: Grant, known: Maximum | undefined): Promise<boolean> {
    const isAdded = known === undefined && !this.isLost(grant) && (await folder.addRecord(grant));
    const own = known ?? (await folder.read(grant.token));
    const entries = await folder.list();
    if (own === undefined || highestOf(entries) !== grant.token) {
      return await this.#refuse(folder, grant);
    }
    this.admitAll([grant], [own]);
    const older = entries.filter(({ token }) => token < grant.token);
    if (known === undefined || older.length > 0) await folder.supersede(older);
    return isAdded;
  }

  /** Throws FENCED, even if the newer holder that deleted this token's files has no record yet. */
  async #refuse(folder: LockFolder, grant: Grant): Promise<never> {
    this.admitAll([grant], [await folder.maximum()]);
    const message = `the files that token ${grant.token} of lock ${grant.lock} staged were deleted`;
    return this.reportRefusal(() => {
      throw new FenceError('FENCED', `${message}, as a newer holder does`, grant);
    });
  }
}

/**
 * Throws UNSAFE_STORE if another user has replaced the staged file. That is possible if 0.7.0 or
 * another user created the folder with too many writers.
 */
async function refuseReplaced({ path, uid }: Staged, grant: Grant | undefined): Promise<void> {
  const found = await ignoringCodes(lstat(path), 'ENOENT');
  if (found === undefined || found.uid === uid) return;
  const message = `user ${found.uid} replaced ${path}: remove that user's access to its folders`;
  throw new FenceError('UNSAFE_STORE', message, grant);
}
