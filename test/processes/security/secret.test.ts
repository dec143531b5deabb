// The file from `raftctl cert secret`. manual/how-tos.test.ts replaces it and restores with it.

import { X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import {
  chmodSync,
  chownSync,
  copyFileSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { networkInterfaces, tmpdir } from 'node:os';
import { join } from 'node:path';
import { connect as connectTls } from 'node:tls';

import { startNode } from '@raftd/node';
import { allocatePorts, Certificates, startCluster } from '@raftd/scripts';
import { afterAll, afterEach, beforeAll, expect, test, vi } from 'vitest';

import { connect } from '../../src/built-client.js';
import { logged, PATIENT, run, untilVoters } from '../../src/index.js';

const scratch = mkdtempSync(join(tmpdir(), 'raftd-secret-'));
const SECRET = join(scratch, 'raftd.secret');
const CA = `${SECRET}.crt`;
const SLOW = { timeoutMs: 60_000, callTimeoutMs: 60_000 };
const read = (path: string) => readFileSync(path, 'utf8');

beforeAll(() => run('raftctl', ['cert', 'secret', SECRET]));
afterAll(() => rmSync(scratch, { recursive: true }));
afterEach(() => void vi.unstubAllEnvs());

/** The nodes must not inherit the clients' variables. */
const start = (nodes: number, ...flags: string[]) =>
  startCluster({ nodes, flags: ['--secret-file', SECRET, ...flags], wrapper: () => ['env', '-i'] });

const raftctl = (endpoints: string, line: string, environment = {}) =>
  run('raftctl', ['--endpoints', endpoints, '--timeout', '60s', ...line.split(' ')], {
    environment: { RAFTD_SECRET_FILE: SECRET, ...environment },
  });
const addressesOf = ({ endpoints }) => endpoints.replace('ws://', '');

test('the secret is private, never expires, and is not overwritten', async () => {
  const text = read(SECRET);
  expect([statSync(SECRET).mode & 0o777, statSync(CA).mode & 0o777]).toEqual([0o600, 0o644]);
  expect(read(CA)).not.toContain('PRIVATE');
  for (const pem of [text, read(CA)]) expect(new X509Certificate(pem).validTo).toContain('9999');
  const again = await run('raftctl', ['cert', 'secret', SECRET]);
  expect(again).toMatchObject({ code: 2, stderr: expect.stringContaining('exists') });
  expect(read(SECRET)).toBe(text);
});

test('nodes with the secret require a login, and another joins with the same file', async () => {
  await using cluster = await start(3);
  const endpoints = addressesOf(cluster);
  const admin = async (line: string) => (await raftctl(endpoints, line)).stdout.trim();
  await expect
    .poll(() => admin('auth status'))
    .toBe('authentication is on; you are admin (roles: admin)');
  await expect(connect(endpoints)).rejects.toMatchObject({ code: 'TLS_FAILED' });
  const anonymous = connect(endpoints, { ...SLOW, tls: { ca: CA } }).then((it) => it.get('key'));
  await expect(anonymous).rejects.toMatchObject({ code: 'UNAUTHENTICATED' });

  await admin('user add billing');
  const token = await admin('user token billing');
  const asWorker = { RAFTD_SECRET_FILE: '', RAFTD_TLS_CA: CA, RAFTD_API_TOKEN: token };
  expect((await raftctl(endpoints, 'auth status', asWorker)).stdout).toContain('you are billing');
  const withFlag = await raftctl(endpoints, `auth status --secret-file ${SECRET}`, asWorker);
  expect(withFlag.stdout).toContain('you are admin');

  // A client's own login takes precedence, so that a leftover variable gives no further rights.
  await admin(`cert client billing --out ${join(scratch, 'issued')}`);
  const { cert, key } = new Certificates(join(scratch, 'issued')).of('billing');
  for (const own of [{ RAFTD_API_TOKEN: token }, { RAFTD_TLS_CERT: cert, RAFTD_TLS_KEY: key }])
    expect((await raftctl(endpoints, 'auth status', own)).stdout).toContain('you are billing');

  expect(await admin('lock report -- env')).not.toContain('RAFTD_SECRET_FILE');
  await cluster.startNode(await cluster.addNode());
  vi.stubEnv('RAFTD_SECRET_FILE', SECRET);
  await using client = await connect(endpoints, SLOW);
  await untilVoters(client, ['n1', 'n2', 'n3', 'n4']);
  const advice = await raftctl(endpoints, 'member add n5 127.0.0.1:1');
  expect(advice.stderr).toMatch(/--join \S+ --secret-file raftd.secret\n/);
});

test("a node's certificate names the hosts of --http-hosts, as for a load balancer", async () => {
  await using cluster = await start(1, '--http-hosts', 'raftd.example.com:443,*.internal.test,*');
  const status = (name: string) =>
    raftctl(addressesOf(cluster), 'auth status', { RAFTD_TLS_SERVER_NAME: name });
  for (const name of ['raftd.example.com', 'raftd.internal.test', 'localhost'])
    expect(await status(name)).toMatchObject({ code: 0 });
  expect((await status('other.example.com')).stderr).toMatch(/wrong name.*--http-hosts/);
  expect(logged(cluster.node('n1'), 'setting_warning')).toEqual([]);
});

test('a node on all interfaces is named by each of its addresses', async () => {
  const [port] = await allocatePorts(1);
  await using node = await startNode({
    listen: `0.0.0.0:${port}`,
    dataDir: join(scratch, 'wildcard'),
    secretFile: SECRET,
    httpHosts: ['2001:db8::1', '[2001:db8::2]:443'],
    logLevel: 'silent',
  });
  const socket = connectTls({ host: '127.0.0.1', port, ca: read(CA) });
  await once(socket, 'secureConnect');
  const certificate = socket.getPeerX509Certificate();
  socket.destroy();
  const own = Object.values(networkInterfaces()).flatMap((all) => all.map((it) => it.address));
  const unnamed = [...own, '2001:db8::1', '2001:db8::2'].filter((it) => !certificate.checkIP(it));
  expect([node.id, unnamed]).toEqual(['n1', []]);
});

test.each([
  [2, 'would start a new single node cluster'],
  [-12, 'would start a new single node cluster'],
  [-48, 'more than a day old'],
  [48, 'check the clocks'],
])('a secret from a clock that is %d h ahead is valid', async (hours, says) => {
  const file = join(scratch, `clock${hours}.secret`);
  const shift = `const { now } = Date; Date.now = () => now() + ${hours * 3_600_000}`;
  const NODE_OPTIONS = `--import=data:text/javascript,${encodeURIComponent(shift)}`;
  await run('raftctl', ['cert', 'secret', file], { environment: { NODE_OPTIONS } });
  const place = ['--listen', '0.0.0.0:7400', '--data-dir', join(scratch, 'none')];
  const checked = await run('raftd', ['--check-config', '--secret-file', file, ...place]);
  expect(checked).toMatchObject({ code: 0, stdout: expect.stringContaining(says) });
});

test.each([
  ['with line breaks', (text) => text],
  ['in one line', (text) => text.replaceAll('\n', '\\n')],
  ['in quotes', (text) => JSON.stringify(text)],
])('an embedded node and its client take the text of the secret %s', async (form, written) => {
  vi.stubEnv('RAFTD_SECRET_FILE', written(read(SECRET)));
  await using node = await startNode({
    listen: `127.0.0.1:${(await allocatePorts(1))[0]}`,
    dataDir: join(scratch, form),
    secretFile: process.env.RAFTD_SECRET_FILE,
    logLevel: 'silent',
  });
  await using client = await connect(node.endpoints, SLOW);
  await expect.poll(() => client.auth.status()).toMatchObject({ enabled: true, user: 'admin' });
});

test('a running node keeps its certificate while the file is damaged', async () => {
  const file = join(scratch, 'changing.secret');
  writeFileSync(file, read(SECRET));
  await using cluster = await startCluster({ nodes: 1, flags: ['--secret-file', file] });
  writeFileSync(file, read(CA));
  await expect.poll(() => logged(cluster.node('n1'), 'tls_reload_failed')).toHaveLength(1);
  expect(await raftctl(addressesOf(cluster), 'put key value')).toMatchObject({ code: 0 });
});

test('the secret is replaced while a lock stays held, and the old one is then refused', async () => {
  const [file, url] = ['own.secret', 'shop.url'].map((it) => join(scratch, it));
  const fileOf = (id: string) => join(scratch, `${id}.secret`);
  const install = (...ids: string[]) => ids.forEach((id) => copyFileSync(file, fileOf(id)));
  copyFileSync(SECRET, file);
  install('n1', 'n2', 'n3');
  const wrapper = (id: string) => ['env', `RAFTD_SECRET_FILE=${fileOf(id)}`];
  await using cluster = await startCluster({ nodes: 3, flags: PATIENT, wrapper });
  const endpoints = addressesOf(cluster);
  const admin = (line: string) => raftctl(endpoints, line, { RAFTD_SECRET_FILE: file });
  const secret = async (line: string) => JSON.parse((await admin(`secret ${line} -o json`)).stdout);
  writeFileSync(url, (await admin('app add shop')).stdout);
  vi.stubEnv('RAFTD_URL_FILE', url);
  await using worker = await connect(undefined, SLOW).finally(() => vi.unstubAllEnvs());
  const lock = await worker.lock('report').acquire({ ttlMs: 60_000 });
  await using thief = await connect(endpoints, { tls: { ca: CA, cert: SECRET, key: SECRET } });

  expect((await secret('replace')).next).toContainEqual(expect.stringContaining('app url shop'));
  install('n1', 'n2');
  await expect.poll(async () => (await secret('status')).next).toEqual([`install ${file} on n3`]);
  const trusting = read(file);
  const early = await run('raftctl', ['secret', 'replace', '--force', '--timeout', '3s'], {
    environment: { RAFTD_SECRET_FILE: file, RAFTD_ENDPOINTS: endpoints },
  });
  expect([early.stderr, read(file)]).toEqual([`raftctl: first install ${file} on n3\n`, trusting]);
  expect((await admin('doctor')).stdout).toMatch(/several secrets.*raftctl secret status/s);
  install('n3');
  writeFileSync(url, (await admin('app url shop')).stdout);
  expect(await secret('replace')).toMatchObject({ stage: 'used' });
  install('n1', 'n2', 'n3');
  await thief.put('still trusted', '');
  const outdated = { RAFTD_SECRET_FILE: saved(trusting) };
  const advice = async () => (await raftctl(endpoints, 'secret status', outdated)).stdout;
  await expect.poll(advice).toContain('with the later version');

  await cluster.kill('n3', 'SIGTERM');
  expect((await admin('secret replace')).stderr).toMatch(/first check the file on n3.*--force/);
  await cluster.startNode('n3');
  expect(await secret('replace')).toMatchObject({ stage: 'single' });
  install('n1', 'n2', 'n3');
  const stolen = () => thief.get('still trusted', { timeoutMs: 2_000 }).then(String, String);
  await expect.poll(stolen, { timeout: 20_000 }).toContain('RaftdError');
  for (const id of cluster.ids) {
    expect(logged(cluster.node(id), 'tls_trust_changed')).toEqual([]);
    await cluster.kill(id, 'SIGTERM');
    await cluster.startNode(id);
    await lock.guard.put('report', id);
  }
  const old = await raftctl(endpoints, 'auth status', { RAFTD_TLS_CA: `${file}.crt` });
  expect(old.stderr).toContain('rejected the certificate of "admin"');
  const { stderr } = await raftctl(endpoints, 'doctor');
  expect(stderr).toMatch(/do not have the secret in .*it was replaced/);
  expect(stderr).not.toContain('--tls-ca');

  copyFileSync(SECRET, fileOf('n3'));
  const doctor = async () => (await admin('doctor')).stdout;
  await expect.poll(doctor).toMatch(/reachable +The node has another secret/);
  expect(await secret('replace --force')).toMatchObject({ stage: 'trusted' });
});

test('"secret replace" refuses a secret that it cannot rewrite', async () => {
  await using cluster = await start(1);
  const other = join(scratch, 'further.secret');
  await run('raftctl', ['cert', 'secret', other]);
  for (const [RAFTD_SECRET_FILE, says] of [
    ['', '--secret-file or RAFTD_SECRET_FILE'],
    [read(SECRET), 'must be a path'],
    [saved(read(SECRET) + read(SECRET)), 'several secrets'],
    [saved(read(SECRET) + read(`${other}.crt`)), 'several secrets or CAs'],
  ]) {
    const refused = await raftctl(addressesOf(cluster), 'secret replace', { RAFTD_SECRET_FILE });
    expect(refused).toMatchObject({ code: 2, stderr: expect.stringContaining(says) });
  }
});

test('a secret that has just replaced another lets no empty node form a cluster', async () => {
  await using cluster = await start(1);
  const RAFTD_SECRET_FILE = saved(read(SECRET));
  await raftctl(addressesOf(cluster), 'secret replace', { RAFTD_SECRET_FILE });
  const [, next] = read(RAFTD_SECRET_FILE).split('# The next secret:\n');
  const flags = ['--check-config', '--advertise', '192.0.2.1:7400', '--data-dir', scratch + '/new'];
  const check = async (file) => (await run('raftd', [...flags, '--secret-file', file])).stdout;
  expect(await check(saved(next))).toContain('has replaced another');
  expect(await check(SECRET)).not.toContain('has replaced another');
});

test.runIf(process.geteuid?.() === 0)('a replaced secret keeps its group', async () => {
  await using cluster = await start(1);
  const file = saved(read(SECRET));
  chownSync(file, 0, 1234);
  chmodSync(file, 0o640);
  const replaced = await raftctl(addressesOf(cluster), 'secret replace', {
    RAFTD_SECRET_FILE: file,
  });
  expect([replaced.code, statSync(file)]).toMatchObject([0, { gid: 1234, mode: 0o100640 }]);
});

test("doctor reports a secret that everyone can read, or that is a worker's CA", async () => {
  const file = join(scratch, 'open.secret');
  copyFileSync(SECRET, file);
  await using cluster = await startCluster({ nodes: 1, flags: ['--secret-file', file] });
  const endpoints = addressesOf(cluster);
  const findings = async (environment) => {
    const { checks } = JSON.parse((await raftctl(endpoints, 'doctor -o json', environment)).stdout);
    return checks.filter(({ check }) => check === 'secret').map((it) => `${it.node} ${it.detail}`);
  };
  await raftctl(endpoints, 'user add billing');
  const RAFTD_API_TOKEN = (await raftctl(endpoints, 'user token billing')).stdout.trim();
  const asWorker = (RAFTD_TLS_CA) => ({ RAFTD_SECRET_FILE: '', RAFTD_TLS_CA, RAFTD_API_TOKEN });
  expect((await raftctl(endpoints, 'doctor', asWorker(SECRET))).stderr).toContain('its CA file');
  await raftctl(endpoints, 'user grant billing admin');
  expect(await findings(asWorker(SECRET))).toEqual([expect.stringContaining('its CA file')]);
  expect(await findings(asWorker(CA))).toEqual([]);
  expect(await findings({ RAFTD_SECRET_FILE: file })).toEqual([]);
  chmodSync(file, 0o644);
  expect(await findings({ RAFTD_SECRET_FILE: file })).toEqual([
    'null every user of this machine can read the secret',
    'n1 every user of its host can read the secret',
  ]);
});

const blocks = () => read(SECRET).split(/(?=-----BEGIN)/);
const saved = (text: string) => {
  const file = join(scratch, 'wrong.secret');
  writeFileSync(file, text);
  return file;
};

test.each([
  ['a missing file', () => join(scratch, 'none.secret'), 'cannot be read'],
  ["the CA's certificate", () => CA, 'raftctl cert secret'],
  ['a password', () => saved('hunter2\n'), 'raftctl cert secret'],
  ["a file without the CA's key", () => saved(blocks().slice(0, 3).join('')), 'cert secret'],
  ['a large file', () => saved('x'.repeat(5e6)), 'at most 2097152 bytes'],
  ['text without line breaks', () => read(SECRET).replaceAll('\n', ' '), 'restore its lines'],
  ['text in Base64', () => btoa(read(SECRET)), 'cannot be read'],
])('%s is refused, and no key is printed', async (_, value, says) => {
  const environment = { RAFTD_SECRET_FILE: value() };
  for (const { code, stderr } of [
    await run('raftd', ['--check-config'], { environment }),
    await raftctl('127.0.0.1:1', 'status', environment),
  ]) {
    expect(stderr).toMatch(/RAFTD_SECRET_FILE|--secret-file/);
    expect(stderr).toContain(says);
    expect(stderr.length).toBeLessThan(300);
    expect(code).toBe(2);
  }
});

test("a node refuses both kinds of TLS settings, but ignores those of a client's shell", async () => {
  const check = (args: string[], environment = {}) =>
    run('raftd', ['--check-config', ...args], { environment });
  const both = await check(['--secret-file', SECRET, '--tls-ca', CA]);
  expect(both.stderr).toContain('either --secret-file or --tls-ca');
  const shell = { RAFTD_ENDPOINTS: 'n1:7400', RAFTD_TLS_CA: CA, RAFTD_SECRET_FILE: 'none.secret' };
  const config = join(scratch, 'raftd.json');
  writeFileSync(config, JSON.stringify({ 'secret-file': SECRET }));
  expect(await check(['--config', config], shell)).toMatchObject({ code: 0 });
  expect(await check(['--secret-file', SECRET], shell)).toMatchObject({ code: 0 });

  const own = new Certificates(join(scratch, 'own'));
  await own.create('init', '--peers', 'n1=127.0.0.1:1');
  expect(await check(own.flags('n1'), shell)).toMatchObject({ code: 0 });
});
