import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmdirSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { UsageError } from './exit-codes.js';

/**
 * Reads a text file. Rejects anything but a regular file, because a pipe might never end.
 * @throws {UsageError} `FILE_UNREADABLE`
 */
export function readText(path: string): string {
  let isFile: boolean;
  try {
    isFile = statSync(path).isFile();
  } catch (error) {
    throw new UsageError('FILE_UNREADABLE', `${path}: ${reasonOf(error)}`);
  }
  if (!isFile) throw new UsageError('FILE_UNREADABLE', `${path}: not a regular file`);
  try {
    return readFileSync(path, 'utf8');
  } catch (error) {
    throw new UsageError('FILE_UNREADABLE', `${path}: ${reasonOf(error)}`);
  }
}

/**
 * Creates a directory and checks that it is writable, so that a long run fails early.
 * @throws {UsageError} `FILE_UNWRITABLE`
 */
export function prepareDirectory(path: string): void {
  try {
    makeDirectory(resolve(path));
    rmdirSync(mkdtempSync(join(path, 'raftd-sim-')));
  } catch (error) {
    throw new UsageError('FILE_UNWRITABLE', `${path}: ${reasonOf(error)}`);
  }
}

/** Creates one level at a time, because a recursive mkdir loops forever in places like /proc. */
function makeDirectory(path: string): void {
  if (existsSync(path)) return;
  makeDirectory(dirname(path));
  mkdirSync(path);
}

/** Writes a file and creates its directory if needed. @throws {UsageError} `FILE_UNWRITABLE` */
export function writeText(path: string, text: string): void {
  try {
    makeDirectory(dirname(resolve(path)));
    writeFileSync(path, text);
  } catch (error) {
    throw new UsageError('FILE_UNWRITABLE', `${path}: ${reasonOf(error)}`);
  }
}

function reasonOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
