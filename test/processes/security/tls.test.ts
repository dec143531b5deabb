import { execFileSync } from 'node:child_process';
import { X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import { mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { request } from 'node:https';
import { join } from 'node:path';
import { connect as connectTls, createServer } from 'node:tls';

import { connect } from '@raftd/client';
import {
  DEFAULT_WIRE_LIMITS,
  decodePeerFrame,
  encodePeerFrame,
  SUBPROTOCOL,
} from '@raftd/protocol';
import { startCluster } from '@raftd/scripts';
import { readPems } from '@raftd/transport';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { WebSocket } from 'ws';

import { logged, run, withFakeClock } from '../../src/index.js';

const WAIT = { timeout: 60_000 };
const BOTH = 'extendedKeyUsage=serverAuth,clientAuth';
const LOCAL = 'subjectAltName=IP:127.0.0.1';
let cluster, certificates;

/** Creates FILE.crt and FILE.key. Without a `ca`, the certificate is self-signed. */
function openssl(
  file,
  name,
  { ca = 'ca', extensions = [], offset = '', key = 'ed25519', cwd = certificates.directory } = {},
) {
  const signer = ca ? `-CA ${ca}.crt -CAkey ${ca}.key` : '';
  const line =
    `openssl req -x509 -config /dev/null -newkey ${key} -nodes -days 2 -subj /CN=${name} ` +
    `-keyout ${file}.key -out ${file}.crt ${signer}`;
  const [command, ...args] = [
    ...(offset ? withFakeClock({ offset }) : []),
    ...line.trim().split(' '),
    ...extensions.flatMap((one) => ['-addext', one]),
  ];
  execFileSync(command, args, { cwd, stdio: 'pipe' });
}

beforeAll(async () => {
  cluster = await startCluster({ nodes: 1, secure: true, flags: ['--log-level', 'info'] });
  certificates = cluster.certificates;
  openssl('expired', 'n1', { extensions: [BOTH, LOCAL], offset: '-9d' });
  openssl('self-signed', 'n1', { extensions: [BOTH, LOCAL], ca: null });
  openssl('other', 'other', { extensions: [BOTH, 'subjectAltName=DNS:other.test'] });
  openssl('client', 'n1', { extensions: ['extendedKeyUsage=clientAuth'] });
});
afterAll(() => cluster?.stop());

/** The timeout is longer than `run` waits, so only an early failure can pass. */
const raftctl = (endpoints, ...flags) =>
  run('raftctl', ['get', 'key', '--timeout', '1h', '--endpoints', endpoints, ...flags]);
const failure = (code, cause) => ({ code, stderr: expect.stringMatching(cause) });

test.each([
  ['expired', /expired/],
  ['self-signed', /self-signed/],
  ['other', /name/],
])('the certificate %s fails for a client, a server and a starting node', async (file, cause) => {
  const flags = certificates.flags(file);
  expect(await raftctl(cluster.endpoints, ...flags)).toMatchObject(failure(7, cause));
  expect(await run('raftd', ['--data-dir', cluster.dataDirectory('n1'), ...flags])).toMatchObject(
    failure(2, cause),
  );
  const server = createServer(readPems(certificates.of(file))).listen(0, '127.0.0.1');
  // A client that refuses the certificate can reset the connection.
  server.on('secureConnection', (socket) => socket.on('error', () => undefined));
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  expect(
    await raftctl(`127.0.0.1:${server.address().port}`, '--tls-ca', certificates.ca),
  ).toMatchObject(failure(7, cause));
});

test('a mismatch between TLS and plain text is named', async () => {
  const plain = `ws://${cluster.address('n1')}`;
  expect(await raftctl(plain)).toMatchObject(failure(7, /requires TLS/));
  expect(await raftctl(plain, '--tls-ca', certificates.ca)).toMatchObject(failure(2, /wss:/));
  expect(await raftctl(cluster.endpoints)).toMatchObject(failure(7, /trusted CA/));
  await using open = await startCluster({ nodes: 1 });
  expect(await raftctl(`wss://${open.address('n1')}`)).toMatchObject(
    failure(7, /does not use TLS/),
  );
});

test('unusable files and options are named without quoting a key', async () => {
  const { ca, cert, key } = certificates.of('admin');
  for (const [tls, field] of [
    [{ ca: key }, 'tls.ca'],
    [{ ca, cert }, 'tls.key'],
    [{ ca, cert, key: certificates.of('n1').key }, 'tls.key'],
    [{ ca, cert, key: readFileSync(key, 'base64') }, 'tls.key'],
    [{ rejectUnauthorized: false }, 'tls.rejectUnauthorized'],
  ]) {
    await expect(connect(cluster.endpoints, { tls })).rejects.toMatchObject({
      details: { field },
      message: expect.not.stringMatching(/\S{60}/),
    });
  }
  expect(await run('raftd', ['--tls-ca', ca])).toMatchObject(failure(2, /--tls-cert is missing/));
  await expect(certificates.create('init', '--peers', 'n1=a:1')).rejects.toThrow(/exists/);
  expect(statSync(key).mode & 0o077).toBe(0);
});

const peerSocket = (tls) => new WebSocket(`${cluster.endpoints}/peer`, SUBPROTOCOL, readPems(tls));

test.each([undefined, 'admin', 'client', 'other', 'expired', 'self-signed'])(
  'the certificate %s does not open /peer',
  async (file) => {
    const socket = peerSocket(file ? certificates.of(file) : { ca: certificates.ca });
    await expect(once(socket, 'open')).rejects.toThrow(/403/);
  },
);

test.each([
  ['n1', 'n1', 200],
  ['n1', 'n2', 403],
  ['admin', 'admin', 403],
  ['client', 'n1', 403],
  ['other', 'other', 403],
])('/peer/standing answers the certificate %s for the id %s with %d', async (file, id, status) => {
  const url = `https://${cluster.address('n1')}/peer/standing`;
  const empty = { listed: [], peers: [], clusters: [] };
  const sent = request(url, { ...readPems(certificates.of(file)), method: 'POST', agent: false });
  const caller = { id, address: 'a:1', name: 'raftd', hasLeader: false };
  const call = { ...caller, isMember: false, run: 'test', isCallback: true };
  sent.end(JSON.stringify({ ...caller, ...empty, call }));
  const [response] = await once(sent, 'response');
  sent.on('error', () => undefined);
  expect(response.resume().statusCode).toBe(status);
});

test("a node cannot use another node's id", async () => {
  const socket = peerSocket(certificates.of('n1'));
  await once(socket, 'open');
  const from = { id: 'n2', incarnation: 'x' };
  socket.send(
    encodePeerFrame({
      type: 'peer-hello',
      clusterName: 'raftd',
      from,
      to: 'n1',
      lane: 'control',
      featureLevel: 1,
      configuredAt: { index: 0, term: 0 },
      address: '',
    }),
  );
  const [bytes] = await once(socket, 'message');
  expect(decodePeerFrame(bytes, DEFAULT_WIRE_LIMITS).value.error.code).toBe('TLS_FAILED');
});

test('certificates reload when replaced and on SIGHUP, and a bad file keeps the old one', async () => {
  const node = cluster.node('n1');
  const { cert } = certificates.of('n1');
  const served = async () => {
    const [host, port] = cluster.address('n1').split(':');
    const socket = connectTls({ host, port, ca: readFileSync(certificates.ca) });
    await once(socket, 'secureConnect');
    const { serialNumber } = socket.getPeerCertificate();
    socket.destroy();
    return serialNumber;
  };
  const first = await served();
  writeFileSync(cert, readFileSync(cert).subarray(0, 200));
  await expect.poll(() => logged(node, 'tls_reload_failed'), WAIT).not.toEqual([]);
  expect(await served()).toBe(first);
  await certificates.create('node', 'n1', '127.0.0.1', '--force');
  await expect.poll(served, WAIT).not.toBe(first);
  node.kill('SIGHUP');
  await expect.poll(() => logged(node, 'tls_reloaded'), WAIT).toHaveLength(2);
});

test('a cluster runs on certificates from openssl, and raftctl can issue more from that CA', async () => {
  const directory = join(cluster.directory, 'openssl');
  const cwd = join(directory, 'certs');
  mkdirSync(cwd, { recursive: true });
  openssl('ca', 'root', {
    cwd,
    ca: null,
    key: 'rsa:2048',
    extensions: ['basicConstraints=CA:true'],
  });
  openssl('n1', 'n1', { cwd, extensions: [BOTH, LOCAL], key: 'rsa:2048' });
  openssl('n2', 'n2', { cwd, extensions: [LOCAL] });
  openssl('admin', 'admin', { cwd });
  await using other = await startCluster({ nodes: 2, secure: true, directory });
  const added = await other.addNode();
  // A joining node uses its certificate, even if it shares an environment with a worker.
  vi.stubEnv('RAFTD_API_TOKEN', 'revoked');
  await other.startNode(added).finally(() => vi.unstubAllEnvs());
  await using client = await connect(other.endpoints, other.admin);
  await expect
    .poll(async () => (await client.members.list()).members, WAIT)
    .toMatchObject(Array(3).fill({ role: 'voter' }));
});

test('a renewal keeps the hosts, and --check-config reports a missing host or a wrong file', async () => {
  const out = join(cluster.directory, 'renewed');
  const cert = (...args) => run('raftctl', ['cert', ...args, '--out', out]);
  const names = () => new X509Certificate(readFileSync(join(out, 'n1.crt'))).subjectAltName;
  await cert('init', '--peers', 'n1=127.0.0.1:1', '--host', 'lb.test');
  const before = names();
  expect(before).toContain('lb.test');
  expect(await cert('node', 'n1', '127.0.0.1', '--force')).toMatchObject({ code: 0 });
  expect(names()).toBe(before);

  const check = (file, host) =>
    run('raftd', ['--check-config', '--id', 'n1', '--data-dir', out, '--advertise', `${host}:1`], {
      environment: {
        RAFTD_TLS_CA: join(out, 'ca.crt'),
        RAFTD_TLS_CERT: join(out, `${file}.crt`),
        RAFTD_TLS_KEY: join(out, `${file}.key`),
      },
    });
  expect((await check('n1', 'other.test')).stdout).toContain('does not name other.test');
  expect((await check('n1', 'lb.test')).stdout).not.toContain('does not name');
  expect((await check('admin', 'lb.test')).stderr).toContain('RAFTD_TLS_CERT has the common name');
});
