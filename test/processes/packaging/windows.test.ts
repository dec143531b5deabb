// Runs the packed package on the Windows build of Node.js, under Wine: `npm run soak -- windows`.

import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import {
  cpSync,
  existsSync,
  mkdtempSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { homedir, tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

import { allocatePorts } from '@raftd/scripts';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';

import { execute } from '../../src/execute.js';
import { filesOf, projectWith } from '../../src/guide.js';
import { blocksOf, docsPage } from '../../src/page.js';

const ROOT = fileURLToPath(new URL('../../../', import.meta.url));
const INSTALLED = join(ROOT, 'test/processes/packaging/installed');
const WINE = join(homedir(), '.cache/raftd/wine/usr/lib/wine');
const NODE = join(homedir(), '.cache/raftd/windows/node.exe');

describe.runIf(process.env['RAFTD_WINE'] === '1')('under Wine', { timeout: 600_000 }, () => {
  let scratch = '';
  let project = '';
  const options = () => ({
    cwd: project,
    stdio: 'ignore',
    env: {
      PATH: WINE,
      HOME: scratch,
      LC_ALL: 'C.UTF-8',
      WINEPREFIX: join(scratch, 'wine'),
      WINEDEBUG: '-all',
      WINEDLLOVERRIDES: 'mscoree=;mshtml=',
    },
  });
  const wine = (...args) => once(spawn('wine', args, options()), 'exit');

  beforeAll(async () => {
    scratch = mkdtempSync(join(tmpdir(), 'raftd-wine-'));
    if (![join(WINE, 'wine'), NODE].every(existsSync))
      throw new Error('Wine or node.exe is missing: run .ci/install-wine');
    console.info('packing and installing raftd');
    const packed = await execute(ROOT, 'npm', 'pack', '--silent', '--pack-destination', scratch);
    const tarball = packed.trim();
    // A Windows user's directory often has a space, or a letter outside ASCII.
    project = join(scratch, 'José María');
    renameSync(projectWith(join(scratch, tarball)), project);
    await execute(project, 'npm', 'install', '--ignore-scripts', '--os=win32', tarball);
    cpSync(NODE, join(project, 'node.exe'));
    cpSync(join(INSTALLED, 'windows'), project, { recursive: true });
    cpSync(join(INSTALLED, 'blocked.mjs'), join(project, 'blocked.mjs'));
    const [service, evict] = blocksOf(docsPage('guides/develop-locally'), 'js');
    const files = [
      ...filesOf(readFileSync(join(ROOT, 'README.md'), 'utf8')),
      ...filesOf(docsPage('guides/locks') + docsPage('guides/testing')),
      ['service.mjs', service.replace('async function', `${evict}$&`)],
      ['empty', ''],
    ];
    for (const [name, code] of files) writeFileSync(join(project, name), code);
    await wine('winecfg', '-v', 'win10');
  });

  afterAll(() => {
    // These end only the processes of this test's WINEPREFIX, and wait for them.
    for (const flag of ['-k', '-w']) spawnSync('wineserver', [flag], options());
    rmSync(scratch, { recursive: true, force: true });
  });

  test.for([
    ['a lock, a job, the keep-alive thread, the guards and raftd/testing', 'programs'],
    ['an embedded node restarts, locks its directory, and hands over at a save', 'embedded'],
    ['three nodes lose nothing through snapshots, kills, a backup and a restore', 'cluster'],
  ])('%s', async ([title, name], context) => {
    console.info(title);
    const file = join(project, `${name}.out`);
    writeFileSync(file, '');
    const progress = spawn('tail', ['-f', file], { stdio: 'inherit' });
    context.onTestFinished(() => void progress.kill());
    const ports = (await allocatePorts(3)).join(' ');
    // Node.js cannot use a file or pipe that it inherits from Linux, so cmd opens them.
    await wine('cmd', '/c', `node ${name}.mjs ${ports} <empty >${name}.out 2>&1`);
    expect(readFileSync(file, 'utf8')).toMatch(/^passed on win32/m);
  });
});
