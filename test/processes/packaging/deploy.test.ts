import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pipeline } from 'node:stream';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { allocatePorts } from '@raftd/scripts';
import { validate } from 'dockerfile-utils';
import { expect, onTestFinished, test } from 'vitest';
import { parse, stringify } from 'yaml';
import { httpGet } from '../../src/http-get.js';
import { requireProgram } from '../../src/index.js';
import { blocksOf, docsPage } from '../../src/page.js';

const ROOT = fileURLToPath(new URL('../../../', import.meta.url));
const BIN = join(ROOT, 'test/node_modules/.bin');
const DEPLOY = join(ROOT, 'dist/cli/deploy');
const read = (...path: string[]): string => readFileSync(join(...path), 'utf8');
const all = (text: string, pattern: RegExp) => [...text.matchAll(pattern)].map(([, it]) => it);
const variables = (lines: string[]) => Object.fromEntries(lines.map((line) => line.split('=')));
const execute = promisify(execFile);
const PATIENT = { timeout: 60_000 };

const DOCKERFILE = read(DEPLOY, 'docker/Dockerfile');
const ENTRYPOINT = JSON.parse(all(DOCKERFILE, /^ENTRYPOINT (.*)/gm)[0]);
const IMAGE_ENV = variables(all(DOCKERFILE, /^ENV (.*)/gm));

/** Three hosts, each with a loopback port and a directory in place of its address and root. */
async function hosts(heading: string) {
  const cwd = mkdtempSync(join(tmpdir(), 'raftd-deploy-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const env = { ...process.env, PATH: `${BIN}:${process.env['PATH']}` };
  const shell = (script: string) => execute('bash', ['-euc', script], { cwd, env });
  const [init] = all(docsPage('operations/deployment', heading), /^(raftctl cert init .*)/gm);
  await shell(init);
  const documented = all(init, /=([^,]+)/g);
  const addresses = (await allocatePorts(3)).map((port) => `127.0.0.1:${port}`);
  const local = (at: number, text: string): string =>
    text
      .replace(/[\w.-]+:740[01]\b/g, (address) => {
        if (/^(0\.0\.0\.0|127\.0\.0\.1):/.test(address)) return addresses[at];
        expect(documented).toContain(address);
        return addresses[documented.indexOf(address)];
      })
      .replace(/\/(etc|var|opt|mnt)\//g, `${cwd}/${at}$&`)
      .replaceAll('/usr/local/bin', BIN);
  return {
    cwd,
    local,
    shell,
    mount: (at: number, from: string, to: string) =>
      cpSync(join(cwd, from), local(at, to), { recursive: true }),
    start(at: number, command: string[], own = {}) {
      const [[program, ...args], added] = JSON.parse(local(at, JSON.stringify([command, own])));
      const stdio = ['ignore', 'pipe', 'ignore'];
      const child = spawn(program, args, { cwd, env: { ...env, ...added }, stdio });
      const exit = once(child, 'exit').then(([code]) => code);
      onTestFinished(async () => void (child.kill() && (await exit)), 60_000);
      return { child, exit };
    },
    async probe(path: string, status = 200) {
      const ca = read(cwd, 'tls/ca.crt');
      for (const address of addresses) {
        const get = () => httpGet(`https://${address}${path}`, { ca });
        await expect.poll(get, PATIENT).toMatchObject({ status });
      }
    },
    async secure() {
      await this.probe('/readyz');
      const [enable] = blocksOf(docsPage('operations/security', '3. Turn on authentication'), 'sh');
      const [check] = blocksOf(docsPage('operations/deployment', 'Finish the set-up'), 'sh');
      const script = enable.replace('10.0.0.1:7400', addresses[0]) + check;
      const doctor = async () => all((await shell(script)).stdout, /(certificate +ok)/g);
      await expect.poll(doctor, PATIENT).toHaveLength(4);
      await this.probe('/metrics', 401);
      return script.replace(/^raftctl.*/gm, '');
    },
  };
}

test('the systemd units are valid, and run a secure cluster and a worker', async (context) => {
  const analyze = requireProgram(context, 'systemd-analyze');
  const site = await hosts('systemd');
  const node = read(DEPLOY, 'systemd/raftd.service');
  const worker = read(DEPLOY, 'systemd/raftd-worker@.service').replaceAll('%i', 'billing');
  for (const unit of [node, worker]) {
    // systemd counts a death by SIGHUP, which a reload causes just after a start, as no failure.
    expect(unit).toMatch(/^Restart=always$/m);
    const file = join(site.cwd, unit === node ? 'raftd.service' : 'raftd-worker.service');
    writeFileSync(file, site.local(0, unit));
    expect((await execute(analyze, ['verify', file])).stderr).not.toContain('raftd');
  }
  const command = (unit: string): string[] => all(unit, /^ExecStart=(.*)/gm)[0].split(' ');
  await site.shell('raftctl cert client billing --out tls');
  for (const at of [0, 1, 2]) {
    site.mount(at, 'tls', '/etc/raftd/tls');
    const config = read(DEPLOY, 'systemd/raftd.yaml').replace(/n1(?!=)/g, `n${at + 1}`);
    writeFileSync(site.local(at, '/etc/raftd/raftd.yaml'), site.local(at, config));
    site.start(at, command(node));
  }
  await site.shell(`${await site.secure()}
    raftctl role add worker --campaign billing
    raftctl user add billing --role worker
    ${all(read(ROOT, 'docs/operations/monitoring.md'), /^(raftctl .*)/gm).join('\n')}`);
  mkdirSync(site.local(0, '/opt/billing'), { recursive: true });
  writeFileSync(site.local(0, '/opt/billing/worker'), '#!/bin/sh\nexit 42\n', { mode: 0o755 });
  const environment = variables(all(worker, /^Environment=(.*)/gm));
  expect(await site.start(0, command(worker), environment).exit).toBe(42);
});

test('one node refuses to start empty, saves backups, turns on TLS and grows to three', async () => {
  const site = await hosts('systemd');
  const blocks = (heading: string, language: string) =>
    blocksOf(docsPage('operations/deployment', heading), language);
  const [alone, secure, second, peers] = [
    'Start with one node',
    'Turn on TLS',
    'Grow to three nodes',
  ]
    .flatMap((heading) => blocks(heading, 'yaml'))
    .map((text) => parse(text));
  const [command] = all(read(DEPLOY, 'systemd/raftd.service'), /^ExecStart=(.*)/gm);
  const start = (at: number, settings: object, ...flags: string[]) => {
    site.mount(at, 'tls', '/etc/raftd/tls');
    const config = stringify(settings).replace(/n2(?!=)/g, `n${at + 1}`);
    writeFileSync(site.local(at, '/etc/raftd/raftd.yaml'), site.local(at, config));
    // systemd starts a service in the root directory.
    return site.start(at, ['env', '-C', '/', ...command.split(' '), ...flags]);
  };
  const stop = ({ child, exit }) => child.kill('SIGINT') && exit;
  const printed = (script: string) =>
    expect.poll(async () => (await site.shell(site.local(0, script))).stdout);
  expect(await start(0, alone).exit).toBe(2);
  let n1 = start(0, alone, '--bootstrap');
  const ready = String(await once(n1.child.stdout, 'data'));
  await stop(n1);
  expect(ready).toContain(site.local(0, 'data in /var/lib/raftd'));
  n1 = start(0, alone);
  await printed(blocks('Start with one node', 'sh').at(-1)).toMatch(/n1 +backup +ok/);
  await stop(n1);

  n1 = start(0, { ...alone, ...secure });
  const [, doctor] = blocks('Turn on TLS', 'sh');
  start(1, { ...alone, ...secure, ...second });
  start(2, { ...alone, ...secure, ...second, advertise: '10.0.0.3:7400' });
  await printed(doctor.replace('doctor', 'member list')).toMatch(/( voter .*){3}/s);
  await stop(n1);
  start(0, { ...alone, ...secure, ...peers, advertise: undefined });
  await printed(doctor).toMatch(/(tls +ok +required\n\S+ +authentication +ok +on.*){3}/s);
});

test('the units restart a node within a second, without a limit, and stop it after its workers', () => {
  const [unit, service] = read(DEPLOY, 'systemd/raftd.service').split('[Service]');
  expect(unit).toMatch(/^StartLimitIntervalSec=0$/m);
  expect(service).toMatch(/^RestartSec=1$/m);
  const [backups] = all(docsPage('operations/backups'), /^backup-dir: (.*)/gm);
  expect(all(service, /^ReadWritePaths=-(.*)/gm)).toEqual([backups]);
  expect(read(DEPLOY, 'systemd/raftd-worker@.service')).toMatch(/^After=.* raftd\.service$/m);
});

test('the Dockerfile and the Compose file are valid, and run a secure cluster', async (context) => {
  const compose = requireProgram(context, 'docker-compose');
  expect(validate(DOCKERFILE)).toEqual([]);
  const file = join(DEPLOY, 'docker/compose.yaml');
  await execute(compose, ['-f', file, 'config']);
  const services = Object.values(parse(read(file), { merge: true }).services);
  const site = await hosts('Docker Compose');
  const healthCheck = (at: number) =>
    site.start(at, services[at].healthcheck.test.slice(1), services[at].environment).exit;
  for (const [at, { command, environment, volumes }] of services.entries()) {
    for (const volume of volumes.slice(1)) site.mount(at, ...volume.split(':'));
    const { child } = site.start(at, [...ENTRYPOINT, ...command], { ...IMAGE_ENV, ...environment });
    await once(child.stdout, 'data');
    if (at === 0) expect(await healthCheck(0)).toBe(1);
  }
  await site.secure();
  await expect.poll(() => healthCheck(0), PATIENT).toBe(0);
});

test('the Dockerfile refuses to choose between two archives', async () => {
  const { cwd, shell } = await hosts('Docker Compose');
  const [target] = all(DOCKERFILE, /^COPY raftd-\*\.tgz (.*\/)$/gm);
  const check = all(DOCKERFILE, /^RUN (set -- .*)/gm)[0].replace(target, `${cwd}/`);
  await shell(`touch raftd-1.tgz; ${check}`);
  await expect(shell(`touch raftd-2.tgz; ${check}`)).rejects.toMatchObject({
    stdout: expect.stringContaining('only one'),
  });
});

test.for([
  { flags: [] },
  // As from outside a container, the address that the node advertises is of no use.
  { flags: ['--listen', '0.0.0.0:7400', '--advertise', '127.0.0.1:1'] },
])("the image's single node is reachable through a published port: $flags", async ({ flags }) => {
  const site = await hosts('Docker Compose');
  expect(IMAGE_ENV.RAFTD_DEFAULT_LISTEN).toBe('0.0.0.0:7400');
  const [published] = await allocatePorts(1);
  const port = Number(site.local(0, IMAGE_ENV.RAFTD_DEFAULT_LISTEN).split(':')[1]);
  const { child } = site.start(0, [...ENTRYPOINT, ...flags], IMAGE_ENV);
  await once(child.stdout, 'data');
  const proxy = createServer((it) => pipeline(it, connect(port, '127.0.0.1'), it, () => undefined));
  await once(proxy.listen(published, '127.0.0.1'), 'listening');
  onTestFinished(() => void proxy.close());
  const { stdout } = await site.shell(`export RAFTD_ENDPOINTS=127.0.0.1:${published}
    raftctl put key value --timeout 60s; raftctl status --timeout 60s`);
  expect(stdout).toMatch(/n1 .* leader/);
});
