import { cpSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'esbuild';
import { licensesOf } from './licenses.js';

const SOURCES = 'packages/dashboard/src';

/** The page that nodes serve, and the same page with the controls of `npm start`. */
const PAGES = { page: 'packages/dashboard/dist/assets', playground: 'scripts/dist/start/assets' };

export async function bundleDashboard(root: string): Promise<void> {
  for (const [name, outdir] of Object.entries(PAGES)) {
    const files = ['main.tsx', 'style.css'];
    const { metafile } = await build({
      absWorkingDir: root,
      entryPoints: files.map((file) => ({ in: join(SOURCES, name, file), out: 'app' })),
      outdir,
      bundle: true,
      format: 'esm',
      target: 'es2022',
      minify: true,
      metafile: true,
    });
    for (const file of ['index.html', 'icon.svg']) {
      cpSync(join(root, SOURCES, 'page', file), join(root, outdir, file));
    }
    const licenses = licensesOf(root, Object.keys(metafile.inputs));
    writeFileSync(join(root, outdir, 'app.LICENSES.txt'), licenses);
  }
}
