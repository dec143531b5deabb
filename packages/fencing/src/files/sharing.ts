// Lets every user who can write in the guard's directory use its hidden folders.

import { randomUUID } from 'node:crypto';
import { constants, type Stats } from 'node:fs';
import { mkdir, open, rename, rm, stat, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { addParentToAcl } from './acl.js';
import { except } from './disk.js';

export const HIDDEN = '.raftd-fence';

const SET_GROUP = 0o2000;
const WRITE = { group: 0o020, others: 0o002 };
const ALL = { owner: 0o700, group: 0o070, others: 0o007 };

/** A name for something that the guard moves away at once. */
export function temporaryPathIn(directory: string): string {
  return join(directory, `${HIDDEN}.${randomUUID()}.tmp`);
}

/**
 * Creates a folder for the writers of its parent, unless it exists. It appears with its final
 * access, so that a creator that freezes or is killed locks nobody out.
 */
export async function createShared(path: string): Promise<void> {
  if (await except(stat(path), 'ENOENT')) return;
  const parent = await stat(dirname(path));
  const temporary = temporaryPathIn(dirname(path));
  await mkdir(temporary);
  try {
    // A rename would replace an empty folder that another worker is about to use.
    await writeFile(join(temporary, '.keep'), '', { flag: 'wx' });
    // Windows and some mounts have no owners or modes to set.
    await share(temporary, path, parent).catch(() => undefined);
    await rename(temporary, path);
  } catch (error) {
    await rm(temporary, { recursive: true, force: true });
    if (!(await except(stat(path), 'ENOENT'))) throw error;
  }
}

/** Only adds access. The sticky bit is left out, because a successor deletes others' files. */
async function share(temporary: string, path: string, parent: Stats): Promise<void> {
  // Another writer of the parent could replace the folder with a link.
  const folder = await open(temporary, constants.O_DIRECTORY | constants.O_NOFOLLOW);
  try {
    await except(folder.chown(parent.uid, -1), 'EPERM', 'EINVAL');
    if (parent.mode & WRITE.group) await except(folder.chown(-1, parent.gid), 'EPERM', 'EINVAL');
    const { mode, uid, gid } = await folder.stat();
    const added = gid === parent.gid ? modeFor(parent) : modeFor(parent, WRITE.others);
    // A `chmod` by a user outside the group clears the set-group-ID bit.
    if ((mode | added) !== mode) await folder.chmod((mode | added) & 0o7777);
    // A user who writes only through an ACL can give the folder neither the owner nor the group.
    if (uid !== parent.uid && gid !== parent.gid && !(parent.mode & WRITE.others))
      await addParentToAcl(folder, path, parent);
  } finally {
    await folder.close();
  }
}

/** Full access for the owner, and for the group and others if they can write in `parent`. */
function modeFor({ mode }: Stats, groupIf: number = WRITE.group | WRITE.others): number {
  const group = mode & groupIf ? ALL.group : 0;
  return (mode & SET_GROUP) | ALL.owner | group | (mode & WRITE.others ? ALL.others : 0);
}

/** Adds the remedy to an error of access to the hidden folders, and keeps its code. */
export async function withRemedy(error: unknown, directory: string): Promise<unknown> {
  const denied = Object(error) as NodeJS.ErrnoException;
  if (denied.code !== 'EACCES' && denied.code !== 'EPERM') return error;
  const hidden = join(directory, HIDDEN);
  const remedy = await Promise.all([stat(directory), except(stat(hidden), 'ENOENT')]).then(
    ([like, found]) =>
      found === undefined
        ? 'Create it with write access for every worker, or guard a directory that they can write'
        : `If ${directory} has an ACL, give each worker access with setfacl -R. To copy the ` +
          `directory's owner and mode, run as root: ${repair(hidden, like)}`,
    () => undefined,
  );
  if (remedy === undefined) return error;
  const { message, stack } = denied;
  denied.message = `${message}. The guard must read and write in ${hidden}. ${remedy}`;
  if (stack !== undefined) denied.stack = stack.replace(message, () => denied.message);
  return error;
}

function repair(hidden: string, like: Stats): string {
  const quoted = `'${hidden.replaceAll("'", "'\\''")}'`;
  const mode = (modeFor(like) | (like.mode & 0o777)).toString(8);
  const folders = `-type d -exec chown ${like.uid}:${like.gid} {} + -exec chmod ${mode} {} +`;
  return `find ${quoted} ${folders} -o -type f -name '*.token' -exec chmod a+r {} +`;
}
