// The Dockerfile, compose.yaml and the commands of docs/operations/docker.md.

import { once } from 'node:events';
import { cpSync, readdirSync, writeFileSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { join } from 'node:path';
import { pipeline } from 'node:stream';
import { allocatePorts } from '@raftd/scripts';
import { validate } from 'dockerfile-utils';
import { expect, onTestFinished, test } from 'vitest';
import { parse, parseAllDocuments } from 'yaml';
import { requireProgram } from '../../src/index.js';
import { blocksOf, docsPage } from '../../src/page.js';
import { Docker, DOCKERFILE, ENTRYPOINT, IMAGE_ENV } from './docker.js';
import { all, DEPLOY, execute, hosts, read } from './hosts.js';

const COMPOSE = join(DEPLOY, 'docker/compose.yaml');
const NODES = ['raftd-1', 'raftd-2', 'raftd-3'];
const ADDRESSES = NODES.map((name) => `${name}:7400`);

const commands = (heading: string) => blocksOf(docsPage('operations/docker', heading), 'sh');

/** A copy of the directory `docker`. */
async function makeSite() {
  const site = await hosts(ADDRESSES);
  cpSync(COMPOSE, join(site.cwd, 'compose.yaml'));
  const docker = new Docker(site);
  const writeOverride = () => {
    const [override] = blocksOf(docsPage('operations/docker', 'Add a worker'), 'yaml');
    writeFileSync(join(site.cwd, 'compose.override.yaml'), override);
  };
  return {
    site,
    docker,
    writeOverride,
    follow: (heading: string) => docker.shell(commands(heading).join('')),
  };
}

test('Compose accepts the file, alone and with the worker of the page', async (context) => {
  const compose = requireProgram(context, 'docker-compose');
  const { site, writeOverride } = await makeSite();
  const services = async () =>
    Object.keys(parse((await execute(compose, ['config'], { cwd: site.cwd })).stdout).services);
  expect(await services()).toEqual(NODES);
  writeOverride();
  expect(await services()).toEqual(['billing', ...NODES]);
});

test('compose.yaml has the settings and limits of the chart', () => {
  const manifest = parseAllDocuments(read(DEPLOY, 'kubernetes/raftd.yaml')).map((it) => it.toJS());
  const pod = manifest.find(({ kind }) => kind === 'StatefulSet').spec.template.spec;
  const [{ args, securityContext, resources, startupProbe }] = pod.containers;
  // The secret implies --auth-admin.
  const shared = args.filter((arg: string) => !arg.startsWith('--auth-admin'));
  const settings = shared.map((arg: string) => {
    const [flag, value = 'true'] = arg.slice(2).split('=');
    return [`RAFTD_${flag.toUpperCase().replaceAll('-', '_')}`, value];
  });
  const memory = resources.limits.memory.replace('Gi', 'g');
  const startSeconds = startupProbe.periodSeconds * startupProbe.failureThreshold;
  const { services } = parse(read(COMPOSE), { merge: true });
  for (const name of NODES) {
    expect(services[name]).toMatchObject({
      environment: Object.fromEntries(settings),
      read_only: securityContext.readOnlyRootFilesystem,
      cap_drop: securityContext.capabilities.drop,
      security_opt: [`no-new-privileges:${!securityContext.allowPrivilegeEscalation}`],
      mem_limit: memory,
      memswap_limit: memory,
      stop_grace_period: `${pod.terminationGracePeriodSeconds}s`,
      healthcheck: { start_period: `${startSeconds}s` },
    });
  }
});

// manual/how-tos.test.ts has these procedures for systemd.
test('a worker keeps its grant through an upgrade, a new secret and a lost volume', {
  tags: ['programs'],
}, async () => {
  const { site, docker, follow, writeOverride } = await makeSite();
  await docker.shell(commands('Start three nodes').join(''));
  writeOverride();
  await follow('Add a worker');
  const holders = async () =>
    JSON.parse(await docker.shell('raftctl election show billing/billing -o json')).holders;
  await expect.poll(holders).toHaveLength(1);
  const [{ token }] = await holders();
  docker.fewestHealthy = 3;
  const expectGrant = async () => {
    expect(docker.fewestHealthy).toBe(2);
    expect(await holders()).toMatchObject([{ token }]);
  };

  await follow('Upgrade');
  await expectGrant();
  await site.probe('/metrics', 401);
  await expect.poll(() => readdirSync(docker.path('./backups')).join()).toContain('-n3.backup');

  const old = read(site.cwd, 'raftd.secret');
  for (let stage = 1; stage <= 3; stage += 1) {
    await docker.shell('raftctl secret replace');
    await follow('Replace the secret');
    if (stage > 1) continue;
    // The stand-in for Docker copies a mounted file, so it must pass on a change in place.
    const url = await docker.shell('raftctl app url billing');
    writeFileSync(site.local(3, '/etc/raftd/billing.url'), url);
  }
  for (const at of NODES.keys()) {
    const inUse = read(site.local(at, '/etc/raftd/raftd.secret'));
    expect([inUse === read(site.cwd, 'raftd.secret'), inUse.includes(old)]).toEqual([true, false]);
  }
  await expectGrant();

  await docker.shell(commands('Replace a lost volume')[0]);
  for (const id of ['n1', 'n2']) expect(readdirSync(docker.path(id))).toEqual(['data']);
  await expect.poll(() => docker.shell('raftctl member list')).toMatch(/( voter .*){3}/s);
  await expectGrant();
  expect(docker.processes.map(({ output }) => output).join()).not.toContain('setting_warning');
});

test('nodes without data serve only at the first start, or after a restore', async () => {
  const { site, docker, follow, writeOverride } = await makeSite();
  const expectWaiting = async () => {
    await docker.shell(`docker compose up --detach ${NODES.join(' ')}`);
    for (const name of NODES) {
      await expect.poll(() => docker.logOf(name)).toContain('join_retry');
      expect(docker.logOf(name)).toContain('waiting_for_cluster');
      expect(await docker.healthCheck(name)).toBe(1);
    }
    await site.probe('/readyz', 503);
  };
  const ledger = () => read(site.cwd, 'ledger').split('\n').slice(0, -1);
  const untilNextTick = async () => {
    const now = new Date().toISOString();
    await expect.poll(() => ledger().at(-1) > now).toBe(true);
  };
  const expectRestored = async () => {
    const [startWorkers] = all(docsPage('operations/docker', 'Restore a backup'), /`(docker .*)`/g);
    await docker.shell(startWorkers);
    await untilNextTick();
    expect(ledger()).toEqual([...new Set(ledger())]);
    await site.probe('/metrics', 401);
    expect(await docker.shell('raftctl get key; raftctl auth status')).toMatch(/kept.* is on/s);
    await expect.poll(() => docker.shell('raftctl member list')).toMatch(/( voter .*){3}/s);
  };
  const [start, logIn] = commands('Start three nodes');
  const report = await docker.shell(`${start}${logIn}raftctl put key kept`);
  expect(all(report, /^(n\d) +certificate +ok/gm)).toEqual(['n1', 'n2', 'n3']);
  await site.probe('/metrics', 401);

  writeOverride();
  await follow('Add a worker');
  await untilNextTick();

  const [removeVolume] = commands('Replace a lost volume')[0].match(/.*\n.*\n/);
  await docker.shell(removeVolume + removeVolume.replaceAll('3', '2'));
  const [, restore] = commands('Restore a backup');
  const printed = await docker.shell(commands('Replace a lost volume')[1] + restore);
  await expectRestored();

  const backups = () => readdirSync(docker.path('./backups')).filter((it) => /\.backup$/.test(it));
  const [cluster] = all(printed, / as cluster (\w+)/g);
  await expect.poll(() => backups().filter((it) => it.includes(cluster))).toHaveLength(3);
  const saved = backups();
  await untilNextTick();
  await docker.shell('docker compose down --volumes');
  await expectWaiting();
  expect(backups()).toEqual(saved);
  await follow('Restore a backup');
  await expectRestored();
  expect(docker.processes.map(({ output }) => output).join()).not.toContain('setting_warning');
});

test("the page's production node has its own volume, and warns only of a replaced data-dir", async () => {
  const { site, docker, follow } = await makeSite();
  const [config] = blocksOf(docsPage('operations/docker', 'Run one node'), 'yaml');
  const configure = (text: string) =>
    writeFileSync(docker.path('./raftd.yaml'), site.local(0, text));
  configure(config);
  await follow('Build the image');
  const printed = await follow('Run one node');
  expect(all(printed, /"event":"(single_node|setting_warning)"/g)).toEqual(['single_node']);

  await docker.shell('docker compose stop raftd-1; rm raftd.secret*');
  configure(`${config}data-dir: /var/data`);
  const both = site.local(0, 'setting_warning.*in /var/lib/raftd/data, not in /var/data');
  expect(await follow('Run one node')).toMatch(new RegExp(both));
});

test('the Dockerfile is valid, and refuses to choose between two archives', async () => {
  expect(validate(DOCKERFILE)).toEqual([]);
  const { cwd, shell } = await hosts(ADDRESSES);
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
  const site = await hosts(ADDRESSES);
  expect(IMAGE_ENV.RAFTD_DEFAULT_LISTEN).toBe('0.0.0.0:7400');
  const [published] = await allocatePorts(1);
  const port = Number(site.local(0, IMAGE_ENV.RAFTD_DEFAULT_LISTEN).split(':')[1]);
  const { child } = site.start(
    0,
    [...ENTRYPOINT, '--insecure', '--bootstrap', ...flags],
    IMAGE_ENV,
  );
  await once(child.stdout, 'data');
  const proxy = createServer((it) => pipeline(it, connect(port, '127.0.0.1'), it, () => undefined));
  await once(proxy.listen(published, '127.0.0.1'), 'listening');
  onTestFinished(() => void proxy.close());
  const { stdout } = await site.shell(`export RAFTD_ENDPOINTS=127.0.0.1:${published}
    raftctl put key value --timeout 60s; raftctl status --timeout 60s`);
  expect(stdout).toMatch(/n1 .* leader/);
});
