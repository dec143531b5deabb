import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';

import { startCluster } from '@raftd/scripts';
import { expect, onTestFinished, test } from 'vitest';

import { leaderOf, SharedCluster } from '../../src/index.js';

const shared = new SharedCluster();

type Arguments = readonly string[];

/** The arguments for each command. The commands run in this order. */
const COMMANDS: Readonly<Record<string, () => Arguments | Promise<Arguments>>> = {
  status: () => [],
  doctor: () => [],
  completion: () => ['bash'],
  put: () => ['key', 'value'],
  get: () => ['key'],
  range: () => [],
  watch: () => ['key', '--from', '1'],
  txn: async () => {
    const file = join(shared.cluster.directory, 'txn.json');
    await writeFile(file, JSON.stringify({ then: [{ type: 'get', key: 'key' }] }));
    return [file];
  },
  delete: () => ['key'],
  'lease grant': () => ['--id', 'lease', '--ttl', '1h'],
  'lease renew': () => ['lease'],
  'lease list': () => [],
  'lease show': () => ['lease'],
  'lease revoke': () => ['lease'],
  'election campaign': () => ['campaigned'],
  'election ls': () => [],
  'election show': () => ['campaigned'],
  'election observe': () => ['campaigned'],
  'election history': () => ['campaigned'],
  'election resign': async () => {
    await held('resigned');
    return ['resigned'];
  },
  'election set': () => ['set', '--permits', '2'],
  'election bind': () => ['bound', 'prefix/'],
  'election unbind': () => ['bound', 'prefix/'],
  'election evict': async () => ['evicted', '--expect-token', await held('evicted')],
  'election transfer': async () => {
    await held('moved');
    await waiting('moved', 'next');
    return ['moved', '--to', 'next'];
  },
  'election pause': () => ['paused', '--new'],
  'election resume': () => ['paused'],
  'fence advance': async () => ['resource', 'fenced', await held('fenced')],
  'fence sql': () => ['postgres'],
  elect: () => ['job', '--', 'echo', '{ "printed": "by CMD" }'],
  lock: () => ['job', '--', 'echo', '{ "printed": "by CMD" }'],
  cron: () => ['ticks', '* * * * * *', '--', 'echo', '{ "printed": "by CMD" }'],
  'job list': () => [],
  'job show': () => ['ticks'],
  'job ticks': () => ['ticks'],
  'job runs': () => ['ticks'],
  'job retry': async () => {
    const stop = new AbortController();
    const options = { cron: '* * * * * *', signal: stop.signal, onError: () => stop.abort() };
    await shared.client.schedule('failed', options, () => Promise.reject(new Error('no')));
    return ['failed'];
  },
  'job trigger': () => ['failed'],
  'job skip': () => ['failed', '2100-01-01T00:00:00Z'],
  'job backfill': () => [
    'failed',
    '--from',
    '2020-01-01T00:00Z',
    '--to',
    '2020-01-01T00:01Z',
    '--yes',
  ],
  'job cancel': async () => [
    'failed',
    '--request',
    `${(await shared.client.job('failed').trigger()).id}`,
  ],
  'job advance': () => ['now', 'failed'],
  'job pause': () => ['failed'],
  'job resume': () => ['failed'],
  'job remove': () => ['failed'],
  'job next': () => ['@daily'],
  'cert init': () => ['--peers', 'n1=a:1', '--out', shared.cluster.certificates.directory],
  'cert secret': () => [`${shared.cluster.directory}/raftd.secret`],
  'secret status': withSecret,
  'secret replace': withSecret,
  'cert node': () => ['n2', 'b', '--out', shared.cluster.certificates.directory],
  'cert client': () => ['user', '--out', shared.cluster.certificates.directory],
  'app add': () => ['shop'],
  'app url': () => ['shop'],
  'role add': () => ['role'],
  'role grant': () => ['role', '--read', 'a/'],
  'role list': () => [],
  'role revoke': () => ['role', '--read', 'a/'],
  'user add': () => ['user'],
  'user grant': () => ['user', 'role'],
  'user token': () => ['user'],
  'user revoke-token': async () => ['user', (await shared.client.auth.createToken('user')).id],
  'user password': async () => ['user', '--new-password-file', await secretFile('password')],
  'user revoke-all': () => ['--yes'],
  'user list': () => [],
  'user revoke': () => ['user', 'role'],
  'user remove': () => ['user'],
  'role remove': () => ['role'],
  'auth status': () => [],
  'auth enable': async () => {
    await shared.client.auth.addUser({ name: 'root', roles: ['admin'], password: 'password' });
    return [];
  },
  'auth disable': async () => ['--user', 'root', '--password-file', await secretFile('password')],
  'member list': () => [],
  'member promote': () => ['n1'],
  'leader transfer': () => [],
  version: () => [],
  check: () => [],
  'import etcd': async () => {
    const source = await startCluster({ nodes: 1 });
    onTestFinished(() => source.stop());
    return ['--from', source.address(await leaderOf(source))];
  },
  'snapshot save': () => [join(shared.cluster.directory, 'saved')],
  'snapshot verify': () => [join(shared.cluster.directory, 'saved')],
  'snapshot restore': () => {
    const { directory } = shared.cluster;
    return [join(directory, 'saved'), '--data-dir', join(directory, 'restored')];
  },
  'force-new-cluster': () => ['--data-dir', join(shared.cluster.directory, 'restored')],
  'member add': () => ['n4', '127.0.0.1:9'],
  'member remove': () => ['n4'],
  'member replace': () => ['n3', 'n5', '127.0.0.1:10'],
};

/** Commands that run until they are interrupted. */
const STREAMS = new Set(['cron', 'watch', 'election campaign', 'election observe']);

/** Starts a node with the file of `cert secret`. */
async function withSecret(): Promise<Arguments> {
  const flags = ['--secret-file', `${shared.cluster.directory}/raftd.secret`];
  const cluster = await startCluster({ nodes: 1, flags });
  onTestFinished(() => cluster.stop());
  return [...flags, '--endpoints', cluster.address('n1')];
}

async function secretFile(secret: string): Promise<string> {
  const file = join(shared.cluster.directory, 'secret');
  await writeFile(file, `${secret}\r\n`);
  return file;
}

/** Acquires a lock that is never released, and returns its token. */
async function held(name: string): Promise<string> {
  return (await shared.client.lock(name).acquire()).token.toString();
}

function waiting(name: string, candidate: string): Promise<void> {
  return new Promise((resolve, reject) => {
    const onQueued = (): void => resolve();
    shared.client.election(name).campaign({ candidate, onQueued }).catch(reject);
  });
}

/** Lists the leaf commands under `words`, according to raftctl's own help. */
async function commandsBelow(...words: readonly string[]): Promise<readonly string[]> {
  const { stdout } = await shared.raftctl([...words, '--help']);
  const list = stdout.match(/commands:\n(.+\n)+/gi)?.join('') ?? '';
  const below = [...list.matchAll(/^ {2}(?<name>[a-z-]+)(?<takes> [[<])?/gm)]
    .map(({ groups }) => ({
      name: groups?.['name'] ?? '',
      isLast: groups?.['takes'] !== undefined,
    }))
    .filter(({ name }) => name !== 'help');
  if (below.length === 0) return [words.join(' ')];
  const named = below.map(async ({ name, isLast }) => {
    return isLast ? [[...words, name].join(' ')] : commandsBelow(...words, name);
  });
  return (await Promise.all(named)).flat();
}

test('this file calls every raftctl command', async () => {
  expect(Object.keys(COMMANDS).sort()).toEqual([...(await commandsBelow())].sort());
});

test.each(Object.entries(COMMANDS))(
  'raftctl -o json %s prints JSON and nothing else',
  async (command, args) => {
    const words = ['-o', 'json', ...command.split(' '), ...(await args())];
    const raftctl = shared.startRaftctl(words);
    const lines: string[] = [];
    for (let line = await raftctl.next(); line !== undefined; line = await raftctl.next()) {
      lines.push(line);
      if (STREAMS.has(command) && lines.length === 1) raftctl.process.kill('SIGINT');
    }
    expect(lines).not.toEqual([]);
    for (const line of lines) expect(JSON.parse(line)).toBeTypeOf('object');
    expect(await raftctl.exit).toBe(0);
  },
);
