// The `prepack` and `postpack` scripts of packages/client, which turn `npm pack` there into the
// standalone client: the client and the guards, with no server code.
//
// npm packs the package.json that it finds, and the workspace's own refers to other workspace
// packages. So `stage` replaces that file, and `restore` puts it back.

import { cpSync, existsSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { copyModules } from './assemble-package.js';
import { bundleLibrary } from './bundle-library.js';
import {
  type Entry,
  entryFields,
  type Packages,
  publicEntries,
  readManifest,
  readPackages,
} from './manifests.js';

const STAGE = 'standalone';
const SAVED = join(STAGE, 'workspace-package.json');

const root = fileURLToPath(new URL('../../..', import.meta.url));
restore();
if (process.argv[2] === 'stage') await stage();

function restore(): void {
  if (existsSync(SAVED)) renameSync(SAVED, 'package.json');
  rmSync(STAGE, { recursive: true, force: true });
}

async function stage(): Promise<void> {
  const packages = readPackages(root);
  const entries = publicEntries(packages).filter(({ name }) => /^(client|fencing)$/.test(name));
  const manifest = manifestOf(packages, entries);
  writeFileSync(join(STAGE, 'LICENSES.txt'), await bundleLibrary(root, resolve(STAGE), entries));
  const declarations = entries.map(({ types }) => types);
  copyModules(root, STAGE, declarations);
  cpSync(join(root, 'LICENSE'), join(STAGE, 'LICENSE'));
  cpSync('package.json', SAVED);
  writeFileSync('package.json', `${JSON.stringify(manifest, undefined, 2)}\n`);
}

function manifestOf(packages: Packages, entries: readonly Entry[]): Record<string, unknown> {
  const own: Record<string, unknown> = { ...readManifest('.') };
  const kept = ['name', 'version', 'description', 'license', 'type', 'engines'];
  const peerDependencies = {
    ...packages.get('client')?.peerDependencies,
    ...packages.get('fencing')?.peerDependencies,
    'prom-client': '*',
  };
  const optional = Object.keys(peerDependencies).map((name) => [name, { optional: true }]);
  return {
    ...Object.fromEntries(kept.map((field) => [field, own[field]])),
    // npm would publish a package with a scope as restricted.
    publishConfig: { access: 'public' },
    files: [`${STAGE}/dist`, `${STAGE}/LICENSE`, `${STAGE}/LICENSES.txt`],
    ...entryFields(entries, STAGE),
    dependencies: { ws: packages.get('transport')?.dependencies?.['ws'] },
    peerDependencies,
    peerDependenciesMeta: Object.fromEntries(optional),
  };
}
