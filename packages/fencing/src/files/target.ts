// Finds the file that a path names, and refuses one that the guard must not replace.

import type { Stats } from 'node:fs';
import { lstat, realpath } from 'node:fs/promises';
import { basename, dirname, isAbsolute, join, relative, resolve, sep } from 'node:path';
import { FenceError } from '../fence-error.js';
import { ignoringCodes } from './disk.js';
import { HIDDEN_FOLDER } from './sharing.js';

/** The file that a write creates or replaces. */
export interface Target {
  /** Absolute, and without links. */
  readonly path: string;
  /** Undefined for a new file. */
  readonly stats: Stats | undefined;
}

/**
 * Resolves the path `given` against the guard's `directory`. Throws INVALID_OPERATION if it leaves
 * the directory, enters the hidden folder, or names anything but an ordinary or new file.
 */
export async function targetOf(directory: string, given: unknown): Promise<Target> {
  if (typeof given !== 'string' || !/^[^\0]*[^\0/]$/.test(given))
    throw new FenceError('INVALID_OPERATION', "path must name a file, such as 'report.csv'");
  const refusal = (problem: string): FenceError =>
    new FenceError('INVALID_OPERATION', `path ${JSON.stringify(given)} ${problem}`);
  const named = resolve(directory, given);
  const finding = realpath(directory);
  const [root, parent, found] = await Promise.all([
    finding,
    dirname(named) === directory ? finding : ignoringCodes(realpath(dirname(named)), 'ENOENT'),
    ignoringCodes(lstat(named), 'ENOENT'),
  ]);
  if (parent === undefined) throw refusal(`is in ${dirname(named)}, which does not exist`);
  const isLink = found?.isSymbolicLink() === true;
  const path = isLink
    ? await ignoringCodes(realpath(named), 'ENOENT')
    : join(parent, basename(named));
  if (path === undefined) throw refusal('is a link to a file that does not exist');
  const inside = relative(root, path);
  // Some file systems ignore case.
  const names = inside.toLowerCase().split(sep);
  if (names[0] === '..' || isAbsolute(inside)) throw refusal(`leaves the directory ${directory}`);
  if (names.includes(HIDDEN_FOLDER))
    throw refusal(`enters ${HIDDEN_FOLDER}, which belongs to the guard`);
  const stats = isLink ? await lstat(path) : found;
  if (stats?.isFile() === false) throw refusal('is not an ordinary file');
  return { path, stats };
}
