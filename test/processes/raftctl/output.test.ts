import { type ChildProcessByStdio, spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';

import { expect, test } from 'vitest';

import { SharedCluster } from '../../src/index.js';

const shared = new SharedCluster(1);
const BIN = fileURLToPath(new URL('../bin/raftctl.js', import.meta.resolve('@raftd/cli')));

interface Written {
  readonly code: number | null;
  readonly stderr: string;
}

/** Runs `raftctl ARGS > PATH` in a shell, after the shell commands in `before`. */
async function writeTo(path: string, args: readonly string[], before = ''): Promise<Written> {
  const words = [process.execPath, BIN, '--endpoints', shared.cluster.endpoints, ...args];
  const script = `${before}exec "$@" > '${path}'`;
  return endOf(spawn('sh', ['-c', script, 'sh', ...words], { stdio: ['ignore', 'pipe', 'pipe'] }));
}

async function endOf(child: ChildProcessByStdio<null, Readable, Readable>): Promise<Written> {
  const [stderr, [code]] = await Promise.all([text(child.stderr), once(child, 'exit')]);
  return { code: code as number | null, stderr };
}

/** Larger than the pipe's buffer plus the buffers of its reader and writer. */
const LARGE = randomBytes(1_000_000);

/** Commands that print to stdout, both those that exit and those that stream. */
const COMMANDS = [
  '--help',
  'put key value',
  'get large',
  '-o json get large',
  '-o json range',
  'status',
  'watch large --from 1',
  'election observe held',
  'election campaign held',
];

test.each(COMMANDS)('raftctl %s > /dev/full exits with code 12 and says why', async (command) => {
  await shared.client.put('large', LARGE);
  const { code, stderr } = await writeTo('/dev/full', command.split(' '));
  expect(stderr).toMatch(/^raftctl: the output was not written completely: .*ENOSPC[^\n]*\n$/);
  expect(code).toBe(12);
});

test.each(['get large', '-o json range'])(
  'raftctl %s exits with code 12 if only part of its output fits on the disk',
  async (command) => {
    await shared.client.put('large', LARGE);
    const path = join(shared.cluster.directory, 'part');
    const { code, stderr } = await writeTo(path, command.split(' '), 'ulimit -f 64; ');
    expect(statSync(path).size).toBeGreaterThan(0);
    expect(stderr).toMatch(/^raftctl: the output was not written completely: .*EFBIG[^\n]*\n$/);
    expect(code).toBe(12);
  },
);

test('a campaign that cannot print its grant releases it', async () => {
  const { code } = await writeTo('/dev/full', ['election', 'campaign', 'told', '--ttl', '1h']);
  expect(code).toBe(12);
  const record = await shared.client.election('told').show();
  expect(record).toMatchObject({ leader: undefined, holders: [] });
});

test('a command without output is not affected by a full disk', async () => {
  expect((await writeTo('/dev/full', ['no-such-command'])).code).toBe(2);
  await shared.client.put('empty', '');
  expect(await writeTo('/dev/full', ['get', 'empty'])).toEqual({ code: 0, stderr: '' });
});

test('the exit code reports an error even if stderr cannot be written', async () => {
  expect(await writeTo('/dev/null', ['get', 'none'], 'exec 2>/dev/full; ')).toEqual({
    code: 3,
    stderr: '',
  });
});

test('get writes exactly the bytes of the value, and put reads them back', async () => {
  const path = join(shared.cluster.directory, 'value');
  const value = Buffer.from('b\0\u00ff\n', 'latin1');
  await shared.client.put('exact', value);
  expect(await writeTo(path, ['get', 'exact'])).toEqual({ code: 0, stderr: '' });
  expect(readFileSync(path)).toEqual(value);
  expect(await writeTo('/dev/null', ['put', 'copy', '-'], `exec <'${path}'; `)).toMatchObject({
    code: 0,
  });
  expect(Buffer.from((await shared.client.get('copy'))?.value ?? '')).toEqual(value);
});

test.each(['get large', 'range', 'watch large --from 1'])(
  'raftctl %s exits quietly if its reader closes, and does not wait for it after a signal',
  async (command) => {
    await shared.client.put('large', LARGE);
    const leave = await startReading(command);
    leave.child.stdout.destroy();
    expect(await leave.end).toEqual({ code: 0, stderr: '' });
    const standStill = await startReading(command);
    standStill.child.kill('SIGTERM');
    const { code } = await standStill.end;
    expect(code).toBe(command.startsWith('watch') ? 0 : 143);
  },
);

interface Reading {
  readonly child: ChildProcessByStdio<null, Readable, Readable>;
  readonly end: Promise<Written>;
}

/** Starts a command, waits for its first output and then stops reading. */
async function startReading(command: string): Promise<Reading> {
  const words = [BIN, '--endpoints', shared.cluster.endpoints, ...command.split(' ')];
  const child = spawn(process.execPath, words, { stdio: ['ignore', 'pipe', 'pipe'] });
  const end = endOf(child);
  await once(child.stdout, 'readable');
  return { child, end };
}
