import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { build, type Plugin } from 'esbuild';
import { keepModuleUrls, toAscii } from './bundle-raftctl.js';

/** Leaves every package other than `@raftd/*` out of the bundle. */
const EXTERNAL_LIBRARIES: Plugin = {
  name: 'external-libraries',
  setup(plugin) {
    plugin.onResolve({ filter: /^[^.]/ }, ({ path, kind }) =>
      kind === 'entry-point' || path.startsWith('@raftd/') ? undefined : { external: true },
    );
  },
};

/**
 * Bundles the daemon, the process of an embedded node and the backup process as CommonJS, which
 * starts faster and takes less memory than several hundred ES modules. They are not minified, so
 * stack traces stay readable.
 */
export async function bundleRaftd(root: string): Promise<void> {
  await Promise.all([
    bundle(root, 'packages/cli/dist/raftd', 'main.cjs'),
    bundle(root, 'packages/node/dist/embedded', 'raftd-node.cjs'),
    bundle(root, 'packages/node/dist/backups', 'raftd-backup.cjs'),
  ]);
}

async function bundle(root: string, folder: string, name: string): Promise<void> {
  const directory = join(root, folder);
  const { outputFiles } = await build({
    bundle: true,
    platform: 'node',
    format: 'cjs',
    target: 'node20.19',
    absWorkingDir: root,
    entryPoints: [join(directory, 'main.js')],
    outfile: join(directory, name),
    write: false,
    banner: { js: '"use strict";' },
    logOverride: { 'empty-import-meta': 'error' },
    plugins: [EXTERNAL_LIBRARIES, keepModuleUrls(directory)],
  });
  for (const { path, text } of outputFiles) writeFileSync(path, toAscii(text));
}
