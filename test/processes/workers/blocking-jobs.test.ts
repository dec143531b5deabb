// Jobs that block the event loop, on clients with default options.

import { once } from 'node:events';
import { copyFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

import { startCluster } from '@raftd/scripts';
import { build } from 'esbuild';
import { expect, test } from 'vitest';

import { connect } from '../../src/built-client.js';
import { execute } from '../../src/execute.js';
import {
  CLIENT,
  newName,
  runWorker,
  shared,
  startWorker,
  workerProgram,
} from './exiting-worker.js';

/** Blocks in its first attempt, and prints how that ended. */
const blocking = (ms = 4_500) => `
  let calls = 0;
  const options = { cron: '@every 1s', ttlMs: 3000 };
  await client.schedule(name, options, async () => {
    const cell = new Int32Array(new SharedArrayBuffer(4));
    if (++calls === 1) return void Atomics.wait(cell, 0, 0, ${ms});
    const runs = await client.job(name).runs();
    console.log(runs.at(-1).result);
    void client.shutdown();
  });`;
const ONCE = { code: 0, stdout: 'succeeded\n', stderr: '' };

test('a job whose first attempt blocks beyond the TTL runs once, and the program ends', async () => {
  expect(await runWorker(blocking())).toMatchObject(ONCE);
});

test('the clients of a process share one thread, which outlasts the first of them', async () => {
  const others = `
    let threads = 0;
    process.on('worker', () => (threads += 1));
    const endpoints = ${JSON.stringify(shared.cluster.endpoints)};
    const others = await Promise.all([1, 2, 3].map(() => connect(endpoints)));
    const run = (other, at) =>
      new Promise((ran) => other.schedule(name + at, { cron: '@every 1s' }, ran));
    await Promise.all(others.map(run));
    setTimeout(() => others.forEach((other) => other.shutdown()), 300);
    process.on('exit', () => console.log(threads));`;
  const stdout = `${ONCE.stdout}1\n`;
  expect(await runWorker(others + blocking())).toMatchObject({ ...ONCE, stdout });
});

test('a client that the thread cannot serve does not end it for the others', async () => {
  const ca = join(shared.cluster.directory, 'gone.pem');
  await using secure = await startCluster({ nodes: 1, secure: true });
  copyFileSync(secure.certificates.ca, ca);
  const tls = { ca, optional: true };
  const other = `
    const endpoints = ${JSON.stringify(shared.cluster.endpoints)};
    const other = await connect(endpoints, ${JSON.stringify({ tls })});
    (await import('node:fs')).rmSync(${JSON.stringify(ca)});
    const every = { cron: '@every 1s' };
    await new Promise((ran) => client.schedule(name + 'a', every, ran));
    await new Promise((ran) => other.schedule(name + 'b', every, ran));
    await other.shutdown();`;
  expect(await runWorker(other + blocking())).toMatchObject(ONCE);
});

test('it also runs once with TLS and a login', async () => {
  await using cluster = await startCluster({ nodes: 1, secure: true });
  await using admin = await connect(cluster.endpoints, cluster.admin);
  const auth = { user: 'worker', password: 'correct horse' };
  const keys = ['read', 'write'].map((access) => ({ access, prefix: 'schedule/' }));
  await admin.auth.addRole('jobs', [{ access: 'campaign', prefix: 'exit-' }, ...keys]);
  await admin.auth.addUser({ name: auth.user, password: auth.password, roles: ['jobs'] });
  const tls = { ca: cluster.certificates.ca };
  expect(await runWorker(blocking(), { cluster, tls, auth })).toMatchObject(ONCE);
});

test('it also runs once in a bundle', async () => {
  const { directory } = shared.cluster;
  const program = workerProgram(blocking(), { name: newName() });
  const contents = program.replace(String(CLIENT), fileURLToPath(CLIENT));
  const js = "const require = process.getBuiltinModule('module').createRequire(import.meta.url);";
  const outfile = join(directory, 'job.mjs');
  const options = { bundle: true, minify: true, platform: 'node', format: 'esm' } as const;
  await build({ ...options, stdin: { contents, resolveDir: directory }, banner: { js }, outfile });
  expect(await execute(directory, process.execPath, outfile)).toBe(ONCE.stdout);
});

test('a job runs under a permission model that allows no thread', async () => {
  const { directory } = shared.cluster;
  writeFileSync(join(directory, 'p.mjs'), workerProgram(blocking(0), { name: newName() }));
  const known = (flag) => process.allowedNodeEnvironmentFlags.has(flag);
  const permission = ['--permission', '--experimental-permission'].find(known);
  const flags = [permission, '--allow-fs-read=*', ...['--allow-net'].filter(known)];
  expect(await execute(directory, process.execPath, ...flags, 'p.mjs')).toBe(ONCE.stdout);
});

test('a process that is frozen during a blocked attempt is replaced', async () => {
  const { name, child } = startWorker(`
    await client.schedule(name, { cron: '@every 1s', ttlMs: 3000 }, () => {
      console.log('started');
      for (;;);
    });`);
  await once(child.stdout, 'data');
  child.kill('SIGSTOP');
  await using successor = await shared.client.election(name).campaign();
  expect(successor.held).toBe(true);
});
