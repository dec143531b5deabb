import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

import { Checkout } from './checkout.js';
import { makeOnce } from './make-once.js';
import { requireProgram } from './require-program.js';

/** The commit of each release. The first two had no version, and are named by their data format. */
export const COMMITS = {
  /** It has no snapshots, backups or locks. */
  'format 1': '5e984cfeb2ef44572cdfc65f55d95ed79f31d41e',
  'format 2': '5080b92fccb4be5b7e4477ea701c144062d2e375',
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
} as const;

export type Release = keyof typeof COMMITS;

/** Oldest first. */
export const RELEASES = Object.keys(COMMITS) as readonly Release[];
export const LAST_RELEASE: Release = '1.2.0';

/** The releases whose data CI opens, with the formats that they introduced. */
const NEW_FORMATS: Readonly<Partial<Record<Release, string>>> = {
  'format 1': 'data directory format 1',
  'format 2': 'data directory format 2, snapshots, backups and the LevelDB fence',
  '0.1.0': 'feature levels 4 to 6, the SQL and Redis fences, and schedule and shard records',
  '0.2.0': 'feature levels 7 and 8, history, job runs and requests, and the MongoDB and S3 fences',
  '0.3.0': 'feature level 9, known.json, tick outcomes and the records of protected tables',
  '0.4.0': 'proven peer records, missing dates and triggers with the override',
  '0.5.0': 'lock families, row triggers and shard counts',
  '0.6.0': "the file guard's folder and MySQL's counters",
  '0.7.0': "the permissions of the file guard's folders",
  '0.8.0': 'runs with frame and workerId',
  '1.0.0': 'waitsAfter',
  '1.1.0': 'the counters of MySQL clusters',
};

/** The releases that CI builds. Only `npm run soak -- releases` runs the others. */
export const CI_RELEASES: readonly Release[] = RELEASES.filter(
  (release) => release in NEW_FORMATS || release === LAST_RELEASE,
);

/** The options of a test that opens what a release has stored. CI runs it for each format. */
export function forDataOf(release: Release): TestOptions {
  return { timeout: BUILD_MS, tags: tagsFor(CI_RELEASES.includes(release)) };
}

/** The options of a test that runs a release beside this checkout. CI runs it for the last one. */
export function forProgramsOf(release: Release): TestOptions {
  return { timeout: BUILD_MS, tags: tagsFor(release === LAST_RELEASE) };
}

/** The soak runs the tests of every release. */
function tagsFor(isInCi: boolean): string[] {
  return isInCi && !process.env['RAFTD_SOAK'] ? [] : ['releases'];
}

/** This release and all later ones. */
export function releasesSince(first: Release): readonly Release[] {
  return RELEASES.slice(RELEASES.indexOf(first));
}

/** A time limit for a hook or test that may have to build a release. */
export const BUILD_MS = 1_200_000;

const ROOT = fileURLToPath(new URL('../../', import.meta.url));

interface TestOptions {
  readonly timeout: number;
  readonly tags: string[];
}

interface Skipping {
  readonly task?: { readonly tags?: readonly string[] };
  skip(reason: string): never;
}

export function buildRelease(context: Skipping, release: Release): Promise<Checkout> {
  if (!CI_RELEASES.includes(release) && context.task?.tags?.includes('releases') !== true)
    throw new Error(`CI does not build ${release}, so this test needs the tag 'releases'`);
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
