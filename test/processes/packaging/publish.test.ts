// Publishes to a registry on loopback that has no uplink. `npm run soak -- install` runs this.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

import { allocatePorts } from '@raftd/scripts';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';

import { execute } from '../../src/execute.js';
import { httpGet } from '../../src/http-get.js';
import { packClient } from '../../src/pack-client.js';
import { npmInstall, packRaftd } from '../../src/pack-raftd.js';
import { CHARGED, runReadmeProgram } from './readme-program.js';

const ROOT = fileURLToPath(new URL('../../../', import.meta.url));
const SOAK = { timeout: 1_200_000, skip: process.env['RAFTD_SLOW_INSTALLS'] !== '1' };
const manifestIn = (...path: string[]) =>
  JSON.parse(readFileSync(join(ROOT, ...path, 'package.json'), 'utf8'));

test('no workspace package can be published', () => {
  const names = readdirSync(join(ROOT, 'packages'));
  expect(names.filter((name) => !manifestIn('packages', name).private)).toEqual([]);
});

describe('with a local registry', SOAK, () => {
  let scratch = '';
  let address = '';
  let server;

  /** Runs npm without the machine's settings, so that it knows no other registry. */
  const npm = (cwd: string, ...args: string[]) =>
    execute(
      cwd,
      ...['env', '-i', `PATH=${process.env['PATH']}`, `HOME=${scratch}`, 'npm', ...args],
      ...['--registry', `http://${address}`, '--userconfig', join(scratch, 'npmrc')],
      ...['--globalconfig', join(scratch, 'none'), '--no-update-notifier'],
    );

  beforeAll(async () => {
    scratch = mkdtempSync(join(tmpdir(), 'raftd-publish-'));
    address = `127.0.0.1:${(await allocatePorts(1))[0]}`;
    await packClient(scratch);
    await packRaftd(scratch);
    writeFileSync(join(scratch, 'npmrc'), `//${address}/:_authToken=anonymous`);
    const cwd = mkdtempSync(join(scratch, 'registry '));
    const config = { storage: 'storage', packages: { '**': { access: '$all', publish: '$all' } } };
    writeFileSync(join(cwd, 'config.yaml'), JSON.stringify(config));
    await npmInstall(cwd, '--ignore-scripts', 'verdaccio@6');
    const args = ['--config', 'config.yaml', '--listen', address];
    server = spawn('node_modules/.bin/verdaccio', args, { cwd, stdio: ['ignore', 'ignore', 2] });
    await vi.waitFor(() => httpGet(`http://${address}/-/ping`), 120_000);
  }, SOAK.timeout);
  afterAll(async () => {
    if (server?.kill('SIGKILL')) await once(server, 'exit');
    rmSync(scratch, { recursive: true, force: true });
  }, SOAK.timeout);

  test('publishing a directory is refused', async () => {
    const client = join(scratch, 'clone/packages/client');
    for (const directory of [client, ROOT]) {
      await expect(npm(directory, 'publish', '--tag=latest')).rejects.toThrow('npm run release');
    }
    const withoutScripts = npm(client, 'publish', '--tag=latest', '--ignore-scripts');
    await expect(withoutScripts).rejects.toThrow('EPRIVATE');
  });

  test("both tarballs can be published, and the README's program runs with each", async () => {
    for (const file of readdirSync(scratch).filter((name) => name.endsWith('.tgz'))) {
      await npm(scratch, 'publish', '--tag=latest', `./${file}`);
    }
    // The local registry has only these two packages, so their dependencies are installed first.
    const project = mkdtempSync(join(scratch, 'my app '));
    const { dependencies } = manifestIn();
    writeFileSync(join(project, 'package.json'), JSON.stringify({ dependencies }));
    await npmInstall(project);
    await npm(project, 'install', '--no-audit', 'raftd', '@raftd/client');
    expect(await runReadmeProgram(project)).toMatch(CHARGED);
    expect(await runReadmeProgram(project, '@raftd/client')).toMatch(CHARGED);
  });
});
