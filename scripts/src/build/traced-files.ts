import { appendFileSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { readManifest } from './manifests.js';

const PROGRAMS: readonly string[] = ['./embedded/raftd-node.cjs', './backups/raftd-backup.cjs'];
const ASSETS = '../../dashboard/dist/assets';
const REQUIRED = /(?<=\brequire\(")[^"]+(?="\))/g;

/**
 * Adds a module to `raftd/node` that names the files and libraries of the node's process. A file
 * tracer, such as that of a Next.js standalone build, copies only what the source refers to. The
 * module has no effect when it runs, and bundlers drop it.
 *
 * The programs are named as plain files, because Turbopack takes minutes to analyze them.
 */
export function addTracedFiles(root: string): void {
  const directory = join(root, 'dist/node/dist');
  const dependencies = Object.keys(readManifest(root).dependencies ?? {});
  const libraries = PROGRAMS.flatMap(
    (program) => readFileSync(join(directory, program), 'utf8').match(REQUIRED) ?? [],
  ).filter((path) => dependencies.some((name) => `${path}/`.startsWith(`${name}/`)));
  const assets = readdirSync(join(directory, ASSETS)).map((name) => `${ASSETS}/${name}`);
  const lines = [
    "// For file tracers: what the node's process loads. Nothing calls this function.",
    "import { createRequire } from 'node:module';",
    'export function tracedFiles() {',
    '  const require = createRequire(import.meta.url);',
    ...[...new Set(libraries)].map((path) => `  require.resolve('${path}');`),
    ...[...PROGRAMS, ...assets].map((path) => `  new URL('${path}', import.meta.url);`),
    '}',
  ];
  writeFileSync(join(directory, 'traced-files.js'), `${lines.join('\n')}\n`);
  appendFileSync(join(directory, 'index.js'), "import './traced-files.js';\n");
}
