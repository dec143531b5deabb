import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { build } from 'esbuild';

/**
 * Stores the program of the client's keep-alive thread as a string in `keeper-source.js`, so that
 * it is part of any bundle made from the client. It requires only Node's built-in modules.
 */
export async function inlineKeeper(root: string): Promise<void> {
  const { outputFiles } = await build({
    absWorkingDir: root,
    entryPoints: ['packages/client/dist/keeper/keeper-main.js'],
    bundle: true,
    write: false,
    platform: 'node',
    format: 'cjs',
    target: 'node20',
    banner: { js: "'use strict';" },
    minifyWhitespace: true,
    minifySyntax: true,
    // An evaluated worker would look for these optional addons in the working directory.
    external: ['msgpackr-extract', 'bufferutil', 'utf-8-validate'],
    define: {
      'process.env.MSGPACKR_NATIVE_ACCELERATION_DISABLED': '"true"',
      'process.env.WS_NO_BUFFER_UTIL': '"1"',
      'process.env.WS_NO_UTF_8_VALIDATE': '"1"',
    },
  });
  const source = JSON.stringify(outputFiles.map(({ text }) => text).join(''));
  const path = join(root, 'packages/client/dist/keeper/keeper-source.js');
  await writeFile(path, `export const KEEPER_SOURCE = ${source};\n`);
}
