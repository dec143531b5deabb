import { cpSync, readdirSync, writeFileSync } from 'node:fs';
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

/** Makes `project` an npm project with the tarball installed. One run installs it only once. */
export async function installRaftd(project: string): Promise<void> {
  await packRaftd(project);
  const [tarball = ''] = readdirSync(project).filter((name) => name.endsWith('.tgz'));
  const installed = join(process.env['RAFTD_TEST_DIRECTORY'] ?? project, 'my app');
  await makeOnce(installed, async (scratch) => {
    cpSync(join(project, tarball), join(scratch, tarball));
    writeFileSync(join(scratch, 'package.json'), '{}');
    await npmInstall(scratch, tarball);
  });
  await execute(project, 'cp', '-a', `${installed}/.`, project);
}

export function npmInstall(project: string, ...specs: readonly string[]): Promise<string> {
  // A request for a workspace package would fail: npm cannot use this registry.
  const flags = ['--no-audit', '--prefer-offline', '--@raftd:registry=file:///none'];
  return execute(project, 'npm', 'install', ...flags, '--prefix', '.', ...specs);
}
