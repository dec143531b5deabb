// Makes a copy of the built checkout with other versions of the drivers and ORMs.

import { execFileSync } from 'node:child_process';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';

/** The packages that must have the same version as one in the manual's table. */
const COMPANIONS: Readonly<Record<string, readonly string[]>> = {
  '@prisma/client': ['prisma', '@prisma/adapter-pg', '@prisma/adapter-mariadb'],
  '@mikro-orm/core': ['@mikro-orm/mysql', '@mikro-orm/postgresql'],
};

export const withCompanions = (main: string): string[] => [main, ...(COMPANIONS[main] ?? [])];

interface Manifest {
  readonly packageManager?: string;
  readonly dependencies?: Record<string, string>;
  readonly devDependencies?: Record<string, string>;
}

const readManifest = (path: string): Manifest => JSON.parse(readFileSync(path, 'utf8')) as Manifest;

function dependenciesFor(main: string, version: string): (readonly [string, string])[] {
  // The tests install version 3 under the alias `postgres-3`, because version 3 hangs in the tests
  // that bypass its patch.
  if (main === 'postgres' && version.startsWith('3.'))
    return [['postgres-3', `npm:postgres@${version}`]];
  return withCompanions(main).map((name) => [name, version]);
}

/** Copies the checkout `root` to `copy`, and installs the given library versions there. */
export function copyWith(root: string, copy: string, versions: ReadonlyMap<string, string>): void {
  const filter = (path: string): boolean => basename(path) !== 'node_modules';
  cpSync(root, copy, { recursive: true, filter });
  for (const workspace of ['test', 'packages/fencing']) {
    const path = join(copy, workspace, 'package.json');
    const manifest = readManifest(path);
    for (const listed of [manifest.dependencies ?? {}, manifest.devDependencies ?? {}])
      for (const [main, version] of versions)
        for (const [name, specifier] of dependenciesFor(main, version))
          if (name in listed) listed[name] = specifier;
    writeFileSync(path, JSON.stringify(manifest));
  }
  const { packageManager = 'pnpm' } = readManifest(join(root, 'package.json'));
  const flags = [
    '--no-frozen-lockfile',
    '--ignore-scripts',
    '--prefer-offline',
    '--loglevel=error',
  ];
  execFileSync('npx', ['-y', packageManager, 'install', ...flags], { cwd: copy, stdio: 'inherit' });
}
