// npm run soak -- versions: runs existing tests on what a user installs today, and on the oldest
// libraries that the manual supports. Arguments select parts, such as `node oldest`.

import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { copyWith, withCompanions } from './libraries.js';
import { installRuntime, newestOfAll } from './programs.js';

const ROOT = fileURLToPath(new URL('../../..', import.meta.url));
const MANUAL = readFileSync(join(ROOT, 'docs/guides/install.md'), 'utf8');
const inProcesses = (...names: string[]): string[] => names.map((it) => `test/processes/${it}`);
const STORES = ['postgres', 'mysql', 'sqlite', 'redis', 'mongodb', 's3', 'grants'];
/**
 * Matches the tests that depend on the database or on an earlier release, and not on the libraries'
 * versions.
 */
const OTHER_TESTS = 'the life of a database|released fence|workers of 0';
/**
 * The tests to skip. The manual's examples need current drivers, so they do not run with the oldest
 * ones.
 */
const LEFT_OUT = { newest: OTHER_TESTS, oldest: `${OTHER_TESTS}|example.* in the manual` };

const results: { readonly text: string; readonly hasPassed: boolean }[] = [];
const PARTS: Readonly<Record<string, () => void>> = {
  node: testNodeVersions,
  runtimes: testOtherRuntimes,
  oldest: () => testLibraries('oldest'),
  newest: () => testLibraries('newest'),
};

// All parts are checked before the first one starts, because each takes minutes.
const names = process.argv.length > 2 ? process.argv.slice(2) : Object.keys(PARTS);
for (const part of names.map(runnablePart)) part();
for (const { text, hasPassed } of results)
  process.stdout.write(`${hasPassed ? 'ok' : 'FAILED'}: ${text}\n`);
process.exitCode = results.every(({ hasPassed }) => hasPassed) ? 0 : 1;

function runnablePart(name: string): () => void {
  const part = PARTS[name];
  if (part === undefined) throw new Error(`the parts are ${Object.keys(PARTS).join(', ')}`);
  return part;
}

function test(text: string, node: string, args: string[], cwd = ROOT, more: object = {}): void {
  process.stdout.write(`\n== ${text}\n`);
  // With CI, a missing program fails its tests instead of skipping them.
  const env = { ...process.env, CI: 'true', ...more };
  const run = spawnSync(node, ['scripts/dist/test.js', ...args], { cwd, env, stdio: 'inherit' });
  results.push({ text, hasPassed: run.status === 0 });
}

/**
 * Records a failure if a version is outside the series that the manual names, such as 8 or 0.29.
 */
function compareWithManual(name: string, version: string, series: string | undefined): void {
  if (version.startsWith(`${series}.`)) return;
  results.push({ text: `the manual names ${name} ${series}, not ${version}`, hasPassed: false });
}

function testNodeVersions(): void {
  const majors = /newest patch of Node\.js ([^.]+)/.exec(MANUAL)?.[1]?.match(/\d+/g);
  if (!majors) throw new Error('the manual lists no versions of Node.js');
  for (const major of majors) {
    const { path, version } = installRuntime('node', major);
    test(`Node.js ${version}, smoke`, path, ['--project=smoke']);
    test(
      `Node.js ${version}, TLS and exits`,
      path,
      inProcesses('security/tls.', 'security/certificate-k', 'workers/exit.'),
    );
    test(`Node.js ${version}, packed`, path, [
      ...inProcesses('packaging/install.'),
      '-t',
      'with TLS',
    ]);
  }
}

function testOtherRuntimes(): void {
  const [bun, deno] = [installRuntime('bun', 'latest'), installRuntime('deno', 'latest')];
  const args = [...inProcesses('manual/guides.'), '-t', 'worker keeps its'];
  const commands = {
    [`Bun ${bun.version}`]: bun.path,
    [`Deno ${deno.version}`]: `${deno.path} run -A`,
  };
  const more = { RAFTD_RUNTIMES: Object.values(commands).join() };
  test(Object.keys(commands).join(', '), process.execPath, args, ROOT, more);
  // This reporter prints the reason for each test that workers/runtimes.ts skips.
  const stops = [...inProcesses('workers/crashes.', 'workers/exit.'), '--reporter=verbose'];
  for (const [name, RAFTD_RUNTIME] of Object.entries(commands))
    test(`${name}, signals and exits`, process.execPath, stops, ROOT, { RAFTD_RUNTIME });
  compareWithManual('Bun', bun.version, /Bun (\d+\.\d+)/.exec(MANUAL)?.[1]);
  compareWithManual('Deno', deno.version, /Deno (\d+\.\d+)/.exec(MANUAL)?.[1]);
}

function testLibraries(which: 'oldest' | 'newest'): void {
  const versions = new Map<string, string>();
  const rows = MANUAL.matchAll(/^\| `(\S+)` \| ([\d.]+) \| ([\d.]+) \|$/gm);
  for (const [, name = '', oldest = '', series] of rows) {
    const version = which === 'oldest' ? oldest : newestOfAll(withCompanions(name));
    if (which === 'newest') compareWithManual(name, version, series);
    versions.set(name, version);
  }
  if (versions.size === 0) throw new Error('the manual lists no versions of libraries');
  const copy = mkdtempSync(join(tmpdir(), 'raftd-versions-'));
  try {
    copyWith(ROOT, copy, versions);
    const text = `${which}: ${[...versions].map((it) => it.join(' ')).join(', ')}`;
    const files = [...inProcesses(...STORES.map((it) => `fencing/${it}.`)), 'level-fence'];
    test(text, process.execPath, [...files, '-t', `^(?!.*(${LEFT_OUT[which]}))`], copy);
  } finally {
    rmSync(copy, { recursive: true, force: true });
  }
}
