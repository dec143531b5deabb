import { X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { Agent } from 'node:https';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createServer } from 'node:tls';
import { connect } from '@raftd/client';
import { startCluster } from '@raftd/scripts';
import { readPems } from '@raftd/transport';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { CA, certificateLayouts, OpenSsl } from '../../src/certificate-layouts.js';
import { httpGet } from '../../src/http-get.js';
import { dialerOf, logged, RawClient, run } from '../../src/index.js';

const WAIT = { timeout: 60_000 };
const directory = mkdtempSync(join(tmpdir(), 'raftd-'));
const ssl = new OpenSsl(directory);
const root = ssl.issue('root', { extensions: CA, days: 3_650 });
const layouts = certificateLayouts(ssl, root);
const pathOf = (file) => join(directory, 'certs', file);
const original = (id) => ({ ...ssl.node(id, { by: root }), ca: root.cert });
let cluster, admin, grant;

/** Each node has its own CA file. */
const flagsOf = (id) => [...cluster.certificates.flags(id), '--tls-ca', pathOf(`${id}.ca`)];

function write(name, { ca, cert, key }) {
  for (const [suffix, text] of Object.entries({ ca, crt: cert, key }))
    writeFileSync(pathOf(`${name}.${suffix}`), text, { mode: 0o600 });
}

/** Replaces the files of n1 at once. Returns the reason if the node refuses them. */
async function reload(files) {
  const node = cluster.node('n1');
  node.kill('SIGSTOP');
  const since = Date.now();
  write('n1', files);
  node.kill('SIGHUP');
  node.kill('SIGCONT');
  const outcome = () =>
    ['tls_reloaded', 'tls_reload_failed']
      .flatMap((event) => logged(node, event))
      .filter(({ time }) => new Date(time).getTime() > since)
      .sort((one, other) => new Date(one.time) - new Date(other.time))
      .at(-1);
  await expect.poll(outcome, { ...WAIT, interval: 10 }).toBeDefined();
  return outcome().reason;
}

/** Makes one node open a new connection to another. Returns the error if that fails. */
async function relay(from, target) {
  const client = new RawClient(cluster.address(from), dialerOf(cluster.admin.tls), { target });
  const refusal = await client.refusal;
  client.wire.close();
  return refusal?.message;
}

const doctor = (ca = 'n1.ca') =>
  run('raftctl', [
    'doctor',
    '--endpoints',
    cluster.endpoints,
    ...cluster.certificates.flags('admin'),
    '--tls-ca',
    pathOf(ca),
  ]);

beforeAll(async () => {
  mkdirSync(pathOf(''));
  writeFileSync(pathOf('ca.crt'), root.cert);
  for (const id of ['n1', 'n2', 'n3']) write(id, original(id));
  write('admin', { ...ssl.issue('admin', { by: root }), ca: root.cert });
  const flags = ['--log-level', 'info', '--election-timeout', '2s'];
  cluster = await startCluster({ nodes: 3, secure: true, directory, flags });
  await cluster.kill('n1', 'SIGTERM');
  await cluster.startNode('n1', flagsOf('n1'));
  admin = await connect(cluster.endpoints, cluster.admin);
  grant = await admin.election('held').campaign({ candidate: 'a', ttlMs: 20_000 });
});
afterAll(async () => {
  await admin?.close();
  await cluster?.stop();
  rmSync(directory, { recursive: true });
});

test.for(Object.keys(layouts))('%s: a running node uses it or names the fault', async (name) => {
  const { cause } = layouts[name];
  await expect
    .poll(() => reload(layouts[name]), WAIT)
    .toEqual(cause && expect.stringMatching(cause));
  expect([await relay('n1', 'n2'), await relay('n2', 'n1')]).toEqual([undefined, undefined]);
  await grant.guard.put('layout', name);
});

test('the start and --check-config refuse a CA file without a root', async () => {
  write('unused', layouts['Vault: issuing_ca as the CA file']);
  const flags = ['--id', 'n1', '--data-dir', join(directory, 'unused'), ...flagsOf('unused')];
  for (const more of [['--check-config'], []]) {
    expect(await run('raftd', [...flags, ...more])).toMatchObject({
      code: 2,
      stderr: expect.stringContaining('--tls-ca has no root CA'),
    });
  }
});

test('a reload may not drop the advertised host', async () => {
  const extensions = ['extendedKeyUsage=serverAuth,clientAuth', 'subjectAltName=DNS:other.test'];
  const files = { ...ssl.node('n1', { by: root, extensions }), ca: root.cert };
  await expect.poll(() => reload(files), WAIT).toContain('no longer names 127.0.0.1');
});

test('doctor accepts a new certificate for six days, and finds nodes that cannot reconnect', async () => {
  const short = { ...ssl.node('n1', { by: root, days: 6 }), ca: root.cert };
  await expect.poll(() => reload(short), WAIT).toBeUndefined();
  const { stdout } = await doctor();
  expect(stdout).toMatch(/n1 +certificate +ok/);
  expect(stdout).toMatch(/n1 +peers +ok/);
  const { validFrom, validTo } = new X509Certificate(short.cert);
  const [from, to] = [validFrom, validTo].map((time) => Date.parse(time) / 1_000);
  const { body } = await httpGet(`https://${cluster.address('n1')}/metrics`, {
    ...readPems(cluster.admin.tls),
  });
  const time = (name) => Number(body.match(`\nraftd_certificate_${name}_time_seconds (.+)`)?.[1]);
  expect([time('warning'), time('expiry')]).toEqual([to - (to - from) / 5, to]);

  // The new CA has reached n1, but not the other nodes.
  const next = ssl.issue('next', { extensions: CA });
  const early = { ...ssl.node('n1', { by: next }), ca: root.cert + next.cert };
  await expect.poll(() => reload(early), WAIT).toBeUndefined();
  expect(logged(cluster.node('n1'), 'tls_trust_changed')).not.toEqual([]);
  expect(await doctor()).toMatchObject({
    code: 5,
    stdout: expect.stringMatching(/n2 +peers +failed +cannot relay to n1: .*trusted CA/),
  });
  // Nor has it reached doctor, which therefore cannot connect to n1 either.
  expect(await doctor('ca.crt')).toMatchObject({
    code: 5,
    stdout: expect.stringMatching(/n2 +peers +failed +cannot relay to n1: .*trusted CA/),
  });
  await expect.poll(() => reload(original('n1')), WAIT).toBeUndefined();
});

test('a CA appended to a file without a final newline is trusted, and so is the first', async () => {
  const next = ssl.issue('appended', { extensions: CA });
  const files = { ...original('n1'), ca: root.cert.trim() + next.cert };
  await expect.poll(() => reload(files), WAIT).toBeUndefined();
  for (const by of [root, next]) {
    const { cert, key } = ssl.issue('admin', { by });
    const options = { ca: root.cert, cert, key };
    expect((await httpGet(`https://${cluster.address('n1')}/status`, options)).status).toBe(200);
  }
});

test('a client cannot resume a TLS session after its certificate has expired', async () => {
  const { cert, key } = ssl.issue('admin', { by: root, days: 1, offset: `-${86_400 - 5}` });
  const agent = new Agent({ ca: root.cert, cert, key });
  const status = async () =>
    (await httpGet(`https://${cluster.address('n2')}/status`, { agent })).status;
  expect(await status()).toBe(200);
  await expect.poll(status, { timeout: 20_000, interval: 500 }).toBe(403);
});

test('the expected server name is sent in the TLS hello to an IP address', async () => {
  const server = createServer({
    ...readPems(cluster.certificates.of('n2')),
    SNICallback: (name, done) => {
      server.emit('name', name);
      done(new Error('seen'));
    },
  });
  onTestFinished(() => void server.close());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const named = once(server, 'name', { signal: AbortSignal.timeout(20_000) });
  const tls = { ca: readFileSync(pathOf('ca.crt')), servername: 'raftd.test' };
  await expect(
    connect(`127.0.0.1:${server.address().port}`, { tls, timeoutMs: 2_000 }),
  ).rejects.toThrow(/./);
  expect(await named).toEqual(['raftd.test']);
});
