// Certificates with unusual keys and names. Node.js before 26.12.1 crashes on some curves.

import { X509Certificate } from 'node:crypto';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { startCluster } from '@raftd/scripts';
import { remoteOf } from '@raftd/transport';
import { afterAll, expect, test } from 'vitest';

import { CA, OpenSsl } from '../../src/certificate-layouts.js';
import { httpGet } from '../../src/http-get.js';
import { run } from '../../src/index.js';

const directory = mkdtempSync(join(tmpdir(), 'raftd-'));
const ssl = new OpenSsl(directory);
const onCurve = (name: string): string => `ec -pkeyopt ec_paramgen_curve:${name}`;

afterAll(() => rmSync(directory, { recursive: true }));

test('a node survives an untrusted client certificate on a Brainpool curve', async () => {
  await using cluster = await startCluster({ nodes: 1, secure: true });
  const { cert, key } = ssl.issue('admin', { algorithm: onCurve('brainpoolP256r1') });
  const options = { ca: readFileSync(cluster.certificates.ca), cert, key };
  const { status } = await httpGet(`https://${cluster.address('n1')}/metrics`, options);
  // A client whose OpenSSL cannot sign with this key sends no certificate, and gets 401.
  expect(status).toBeOneOf([401, 403]);
});

test('--check-config refuses a certificate on secp256k1', async () => {
  const root = ssl.issue('root', { extensions: CA });
  const { name } = ssl.node('n1', { by: root, algorithm: onCurve('secp256k1') });
  const files = { ca: `${root.name}.crt`, cert: `${name}.crt`, key: `${name}.key` };
  const flags = Object.entries(files).map(
    ([flag, file]) => `--tls-${flag}=${join(directory, file)}`,
  );
  expect(await run('raftd', ['--check-config', '--id', 'n1', ...flags])).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('key type'),
  });
});

test('nodes, a client and doctor connect under a CA on a Brainpool curve', async () => {
  const root = ssl.issue('root', { extensions: CA, algorithm: onCurve('brainpoolP256r1') });
  const nodes = ['n1', 'n2'].map((id) => [id, ssl.node(id, { by: root })] as const);
  const admin = ssl.issue('admin', { by: root });
  mkdirSync(join(directory, 'certs'));
  for (const [name, { cert, key }] of [...nodes, ...Object.entries({ ca: root, admin })]) {
    writeFileSync(join(directory, 'certs', `${name}.crt`), cert);
    writeFileSync(join(directory, 'certs', `${name}.key`), key, { mode: 0o600 });
  }
  await using cluster = await startCluster({ nodes: 2, secure: true, directory });
  const flags = ['--endpoints', cluster.endpoints, ...cluster.certificates.flags('admin')];
  expect((await run('raftctl', ['doctor', ...flags])).stdout).toMatch(/n2 +certificate +ok/);
});

const SERVER = ['extendedKeyUsage=serverAuth', 'subjectAltName=DNS:a.test,IP:127.0.0.1'];
const KEYS = [
  ...['P-256', 'secp256k1', 'brainpoolP256r1', 'SM2'].map(onCurve),
  `${onCurve('secp256k1')} -pkeyopt ec_param_enc:explicit`,
  'ed25519',
  'rsa-pss -pkeyopt rsa_keygen_bits:1024',
];

test.each([
  ['/OU=raftd-node/CN=n1', { node: 'n1' }],
  ['/OU=other/OU=raftd-node+CN=n1', { node: 'n1' }],
  ['/CN=n1,OU=raftd-node', { user: 'n1,OU=raftd-node' }],
  ['/CN=n1\nOU=raftd-node', { user: 'n1\nOU=raftd-node' }],
  ['/CN=#a\\\\2C\\+"b"', { user: '#a\\2C+"b"' }],
  ['/CN=日本語', { user: '日本語' }],
  ['/CN= a \\+ OU=raftd-node +O=b', { user: ' a + OU=raftd-node ' }],
  ['/', {}],
  ['/O=a\nCN=admin', {}],
  ['/CN=admin/CN=other', {}],
])('the subject %j has the identity %j with every type of key', (subject, identity) => {
  const by = ssl.issue('root', { extensions: CA });
  for (const algorithm of KEYS) {
    const { cert } = ssl.issue('', { by, subject, algorithm, extensions: SERVER });
    const fields = new X509Certificate(cert).toLegacyObject();
    const issuedMs = 'user' in identity ? Date.parse(fields.valid_from) : undefined;
    expect(remoteOf('', fields, () => false)).toEqual({ address: '', ...identity, issuedMs });
  }
});
