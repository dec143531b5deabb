import { cpSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

import { execute } from './execute.js';

const ROOT = fileURLToPath(new URL('../../', import.meta.url));

/**
 * Writes the client's tarball to `directory`. It packs a copy in `clone/packages/client` there,
 * because other tests read the real manifest meanwhile.
 */
export async function packClient(directory: string): Promise<void> {
  const copy = join(directory, 'clone/packages/client');
  for (const file of ['package.json', 'README.md']) {
    cpSync(join(ROOT, 'packages/client', file), join(copy, file));
  }
  symlinkSync(join(ROOT, 'scripts'), join(directory, 'clone/scripts'));
  await execute(copy, 'npm', 'pack', '--pack-destination', directory);
}
