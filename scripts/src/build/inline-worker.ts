import { writeFile } from 'node:fs/promises';
import { join, posix } from 'node:path';
import { build, type Plugin } from 'esbuild';
import { BUNDLE_OPTIONS, OPTIONAL_ADDONS } from './bundle-options.js';
import { licensesOf } from './licenses.js';

/** The thread's source for all CommonJS bundles, relative to packages/ or dist/. */
export const WORKER_COMMONJS = 'client/dist/keep-alive-thread/worker-source.cjs';

/** Makes a bundle load `WORKER_COMMONJS`. The bundle's `folder` is relative to the same place. */
export function sharedWorker(folder: string): Plugin {
  const path = posix.relative(folder, WORKER_COMMONJS);
  return {
    name: 'shared-worker',
    setup(plugin) {
      plugin.onResolve({ filter: /^\.\/worker-source\.js$/ }, () => ({ path, external: true }));
    },
  };
}

/**
 * Stores the program of the client's keep-alive thread as a string in `worker-source.js`, so that
 * it is part of any bundle made from the client. It requires only Node's built-in modules.
 */
export async function inlineWorker(root: string): Promise<void> {
  const { outputFiles, metafile } = await build({
    ...BUNDLE_OPTIONS,
    absWorkingDir: root,
    entryPoints: ['packages/client/dist/keep-alive-thread/worker-main.js'],
    write: false,
    // The worker starts no worker of its own. Without this, each build would embed the previous
    // one.
    external: [...OPTIONAL_ADDONS, './worker-source.js'],
    metafile: true,
    banner: { js: "'use strict';" },
    minify: true,
  });
  const source = JSON.stringify(outputFiles.map(({ text }) => text).join(''));
  const path = join(root, 'packages/client/dist/keep-alive-thread/worker-source.js');
  // Bundlers keep comments that start with an exclamation mark.
  const licenses = `/*!\n${licensesOf(root, Object.keys(metafile.inputs))}*/`;
  await writeFile(path, `${licenses}\nexport const WORKER_SOURCE = ${source};\n`);
  const commonJs = `${licenses}\nexports.WORKER_SOURCE = ${source};\n`;
  await writeFile(join(root, 'packages', WORKER_COMMONJS), commonJs);
}
