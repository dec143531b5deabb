// Durable file operations.

import type { Stats } from 'node:fs';
import { type FileHandle, open } from 'node:fs/promises';
import { platform } from 'node:os';

/** Resolves with undefined if the operation fails with one of these codes. */
export function ignoringCodes<T>(
  operation: Promise<T>,
  ...codes: string[]
): Promise<T | undefined> {
  return operation.catch((error: NodeJS.ErrnoException) => {
    if (codes.includes(error.code ?? '')) return undefined;
    throw error;
  });
}

/** Gives a file the mode of `like`, and its owner and group if that is permitted. */
export async function copyModeAndOwner(file: FileHandle, like: Stats): Promise<void> {
  const own = await file.stat();
  if (own.uid === like.uid && own.gid === like.gid && own.mode === like.mode) return;
  const owning = file.chown(like.uid, like.gid).catch(() => file.chown(-1, like.gid));
  await ignoringCodes(owning, 'EPERM', 'EINVAL');
  await file.chmod(like.mode);
}

/**
 * Makes new names in a directory survive a power failure. That is not possible on Windows, or for
 * a user who may write in the directory but not list it.
 */
export async function syncDirectory(path: string): Promise<void> {
  if (platform() === 'win32') return;
  const directory = await ignoringCodes(open(path, 'r'), 'EACCES');
  if (directory !== undefined) await directory.sync().finally(() => directory.close());
}
