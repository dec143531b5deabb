// Durable file operations.

import type { Stats } from 'node:fs';
import { open, writeFile } from 'node:fs/promises';
import { platform } from 'node:os';
import type { FileContent } from './content.js';

/** Resolves with undefined if the operation fails with one of these codes. */
export function except<T>(operation: Promise<T>, ...codes: string[]): Promise<T | undefined> {
  return operation.catch((error: NodeJS.ErrnoException) => {
    if (codes.includes(error.code ?? '')) return undefined;
    throw error;
  });
}

/** Creates and syncs a file. It gets the mode of `like`, and its owner if that is permitted. */
export async function createSynced(
  path: string,
  content: FileContent,
  like?: Stats,
): Promise<void> {
  const file = await open(path, 'wx', like?.mode);
  try {
    await writeFile(file, content);
    const own = like && (await file.stat());
    if (like && (own?.uid !== like.uid || own.gid !== like.gid || own.mode !== like.mode)) {
      const owning = file.chown(like.uid, like.gid).catch(() => file.chown(-1, like.gid));
      await except(owning, 'EPERM', 'EINVAL');
      await file.chmod(like.mode);
    }
    await file.sync();
  } finally {
    await file.close();
  }
}

/** Makes new names in a directory survive a power failure. Windows cannot do that. */
export async function syncDirectory(path: string): Promise<void> {
  if (platform() === 'win32') return;
  const directory = await open(path, 'r');
  await directory.sync().finally(() => directory.close());
}
