// The hidden folder of one lock, `.raftd-fence/SHA256_OF_THE_NAME`. It holds:
//
//   TOKEN.token          a record, with the JSON of { lock, holder }
//   TOKEN.RANDOM.staged  content that has not been renamed into place yet

import { createHash, randomUUID } from 'node:crypto';
import type { Stats } from 'node:fs';
import { link, mkdir, readdir, readFile, unlink } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { type Maximum, parseMaximum } from '../rule.js';
import type { FileContent } from './content.js';
import { createSynced, except, syncDirectory } from './disk.js';

export const HIDDEN = '.raftd-fence';

export interface FolderEntry {
  readonly path: string;
  readonly token: bigint;
  readonly isRecord: boolean;
}

export class LockFolder {
  readonly #lock: string;
  readonly #path: string;

  constructor(directory: string, lock: string) {
    this.#lock = lock;
    this.#path = join(directory, HIDDEN, createHash('sha256').update(lock).digest('hex'));
  }

  /** Does not create the user's directory, which may be a volume that is not mounted. */
  async create(): Promise<void> {
    for (const path of [dirname(this.#path), this.#path]) {
      await except(mkdir(path), 'EEXIST');
      await syncDirectory(dirname(path));
    }
  }

  /** Ignores the files of other programs, such as `.DS_Store`. */
  async list(): Promise<readonly FolderEntry[]> {
    const names = (await except(readdir(this.#path), 'ENOENT')) ?? [];
    return names.flatMap((name) => {
      const [, token, kind] = /^(0|[1-9]\d*)\.(token|.+\.staged)$/.exec(name) ?? [];
      if (token === undefined) return [];
      return { path: join(this.#path, name), token: BigInt(token), isRecord: kind === 'token' };
    });
  }

  async read(token: bigint): Promise<Maximum | undefined> {
    const text = await except(readFile(this.#recordPath(token), 'utf8'), 'ENOENT');
    return text === undefined ? undefined : parseMaximum(this.#lock, token, holderIn(text));
  }

  async maximum(): Promise<Maximum | undefined> {
    for (let missing: bigint | undefined; ; ) {
      const token = highestOf(await this.list());
      if (token === undefined) return undefined;
      if (token === missing) return parseMaximum(this.#lock, token, undefined);
      const record = await this.read(token);
      if (record !== undefined) return record;
      // A newer holder has deleted it since the listing.
      missing = token;
    }
  }

  /** Stages content for as long as `use` runs. `use` must rename or delete the file, or throw. */
  async withStaged<T>(
    token: bigint,
    content: FileContent,
    like: Stats | undefined,
    use: (path: string) => Promise<T>,
  ): Promise<T> {
    const path = join(this.#path, `${token}.${randomUUID()}.staged`);
    try {
      await createSynced(path, content, like);
      return await use(path);
    } catch (error) {
      // If this fails too, the next holder deletes the file.
      await unlink(path).catch(() => undefined);
      throw error;
    }
  }

  /**
   * Creates a record, whole or not at all. Returns false if the token has one already, or a newer
   * holder has interfered.
   */
  addRecord({ token, holder }: Maximum): Promise<boolean> {
    const json = JSON.stringify({ lock: this.#lock, holder });
    return this.withStaged(token, json, undefined, async (path) => {
      const linking = link(path, this.#recordPath(token)).then(() => true);
      const isAdded = await except(linking, 'EEXIST', 'ENOENT');
      await except(unlink(path), 'ENOENT');
      return isAdded === true;
    });
  }

  /**
   * Makes the new record durable, and deletes these entries of lower tokens. The staged files go
   * first: a listing is not atomic, so their writer could miss both the old record and the new one.
   */
  async supersede(entries: readonly FolderEntry[]): Promise<void> {
    await syncDirectory(this.#path);
    const inOrder = entries.toSorted((one, other) => Number(one.isRecord) - Number(other.isRecord));
    for (const { path } of inOrder) await except(unlink(path), 'ENOENT');
  }

  async discardStaged(below: bigint): Promise<void> {
    for (const { path, token, isRecord } of await this.list())
      if (!isRecord && token < below) await except(unlink(path), 'ENOENT');
  }

  #recordPath(token: bigint): string {
    return join(this.#path, `${token}.token`);
  }
}

/** The highest token that has a record. */
export function highestOf(entries: readonly FolderEntry[]): bigint | undefined {
  const tokens = entries.filter(({ isRecord }) => isRecord).map(({ token }) => token);
  return tokens.toSorted((one, other) => Number(other - one))[0];
}

function holderIn(json: string): unknown {
  try {
    return JSON.parse(json).holder;
  } catch {
    return undefined;
  }
}
