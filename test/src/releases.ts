import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

import { Checkout } from './checkout.js';
import { makeOnce } from './make-once.js';
import { requireProgram } from './require-program.js';

/** It precedes the others, and has no snapshots, backups or locks. */
export const LOG_ONLY_RELEASE = '5e984cfeb2ef44572cdfc65f55d95ed79f31d41e';
export const FIRST_RELEASE = '5080b92fccb4be5b7e4477ea701c144062d2e375';
export const SECOND_RELEASE = '079fe8ab4804e160ed388ad74e09b7c88dcb1e45';
export const THIRD_RELEASE = '57b43d8961005b939b78c99dd2e099d79894d76e';
export const FOURTH_RELEASE = 'f943e7583d40d2d22e3bcfbf352acc6e37dfe9b2';
export const FIFTH_RELEASE = 'fe7788852f5df3a3e1c3d7991a0fcf4e1922c993';
export const LAST_RELEASE = '67990f0c17eab39550874a417035eb98266c3428';
export const RELEASES: readonly string[] = [
  LOG_ONLY_RELEASE,
  FIRST_RELEASE,
  SECOND_RELEASE,
  THIRD_RELEASE,
  FOURTH_RELEASE,
  FIFTH_RELEASE,
  LAST_RELEASE,
];
/** A time limit for a hook or test that may have to build a release. */
export const BUILD_MS = 1_200_000;

const ROOT = fileURLToPath(new URL('../../', import.meta.url));

/**
 * Returns a built copy of a released commit, and skips the test without the git history. The copy
 * stays in the temporary directory, so that all test files and later runs share it.
 */
export async function buildRelease(
  context: { skip(reason: string): never },
  commit: string = LAST_RELEASE,
): Promise<Checkout> {
  requireProgram(context, 'git', ['-C', ROOT, 'cat-file', '-t', commit]);
  const name = `raftd-${commit.slice(0, 8)}-${process.version}-${process.getuid?.() ?? ''}`;
  const directory = join(tmpdir(), name);
  await makeOnce(directory, (scratch) => new Checkout(ROOT).buildCommit(commit, scratch));
  return new Checkout(directory);
}
