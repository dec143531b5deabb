import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

import { Checkout } from './checkout.js';
import { makeOnce } from './make-once.js';
import { requireProgram } from './require-program.js';

/** The commit of each release. The first two had no version, and are named by their data format. */
export const COMMITS = {
  'format-1': '5e984cfeb2ef44572cdfc65f55d95ed79f31d41e',
  'format-2': '5080b92fccb4be5b7e4477ea701c144062d2e375',
  '0.1.0': '079fe8ab4804e160ed388ad74e09b7c88dcb1e45',
  '0.2.0': '57b43d8961005b939b78c99dd2e099d79894d76e',
  '0.3.0': 'f943e7583d40d2d22e3bcfbf352acc6e37dfe9b2',
  '0.4.0': 'fe7788852f5df3a3e1c3d7991a0fcf4e1922c993',
  '0.5.0': '67990f0c17eab39550874a417035eb98266c3428',
  '0.6.0': 'ff378b2b0666a44b67bf7dc1d2ba01663f4f09fa',
  '0.7.0': '452036e7a0999825f40e335e84f89c8dd88e982e',
  '0.8.0': '7c7b768b77aeaafdbaff2c434dbd79da87c1b744',
  '0.9.0': 'd3526bfd8d3d48f89649d5b6a05485d8d0936c70',
  '1.0.0': 'd5dbb0ba128be0e7ad9b6b8b0e2adea2a67c926b',
  '1.1.0': 'dd16fe99b704ff868c56923cd2ec87854d7437db',
  '1.2.0': '7d4ad9100245fcc833c4519e9bacda94d956d4a4',
  '2.0.0': 'e3213ef7dcd61cd4aef7fac87fedf226d19482b3',
} as const;

export type Release = keyof typeof COMMITS;

/** Oldest first. */
export const RELEASES = Object.keys(COMMITS) as readonly Release[];
export const LAST_RELEASE = '2.0.0';

/** This release and all later ones. */
export function releasesSince(first: Release): readonly Release[] {
  return RELEASES.slice(RELEASES.indexOf(first));
}

/** Whether `release` is `first` or a later one. */
export function isSince(release: Release, first: Release): boolean {
  return releasesSince(first).includes(release);
}

/** A time limit for a hook or test that may have to build a release. */
export const BUILD_MS = 1_200_000;

const ROOT = fileURLToPath(new URL('../../', import.meta.url));

interface Skipping {
  skip(reason: string): never;
}

/** Tests run only the programs of the last release. For the data of others, see fixtures/. */
export function buildRelease(context: Skipping, release: Release): Promise<Checkout> {
  if (release !== LAST_RELEASE) throw new Error(`tests do not build ${release}: use its fixtures`);
  return buildCommit(context, COMMITS[release]);
}

/**
 * Returns a built copy of a commit, and skips the test without the git history. The copy stays in
 * the temporary directory, so that all test files and later runs share it.
 */
export async function buildCommit(context: Skipping, commit: string): Promise<Checkout> {
  requireProgram(context, 'git', ['-C', ROOT, 'cat-file', '-t', commit]);
  const name = `raftd-${commit.slice(0, 8)}-${process.version}-${process.getuid?.() ?? ''}`;
  const directory = join(tmpdir(), name);
  await makeOnce(directory, (scratch) => new Checkout(ROOT).buildCommit(commit, scratch));
  return new Checkout(directory);
}
