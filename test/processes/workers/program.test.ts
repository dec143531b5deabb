import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { connect } from '@raftd/client';
import { allocatePorts, type LocalCluster, startCluster } from '@raftd/scripts';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';

import { leaderOf } from '../../src/index.js';
import { blocksOf, docsPage } from '../../src/page.js';

const ROOT = fileURLToPath(new URL('../../../', import.meta.url));

let cluster: LocalCluster;

beforeAll(async () => {
  cluster = await startCluster({ nodes: 1 });
});

afterAll(() => cluster.stop());

/**
 * Runs a program until it exits and returns its stdout. The programs below print their progress, so
 * that the tests can check it.
 */
async function run(program: string, flags: readonly string[] = []): Promise<string> {
  const env = { ...process.env, RAFTD_ENDPOINTS: cluster.endpoints };
  const args = [...flags, '--input-type=module', '--eval', program];
  const { stdout } = await promisify(execFile)(process.execPath, args, { cwd: ROOT, env });
  return stdout;
}

test('after unref(), a program with an open client exits once its calls settle', async () => {
  const printed = await run(`
    import { connect } from '@raftd/client';
    const client = await connect();
    client.unref();
    client.watch({ prefix: 'k' }).next();
    await client.put('k', 'v');
    console.log((await client.get('k')).valueText); // what the test reads
  `);
  expect(printed).toBe('v\n');
});

test('after unref(), a held grant keeps the process alive until it is released', async () => {
  const printed = await run(`
    import { connect } from '@raftd/client';
    const client = await connect();
    client.unref();
    const lock = await client.lock('l').acquire({ ttlMs: 30_000 });
    // Nothing else keeps the process for so long. The test reads what is printed.
    setTimeout(() => lock.release().then(() => console.log('released')), 2_000).unref();
  `);
  expect(printed).toBe('released\n');
});

test('a program that computes for 3 s keeps its leadership despite unread replies', async () => {
  const printed = await run(`
    import { connect } from '@raftd/client';
    const client = await connect();
    const options = { candidate: 'a', ttlMs: 30_000, onSuspect: 'abort' };
    const leadership = await client.election('e').campaign(options);
    const writing = client.put('k', 'v');
    // The command has left; its answer comes while nobody can read it.
    await new Promise((resolve) => setImmediate(() => setImmediate(resolve)));
    const untilMs = performance.now() + 3_000;
    while (performance.now() < untilMs);
    await writing;
    console.log(leadership.state); // what the test reads
    await leadership.resign();
    await client.close();
  `);
  expect(printed).toBe('leading\n');
});

test('connect() rejects and says why if the keep-alive thread cannot start', async () => {
  const isStable = process.allowedNodeEnvironmentFlags.has('--permission');
  const withoutThreads = [
    isStable ? '--permission' : '--experimental-permission',
    '--allow-fs-read=*',
  ];
  const program = `
    import { connect } from '@raftd/client';
    await connect(undefined, { keepAlive: 'worker' }).catch((error) => {
      console.log(error.message, error.cause.code); // what the test reads
    });
  `;
  expect(await run(program, withoutThreads)).toMatch(/could not start: .* ERR_ACCESS_DENIED/);
});

test('a background connection that TLS refuses is logged, and emitted as a warning', async () => {
  const printed = await run(`
    import { once } from 'node:events';
    import { connect } from '@raftd/client';
    const logger = { debug() {}, info() {}, warn() {}, error: ({ event }) => console.log(event) };
    const endpoints = process.env.RAFTD_ENDPOINTS.replace('ws:', 'wss:');
    const client = await connect(endpoints, { background: true, logger });
    const [{ code }] = await once(process, 'warning');
    console.log(code);
    await client.close();
  `);
  expect(printed).toBe('connect_failed\nRAFTD_CONNECT_FAILED\n');
});

test('a background connection that no node answers causes a warning, and goes on', async () => {
  const [port] = await allocatePorts(1);
  const printed = await run(`
    import { once } from 'node:events';
    import { connect } from '@raftd/client';
    const client = await connect('127.0.0.1:${port}', { background: true, timeoutMs: 500 });
    const running = client.election('e').run(() => {});
    const [{ code, message }] = await once(process, 'warning');
    console.log(code, message);
    await Promise.all([client.shutdown(), running]);
  `);
  expect(printed).toContain(`RAFTD_CONNECT_DELAYED none of 127.0.0.1:${port} was available`);
});

/** The test reads what this program prints. */
const STEPS = `
  import { setTimeout as sleep } from 'node:timers/promises';
  import { connect } from 'raftd';

  const client = await connect();
  try {
    await client.put('greeting', 'hello');
    const record = await client.get('greeting');
    console.log(record.valueText);

    await client.election('billing').run(async (leadership) => {
      for (const row of ['row-1', 'row-2']) {
        await leadership.untilHeld();
        if (await client.get('paid/' + row)) continue;
        await leadership.guard.put('paid/' + row, 'yes');
        console.log(row, 'charged with token', String(leadership.token));
        await sleep(100);
      }
    });

    await client.lock('nightly').run({ waitMs: 60_000 }, async (lock) => {
      for (const step of ['export', 'archive']) {
        await lock.untilHeld();
        console.log(step, 'done with token', String(lock.token));
        await sleep(100);
      }
    });
  } finally {
    await client.close();
  }
`;

test.each(['row-1', 'export'])(
  'a program with an election and a lock survives a kill of the Raft leader after %s',
  async (step) => {
    await using three = await startCluster({ nodes: 3 });
    const leader = three.node(await leaderOf(three));
    const killer = `
      const print = console.log;
      console.log = (...words) => {
        print(...words);
        if (words[0].startsWith('${step}')) process.kill(${leader.pid}, 'SIGKILL');
      };
    `;
    const connecting = `connect('${three.endpoints}')`;
    const printed = await run(killer + STEPS.replace('connect()', connecting));
    // Each step runs once, and under the same token before and after the kill.
    expect(printed).toMatch(
      /^hello\nrow-1 (charged with token \d+\n)row-2 \1export (done with token \d+\n)archive \2$/,
    );
  },
);

test('the `await using` example of the lock guide compiles and releases its lock', async () => {
  vi.stubEnv('RAFTD_ENDPOINTS', cluster.endpoints);
  const [example] = blocksOf(docsPage('guides/locks'), 'ts');
  const here = readFileSync(new URL(import.meta.url), 'utf8');
  expect(here.replaceAll(/^ +/gm, '')).toContain(example);
  {
    await using client = await connect();
    await using lock = await client.lock('nightly').acquire({ ttlMs: 10_000 });
    await lock.untilHeld();
  }
  await using client = await connect();
  expect((await client.election('nightly').show())?.leader).toBeUndefined();
});
