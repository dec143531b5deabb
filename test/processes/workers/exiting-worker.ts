import { spawn } from 'node:child_process';
import { once } from 'node:events';

import { expect, onTestFinished, vi } from 'vitest';

import { SharedCluster } from '../../src/index.js';
import { commandFor } from './runtimes.js';

export const shared = new SharedCluster();
const PATIENCE = { timeout: 30_000, interval: 20 };
/**
 * The published bundle, which loads in a third of the time of the separate modules. Set
 * `RAFTD_CLIENT` to the entry file of another release to see how that one behaves.
 */
export const CLIENT =
  process.env['RAFTD_CLIENT'] ?? new URL('../../../dist/client/dist/index.js', import.meta.url);

let names = 0;
export const newName = () => `exit-${(names += 1)}`;

/** A program whose `ttlMs` is longer than a test, so no such lease expires. */
export function workerProgram(source, { name, cluster = shared.cluster, ...options }) {
  return `
    import { spawn } from 'node:child_process';
    import { once } from 'node:events';
    import { readFile, writeFile } from 'node:fs/promises';
    import { Worker } from 'node:worker_threads';
    import { exit } from 'node:process';
    import { connect } from '${CLIENT}';
    const client = await connect(...${JSON.stringify([cluster.endpoints, options])});
    const [name, ttlMs, forever] = ['${name}', 600000, new Promise(() => {})];
    const later = (end) => (setTimeout(end, 1), forever);
    const crash = () => later(() => { throw new Error('crash'); });
    const onAbort = ({ signal }, listener) => signal.addEventListener('abort', listener);
    const lead = (body) => client.election(name).run({ ttlMs }, body);
    const startChild = () => spawn('cat');
    ${source}`;
}

export function startWorker(source, { name = newName(), ...options } = {}) {
  const program = workerProgram(source, { name, ...options });
  const [command, ...args] = commandFor(program);
  const child = spawn(command, args, { cwd: import.meta.dirname });
  onTestFinished(() => void child.kill('SIGKILL'));
  return { name, child };
}

/** Runs a program to its end. */
export async function runWorker(source, options?) {
  const { name, child } = startWorker(source, options);
  let [stdout, stderr] = ['', ''];
  child.stdout.on('data', (text) => (stdout += text));
  child.stderr.on('data', (text) => (stderr += text));
  const [code, signal] = await once(child, 'close');
  if (code === 1) expect(stderr).toMatch(/[Ee]rror: crash/);
  return { name, code: code ?? signal, stdout, stderr };
}

export async function holdersOf(name, client = shared.client) {
  // A write that starts after the worker's end is applied after what the worker sent.
  await client.put('barrier', '');
  const { holders = [], queue = [] } = (await client.election(name).show()) ?? {};
  return holders.length + queue.length;
}

export const expectFree = (name, client?) =>
  vi.waitFor(async () => expect(await holdersOf(name, client)).toBe(0), PATIENCE);
