// Updates the derived fields of the root package.json. With --check, only reports stale ones.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { isDeepStrictEqual } from 'node:util';
import { derivedFields, readManifest, readPackages } from './manifests.js';

const root = fileURLToPath(new URL('../../..', import.meta.url));
const manifest: Record<string, unknown> = { ...readManifest(root) };
const derived = derivedFields(readPackages(root));
const stale = Object.keys(derived).filter((key) => !isDeepStrictEqual(manifest[key], derived[key]));

if (stale.length > 0 && process.argv.includes('--check')) {
  process.stderr.write(
    `package.json differs from packages/*/package.json in ${stale.join(', ')}: ` +
      'run npm run sync-manifest\n',
  );
  process.exitCode = 1;
} else if (stale.length > 0) {
  const text = JSON.stringify({ ...manifest, ...derived }, undefined, 2);
  writeFileSync(join(root, 'package.json'), `${text}\n`);
  const install = `npx ${String(manifest['packageManager'])} install`;
  process.stdout.write(`updated ${stale.join(', ')}; now update the lockfile: ${install}\n`);
}
