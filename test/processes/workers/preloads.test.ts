// What raftd's own threads and processes take from the application's NODE_OPTIONS.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { startCluster } from '@raftd/scripts';
import { expect, onTestFinished, test, vi } from 'vitest';

import { run } from '../../src/index.js';
import { newName, runWorker, shared } from './exiting-worker.js';

function setVariables(variables) {
  for (const [name, value] of Object.entries(variables)) vi.stubEnv(name, value);
  onTestFinished(() => void vi.unstubAllEnvs());
}

/** Preloads a module in new processes, and returns a function that counts its loads. */
function preload(flags) {
  const agent = join(shared.cluster.directory, `${newName()} agent.cjs`);
  writeFileSync(agent, "require('node:fs').appendFileSync(__filename + '.log', '.');");
  setVariables({ NODE_OPTIONS: `${flags} "${agent}"` });
  return () => readFileSync(`${agent}.log`).length;
}

test.for(['--require', '--import', '--dns-result-order ipv4first --title=service -r'])(
  'the keep-alive thread does not load the module of %s',
  async (flags) => {
    const loads = preload(flags);
    const { code } = await runWorker('await client.close()', { keepAlive: 'worker' });
    expect([code, loads()]).toEqual([0, 1]);
  },
);

test('raftctl and its command load a module, and the watchdog between them does not', async () => {
  const loads = preload('--require');
  const args = ['--endpoints', shared.cluster.endpoints, 'lock', 'l', '--', process.execPath];
  const { stdout } = await run('raftctl', [...args, '-p', 'process.env.NODE_OPTIONS']);
  expect([stdout.trim(), loads()]).toEqual([process.env['NODE_OPTIONS'], 2]);
});

test.for(
  ['--use-openssl-ca', '--use-system-ca'].filter((it) =>
    process.allowedNodeEnvironmentFlags.has(it),
  ),
)('the keep-alive thread trusts the CAs of %s', async (flag) => {
  await using cluster = await startCluster({ nodes: 1, secure: true });
  const { ca, ...tls } = cluster.certificates.of('n1');
  setVariables({ NODE_OPTIONS: flag, SSL_CERT_FILE: ca });
  const options = { cluster, tls, keepAlive: 'worker' };
  expect((await runWorker('await client.close()', options)).code).toBe(0);
});

test('the keep-alive thread trusts the CAs that only the main thread has', async () => {
  await using cluster = await startCluster({ nodes: 1, secure: true });
  const { ca, ...tls } = cluster.certificates.of('n1');
  const trust = `tls.setDefaultCACertificates([fs.readFileSync(${JSON.stringify(ca)}, 'utf8')])`;
  const agent = join(cluster.directory, 'trust.cjs');
  writeFileSync(agent, `const [tls, fs] = ['tls', 'fs'].map(require); ${trust}`);
  setVariables({ NODE_OPTIONS: `--require "${agent}"` });
  const options = { cluster, tls, keepAlive: 'worker' };
  expect((await runWorker('await client.close()', options)).code).toBe(0);
});
