// Applications on three secure nodes: their URL, their namespace and the commands printed for them.

import { execFile } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';

import { startCluster } from '@raftd/scripts';
import { afterAll, afterEach, beforeAll, expect, test, vi } from 'vitest';

import { connect } from '../../src/built-client.js';
import { logged, PATIENT, run } from '../../src/index.js';
import { blocksOf, docsPage } from '../../src/page.js';

const scratch = mkdtempSync(join(tmpdir(), 'raftd-apps-'));
const SECRET = join(scratch, 'raftd.secret');
const SLOW = { timeoutMs: 60_000, callTimeoutMs: 60_000 };
const EVENTUALLY = { timeout: 60_000 };
const EACH_SECOND = {
  cron: '* * * * * *',
  timezone: 'UTC',
  missed: 'all',
  onNotice: Date,
  ttlMs: 3_000,
};
const own = (path: string) => fileURLToPath(new URL(path, import.meta.url));
const read = (path: string) => readFileSync(path, 'utf8');
const tokenOf = (url: string) => /raftd_\w+/.exec(url)[0];

const start = (nodes: number, secret: string) =>
  startCluster({
    nodes,
    flags: [...PATIENT, '--secret-file', secret, '--log-level', 'info'],
    wrapper: () => ['env', '-i'],
  });
const loginOf = ({ endpoints }, secret = SECRET) => ({
  RAFTD_ENDPOINTS: endpoints.replace('ws://', ''),
  RAFTD_SECRET_FILE: secret,
});

/** Runs a command line in a shell, as its reader would. */
const shell = (line: string, environment) =>
  promisify(execFile)('sh', ['-c', line], {
    env: { PATH: `${scratch}:${process.env.PATH}`, ...environment },
  }).then(
    (it) => ({ ...it, code: 0 }),
    (error) => error,
  );

let cluster;
let login;
const urls: Record<string, string> = {};
async function admin(line: string, environment = login): Promise<string> {
  const { code, stdout, stderr } = await shell(line, environment);
  expect(code, stderr).toBe(0);
  return stdout.trim();
}
const asAdmin = () =>
  connect(login.RAFTD_ENDPOINTS, { ...SLOW, tls: { ca: SECRET, cert: SECRET, key: SECRET } });

beforeAll(async () => {
  symlinkSync(own('../../../packages/cli/bin/raftctl.js'), join(scratch, 'raftctl'));
  await run('raftctl', ['cert', 'secret', SECRET]);
  cluster = await start(3, SECRET);
  login = loginOf(cluster);
  await vi.waitUntil(
    async () => (await admin('raftctl auth status')).includes('is on'),
    EVENTUALLY,
  );
  for (const name of ['shop', 'shop2'])
    urls[name] = await admin(`raftctl app add ${name} --label 'first <host>'`);
}, 120_000);
afterAll(async () => {
  await cluster?.[Symbol.asyncDispose]();
  rmSync(scratch, { recursive: true });
});
afterEach(() => void vi.unstubAllEnvs());

test('one program runs as two applications at once, with equal results', async () => {
  expect(urls.shop).toMatch(/^raftds:\/\/shop:raftd_\w+@([\d.:]+,){2}[\d.:]+\/shop\?ca=[\w-]+$/);
  const [one, other] = await Promise.all(
    Object.values(urls).map((url) => shell(`node ${own('every-call.mjs')}`, { RAFTD_URL: url })),
  );
  expect(one.stderr).toMatch(/^shop\/cleanup@\S+\n$/);
  expect(other.stderr).toMatch(/^shop2\/cleanup@\S+\n$/);
  expect(other.stdout).toBe(one.stdout);
  expect(JSON.parse(one.stdout)).toMatchObject({
    keys: [['a', 'schedule/monday', 'z'], ['schedule/monday'], '1'],
    events: ['put a', 'put schedule/monday', 'put z', 'delete schedule/monday', 'delete z'],
    leader: ['import', 7],
    shards: ['feeds/0', 'feeds/1'],
    jobs: ['cleanup'],
    left: ['a', 'checkpoint/import', 'pages/1', 'web/one'],
  });
  await using root = await asAdmin();
  const keys = (await root.rangeAll({ prefix: '' })).records.map((it) => it.keyText);
  const elections = (await root.listElections()).elections.map((it) => it.election);
  for (const name of [...keys, ...elections]) expect(name).toMatch(/^(\w+\/)?shop2?\//);
});

test('an application can do nothing outside, even with the full names', async () => {
  await using shop = await connect(urls.shop, { ...SLOW, namespace: '/' });
  await shop.put('shop/inside', '');
  for (const call of [
    () => shop.get('shop2/a'),
    () => shop.put('shop', ''),
    () => shop.rangeAll({ prefix: 'schedule/' }),
    () => shop.lock('shop2/report').acquire(),
    () => shop.election('shop2/import').pause(),
    () => shop.auth.createToken('shop'),
  ])
    await expect(call()).rejects.toMatchObject({ code: 'PERMISSION_DENIED' });
});

test('app add does all or nothing, and tokens have a label and a time', async () => {
  await admin('raftctl user add taken && raftctl put schedule/used/a 1');
  for (const [line, text] of [
    ['add taken', 'taken already exists'],
    ['add shop', 'raftctl app url shop'],
    ['add used', '--adopt'],
    ['add schedule', 'NAME cannot be'],
    ['url admin', 'no application'],
  ])
    expect(await shell(`raftctl app ${line}`, login)).toMatchObject({
      stdout: '',
      stderr: expect.stringContaining(text),
    });
  expect(await admin('raftctl role list')).not.toMatch(/taken|used/);
  const adopted = await admin('raftctl app add used --adopt');
  expect(await admin('raftctl get schedule/a', { RAFTD_URL: adopted })).toBe('1');
  const proxied = await admin('raftctl app url shop --address wss://example.test/raftd');
  expect(proxied).toContain('@example.test:443%2Fraftd/shop?');
  expect(await admin('raftctl user list')).toMatch(
    /^shop .* 20\d\d-\S+ +first <host>\n +\w{32} +20/m,
  );
});

test('settings that contradict the URL are refused, and no error has the token', async () => {
  const url = urls.shop;
  const file = join(scratch, 'saved.url');
  writeFileSync(file, `\uFEFF${url}\r\n`);
  const [first] = login.RAFTD_ENDPOINTS.split(',');
  const attempt = async (environment, target?, options?) => {
    vi.unstubAllEnvs();
    for (const [name, value] of Object.entries(environment)) vi.stubEnv(name, value);
    await using client = await connect(target, { ...SLOW, ...options });
    return `${(await client.auth.status()).user} ${(await client.get('whose'))?.valueText}`;
  };
  await admin('raftctl put whose root && raftctl --namespace shop put whose inside');
  for (const given of [
    [{ RAFTD_URL_FILE: file }],
    [{ RAFTD_URL: `"${url}"` }],
    [{ RAFTD_URL: url, ...login }],
    [{ RAFTD_URL: url }, first],
    [{ RAFTD_URL: url }, undefined, { namespace: 'shop' }],
    [{ RAFTD_URL: urls.shop2 }, url],
  ])
    expect(await attempt(...given)).toBe('shop inside');
  const foreign = { ...login, RAFTD_URL: 'https://dashboard' };
  expect(await attempt(foreign, first)).toBe(await attempt(login, first));
  expect(await admin('raftctl lock own -- printenv RAFTD_URL', foreign)).toBe(foreign.RAFTD_URL);
  expect(await attempt({ RAFTD_URL: url, ...login }, first, { namespace: '/' })).toBe('admin root');
  for (const [text, ...given] of [
    ['other nodes than the given', { RAFTD_URL: url }, '127.0.0.1:1'],
    ['other nodes than RAFTD_ENDPOINTS', { RAFTD_URL: url, RAFTD_ENDPOINTS: '127.0.0.1:1' }],
    ['both set', { RAFTD_URL: url, RAFTD_URL_FILE: file }],
    ['RAFTD_URL is empty', { RAFTD_URL: '', ...login }],
    ['contradicts namespace shop2', { RAFTD_URL: url }, undefined, { namespace: 'shop2' }],
    ['contradicts RAFTD_API_TOKEN', { RAFTD_URL: url, RAFTD_API_TOKEN: 'other' }],
    ['contradicts auth', {}, url, { auth: { token: 'other' } }],
    ['put it in RAFTD_URL', { RAFTD_ENDPOINTS: url }],
    ['put it in RAFTD_URL', {}, [url]],
    ['must be HOST:PORT', {}, url.replace('raftds', 'wss')],
    ['tls.ca', { RAFTD_TLS_CA: url }, first],
    ['must be one URL', { RAFTD_URL: 'ws://127.0.0.1:1' }],
    ['readable file', { RAFTD_URL_FILE: url }],
    ['incomplete ca', { RAFTD_URL: url.slice(0, -20) }],
    ['no complete token', { RAFTD_URL: url.replace(/.@/, '@') }],
    ['must be one URL', { RAFTD_URL: `${url}\n${url}` }],
    ['RAFTD_URL', { RAFTD_URL: url.replace('@', ',') }],
    ['RAFTD_URL', { RAFTD_URL: url.replace('raftds', 'raftd') }],
  ]) {
    const error = await attempt(...given).catch((it) => it);
    expect(error.message).toContain(text);
    expect(error.stack + JSON.stringify(error)).not.toContain(tokenOf(url).slice(-40, -1));
  }
  for (const [line, environment] of [
    [`raftctl --endpoints '${url}' status`, {}],
    [`raftctl '${url}'`, {}],
    [`raftctl --secret-file ${SECRET} get whose`, { RAFTD_URL: url }],
    ['raftctl --namespace shop2 get whose', { RAFTD_URL: url }],
  ]) {
    const { code, stderr } = await shell(line, environment);
    expect(code, stderr).toBe(2);
    expect(stderr).not.toContain(tokenOf(url));
  }
});

test("a wrapper's command stays in the namespace, and gets the token only on request", async () => {
  const environment = { RAFTD_URL: urls.shop, ...login };
  const printed = await admin('raftctl lock wrapped -- env', environment);
  expect(printed).not.toMatch(/raftd_|SECRET/);
  expect(printed).toMatch(/^RAFTD_URL=raftds:\/\/[\d.:,]+\/shop\?ca=/m);
  const inner = `--pass-credentials -- sh -c 'raftctl election show $RAFTD_ELECTION -o json'`;
  expect(await admin(`raftctl lock wrapped ${inner}`, environment)).toContain('"token"');
  expect(await admin(`raftctl --namespace shop lock wrapped ${inner}`)).toContain('"token"');
});

test('the commands about a failed tick work for the application and the administrator', async () => {
  await using shop = await connect(urls.shop, SLOW);
  const stop = new AbortController();
  const options = { ...EACH_SECOND, retries: 0, onError: Date, signal: stop.signal };
  const running = shop.schedule('mail', options, () => Promise.reject(new Error('failed')));
  await expect
    .poll(async () => (await shop.job('mail').show())?.unrepaired, EVENTUALLY)
    .toBeGreaterThan(0);
  stop.abort();
  await running;
  const [, retry] = /run "(.*?)"/.exec((await shop.job('mail').show()).problem);
  const [, runs] = /Run (raftctl .*?),/.exec((await shell('raftctl doctor', login)).stdout);
  for (const environment of [login, { RAFTD_URL: urls.shop }]) {
    expect(await admin(runs, environment)).toContain('failed');
    const { stdout, stderr } = await shell(retry, environment);
    expect(stdout + stderr).toMatch(/^request \d+: retry|already/);
  }
  expect((await shell(retry, { RAFTD_URL: urls.shop2 })).stderr).toContain('PERMISSION_DENIED');
});

test.each([
  [
    'job',
    (it, stop) =>
      it.schedule('billing/1', { ...EACH_SECOND, signal: stop.signal }, () => stop.abort()),
  ],
  [
    'shards',
    (it, stop) => it.shards('feeds', { count: 1, signal: stop.signal }, () => stop.abort()),
  ],
  ['locks', (it) => it.locks(["it's", 'b']).run(Date)],
  [
    'txn',
    (it) =>
      it.txn({
        then: [
          { type: 'get', key: 'é' },
          { type: 'delete', key: '-b' },
        ],
      }),
  ],
  ['ttl', (it) => it.put('key', '', { ttlMs: 1_000 })],
  ['barrier', (it) => it.barrier('start', { parties: 1 }).enter()],
  ['watch', (it) => it.watch({ prefix: 'shop/' }, { fromRevision: 1 }).next()],
])('one command grants all that a denied call lacks: %s', async (name, call) => {
  await using root = await asAdmin();
  await root.auth.addUser({ name });
  const { token } = await root.auth.createToken(name);
  await using client = await connect(login.RAFTD_ENDPOINTS, {
    ...SLOW,
    tls: { ca: SECRET },
    auth: { token },
  });
  const error = await call(client, new AbortController()).catch((it) => it);
  expect(error.code).toBe('PERMISSION_DENIED');
  await admin(/runs: (.*)/.exec(error.message)[1]);
  await call(client, new AbortController());
  if (name !== 'job') return;

  await root.put('schedule/billing/10', '{"tick":"2026-01-01T00:00:00Z"}');
  await root.election('billing/10').pause();
  for (const other of [
    () => client.job('billing/10').trigger(),
    () => client.election('billing/10').campaign(),
    () => client.observeElections({ prefix: 'billing/1' }).next(),
  ])
    await expect(other()).rejects.toMatchObject({ code: 'PERMISSION_DENIED' });
  await client.job('billing/1').trigger();
  expect((await client.listJobs()).jobs).toMatchObject([{ name: 'billing/1' }]);
  expect((await client.listElections()).elections).toMatchObject([{ election: 'billing/1' }]);
  await root.delete('schedule/billing/10');
});

test("doctor fails while both names are at work, and the manual's move repeats no tick", async () => {
  const url = await admin('raftctl app add mover');
  await using old = await asAdmin();
  await using moved = await connect(url, SLOW);
  const locks = [await old.lock('billing').acquire(), await moved.lock('billing').acquire()];
  const { code, stdout } = await shell('raftctl doctor', login);
  expect([code, stdout]).toEqual([
    5,
    expect.stringContaining('mover/billing and billing are both'),
  ]);
  await locks[0].release();
  expect((await shell('raftctl doctor', login)).stdout).not.toContain('both at work');
  await locks[1].release();

  const ticks = [];
  const runTwice = (client, stop = new AbortController()) =>
    client.schedule('billing', { ...EACH_SECOND, signal: stop.signal }, ({ scheduledAt }) => {
      if (ticks.push(+scheduledAt) % 2 === 0) setImmediate(() => stop.abort());
    });
  await runTwice(old);
  await old.put('checkpoint/billing', '7');
  const [program] = blocksOf(docsPage('operations/namespaces'), 'js');
  const library = own('../../../packages/client/dist/index.js');
  const file = join(scratch, 'move.mjs');
  writeFileSync(
    file,
    program.replace("'raftd'", `'${library}'`).replace("ce: 'billing'", "ce: 'mover'"),
  );
  await admin(`node ${file}`);
  await runTwice(moved);
  expect(ticks).toEqual(ticks.map((_, at) => ticks[0] + 1_000 * at));
  expect((await moved.get('checkpoint/billing')).valueText).toBe('7');
});

test('an application survives a new secret and token, and a restore repeats no tick', async () => {
  const [secret, next, file, backup] = ['used', 'next', 'shop.url', 'backup'].map((it) =>
    join(scratch, it),
  );
  await run('raftctl', ['cert', 'secret', next]);
  writeFileSync(secret, read(SECRET));
  await using single = await start(1, secret);
  const here = loginOf(single, secret);
  await expect.poll(() => admin('raftctl auth status', here), EVENTUALLY).toContain('is on');
  const first = await admin('raftctl app add shop', here);
  writeFileSync(file, first);
  vi.stubEnv('RAFTD_URL_FILE', file);
  await using worker = await connect(undefined, { ...SLOW, keepAlive: 'worker' });
  const lock = await worker.lock('report').acquire({ ttlMs: 60_000 });
  await (await lock.resume()).checkpoint(1);

  await admin(`cat ${SECRET}.crt ${next}.crt > ${file}.crt`);
  writeFileSync(file, await admin(`raftctl app url shop --tls-ca ${file}.crt`, here));
  await admin(`raftctl user revoke-token shop ${tokenOf(first)}`, here);
  writeFileSync(secret, read(next));
  await expect.poll(() => logged(single.node('n1'), 'tls_reloaded'), EVENTUALLY).toHaveLength(1);
  await single.kill('n1', 'SIGTERM');
  await single.startNode('n1');
  await lock.guard.put('report', 'still held');
  await expect(connect(first)).rejects.toThrow(/get a new URL with "raftctl app url"(?!, or)/);

  const ticks = [];
  const job = ({ scheduledAt }) => void ticks.push(+scheduledAt);
  const untilMore = async (count = ticks.length + 2) =>
    expect.poll(() => ticks.length, EVENTUALLY).toBeGreaterThanOrEqual(count);
  worker.schedule('cleanup', EACH_SECOND, job).catch(Date);
  await untilMore();
  await admin(`raftctl snapshot save ${backup}`, here);
  await untilMore();
  await worker.shutdown();
  await single.killAll();
  const peers = `--peers n1=${single.address('n1')}`;
  const place = `--id n1 --data-dir ${single.dataDirectory('n1')} ${peers}`;
  await admin(`raftctl snapshot restore ${backup} ${place}`, here);
  await single.start();
  await using again = await connect(undefined, SLOW);
  again.schedule('cleanup', EACH_SECOND, job).catch(Date);
  await untilMore();
  expect(ticks).toEqual([...new Set(ticks)]);
  expect(await again.election('report').show()).toMatchObject({ paused: true });
  const [, resume] = /run "(raftctl \S+ election resume .*?)"/.exec(
    (await shell('raftctl doctor', here)).stdout,
  );
  await admin(resume, { RAFTD_URL_FILE: file });
  expect(await again.election('report').show()).toMatchObject({ paused: false });
});
