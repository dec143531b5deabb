// Gives the hidden folders the same writers as the guard's directory. Whoever can write in a lock's
// folder can take the lock over, and can also replace the content that is staged there.

import { randomUUID } from 'node:crypto';
import { constants, type Stats } from 'node:fs';
import { mkdir, open, rename, rm, stat, writeFile } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { copyAcl, type Parent } from './acl.js';
import { ignoringCodes } from './disk.js';

export const HIDDEN_FOLDER = '.raftd-fence';

const SET_GROUP = 0o2000;
const STICKY = 0o1000;
const WRITE = { group: 0o020, others: 0o002 };
const ALL = { owner: 0o700, group: 0o070, others: 0o007 };
const ONLY_OWNER_WRITES = 0o755;

const ONE_USER_PER_LOCK =
  "With the sticky bit, only the owner of a lock's folder can use the lock: if that is another " +
  'user, choose another lock, or chown that folder. ';

const ignore = (): void => undefined;

/** Returns a unique path for a file or folder that the guard creates and then renames. */
export function temporaryPathIn(directory: string): string {
  return join(directory, `${HIDDEN_FOLDER}.${randomUUID()}.tmp`);
}

/**
 * Creates a hidden folder, unless it exists. The folder is prepared under a temporary name and
 * renamed once it has its final permissions, so that a creator that freezes or is killed does not
 * leave a folder that other users cannot write in.
 */
export async function createFolder(path: string): Promise<void> {
  const isMissing = async (): Promise<boolean> => !(await ignoringCodes(stat(path), 'ENOENT'));
  if (!(await isMissing())) return;
  const parent = { path: dirname(path), stats: await stat(dirname(path)) };
  // The sticky bit keeps users from replacing each other's files, so they cannot share a lock.
  const isShared = basename(path) === HIDDEN_FOLDER || !(parent.stats.mode & STICKY);
  const mode = ONLY_OWNER_WRITES | (isShared ? parent.stats.mode & (STICKY | 0o777) : 0);
  const finish = async (made: string, isNeeded: () => Promise<boolean>): Promise<void> => {
    // Windows and some mounts have no owners or modes to set.
    if (isShared) await share(made, parent, isNeeded).catch(ignore);
    // Keep the folder from being empty, or another worker's rename could replace it while in use.
    await ignoringCodes(writeFile(join(made, '.keep'), '', { flag: 'wx' }), 'EEXIST');
  };
  const temporary = temporaryPathIn(parent.path);
  await mkdir(temporary, mode);
  try {
    await finish(temporary, isMissing);
    await rename(temporary, path);
  } catch {
    // Another worker was faster, another program removed the folder, or the parent forbids renames.
    await rm(temporary, { recursive: true, force: true }).catch(ignore);
    const making = mkdir(path, mode).then(() => true);
    if (await ignoringCodes(making, 'EEXIST')) await finish(path, async () => true);
  }
}

/** Gives the folder at `path` the owner and the writers of `parent`, as far as is permitted. */
async function share(
  path: string,
  parent: Parent,
  isNeeded: () => Promise<boolean>,
): Promise<void> {
  const like = parent.stats;
  // Follow no link, because another writer of the parent could replace the folder with one.
  const folder = await open(path, constants.O_DIRECTORY | constants.O_NOFOLLOW);
  try {
    await ignoringCodes(folder.chown(like.uid, -1), 'EPERM', 'EINVAL');
    if (like.mode & WRITE.group) {
      await ignoringCodes(folder.chown(-1, like.gid), 'EPERM', 'EINVAL');
      // With an ACL, the group bits of the mode are its mask, and not the rights of the group.
      if (await copyAcl(folder, parent, isNeeded)) return;
    }
    const { mode, gid } = await folder.stat();
    const added = gid === like.gid ? modeFor(like) : modeFor(like, WRITE.others);
    // Skip a needless `chmod`, which clears the set-group-ID bit if the user is outside the group.
    if ((mode | added) !== mode) await folder.chmod((mode | added) & 0o7777);
  } finally {
    await folder.close();
  }
}

/**
 * Returns the mode for a hidden folder, given its parent's stats. The owner gets full access. The
 * group gets it if the parent's mode has a bit of `groupIf`, and others if they can write in the
 * parent.
 */
function modeFor({ mode }: Stats, groupIf: number = WRITE.group | WRITE.others): number {
  const group = mode & groupIf ? ALL.group : 0;
  const others = mode & WRITE.others ? ALL.others : 0;
  return (mode & (SET_GROUP | STICKY)) | ALL.owner | group | others;
}

/**
 * Appends advice to the message of an EACCES or EPERM error for the folder `hidden`. Returns the
 * same error object, so its code is unchanged.
 */
export async function withRemedy(error: unknown, hidden: string): Promise<unknown> {
  const denied = Object(error) as NodeJS.ErrnoException;
  if (denied.code !== 'EACCES' && denied.code !== 'EPERM') return error;
  const remedy = await Promise.all([
    stat(dirname(hidden)),
    ignoringCodes(stat(hidden), 'ENOENT'),
  ]).then(
    ([like, found]) =>
      found === undefined
        ? 'Create it with write access for every worker, or guard a directory that they can write'
        : repair(hidden, like),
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
  const set = `-exec chown ${like.uid}:${like.gid} {} + -exec chmod ${mode} {} +`;
  const isSticky = (like.mode & STICKY) !== 0;
  const folders = isSticky ? `-type d -name ${HIDDEN_FOLDER}` : '-type d';
  return (
    (isSticky ? ONE_USER_PER_LOCK : '') +
    `If ${dirname(hidden)} has an ACL, give each worker access with setfacl -R. Otherwise, run ` +
    `as root: find ${quoted} ${folders} ${set} -o -type f -name '*.token' -exec chmod a+r {} +`
  );
}
