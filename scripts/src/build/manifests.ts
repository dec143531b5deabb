import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

export interface PackageManifest {
  readonly name: string;
  readonly version: string;
  readonly sideEffects?: boolean | readonly string[];
  readonly bin?: Readonly<Record<string, string>>;
  readonly exports: Readonly<Record<string, string | { types: string; default: string }>>;
  readonly dependencies?: Readonly<Record<string, string>>;
  readonly optionalDependencies?: Readonly<Record<string, string>>;
  readonly peerDependencies?: Readonly<Record<string, string>>;
}

/** The manifests in packages/, by directory name. */
export type Packages = ReadonlyMap<string, PackageManifest>;

/** The packages that `raftd` exports, each with the subpath that its exports go under. */
const PUBLIC = { client: '.', fencing: './fencing', node: './node', testing: './testing' };

/** Subpaths that only other workspace packages use. */
const INTERNAL = /^\.\/(internal|job-records)(\/|$)/;

export function readManifest(directory: string): PackageManifest {
  return JSON.parse(readFileSync(join(directory, 'package.json'), 'utf8')) as PackageManifest;
}

export function readPackages(root: string): Packages {
  const directory = join(root, 'packages');
  const entries = readdirSync(directory, { withFileTypes: true }).filter((it) => it.isDirectory());
  return new Map(entries.map(({ name }) => [name, readManifest(join(directory, name))]));
}

/** The fields of the root package.json that follow from the manifests in packages/. */
export function derivedFields(packages: Packages): Record<string, unknown> {
  const entries = Object.entries(PUBLIC).flatMap(([name, prefix]) =>
    Object.entries(packages.get(name)?.exports ?? {}).flatMap(([subpath, target]) => {
      if (typeof target === 'string' || INTERNAL.test(subpath)) return [];
      const files = { types: copyOf(name, target.types), default: copyOf(name, target.default) };
      return [[prefix + subpath.slice(1), files] as const];
    }),
  );
  const exports = Object.fromEntries(entries);
  // For TypeScript's "node10" resolution, which does not read `exports`.
  const subpathTypes = entries
    .filter(([subpath]) => subpath !== '.')
    .map(([subpath, { types }]) => [subpath.slice(2), [types]]);
  const cli = packages.get('cli');
  const bins = Object.entries(cli?.bin ?? {}).map(([name, file]) => [name, copyOf('cli', file)]);
  const dependencies = thirdParty(packages, 'dependencies');
  const peers = thirdParty(packages, 'peerDependencies').filter(([peer]) =>
    dependencies.every(([name]) => name !== peer),
  );
  return {
    version: cli?.version,
    bin: objectOf(bins),
    main: exports['.']?.default,
    types: exports['.']?.types,
    exports: { ...exports, './package.json': './package.json' },
    typesVersions: { '*': objectOf(subpathTypes) },
    dependencies: objectOf(dependencies),
    optionalDependencies: objectOf(thirdParty(packages, 'optionalDependencies')),
    peerDependencies: objectOf(peers),
    // Each peer dependency is needed by only one subpath, so all are optional.
    peerDependenciesMeta: objectOf(peers.map(([name]) => [name, { optional: true }])),
  };
}

/** Where a file of a workspace package is in the `raftd` package. */
function copyOf(name: string, file: string): string {
  return `./${join('dist', name, file)}`;
}

function objectOf(entries: readonly (readonly unknown[])[]): unknown {
  return entries.length === 0 ? undefined : Object.fromEntries(entries);
}

function thirdParty(
  packages: Packages,
  list: 'dependencies' | 'optionalDependencies' | 'peerDependencies',
): readonly (readonly [string, string])[] {
  const versions = new Map<string, string>();
  for (const manifest of packages.values()) {
    for (const [name, version] of Object.entries(manifest[list] ?? {})) {
      const other = versions.get(name) ?? version;
      if (other !== version) {
        throw new Error(`${manifest.name} needs ${name} ${version}, another package ${other}`);
      }
      if (!version.startsWith('workspace:')) versions.set(name, version);
    }
  }
  return [...versions].sort(([a], [b]) => (a < b ? -1 : 1));
}
