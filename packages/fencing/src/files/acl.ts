// Node.js has no API for POSIX ACLs, so this file runs the programs of the `acl` package.

import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import type { Stats } from 'node:fs';
import type { FileHandle } from 'node:fs/promises';
import { promisify } from 'node:util';

/**
 * Opens `folder` and its future content to the owner of its parent, and to the parent's group if
 * that can write there. Rejects if the programs are not installed.
 */
export async function addParentToAcl(
  folder: FileHandle,
  parentPath: string,
  { uid, gid }: Stats,
): Promise<void> {
  // With an ACL, the group bits of the mode are its mask, and not the rights of the group.
  const { stdout } = await promisify(execFile)('getfacl', ['--numeric', '--', parentPath]);
  const writers = /^group::.wx/m.test(stdout) ? [`u:${uid}`, `g:${gid}`] : [`u:${uid}`];
  const entries = writers.map((writer) => `${writer}:rwx,d:${writer}:rwx`).join(',');
  // The folder is passed as a descriptor, because another user could replace it with a link.
  const child = spawn('setfacl', ['--modify', entries, '/proc/self/fd/3'], {
    stdio: ['ignore', 'ignore', 'ignore', folder.fd],
  });
  await once(child, 'exit');
}
