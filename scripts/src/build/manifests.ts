import { readdirSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';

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

/** The packages that `raftd` has as bundles. `node` is not one, because it finds files by path. */
export const BUNDLED: readonly string[] = ['client', 'fencing', 'testing'];

/**
 * Libraries that `raftd` loads only from its own bundles, so users need not install them. The
 * workspace packages list them as dependencies, so that the audit covers them.
 */
const ONLY_BUNDLED: readonly string[] = ['leven', 'preact', 'string-width'];

/** Subpaths that only other workspace packages use. */
const INTERNAL = /\/internal(\/|$)/;

export function readManifest(directory: string): PackageManifest {
  return JSON.parse(readFileSync(join(directory, 'package.json'), 'utf8')) as PackageManifest;
}

export function readPackages(root: string): Packages {
  const directory = join(root, 'packages');
  const entries = readdirSync(directory, { withFileTypes: true }).filter((it) => it.isDirectory());
  return new Map(entries.map(({ name }) => [name, readManifest(join(directory, name))]));
}

/** A module that a package exports. Its paths are relative to the `raftd` package. */
export interface Entry {
  /** The directory in packages/. */
  readonly name: string;
  /** The key in the `exports` of `raftd`, such as `./fencing`. */
  readonly subpath: string;
  /** The path of the declaration file. */
  readonly types: string;
  /** The path of the ES module. */
  readonly module: string;
}

/** Lists the modules that the `raftd` package exports. */
export function publicEntries(packages: Packages): readonly Entry[] {
  return entriesOf(packages).filter(({ subpath }) => !INTERNAL.test(subpath));
}

/** Like `publicEntries`, but with the internal subpaths of the same packages. */
export function entriesOf(packages: Packages): readonly Entry[] {
  return Object.entries(PUBLIC).flatMap(([name, prefix]) =>
    Object.entries(packages.get(name)?.exports ?? {}).flatMap(([subpath, target]) => {
      if (typeof target === 'string') return [];
      const files = { types: copyOf(name, target.types), module: copyOf(name, target.default) };
      return [{ name, subpath: prefix + subpath.slice(1), ...files }];
    }),
  );
}

/** The file that tsc writes for an entry, relative to the checkout. */
export function compiledFileOf({ module }: Entry): string {
  return module.replace('./dist/', './packages/');
}

/** The CommonJS files of a public subpath. `./node` has none, because it cannot be bundled. */
export function commonJsFiles(subpath: string): { types: string; default: string } | undefined {
  if (subpath === './node' || INTERNAL.test(subpath)) return undefined;
  const path = `./dist/commonjs/${subpath.slice(2) || 'index'}`;
  return { types: `${path}.d.cts`, default: `${path}.cjs` };
}

/** The manifest fields that expose the entries, whose files are below `directory`. */
export function entryFields(entries: readonly Entry[], directory = '.'): Record<string, unknown> {
  const at = (path: string): string => `./${posix.join(directory, path)}`;
  const exports = entries.map(({ subpath, types, module }) => {
    const esm = { types: at(types), default: at(module) };
    const commonJs = commonJsFiles(subpath);
    if (commonJs === undefined) return [subpath, esm];
    // Node.js and bundlers take the ES module for `require` too, so that each class exists once.
    const require = {
      types: at(commonJs.types),
      module: esm.default,
      'module-sync': esm.default,
      default: at(commonJs.default),
    };
    return [subpath, { require, default: esm }];
  });
  // For TypeScript's "node10" resolution, which does not read `exports`.
  const subpathTypes = entries
    .filter(({ subpath }) => subpath !== '.')
    .map(({ subpath, types }) => [subpath.slice(2), [at(types)]]);
  const main = entries.find(({ subpath }) => subpath === '.');
  return {
    main: main && at(main.module),
    types: main && at(main.types),
    exports: { ...Object.fromEntries(exports), './package.json': './package.json' },
    typesVersions: { '*': objectOf(subpathTypes) },
  };
}

/** The fields of the root package.json that follow from the manifests in packages/. */
export function derivedFields(packages: Packages): Record<string, unknown> {
  const cli = packages.get('cli');
  const bins = Object.entries(cli?.bin ?? {}).map(([name, file]) => [name, copyOf('cli', file)]);
  const dependencies = thirdParty(packages, 'dependencies').filter(
    ([name]) => !ONLY_BUNDLED.includes(name),
  );
  const peers = thirdParty(packages, 'peerDependencies').filter(([peer]) =>
    dependencies.every(([name]) => name !== peer),
  );
  return {
    version: cli?.version,
    bin: objectOf(bins),
    ...entryFields(publicEntries(packages)),
    dependencies: objectOf(dependencies),
    optionalDependencies: objectOf(thirdParty(packages, 'optionalDependencies')),
    peerDependencies: objectOf(peers),
    // Each peer dependency is needed by only one subpath, so all are optional.
    peerDependenciesMeta: objectOf(peers.map(([name]) => [name, { optional: true }])),
  };
}

/** Where a file of a workspace package is in the `raftd` package. */
function copyOf(name: string, file: string): string {
  return `./${posix.join('dist', name, file)}`;
}

function objectOf(entries: readonly (readonly unknown[])[]): unknown {
  return entries.length === 0 ? undefined : Object.fromEntries(entries);
}

/** The sorted third-party dependencies of all packages. Throws if two versions of one differ. */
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
