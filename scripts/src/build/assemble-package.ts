import {
  cpSync,
  existsSync,
  globSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join, relative } from 'node:path';
import ts from 'typescript';
import { BUNDLED, type Packages, publicEntries, readPackages } from './manifests.js';
import { withSlashes } from '../platform.js';

/** A symbolic link to the alert rules. It becomes a copy, because npm does not pack links. */
const CHART_ALERTS = 'helm/raftd/alerts.yaml';

const BUNDLE = /\.(cjs|LICENSES\.txt)$|^assets[\\/]/;
const WORKSPACE_IMPORT = /(?<=\b(?:from |import |import\()['"])@raftd\/([\w-]+)([\w/-]*)/g;
const COMMENT = /^\s*(\/\/|\/\*|\* )/;

/**
 * Fills dist/, the contents of the `raftd` package, with the bundled programs and with the compiled
 * files that the exports import. Each package keeps its layout, so paths relative to
 * `import.meta.url` stay valid. The packages in `BUNDLED` get only their declarations here.
 */
export function assemblePackage(root: string): void {
  const packages = readPackages(root);
  rmSync(join(root, 'dist'), { recursive: true, force: true });
  const deploy = join(root, 'packages/cli/deploy');
  cpSync(deploy, join(root, 'dist/cli/deploy'), { recursive: true, filter: isDeploymentFile });
  cpSync(join(deploy, 'prometheus/alerts.yaml'), join(root, 'dist/cli/deploy', CHART_ALERTS));
  const entries = publicEntries(packages).flatMap(({ types, module }) => [types, module]);
  copyModules(root, root, entries);
  for (const [name, { version, sideEffects, bin }] of packages) {
    const from = join(root, 'packages', name);
    const to = join(root, 'dist', name);
    if (bin !== undefined) cpSync(join(from, 'bin'), join(to, 'bin'), { recursive: true });
    for (const file of readdirSync(join(from, 'dist'), { recursive: true, encoding: 'utf8' })) {
      if (BUNDLE.test(file)) cpSync(join(from, 'dist', file), join(to, 'dist', file));
    }
    // Declarations need no manifest besides that of the whole package.
    if (BUNDLED.includes(name) || globSync('**/*.{js,cjs}', { cwd: to }).length > 0)
      write(join(to, 'package.json'), JSON.stringify({ version, type: 'module', sideEffects }));
  }
}

/** False for the secrets, backups and archives that a user has put beside the Dockerfile. */
export function isDeploymentFile(path: string): boolean {
  const isUsers = /[\\/](tls|backups)$|\.(tgz|key|token|url|secret|crt)$/.test(path);
  return !isUsers && !withSlashes(path).endsWith(CHART_ALERTS);
}

/** Copies modules and declarations to their `paths` in the package `to`, with all their imports. */
export function copyModules(root: string, to: string, paths: readonly string[]): void {
  const packages = readPackages(root);
  const files = new Set(paths.map((path) => relative('dist', path)));
  for (const file of files) {
    const source = join(root, 'packages', file);
    const isDeclaration = file.endsWith('.d.ts');
    const isBundled = BUNDLED.some((name) => withSlashes(file).startsWith(`${name}/`));
    // The build for `npm start` has no declarations.
    if (isDeclaration ? !existsSync(source) : isBundled) continue;
    const text = relocate(readFileSync(source, 'utf8'), file, packages);
    write(join(to, 'dist', file), text);
    for (const { fileName } of ts.preProcessFile(text).importedFiles) {
      const imported = isDeclaration ? fileName.replace(/\.js$/, '.d.ts') : fileName;
      if (imported.startsWith('.')) files.add(join(dirname(file), imported));
    }
  }
}

/** Rewrites a compiled module for its place `path` in dist/. Source maps are not shipped. */
export function relocate(text: string, path: string, packages: Packages): string {
  const toRelative = (specifier: string, name: string, subpath: string): string => {
    const target = packages.get(name)?.exports[`.${subpath}`];
    if (typeof target !== 'object') throw new Error(`${path}: cannot resolve ${specifier}`);
    return withSlashes(relative(dirname(path), join(name, target.default)));
  };
  return text
    .split('\n')
    .filter((line) => !line.startsWith('//# sourceMappingURL='))
    .map((line) => (COMMENT.test(line) ? line : line.replace(WORKSPACE_IMPORT, toRelative)))
    .join('\n');
}

function write(path: string, text: string): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, `${text}\n`);
}
