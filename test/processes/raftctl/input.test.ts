import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';

import { allocatePorts } from '@raftd/scripts';
import { expect, onTestFinished, test, vi } from 'vitest';

import { run, SharedCluster, startRaftctl } from '../../src/index.js';

const shared = new SharedCluster();
const BIN = fileURLToPath(new URL('../bin/raftctl.js', import.meta.resolve('@raftd/cli')));

test('a stale guard refuses the write even if a current one follows it', async () => {
  const { token } = await shared.client.lock('e').acquire();
  const guards = ['--guard', `e:${token - 1n}`, '--guard', `e:${token}`];
  expect((await shared.raftctl(['put', 'guarded', 'v', ...guards])).code).toBe(4);
  expect(await shared.client.get('guarded')).toBeUndefined();
});

test.each(['put "$bad" v', 'put k "$bad"', 'lock x -- echo "$bad"'])(
  '%s is refused for invalid UTF-8',
  (line) => {
    const script = `bad=$(printf 'k\\366'); exec "$@" ${line}`;
    const raftctl = [process.execPath, BIN, '--endpoints', shared.cluster.endpoints];
    const { status, stderr } = spawnSync('sh', ['-c', script, 'sh', ...raftctl]);
    expect([status, String(stderr)]).toEqual([2, expect.stringContaining('not valid UTF-8')]);
  },
);

test.each([
  ['\uFEFFRAFTD_API_TOKEN', 'secret', 'RAFTD_API_TOKEN has a byte order mark'],
  ['RAFTD_API_TOKEN', 'secret\r', 'RAFTD_API_TOKEN ends in a carriage return'],
])('the variable %j=%j is a usage error that shows no secret', async (name, value, cause) => {
  vi.stubEnv(name, value);
  onTestFinished(() => void vi.unstubAllEnvs());
  const { code, stderr } = await shared.raftctl(['put', 'damaged', 'v']);
  expect([code, stderr]).toEqual([2, expect.stringContaining(cause)]);
  expect(stderr).not.toContain('secret');
});

test.runIf(process.platform === 'linux')('a real U+FFFD is stored and listed', async () => {
  expect((await shared.raftctl(['put', '日本\ufffd', ''])).code).toBe(0);
  expect((await shared.raftctl(['range', '日', '--prefix'])).stdout).toMatch(
    /^KEY {4}VALUE.*\n日本\ufffd /,
  );
});

test('the last --endpoints is used with a warning, and may be a list of peers', async () => {
  const { cluster } = shared;
  const [closed] = await allocatePorts(1);
  const peers = cluster.ids.map((id) => `${id}=WS://${cluster.address(id)},`).join(' ');
  const ran = await run('raftctl', [
    '--endpoints',
    `127.0.0.1:${closed}`,
    '--endpoints',
    peers,
    'status',
  ]);
  expect(ran).toMatchObject({ code: 0, stderr: expect.stringContaining('only the last value') });
});

test('status reports a closed port before its timeout', async () => {
  const [closed] = await allocatePorts(1);
  const status = startRaftctl(`127.0.0.1:${closed}`, ['status', '--timeout', '1m']);
  const [said] = await once(status.process.stderr, 'data');
  status.process.kill();
  expect(String(said)).toMatch(/still trying to connect: .*ECONNREFUSED/);
  expect(await status.exit).toBe(143);
});

test('status names the node that a new cluster waits for', async () => {
  const [own, absent] = (await allocatePorts(2)).map((port) => `127.0.0.1:${port}`);
  const flags = ['--id', 'a', '--peers', `a=${own},b=${absent}`];
  const raftd = BIN.replace(/raftctl\.js$/, 'raftd.js');
  const node = spawn(process.execPath, [raftd, ...flags], { cwd: shared.cluster.directory });
  onTestFinished(() => void node.kill('SIGKILL'));
  await once(node.stdout, 'data');
  const ran = await run('raftctl', ['--endpoints', own, 'status', '--timeout', '3s']);
  expect(ran).toMatchObject({ code: 5, stderr: expect.stringContaining('waiting for b') });
});
