// Node.js has no API for POSIX ACLs, so this file runs the programs of the `acl` package.

import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import type { Stats } from 'node:fs';
import { type FileHandle, stat } from 'node:fs/promises';
import { dirname } from 'node:path';
import { promisify } from 'node:util';
import { except } from './disk.js';

const TIMEOUT_MS = 5_000;

/** The programs run one at a time, so that many first writes stay within the process's limits. */
let queue: Promise<void> = Promise.resolve();

/**
 * Opens `folder`, which will be renamed to `path`, to the owner of its parent, and to the parent's
 * group if that can write there. Does nothing if the programs cannot run.
 */
export function addParentToAcl(folder: FileHandle, path: string, parent: Stats): Promise<void> {
  // Deno would stop at a prompt for the permission to run them.
  if (!('Deno' in globalThis))
    queue = queue.then(() => addEntries(folder, path, parent)).catch(() => undefined);
  return queue;
}

async function addEntries(folder: FileHandle, path: string, { uid, gid }: Stats): Promise<void> {
  if (await except(stat(path), 'ENOENT')) return;
  const signal = AbortSignal.timeout(TIMEOUT_MS);
  // With an ACL, the group bits of the mode are its mask, and not the rights of the group.
  const { stdout } = await promisify(execFile)('getfacl', ['--numeric', dirname(path)], { signal });
  const writers = /^group::.wx/m.test(stdout) ? [`u:${uid}`, `g:${gid}`] : [`u:${uid}`];
  const entries = writers.map((writer) => `${writer}:rwx,d:${writer}:rwx`).join(',');
  // The folder is passed as a descriptor, because another user could replace it with a link.
  const child = spawn('setfacl', ['--no-mask', '--modify', entries, '/proc/self/fd/3'], {
    signal,
    stdio: ['ignore', 'ignore', 'ignore', folder.fd],
  });
  await once(child, 'exit');
}
