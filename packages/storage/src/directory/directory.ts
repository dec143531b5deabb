import { existsSync, mkdirSync, statSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { syncDirectory } from '../platform.js';
import { StorageError } from '../storage-error.js';

/** Durably creates `path`, which only its owner can read, and any missing parents. */
export function makeDirectory(path: string): void {
  const missing: string[] = [];
  for (let above = resolve(path); !existsSync(above); above = dirname(above)) {
    // On Windows, the root itself is missing if there is no such drive.
    if (above === dirname(above)) throw cannotCreate(path);
    missing.push(above);
  }
  if (missing.length === 0 && !statSync(path).isDirectory()) mkdirSync(path);
  // Create the directories one by one. A recursive mkdir loops forever if the system returns ENOENT
  // although the parent exists, as it does under /proc.
  for (const name of missing.reverse()) {
    makeOne(name, name === resolve(path) ? 0o700 : 0o777);
    syncDirectory(dirname(name));
  }
}

function makeOne(path: string, mode: number): void {
  try {
    mkdirSync(path, mode);
  } catch (cause) {
    // Another process may have created the directory. For a dangling symbolic link, `existsSync`
    // returns false, so the error is still thrown.
    if (existsSync(path)) return;
    // The parent directory exists, so this ENOENT means that the file system does not allow the new
    // directory. Report that, because a plain ENOENT would be classified as lost data.
    if ((cause as NodeJS.ErrnoException).code !== 'ENOENT') throw cause;
    throw cannotCreate(path, cause);
  }
}

function cannotCreate(path: string, cause?: unknown): StorageError {
  const message = `cannot create ${path}: choose another data directory`;
  return new StorageError('DATA_UNWRITABLE', message, { cause });
}
