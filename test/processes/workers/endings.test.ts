// Runs every cell of the client reference's table of how work ends, and the cases in its text.

import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { createServer, get } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';

import { ListBucketsCommand, S3Client } from '@aws-sdk/client-s3';
import { allocatePorts } from '@raftd/scripts';
import axios from 'axios';
import OpenAI from 'openai';
import { beforeAll, describe, expect, test } from 'vitest';

import { docsPage } from '../../src/page.js';
import { newName, runWorker, shared } from './exiting-worker.js';

const [[, ...KINDS], , ...TABLE] = /^\| Event \| Election .*?(?=\n\n)/ms
  .exec(docsPage('reference/client'))[0]
  .split('\n')
  .map((line) => line.slice(2, -2).split(' | '));

const all = (cell: string) => KINDS.map(() => cell);
/** The table, and the cases that the reference describes in its text. */
const ROWS = [
  ...TABLE,
  [
    'The body throws, and nothing awaits the call',
    'Exits; prints the error; at once',
    'Exits; prints the error; at once',
    'Exits; prints the error; at once',
    'Exits; prints the error; at once',
    'Runs the next tick; warns; kept',
  ],
  [
    "The call's `signal` aborts, and the body throws an abort error",
    'Resolves; at once',
    "Rejects with the signal's reason; at once",
    'Resolves; at once',
    'Resolves; at once',
    'Resolves; at once',
  ],
  [
    "The call's `signal` aborts, and the body runs on for `stuckAfterMs` (30 s)",
    'Rejects with `LEADERSHIP_LOST`; after the TTL',
    'Rejects with `LEADERSHIP_LOST`; after the TTL',
    'No such option',
    'Rejects with `LEADERSHIP_LOST`; after the TTL',
    'Rejects with `LEADERSHIP_LOST`; after the TTL',
  ],
  ['The process exits with code 0, 130 or 143', ...all('Exits; at once')],
  [
    'The body itself exits with such a code',
    'Exits; at once',
    'Exits; at once',
    'Exits; at once',
    'Exits; at once',
    'Exits; warns; at once',
  ],
  [
    'The process exits with code 0, 130 or 143, soon after the previous holder crashed',
    ...all('Exits; at once'),
  ],
  [
    'The body itself exits with such a code, soon after the previous holder crashed',
    'Exits; at once',
    'Exits; at once',
    'Exits; at once',
    'Exits; at once',
    'Exits; warns; after the TTL',
  ],
  ['The process crashes with an uncaught error', ...all('Exits; prints the error; at once')],
  [
    'An uncaught error leads to `shutdown()`, soon after the previous holder crashed',
    'Exits; warns; after the TTL',
    'Exits; at once',
    'Exits; at once',
    'Exits; warns; after the TTL',
    'Exits; warns; after the TTL',
  ],
  [
    'The process exits with another code, soon after the previous holder crashed',
    'Exits; after the TTL',
    'Exits; at once',
    'Exits; at once',
    'Exits; after the TTL',
    'Exits; after the TTL',
  ],
  ['The process exits while a child process of the body runs', ...all('Exits; after the TTL')],
  ['The process is killed, as by a signal without a handler', ...all('Exits; after the TTL')],
  [
    'The body throws, soon after the previous holder crashed',
    'Rejects with the error; after the TTL',
    'Rejects with the error; at once',
    'Rejects with the error; at once',
    'Rejects with the error; at once',
    'Runs the next tick; warns; kept',
  ],
];

const CALLS = {
  Election: 'client.election(name).run(options, body)',
  Lock: 'client.lock(name).run(options, body)',
  Group: `client.group(name).run(options, ({ joinedAt, lease }, signal) =>
    body({ token: joinedAt, lease: lease.id, signal }))`,
  Shard: 'client.shards(name, { ...options, count: 1 }, (_, it) => body(it))',
  Job: `client.schedule(name, { ...options, cron: '@every 1s' }, (tick) =>
    body({ ...tick, lease: tick.leadership.lease }))`,
};

const LOSE = 'client.revokeLease(lease)';
/** Sends a request with the body's signal, and then causes the abort. */
const abortBy = (cause) =>
  `const sent = request(signal); await client.get(name); ${cause}; await sent`;

const EVENTS = {
  'The body returns anything else': {
    body: "if (kind === 'Shard') setTimeout(report, 2000, 'Goes on')",
  },
  'The body returns a function or disposable object': {
    body: `if (kind === 'Election' || kind === 'Shard') setTimeout(report, 2000, 'Goes on');
      return () => report('Stops')`,
  },
  'The body throws': { body: 'throw own' },
  'The body throws, and `onError` is set': { body: 'throw own', option: 'onError: () => {}' },
  'The body throws, soon after the previous holder crashed': {
    body: 'throw own',
    followsCrash: true,
  },
  'The body throws, and nothing awaits the call': { body: 'throw own', isVoid: true },
  'The grant is lost, and the body throws an abort error': { body: abortBy(LOSE) },
  'The grant is lost, and the body throws another error': { body: `await ${LOSE}; throw own` },
  "The call's `signal` aborts, and the body throws an abort error": {
    body: abortBy('stop.abort()'),
  },
  '`shutdown()`, and the body throws an abort error': { body: abortBy('client.shutdown()') },
  "`shutdown()`, and the body's last write fails": {
    body: `client.shutdown();
      const cutOff = await connect(nowhere, { background: true, timeoutMs: ttlMs });
      throw (own = await cutOff.put(name, '', { timeoutMs: 1 }).catch((error) => error))`,
  },
  '`close()`, and the body throws an abort error': { body: abortBy('client.close()') },
  "The call's `signal` aborts, and the body runs on for `stuckAfterMs` (30 s)": {
    body: 'stop.abort(); await forever',
    option: 'stuckAfterMs: 1',
  },
  'The process exits with code 0, 130 or 143': {
    body: "process.kill(process.pid, 'SIGTERM'); await forever",
    setUp: "process.on('SIGTERM', () => exit(0));",
  },
  'The body itself exits with such a code': { body: 'exit(0)' },
  'The process exits with code 0, 130 or 143, soon after the previous holder crashed': {
    body: "process.kill(process.pid, 'SIGTERM'); await forever",
    setUp: "process.on('SIGTERM', () => exit(143));",
    followsCrash: true,
  },
  'The body itself exits with such a code, soon after the previous holder crashed': {
    body: 'exit(143)',
    followsCrash: true,
  },
  'The process crashes with an uncaught error': { body: 'await crash()' },
  'An uncaught error leads to `shutdown()`, soon after the previous holder crashed': {
    body: "crash(); await once(signal, 'abort'); signal.throwIfAborted()",
    setUp: "process.on('uncaughtException', () => client.shutdown().then(() => exit(0)));",
    followsCrash: true,
    isVoid: true,
  },
  'The process exits with another code, soon after the previous holder crashed': {
    body: 'exit(2)',
    followsCrash: true,
  },
  'The process exits while a child process of the body runs': {
    body: "startChild(); process.kill(process.pid, 'SIGTERM'); await forever",
    setUp: "process.on('SIGTERM', () => exit(0));",
  },
  'The process is killed, as by a signal without a handler': {
    body: 'process.kill(process.pid); await forever',
  },
};

/** The first never answers, and nothing listens on the second. */
let [url, nowhere] = ['', ''];

beforeAll(async () => {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  url = `http://127.0.0.1:${server.address().port}`;
  nowhere = `127.0.0.1:${await allocatePorts(1)}`;
  return () => server.close().closeAllConnections();
});

/** The program prints its token, and then what the call did. */
const programOf = (kind, { body, option = '', setUp = '', isVoid = false }) => `
  ${body.includes('request(') ? "import axios from 'axios';" : ''}
  const [kind, nowhere, stop] = ['${kind}', '${nowhere}', new AbortController()];
  ${setUp}
  const options = { ttlMs, signal: stop.signal, ${option} };
  const request = (signal) => axios.get('${url}', { signal, proxy: false });
  const report = (text) => later(() => (console.log(text), process.kill(process.pid, 'SIGKILL')));
  let [own, calls] = [new Error('crash'), 0];
  const body = async ({ token, lease, signal, attempt }) => {
    if (++calls > 1) return report(attempt === 1 ? 'Runs the next tick' : 'Runs again');
    console.log(String(token));
    await client.get(name);
    ${body};
  };
  const call = ${CALLS[kind]};
  // A lock rejects with a copy of a RaftdError, which has details.body.
  const isCopy = (error) => error.details?.body === 'threw' && error.stack === own.stack;
  const nameOf = (error) => error === own || isCopy(error) ? 'the error' :
    error === stop.signal.reason ? "the signal's reason" : '\`' + error.code + '\`';
  if (!${isVoid})
    call.then(() => report('Resolves'), (error) => report('Rejects with ' + nameOf(error)));`;

async function tokensOf(kind, name) {
  const { client } = shared;
  await client.put('barrier', '');
  if (kind === 'Group') return (await client.group(name).members()).map((it) => `${it.joinedAt}`);
  const shown = await client.election(kind === 'Shard' ? `${name}/0` : name).show();
  return shown?.holders.map(({ token }) => `${token}`) ?? [];
}

test('the table has these rows and columns', () => {
  expect(new Set(ROWS.map(([row]) => row))).toEqual(new Set(Object.keys(EVENTS)));
  expect(KINDS).toEqual(Object.keys(CALLS));
});

describe.each(ROWS)('%s', (row, ...cells) => {
  test.each(KINDS)('%s', async (kind) => {
    const [event, expected, name] = [EVENTS[row], cells[KINDS.indexOf(kind)], newName()];
    if (expected === 'No such option') {
      const { stdout } = await runWorker(programOf(kind, event), { name });
      return expect(stdout).toBe('Rejects with `INVALID_ARGUMENT`\n');
    }
    // On a busy host, the default limits could pass before a release is confirmed.
    const options = { name, releaseTimeoutMs: 60_000, callTimeoutMs: 60_000 };
    if (event.followsCrash) {
      await runWorker(programOf(kind, { body: 'await crash()' }), options);
      await expect.poll(() => tokensOf(kind, name)).toEqual([]);
    }
    const { stdout, stderr } = await runWorker(programOf(kind, event), options);
    const [token, result = 'Exits'] = stdout.trim().split('\n');
    expect(token).toMatch(/^\d+$/);
    const printed = stderr && (stderr.includes('RaftdWarning') ? 'warns' : 'prints the error');
    const held = /^(Runs|Goes)/.test(result) ? 'kept' : 'after the TTL';
    const cell = async () => {
      const successor = (await tokensOf(kind, name)).includes(token) ? held : 'at once';
      return [result, printed, successor].filter(Boolean).join('; ');
    };
    await expect.poll(cell, { message: stderr }).toBe(expected);
  });
});

const LIBRARIES = {
  fetch: (signal) => fetch(url, { signal }),
  'node:http': (signal) => once(get(url, { signal }), 'response'),
  'node:timers': (signal) => sleep(600_000, undefined, { signal }),
  'node:child_process': (signal) => promisify(execFile)('cat', { signal }),
  axios: (signal) => axios.get(url, { signal, proxy: false }),
  openai: (signal) => new OpenAI({ baseURL: url, apiKey: 'key' }).models.list({ signal }),
  S3: (abortSignal) => {
    const credentials = { accessKeyId: 'id', secretAccessKey: 'key' };
    const s3 = new S3Client({ endpoint: url, region: 'local', credentials });
    return s3.send(new ListBucketsCommand(), { abortSignal });
  },
};

/** Runs an election that is told to stop while `work` runs. */
function stoppedDuring(work) {
  const stop = new AbortController();
  return shared.client.election(newName()).run({ signal: stop.signal }, ({ signal }) => {
    const working = work(signal);
    stop.abort();
    return working;
  });
}

describe.each(Object.entries(LIBRARIES))('the abort error of %s', (_, send) => {
  test('counts as the stop, also inside another error', async () => {
    const wrap = (cause) => Promise.reject(new Error('could not bill', { cause }));
    await expect(stoppedDuring(send)).resolves.toBeUndefined();
    await expect(stoppedDuring((signal) => send(signal).catch(wrap))).resolves.toBeUndefined();
  });

  test("is an error while the body's signal has not aborted", async () => {
    const running = shared.client.election(newName()).run(() => send(AbortSignal.abort()));
    await expect(running).rejects.toThrow(/abort|cancel/i);
  });
});

test.each(['fetch', 'node:http', 'axios', 'S3'])(
  'a last request of %s that fails by a signal of its own is an error',
  async (library) => {
    for (const limit of [AbortSignal.timeout(1), AbortSignal.abort()])
      await expect(stoppedDuring(() => LIBRARIES[library](limit))).rejects.toThrow(/abort|cancel/i);
  },
);
