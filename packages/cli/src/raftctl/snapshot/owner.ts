import { existsSync, lchownSync, lstatSync, readdirSync, realpathSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';

interface Owner {
  readonly uid: number;
  readonly gid: number;
}

/**
 * Matches the names that a recovery creates in a data directory. Other entries, such as
 * `lost+found`, keep their owner.
 */
const CREATED =
  /^(log|snapshots|history|mark|seeding|seeded|retired-\d+|(begun|force|join|known)\.json)$/;

/**
 * Runs `work`. If this process runs as root, then gives the files that `work` created to the user
 * that will run raftd: the owner of the old data, or else of the directory, or else of its nearest
 * parent.
 */
export async function keepingOwner(directory: string, work: () => Promise<void>): Promise<void> {
  if (process.geteuid?.() !== 0) return work();
  const isNew = !existsSync(directory);
  let existing = join(directory, 'log');
  while (!existsSync(existing)) existing = dirname(existing);
  const owner = [existing, ...(isNew ? [] : [directory])]
    .map((path) => statSync(path))
    .find(({ uid }) => uid !== 0);
  try {
    await work();
  } finally {
    if (owner !== undefined && existsSync(directory)) {
      const real = realpathSync(directory);
      if (isNew) lchownSync(real, owner.uid, owner.gid);
      for (const name of readdirSync(real).filter((one) => CREATED.test(one)))
        give(join(real, name), owner);
    }
  }
  if (owner !== undefined) return;
  process.stderr.write(
    'raftctl: warning: the new files belong to root. If raftd runs as another user, run ' +
      `chown -R USER ${directory}\n`,
  );
}

/**
 * Gives root's files under `path` to `owner`. It follows no link and changes a directory last, so
 * that no other files can be affected.
 */
function give(path: string, owner: Owner): void {
  const stats = lstatSync(path);
  if (stats.uid !== 0) return;
  if (stats.isDirectory()) for (const name of readdirSync(path)) give(join(path, name), owner);
  lchownSync(path, owner.uid, owner.gid);
}
