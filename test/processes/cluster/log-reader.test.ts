import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, constants, mkdtempSync, openSync, readSync, rmSync, writeSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { connect } from '@raftd/client';
import { allocatePorts } from '@raftd/scripts';
import { expect, onTestFinished, test } from 'vitest';

const RAFTD = fileURLToPath(new URL('../bin/raftd.js', import.meta.resolve('@raftd/cli')));

function temporaryDirectory(): string {
  const directory = mkdtempSync(join(tmpdir(), 'raftd-log-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  return directory;
}

/** Checks that a single node that logs to `stderr` serves requests and exits cleanly on SIGTERM. */
async function expectAlive(stderr: number): Promise<void> {
  const [port] = await allocatePorts(1);
  const address = `127.0.0.1:${port}`;
  const args = [RAFTD, '--listen', address, '--data-dir', join(temporaryDirectory(), 'data')];
  const node = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', stderr] });
  onTestFinished(() => void node.kill('SIGKILL'));
  const exited = once(node, 'exit');
  await Promise.race([once(node.stdout ?? node, 'data'), exited]);
  await using client = await connect(`ws://${address}`);
  await client.put('key', 'value');
  expect((await client.get('key'))?.valueText).toBe('value');
  node.kill('SIGTERM');
  expect(await exited).toEqual([0, null]);
}

test('a node keeps running if the disk of its log output is full', async () => {
  const full = openSync('/dev/full', 'w');
  onTestFinished(() => closeSync(full));
  await expectAlive(full);
});

test('a node serves and stops while the reader of its log output is stalled', async () => {
  const path = join(temporaryDirectory(), 'pipe');
  execFileSync('mkfifo', [path]);
  const reader = openSync(path, constants.O_RDWR | constants.O_NONBLOCK);
  onTestFinished(() => closeSync(reader));
  expect(() => {
    for (;;) writeSync(reader, 'x'.repeat(1_024));
  }).toThrow('EAGAIN');
  // Open the pipe in blocking mode, as a shell would.
  const stderr = openSync(path, 'w');
  onTestFinished(() => closeSync(stderr));
  await expectAlive(stderr);
  const bytes = Buffer.alloc(1024 * 1024);
  expect(bytes.toString('utf8', 0, readSync(reader, bytes))).toMatch(/^x+$/);
});
