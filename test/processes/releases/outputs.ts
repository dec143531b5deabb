// Runs every command of raftctl, a node and a worker of one version, and lists what they print.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { allocatePorts, type LocalCluster, startCluster } from '@raftd/scripts';
import { Registry } from 'prom-client';
import { expect } from 'vitest';

import type { Checkout } from '../../src/checkout.js';
import { httpGet } from '../../src/http-get.js';
import { PATIENT, run } from '../../src/index.js';

const GROUPS = /^(election|job|fence|lease|import|member|leader|snapshot|cert|auth|user|role) \S+/;

/** The path of every field in a JSON value. */
function fieldsOf(value: unknown, path: string): string[] {
  if (value === null || typeof value !== 'object') return [path];
  const below = Object.entries(value).flatMap(([key, it]) =>
    fieldsOf(it, Array.isArray(value) ? path : `${path}.${key}`),
  );
  return [path, ...below];
}

function namesInMetrics(metrics: string): string[] {
  const labels = [...metrics.matchAll(/^(\w+)\{(.*)\}/gm)].flatMap(([, name, text]) =>
    text.match(/\w+(?==")/g).map((label) => `${name} ${label}`),
  );
  const types = [...metrics.matchAll(/^# TYPE (\w+) (\w+)/gm)];
  return [...types.map(([, name, type]) => `${type} ${name}`), ...labels];
}

/** Runs commands against a cluster, and collects the fields of their JSON in `names`. */
function raftctlOf(version: Checkout, cluster: LocalCluster, names: string[]) {
  const bin = version.bin('raftctl');
  const argsOf = (line: string) => [
    ...['--endpoints', cluster.endpoints, '--timeout=60s', '-o', 'json'],
    ...line.replaceAll('DIR', cluster.directory).split(' '),
  ];
  const note = (line: string, json: string) => {
    const value = JSON.parse(json);
    names.push(...fieldsOf(value, GROUPS.exec(line)?.[0] ?? line.split(' ')[0]));
    return value;
  };
  return {
    /** Returns the output of the last command. */
    async ask(...lines: string[]) {
      let value;
      for (const line of lines) {
        const { stdout, stderr } = await run('raftctl', argsOf(line), { bin });
        expect(stdout, `${line}: ${stderr}`).not.toBe('');
        value = note(line, stdout);
      }
      return value;
    },
    /** Reads the first event of a command that does not end by itself. */
    async follow(line: string) {
      const child = spawn(process.execPath, [bin, ...argsOf(line)]);
      const exited = once(child, 'exit');
      for await (const event of createInterface({ input: child.stdout })) {
        note(line, event);
        break;
      }
      child.kill('SIGINT');
      await exited;
    },
  };
}

/** The metrics and the JSON fields of a version. */
export async function outputOf(version: Checkout): Promise<string[]> {
  const names: string[] = [];
  await useOneNode(version, names);
  await changeMembers(version, names);
  // A busy machine can cause a problem in one run only.
  return names.filter((name) => !/^(\/status\.problems\.|raftd_problem )/.test(name));
}

async function useOneNode(version: Checkout, names: string[]) {
  const bin = () => version.bin('raftd');
  await using cluster = await startCluster({ nodes: 1, bin });
  const { ask, follow } = raftctlOf(version, cluster, names);
  const { connect } = await version.load('@raftd/client');
  await using client = await connect(cluster.endpoints, { callTimeoutMs: 60_000 });
  const stop = new AbortController();
  const options = { cron: '0 3 29 2 *', timezone: 'UTC', ttlMs: 600_000, signal: stop.signal };
  const scheduled = client.schedule('billing', options, () => undefined);
  const job = client.job('billing');
  await expect.poll(() => job.trigger()).toBeDefined();
  await expect.poll(() => job.ticks()).toMatchObject([{ outcome: 'succeeded' }]);
  await ask(
    ...['status', 'doctor', 'check', 'member list', 'version', 'fence sql postgres'],
    ...['ls', 'show', 'history'].map((verb) => `election ${verb} billing`),
    ...['list', 'show', 'ticks', 'runs'].map((verb) => `job ${verb} billing`),
  );

  const get = async (path: string) =>
    (await httpGet(`http://${cluster.address('n1')}${path}`)).body;
  for (const path of ['/status', '/health', '/v1/openapi.json'])
    names.push(...fieldsOf(JSON.parse(await get(path)), path));
  const { registerMetrics } = await version.load('@raftd/client/metrics');
  const { createFence } = await version.load('@raftd/fencing/memory');
  const registry = new Registry();
  registerMetrics(registry, { client, guards: { memory: createFence(new Map()) } });
  names.push(...namesInMetrics(await get('/metrics')), ...namesInMetrics(await registry.metrics()));

  await ask('job backfill billing --from 2020-01-01 --to 2021-01-01 --force --yes');
  await expect.poll(() => job.runs()).toMatchObject(Array(2).fill({ result: 'succeeded' }));
  stop.abort();
  await scheduled;
  await ask('job next @daily', 'job retry billing 2020-02-29 --force --yes', 'job skip billing');
  await ask(`job cancel billing --request ${(await job.trigger()).id}`);
  await ask('job advance now');
  await ask(...['trigger', 'pause', 'resume', 'remove'].map((verb) => `job ${verb} billing`));

  const operations = [{ type: 'put', key: 'k', value: 'w' }];
  writeFileSync(join(cluster.directory, 'txn'), JSON.stringify({ then: operations }));
  await ask('lease grant --id l --ttl 10m', 'put k v --lease l', 'get k', 'range');
  await ask('lease list', 'lease show l', 'lease renew l', 'txn DIR/txn', 'lease revoke l');
  await ask('delete k');
  for (const line of ['watch k --from 1', 'election campaign e', 'election observe billing'])
    await follow(line);

  const campaign = (candidate: string) =>
    client.election('e').campaign({ candidate, ttlMs: 600_000 });
  const first = await campaign('a');
  first.signal.addEventListener('abort', () => void first.resign());
  const second = campaign('b');
  await expect.poll(async () => JSON.stringify(await ask('election show e'))).toContain('"b"');
  await ask(
    `fence advance resource e ${first.token}`,
    ...['set e --lock-delay 0s', 'bind e e/', 'unbind e e/', 'transfer e --to b'].map(
      (it) => `election ${it}`,
    ),
  );
  await ask(`election evict e --now --expect-token ${(await second).token}`);
  await ask(`election resign e --holder ${(await campaign('c')).holder}`);
  await ask('election pause e', 'election resume e', 'election history e');
  await client.close();

  await using source = await startCluster({ nodes: 1, bin, flags: ['--etcd-api'] });
  await raftctlOf(version, source, names).ask('put imported v');
  await ask(`import etcd --from ${source.address('n1')} --prefix imported`);

  writeFileSync(join(cluster.directory, 'password'), 'correct horse');
  const { id } = await ask(
    ...['role add r --read a', 'role grant r --admin', 'user add u', 'user grant u r'],
    ...['user password u --new-password-file DIR/password', 'user token u'],
  );
  const login = '--user u --password-file DIR/password';
  await ask('user list', 'role list', 'auth status', 'auth enable', `auth disable ${login}`);
  await ask(
    ...[`user revoke-token u ${id}`, 'user revoke u r', 'user remove u'],
    ...['role revoke r --admin', 'role remove r'],
    'cert secret DIR/raftd.secret',
    'cert init --out DIR/tls --peers n1=127.0.0.1:7400',
    ...[
      'cert node n2 127.0.0.1 --ca-dir DIR/tls --out DIR/n2',
      'cert client u --ca-dir DIR/tls --out DIR/u',
    ],
    ...['snapshot save DIR/backup', 'snapshot verify DIR/backup'],
    'snapshot restore DIR/backup --id n1 --peers n1=127.0.0.1:7400 --data-dir DIR/restored',
  );
  await cluster.kill('n1', 'SIGTERM');
  await ask(`force-new-cluster --data-dir ${cluster.dataDirectory('n1')}`);
}

async function changeMembers(version: Checkout, names: string[]) {
  const bin = () => version.bin('raftd');
  await using cluster = await startCluster({ nodes: 2, flags: PATIENT, bin });
  const [port] = await allocatePorts(1);
  await raftctlOf(version, cluster, names).ask(
    ...['leader transfer', 'member promote n2', `member add n3 127.0.0.1:${port}`],
    ...['member remove n3', `member replace n2 n4 127.0.0.1:${port}`],
  );
}
