// npm run release -- VERSION: sets the version everywhere, and writes both tarballs to the root.
// It neither commits nor publishes.

import { execFileSync, execSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { readManifest } from '../build/manifests.js';
import { withVersion } from './version.js';

const VERSION = /^(0|[1-9]\d*)(\.(0|[1-9]\d*)){2}(-[\da-z]+(\.[\da-z]+)*)?$/;

const root = fileURLToPath(new URL('../../..', import.meta.url));
const version = process.argv.slice(2).join(' ');
if (!VERSION.test(version)) {
  process.stderr.write('usage: npm run release -- VERSION, such as 1.2.3 or 1.2.3-rc.1\n');
  process.exit(2);
}

run('.', 'node scripts/dist/build/sync-manifest.js --check');
const previous = readManifest(root).version;
const paths = execFileSync('git', ['grep', '-lFIz', previous], { cwd: root, encoding: 'utf8' });
for (const path of paths.split('\0').slice(0, -1)) {
  const text = readFileSync(join(root, path), 'utf8');
  const changed = withVersion(path, text, previous, version);
  if (changed !== text) writeFileSync(join(root, path), changed);
}
run('.', 'npm pack --loglevel=warn');
run('packages/client', 'npm pack --loglevel=warn --pack-destination ../..');

function run(directory: string, command: string): void {
  // Both tarballs are built by npm scripts, which a user's settings may have turned off.
  const env = { ...process.env, npm_config_ignore_scripts: 'false' };
  execSync(command, { cwd: join(root, directory), env, stdio: 'inherit' });
}
