import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { build, type Plugin } from 'esbuild';
import { keepModuleUrls, toAscii } from './bundle-raftctl.js';

const EXTERNAL_LIBRARIES: Plugin = {
  name: 'external-libraries',
  setup(plugin) {
    plugin.onResolve({ filter: /^[^.]/ }, ({ path, kind }) =>
      kind === 'entry-point' || path.startsWith('@raftd/') ? undefined : { external: true },
    );
  },
};

/**
 * Bundles the server's own code as CommonJS, which starts faster and takes less memory than several
 * hundred ES modules. It is not minified, so stack traces stay readable.
 */
export async function bundleRaftd(root: string): Promise<void> {
  const directory = join(root, 'packages/cli/dist/raftd');
  const { outputFiles } = await build({
    bundle: true,
    platform: 'node',
    format: 'cjs',
    target: 'node20.19',
    absWorkingDir: root,
    entryPoints: [join(directory, 'main.js')],
    outfile: join(directory, 'main.cjs'),
    write: false,
    banner: { js: '"use strict";' },
    logOverride: { 'empty-import-meta': 'error' },
    plugins: [EXTERNAL_LIBRARIES, keepModuleUrls(directory)],
  });
  for (const { path, text } of outputFiles) writeFileSync(path, toAscii(text));
}
