// Chooses the code that Stryker changes, and the tests that should notice.

import { execFileSync } from 'node:child_process';

const SOURCE = /^packages\/[^/]+\/src\/.*\.ts$/;
const ONLY_ASSERTIONS = /\/(assert|invariants)\.ts$/;
/** Quick tests of a package that are outside its directory. */
const OTHER_TESTS: Readonly<Record<string, readonly string[]>> = {
  raft: ['test/suites/raft-traces.test.ts'],
  storage: ['test/suites/storage-contract.test.ts'],
};

function git(root: string, ...args: string[]): string {
  return execFileSync('git', args, { cwd: root, encoding: 'utf8' });
}

function filesIn(root: string, paths: readonly string[]): string[] {
  const flags = ['--cached', '--others', '--exclude-standard'];
  return git(root, 'ls-files', ...flags, '--', ...paths).split('\n');
}

/** The source files at `path`, or with `since`, their changed lines as `FILE:FIRST-LAST`. */
export function findTargets(root: string, path: string, since?: string): string[] {
  if (/:\d+-\d+$/.test(path)) return [path];
  const files = filesIn(root, [path]).filter((it) => SOURCE.test(it) && !ONLY_ASSERTIONS.test(it));
  if (files.length === 0) throw new Error(`${path} has no source file of a package`);
  if (!since) return files;
  const old = new Set(git(root, 'ls-tree', '-r', '--name-only', since).split('\n'));
  return files.flatMap((file) => {
    if (!old.has(file)) return [file];
    const diff = git(root, 'diff', '--no-color', '--no-ext-diff', '-U0', since, '--', file);
    return [...diff.matchAll(/^@@ \S+ \+(\d+)(?:,(\d+))? @@/gm)]
      .filter(([, , count]) => count !== '0')
      .map(([, first, count = '1']) => `${file}:${first}-${Number(first) + Number(count) - 1}`);
  });
}

/** The quick test files in `paths`, or by default those of the targets' packages. */
export function findTests(root: string, targets: string[], paths?: readonly string[]): string[] {
  const names = new Set(targets.map((target) => target.split('/')[1] ?? ''));
  const own = [...names].flatMap((name) => [`packages/${name}/test`, ...(OTHER_TESTS[name] ?? [])]);
  return filesIn(root, paths ?? own).filter((file) =>
    /\/[^./]+(\.property)?(\.isolated|\.mocks)?\.test\.ts$/.test(file),
  );
}
