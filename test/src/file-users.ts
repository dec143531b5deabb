// Users who share a directory. Acting as one of them needs root.

import { execFileSync } from 'node:child_process';
import { chmodSync, chownSync, mkdirSync } from 'node:fs';

export const STAFF = 61_000;

type User = 'root' | 'owner' | 'member' | 'colleague' | 'stranger';

/** The first group is the primary one. */
export const USERS: Readonly<Record<User, { uid: number; groups: [number, ...number[]] }>> = {
  root: { uid: 0, groups: [0] },
  owner: { uid: 61_010, groups: [61_010, STAFF] },
  member: { uid: 61_011, groups: [61_011, STAFF] },
  colleague: { uid: 61_012, groups: [STAFF] },
  stranger: { uid: 61_013, groups: [61_013] },
};

/** Changes this process's user during `work`. Resolves with 'ok', or with the error. */
export async function as(
  user: User,
  umask: number,
  work: () => Promise<unknown>,
): Promise<unknown> {
  const { uid, groups } = USERS[user];
  const posix = process as Required<typeof process>;
  const before = { umask: posix.umask(umask), groups: posix.getgroups() };
  posix.setgroups(groups);
  posix.setegid(groups[0]);
  posix.seteuid(uid);
  try {
    await work();
    return 'ok';
  } catch (error) {
    return error;
  } finally {
    posix.seteuid(0);
    posix.setegid(0);
    posix.setgroups(before.groups);
    posix.umask(before.umask);
  }
}

interface Access {
  readonly mode: number;
  readonly uid?: number;
  readonly gid?: number;
  readonly acl?: string;
}

export function makeDirectory(path: string, access: Access): string {
  const { mode, uid = USERS.owner.uid, gid = STAFF, acl = '' } = access;
  mkdirSync(path);
  chownSync(path, uid, gid);
  chmodSync(path, mode);
  if (acl !== '') execFileSync('setfacl', ['-m', acl, path]);
  return path;
}
