// Commands that write a node's files: what a kill leaves behind, and what they sync.

import { chmodSync, chownSync, existsSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { connect } from '@raftd/client';
import { startCluster } from '@raftd/scripts';
import { expect, test, type TestContext } from 'vitest';
import { execute } from '../../src/execute.js';
import { requireProgram, run } from '../../src/index.js';

const RAFTCTL = [
  process.execPath,
  join(import.meta.dirname, '../../../packages/cli/bin/raftctl.js'),
];
const AS_NOBODY = ['setpriv', '--reuid=65534', '--regid=65534', '--clear-groups'];
const SLOW = { timeoutMs: 60_000, callTimeoutMs: 60_000 };

/** A stopped node of the user nobody. Its key has the value `old`, and `new` in the backup. */
async function stoppedNode(context: TestContext) {
  requireProgram(context, 'setpriv', ['--reuid=65534', 'true']);
  const strace = requireProgram(context, 'strace', ['-o', '/dev/null', 'true']);
  let wrapper: string[] = [];
  const cluster = await startCluster({ nodes: 1, wrapper: () => wrapper });
  context.onTestFinished(() => cluster.stop());
  const [directory, backup] = [cluster.dataDirectory('n1'), join(cluster.directory, 'backup')];
  {
    await using client = await connect(cluster.endpoints, SLOW);
    await client.put('key', 'new');
    await run('raftctl', ['--endpoints', cluster.endpoints, 'snapshot', 'save', backup]);
    await client.put('key', 'old');
  }
  await cluster.kill('n1', 'SIGTERM');
  chmodSync(cluster.directory, 0o755);
  await execute('.', 'chown', '-R', '65534:65534', directory);
  wrapper = AS_NOBODY;
  const self = `n1=${cluster.address('n1')}`;
  const restore = (peers = self) => ['snapshot', 'restore', backup, '--id=n1', `--peers=${peers}`];
  return {
    cluster,
    directory,
    self,
    restore,
    /** Runs raftctl as root, and kills it just before it renames `name`. */
    async killAt(name: string, args: readonly string[]) {
      const kill = ['-P', join(directory, name), '-e', 'inject=/^rename:signal=KILL'];
      const running = execute('.', strace, ...kill, ...RAFTCTL, ...args, '--data-dir', directory);
      await expect(running).rejects.toThrow('killed by SIGKILL');
    },
    async valueAtStart() {
      await cluster.startNode('n1', ['--no-bootstrap']);
      const client = await connect(cluster.endpoints, SLOW);
      const record = await client.get('key').finally(() => client.close());
      await cluster.kill('n1', 'SIGTERM');
      return record?.valueText;
    },
  };
}

test('a node starts on the old or the new data after a killed restore as root', async (context) => {
  const node = await stoppedNode(context);
  for (const [name, value] of [
    ['log/checkpoint', 'old'],
    ['known.json.unfinished', 'old'],
    ['seeding', 'old'],
    ['seeded/snapshots', 'new'],
  ]) {
    await node.killAt(name, node.restore());
    expect(await node.valueAtStart(), name).toBe(value);
  }
  await node.killAt('force.json.unfinished', ['force-new-cluster']);
  expect(await execute('.', 'find', node.directory, '-user', 'root')).toBe('');
});

test('a restore replaces files that root has left in the directory', async (context) => {
  const node = await stoppedNode(context);
  const leave = 'mkdir -p seeding/log; touch known.json.unfinished; chown -R 0 log mark';
  const lock = 'mkdir raftd-replacing.lock; touch raftd-replacing.lock/LOCK';
  await execute(node.directory, 'sh', '-c', `${leave}; ${lock}`);
  await execute('.', ...RAFTCTL, ...node.restore(), '--data-dir', node.directory);
  expect(await execute('.', 'find', node.directory, '-user', 'root')).toBe('');
  expect(await node.valueAtStart()).toBe('new');
});

test('a killed restore on a node that would join leaves its old data', async (context) => {
  const node = await stoppedNode(context);
  const first = node.cluster.address(await node.cluster.addNode());
  for (const name of ['join.json.unfinished', 'log']) {
    await node.killAt(name, node.restore(`n2=${first},${node.self}`));
    expect(existsSync(join(node.directory, 'log')), name).toBe(true);
    expect(await node.valueAtStart(), name).toBe('old');
  }
});

test('certificates and backups sync their new directories, and a key keeps its owner', async (context) => {
  const strace = requireProgram(context, 'strace', ['-o', '/dev/null', 'true']);
  let wrapper: string[] = [];
  await using cluster = await startCluster({ nodes: 1, wrapper: () => wrapper });
  const path = (name: string): string => join(cluster.directory, name);
  const trace = (): string => readFileSync(path('trace'), 'utf8');
  wrapper = [strace, '-fy', '--seccomp-bpf', '-o', path('trace'), '-e', 'trace=fsync,/^rename'];
  const out = ['--out', path('a/tls')];
  await execute('.', ...wrapper, ...RAFTCTL, 'cert', 'init', '--peers=n1=localhost:7400', ...out);
  const afterRenames = trace().slice(trace().indexOf('/ca.crt"'));
  for (const name of ['a/tls', 'a', '.']) expect.soft(afterRenames).toContain(`<${path(name)}>`);

  await cluster.kill('n1');
  await cluster.startNode('n1', ['--backup-dir', path('b/backups')]);
  await expect.poll(trace).toContain('.backup"');
  expect.soft(trace()).toContain(`<${path('b')}>`);

  if (process.geteuid?.() !== 0) return;
  chownSync(path('a/tls/n1.key'), 65_534, 65_534);
  await execute('.', ...RAFTCTL, 'cert', 'node', 'n1', 'localhost', '--force', ...out);
  expect(statSync(path('a/tls/n1.key')).uid).toBe(65_534);
});
