import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

import { execute } from './execute.js';
import { makeOnce } from './make-once.js';

const ROOT = fileURLToPath(new URL('../../', import.meta.url));

/** Writes the tarball of `raftd` to `directory`. One run of `npm test` packs it only once. */
export async function packRaftd(directory: string): Promise<void> {
  const packed = join(process.env['RAFTD_TEST_DIRECTORY'] ?? directory, 'packed');
  await makeOnce(packed, (scratch) => execute(ROOT, 'npm', 'pack', '--pack-destination', scratch));
  cpSync(packed, directory, { recursive: true });
}
