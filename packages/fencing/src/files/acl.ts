// Node.js has no API for POSIX ACLs, so this file runs the programs of the `acl` package.

import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import type { Stats } from 'node:fs';
import type { FileHandle } from 'node:fs/promises';
import { promisify } from 'node:util';
import { ignoringCodes } from './disk.js';

const TIMEOUT_MS = 5_000;

/** The directory in which a hidden folder is created, and whose writers that folder gets. */
export interface Parent {
  readonly path: string;
  readonly stats: Stats;
}

/**
 * How long to remember that a parent folder has no ACL. A program with a lock for each file creates
 * many folders in a row, all in one parent.
 */
const NO_ACL_MS = 1_000;
/** The last parent folder that had no ACL to copy, and when that finding expires. */
let withoutAcl: { readonly key: string; readonly untilMs: number } | undefined;

/**
 * The end of the queue of ACL copies. They run one at a time, so that the first writes of many
 * locks do not start more programs than the process's limits allow.
 */
let queue: Promise<unknown> = Promise.resolve();

/**
 * Gives `folder` an ACL with the same writers as its parent. Returns false, and sets no ACL, if
 * plain mode bits can express those writers, if the ACL programs cannot run, or if `isNeeded`
 * returns false when the queued copy is about to start.
 */
export async function copyAcl(
  folder: FileHandle,
  parent: Parent,
  isNeeded: () => Promise<boolean>,
): Promise<boolean> {
  // Deno would stop and prompt for permission to run the ACL programs.
  if ('Deno' in globalThis) return false;
  const copying = queue
    .then(async () => (await isNeeded()) && (await copy(folder, parent)))
    .catch(() => false);
  queue = copying;
  return await copying;
}

async function copy(folder: FileHandle, { path, stats }: Parent): Promise<boolean> {
  const hasSameGroup = (await folder.stat()).gid === stats.gid;
  const key = [path, stats.ino, stats.birthtimeMs, stats.mode, hasSameGroup].join();
  if (withoutAcl?.key === key && performance.now() < withoutAcl.untilMs) return false;
  const signal = AbortSignal.timeout(TIMEOUT_MS);
  const stdout = await readAcl(path, signal);
  if (stdout === undefined) return rememberNoAcl(key);
  const others = /^other::(...)/m.exec(stdout)?.[1] ?? '---';
  if (!/^(mask|default):/m.test(stdout) && (hasSameGroup || others.includes('w'))) {
    return rememberNoAcl(key);
  }
  const entries = (stdout.match(/^(user|group|other):\d*:.../gm) ?? []).map((entry) =>
    entry
      .replace('group::', hasSameGroup ? '$&' : `group::${others},group:${stats.gid}:`)
      .replaceAll('-wx', 'rwx'),
  );
  const acl = [...entries, 'user::rwx', `user:${stats.uid}:rwx`].join(',');
  // The folder is passed as a descriptor, because another user could replace it with a link.
  const child = spawn('setfacl', ['--set', acl, '/proc/self/fd/3'], {
    signal,
    stdio: ['ignore', 'ignore', 'ignore', folder.fd],
  });
  return (await once(child, 'exit'))[0] === 0;
}

/** Returns the output of `getfacl`, or undefined if that program is not installed. */
async function readAcl(path: string, signal: AbortSignal): Promise<string | undefined> {
  const reading = promisify(execFile)('getfacl', ['--numeric', path], { signal });
  // The search reports EACCES instead of ENOENT if PATH has a directory that this user cannot open.
  return (await ignoringCodes(reading, 'ENOENT', 'EACCES'))?.stdout;
}

function rememberNoAcl(key: string): false {
  withoutAcl = { key, untilMs: performance.now() + NO_ACL_MS };
  return false;
}
