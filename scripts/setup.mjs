// Makes a checkout ready to run: packages installed, sources compiled. Every npm script starts
// here, so it must cost next to nothing when there is nothing to do, and stdout belongs to the
// script that follows: all output goes to stderr. It is plain JavaScript, since nothing is
// built yet.
//
//   node scripts/setup.mjs                 exits 1 when the sources do not compile
//   node scripts/setup.mjs --types-later   leaves type errors to the caller (npm run check)
//   node scripts/setup.mjs --start         in a fresh checkout, does only what npm start needs
//   node scripts/setup.mjs --install       installs the packages and compiles nothing

import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

const root = join(dirname(fileURLToPath(import.meta.url)), '..');
// npm also runs `prepare` in an unpacked tarball, which is already built.
if (!existsSync(join(root, 'pnpm-workspace.yaml'))) process.exit(0);

const modules = join(root, 'node_modules');
// Inside node_modules, so that deleting node_modules also forgets what was done.
const stamps = join(modules, '.raftd');
const typesLater = process.argv.includes('--types-later');
const manifest = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
const projects = JSON.parse(readFileSync(join(root, 'tsconfig.json'), 'utf8')).references.map(
  (reference) => join(root, reference.path),
);
/** The workspaces that `npm start` does not need. */
const DEVELOPMENT = ['sim', 'bench', 'test'];
// Once tsc has run, only tsc may write its output, because it would not notice a replaced file.
const startOnly = process.argv.includes('--start') && !projects.some(wasBuiltByTsc);
const skipped = startOnly ? DEVELOPMENT : [];

// `npx raftctl` in a checkout runs `prepare`. It must not rebuild: after one failure there, npx
// keeps a broken cache entry.
const { npm_command: npmCommand, npm_lifecycle_event: npmScript } = process.env;
if (npmCommand === 'exec' && npmScript === 'prepare' && readStamp('built')) process.exit(0);

requireNode(manifest.engines.node);
const installed = installPackages();
if (!process.argv.includes('--install')) await compileSources(installed);

/** `range` has the form >=VERSION. */
function requireNode(range) {
  if (process.versions.node.localeCompare(range.slice(2), 'en', { numeric: true }) < 0)
    fail(`Node.js ${range} is required; this is ${process.versions.node}.`);
}

/** Installs what the lockfile says, unless that was done. Returns the stamp of the install. */
function installPackages() {
  const hash = createHash('sha256').update(process.versions.node.split('.')[0]);
  hash.update(skipped.join());
  for (const directory of workspaces()) hashFile(hash, join(directory, 'package.json'));
  hashFile(hash, join(root, 'pnpm-lock.yaml'));
  hashFile(hash, join(root, 'pnpm-workspace.yaml'));
  // pnpm links a bin only if its file exists: one that arrives later needs another install.
  hashTimes(hash, join(root, 'packages', 'cli', 'bin'));
  const stamp = hash.digest('hex');
  if (readStamp('installed') === stamp) return stamp;

  say(`installing packages with ${manifest.packageManager} …`);
  // Without --ignore-scripts, the root's `prepare` script would run this file again.
  const pnpm = ['-y', manifest.packageManager, 'install', '--frozen-lockfile', '--ignore-scripts'];
  // npm passes its flags on to scripts. These must not apply to the tools of the build.
  const outerFlag = /^npm_config_(dry_run|global|json|location|omit|prefix|production)$/i;
  const variables = Object.entries(process.env).filter(([name]) => !outerFlag.test(name));
  const command = `npx ${pnpm.join(' ')}`;
  const filters = skipped.map((name) => `"--filter=!@raftd/${name}"`);
  const flags = [
    '--prod=false',
    '--config.confirmModulesPurge=false',
    '--loglevel=warn',
    ...filters,
  ];
  const run = spawnSync([command, ...flags].join(' '), {
    // On Windows, npx is a batch file. A shell also says so if npx is missing.
    shell: true,
    cwd: root,
    env: Object.fromEntries(variables),
    stdio: ['ignore', 2, 2],
  });
  if (run.status !== 0) {
    fail(
      'the packages could not be installed; what npm and pnpm said is above. ' +
        'A fresh checkout needs npx, and access to the npm registry.\n' +
        `  by hand: ${command}`,
    );
  }
  writeStamp('installed', stamp);
  return stamp;
}

/** Compiles and runs src/build, unless no source has changed since the last good build. */
async function compileSources(installStamp) {
  const hash = createHash('sha256').update(installStamp);
  hashFile(hash, join(root, 'tsconfig.json'));
  hashFile(hash, join(root, 'tsconfig.base.json'));
  for (const project of projects) {
    hashFile(hash, join(project, 'tsconfig.json'));
    hashTimes(hash, join(project, 'src'));
    hashTimes(hash, join(project, 'deploy'));
  }
  const stamp = hash.digest('hex');
  const wanted = projects.filter((project) =>
    skipped.every((name) => project !== join(root, name)),
  );
  const complete = startOnly
    ? wanted.every((project) => existsSync(join(project, 'dist')))
    : projects.every(wasBuiltByTsc);
  if (complete && existsSync(join(root, 'dist')) && readStamp('built') === stamp) return;

  say('compiling …');
  const isCompiled = startOnly ? await runEsbuild(wanted) : runTsc();
  if (!isCompiled) {
    if (typesLater) return;
    fail('the sources do not compile; the errors are above.');
  }
  const build = join(root, 'scripts/dist/build/main.js');
  const built = spawnSync(process.execPath, [build], { cwd: root, stdio: ['ignore', 2, 2] });
  if (built.status !== 0) fail('the build failed; the errors are above.');
  writeStamp('built', stamp);
}

function runTsc() {
  const tsc = join(modules, '@typescript', 'native', 'bin', 'tsc');
  const stdio = ['ignore', typesLater ? 'ignore' : 2, 2];
  // Checking the types takes most of the time. Packing and an install from git do not need it.
  const noCheck = typesLater || ['prepare', 'prepack'].includes(npmScript) ? ['--noCheck'] : [];
  return spawnSync(process.execPath, [tsc, '-b', ...noCheck], { cwd: root, stdio }).status === 0;
}

/** Writes the same modules as tsc, much faster, but checks no types and writes no declarations. */
async function runEsbuild(directories) {
  const { build } = await import('esbuild');
  const builds = directories.map((directory) =>
    build({
      absWorkingDir: directory,
      entryPoints: ['src/**/*.ts'],
      outbase: 'src',
      outdir: 'dist',
      platform: 'node',
      target: 'node26',
      sourcemap: true,
    }),
  );
  return (await Promise.allSettled(builds)).every(({ status }) => status === 'fulfilled');
}

function wasBuiltByTsc(project) {
  return existsSync(join(project, 'dist', '.tsbuildinfo'));
}

function workspaces() {
  const packages = join(root, 'packages');
  const names = ['.', ...DEVELOPMENT, 'scripts'];
  return [
    ...names.map((name) => join(root, name)),
    ...readdirSync(packages).map((name) => join(packages, name)),
  ];
}

function hashFile(hash, path) {
  if (existsSync(path)) hash.update(path).update(readFileSync(path));
}

function hashTimes(hash, directory) {
  if (!existsSync(directory)) return;
  for (const entry of readdirSync(directory, { withFileTypes: true })) {
    const path = join(directory, entry.name);
    if (entry.isDirectory()) hashTimes(hash, path);
    else {
      const { size, mtimeMs } = statSync(path);
      hash.update(`${path} ${size} ${mtimeMs}\n`);
    }
  }
}

function readStamp(name) {
  const path = join(stamps, name);
  return existsSync(path) ? readFileSync(path, 'utf8') : undefined;
}

function writeStamp(name, stamp) {
  mkdirSync(stamps, { recursive: true });
  writeFileSync(join(stamps, name), stamp);
}

function say(text) {
  process.stderr.write(`raftd: ${text}\n`);
}

function fail(text) {
  say(text);
  process.exit(1);
}
