import { spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { readSync } from 'node:fs';
import { connect } from '@raftd/client';
import type { BlockedTask } from './blocked.js';

/**
 * A leader process that prints its token, blocks its main thread for `blockMs` (default: forever),
 * then immediately prints whether it still leads.
 */
const [endpoints = '', text = ''] = process.argv.slice(2);
const task = JSON.parse(text) as BlockedTask;
const { election, ttlMs, keepAlive, blockedMaxMs, onStuck } = task;
if (task.listensFor !== undefined) process.on(task.listensFor, () => undefined);

const say = (message: object): Promise<void> =>
  new Promise((resolve) => process.send?.(message, () => resolve()));

// No top-level await: tests also bundle this file as CommonJS.
void main();

async function main(): Promise<void> {
  const client = await connect(endpoints, {
    keepAlive,
    blockedMaxMs: keepAlive === 'main' ? undefined : blockedMaxMs,
  });
  const options = { candidate: 'blocked', ttlMs, onStuck };
  await client.election(election).run(options, async (leadership) => {
    await say({ token: leadership.token.toString() });
    if (task.blockIn === 'read') readSync(0, Buffer.alloc(1));
    // A child fills the pipe, which nobody reads, and leaves it in blocking mode.
    if (task.blockIn === 'write to stderr') spawnSync('yes', { stdio: [0, 2, 2] });
    while (task.blockIn === 'loop');
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, task.blockMs);
    const { held, state } = leadership;
    await say({ held, state });
    // An exit would release the grant before the test has looked at it.
    await once(process, 'disconnect');
    process.exit(0);
  });
}
