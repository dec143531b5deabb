import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

import { connect } from '@raftd/client';
import { allocatePorts, startCluster } from '@raftd/scripts';
import { describe, expect, onTestFinished, test } from 'vitest';

import { leaderOf } from '../../src/index.js';
import { startProxy } from '../../src/proxies.js';
import { requireProgram } from '../../src/require-program.js';
import { sampleSize } from '../../suites/samples.js';
import {
  CLIENT,
  expectFree,
  holdersOf,
  newName,
  runWorker,
  shared,
  startWorker,
} from './exiting-worker.js';
import { RUNTIME } from './runtimes.js';

const NODE = new URL('../../../packages/node/dist/index.js', import.meta.url);
const pretend = (runtime) =>
  `Object.defineProperty(process.versions, '${runtime}', { value: '9' });`;
/** A program whose worker thread runs `source` with a client of its own. */
const inThread = (
  source,
) => `await once(new Worker(\`import('${CLIENT}').then(async ({ connect }) => {
    const election = (await connect('${shared.cluster.endpoints}')).election('\${name}');
    ${source}
  })\`, { eval: true }), 'exit');
  exit();`;

describe('a process that exits aborts its bodies', () => {
  test.for([
    ['an uncaught error', 'crash()', 1],
    ['an unhandled rejection', "later(() => Promise.reject(new Error('crash')))", 1],
    ['process.exit(0)', 'later(() => process.exit(0))', 0],
    ['process.exit(7) in the body', 'process.exit(7)', 7],
  ])('after %s, with the same exit code', async ([, end, expected]) => {
    const { name, code, stdout } = await runWorker(`await lead((it) => {
      onAbort(it, () => console.log(it.held, it.signal.reason.reason));
      onAbort(it, () => { throw new Error('from a listener'); });
      onAbort(it, () => exit(99));
      once(it.signal, 'abort').then(() => console.log('the body went on'));
      return ${end};
    });`);
    expect([code, stdout]).toEqual([expected, 'false resigned\n']);
    if (RUNTIME === 'node') await expectFree(name);
  });
});

test.for([
  ['a function', "{ later(() => exit(0)); return () => console.log('stopped'); }"],
  [
    'an interval',
    `{ const timer = setInterval(() => client.shutdown().then(() => console.log('stopped')), 1500);
       return timer; }`,
  ],
])('a body that has returned %s is stopped at the end of its process', async ([, body]) => {
  const { code, stdout, stderr } = await runWorker(`await lead(() => ${body});`);
  expect([code, stdout, stderr]).toEqual([0, 'stopped\n', '']);
});

describe('a process that exits ends the grants of its bodies', () => {
  test.for([
    ['a lock', 'client.lock(name).run({ ttlMs }, crash)'],
    ['several locks', "client.locks([name, 'a' + name]).run({ ttlMs }, crash)"],
    ['a permit', 'client.semaphore(name, { permits: 2 }).run({ ttlMs }, crash)'],
    ["onStuck: 'exit'", "client.lock(name).run({ ttlMs, onStuck: 'exit' }, crash)"],
    ['a shutdown that is not awaited', 'lead(() => (client.shutdown(), crash()))'],
    ['a child that has ended', "lead(() => once(spawn('true'), 'exit').then(crash))"],
    ['a child that could not start', "lead(() => once(spawn('/missing'), 'exit').catch(crash))"],
    ['a file that it has read', "lead(() => readFile('/dev/null').then(crash))"],
    ['a child that is older than the body', '(startChild(), lead(crash))'],
    [
      'a lock that another of its calls waits for',
      `Promise.all([1, 2].map(() =>
        client.lock(name).run({ ttlMs, onQueued: crash }, () => forever)))`,
    ],
    [
      'a lock that it has only just requested',
      "client.lock('a' + name).run(() => (client.lock(name).run({ ttlMs }, crash), exit()))",
    ],
    [
      'the first of several locks, while it waits for the second',
      `client.lock('z' + name).acquire().then(() =>
        client.locks([name, 'z' + name]).run({ ttlMs, onQueued: crash }, crash))`,
    ],
  ])('with %s', async ([, call]) => {
    await expectFree((await runWorker(`await ${call};`)).name);
  });

  test('with the default pino, which has just written', async () => {
    const { name, stdout } = await runWorker(`import pino from 'pino';
      const logger = pino();
      await lead(() => later(() => (logger.error('failed'), exit())));`);
    expect(stdout).toContain('failed');
    await expectFree(name);
  });

  test('with the keep-alive thread', async () => {
    await expectFree((await runWorker('await lead(crash);', { keepAlive: 'worker' })).name);
  });

  test('with the keep-alive thread of a client that the body connects', async () => {
    const second = `connect('${shared.cluster.endpoints}', { keepAlive: 'worker' })`;
    await expectFree((await runWorker(`await lead(() => ${second}.then(crash));`)).name);
  });

  test('with TLS', async () => {
    await using cluster = await startCluster({ nodes: 1, secure: true });
    await using client = await connect(cluster.endpoints, cluster.admin);
    const { name } = await runWorker('await lead(crash);', { cluster, ...cluster.admin });
    await expectFree(name, client);
  });

  test('with an embedded node that leads the cluster and exits too', async () => {
    const ports = await allocatePorts(3);
    const peers = Object.fromEntries(ports.map((port, at) => [`n${at}`, `127.0.0.1:${port}`]));
    const settings = (id) => {
      const dataDir = join(shared.cluster.directory, newName());
      return { id, peers, dataDir, electionTimeout: '1s', logLevel: 'silent' };
    };
    const { startNode } = await import(NODE.href);
    await using one = await startNode(settings('n1'));
    await using _other = await startNode(settings('n2'));
    const { name } = await runWorker(`import { startNode } from '${NODE}';
      const node = await startNode(${JSON.stringify(settings('n0'))});
      const own = await connect(node.endpoints, { timeoutMs: ttlMs, callTimeoutMs: ttlMs });
      while (!(await own.transferLeadership({ to: 'n0' }).catch(() => false)));
      await own.lock(name).run({ ttlMs }, crash);`);
    await using client = await connect(one.endpoints);
    await expectFree(name, client);
  });

  test('with shards, which another worker takes over', async () => {
    const { name } = await runWorker('await client.shards(name, { count: 4, ttlMs }, crash);');
    const [owned, done] = [new Set(), new AbortController()];
    await shared.client.shards(name, { count: 4, signal: done.signal }, (shard) => {
      if (owned.add(shard).size === 4) done.abort();
    });
    expect(owned.size).toBe(4);
  });

  test('after its earlier writes and its own exit listeners', async () => {
    const { name, stdout } = await runWorker(`await lead((it) => {
      process.on('exit', () => console.log(it.held));
      return later(() => {
        for (let count = 1; count <= 50; count += 1) client.put(name, String(count));
        exit();
      });
    });`);
    const record = await shared.client.lock(name).run(() => shared.client.get(name));
    expect([stdout, record.valueText]).toEqual(['true\n', '50']);
  });
});

describe('the successor starts only after', () => {
  const direct = () => shared.cluster.endpoints;
  const follower = async () => {
    const leader = await leaderOf(shared.cluster);
    return shared.cluster.address(shared.cluster.ids.find((id) => id !== leader));
  };
  const behind = (kind) => async (context) => {
    const proxy = await startProxy(kind, requireProgram(context, kind), shared.cluster);
    onTestFinished(() => proxy[Symbol.asyncDispose]());
    return proxy.endpoint;
  };

  test.for([
    ['a file write', direct],
    ['a file write, although a listener releases the lock', direct, '() => it.release()'],
    ['a file write, with the keep-alive thread', direct, 'Date', 'worker'],
    ['a file write, through a follower', follower],
    ['a file write, through HAProxy', behind('haproxy')],
    ['a file write, through nginx', behind('nginx')],
  ])('%s', async ([, route, listener = 'Date', keepAlive = 'main'], context) => {
    // Opening a pipe blocks the thread pool until the pipe has a reader.
    const pipe = join(shared.cluster.directory, newName());
    execFileSync('mkfifo', [pipe]);
    const { name, child } = startWorker(`import net from 'node:net';
      await client.close();
      // No other address can be reached.
      const endpoints = '${await route(context)}';
      net.connect = ({ port, host }) =>
        net.createConnection(endpoints.includes(':' + port) ? { port, host } : '${pipe}');
      const own = await connect(endpoints, { keepAlive: '${keepAlive}' });
      await own.lock(name).run({ ttlMs }, async (it) => {
        onAbort(it, () => own.put(name, 'exiting'));
        onAbort(it, ${listener});
        writeFile('${pipe}', '');
        await readFile('/dev/null').then(crash);
      });`);
    await expect.poll(() => shared.client.get(name)).toBeDefined();
    expect([await holdersOf(name), child.exitCode]).toEqual([1, null]);
    readFileSync(pipe);
    await expectFree(name);
  });

  const hasBackup = process.getBuiltinModule('node:sqlite')?.backup !== undefined;
  test.runIf(hasBackup)('a backup of node:sqlite', { repeats: sampleSize(0, 19) }, async () => {
    const copy = join(shared.cluster.directory, newName());
    const { name, child } = startWorker(`import { statSync } from 'node:fs';
      import { backup, DatabaseSync } from 'node:sqlite';
      const db = new DatabaseSync(':memory:');
      db.exec('CREATE TABLE t AS SELECT zeroblob(200000000)');
      await client.lock(name).run({ ttlMs }, async () => {
        await once(process.stdin, 'data');
        backup(db, '${copy}', { rate: 1e6 });
        while (!statSync('${copy}', { throwIfNoEntry: false })?.size);
        await crash();
      });`);
    const closed = once(child, 'close');
    await expect.poll(() => holdersOf(name)).toBe(1);
    const onQueued = () => child.stdin.write('go');
    const seen = await shared.client.lock(name).run({ onQueued }, () => statSync(copy));
    await closed;
    expect(statSync(copy)).toMatchObject({ size: seen.size, mtimeMs: seen.mtimeMs });
    rmSync(copy);
  });
});

describe('a standby that exits leaves its queue', () => {
  const wait = (onQueued) => `client.election(name).run({ ttlMs, onQueued: ${onQueued} }, Date)`;

  test.for([
    ['on another runtime', () => `${pretend('bun')} await ${wait('crash')};`],
    [
      'before a later exit listener',
      () => `await ${wait("() => process.on('exit', Date).exit()")};`,
    ],
    [
      "beside another body's child process",
      () => `await client.lock('a' + name).run(() => (startChild(), ${wait('crash')}));`,
    ],
    [
      'in a worker thread',
      () => inThread('election.run({ ttlMs: 600000, onQueued: process.exit }, Date);'),
    ],
  ])('%s', async ([, source]) => {
    const name = newName();
    await shared.client.lock(name).run(() => runWorker(source(), { name }));
    await expectFree(name);
  });
});

describe('a process that exits leaves to the TTL', () => {
  const beside = "await client.lock('a' + name).run({ ttlMs }, crash);";

  test.for([
    ['a lock from acquire()', `await client.lock(name).acquire({ ttlMs }); ${beside}`],
    ['locks from acquire()', `await client.locks([name]).acquire({ ttlMs }); ${beside}`],
    ['a leadership from campaign()', `await client.election(name).campaign({ ttlMs }); ${beside}`],
    ['a body whose child process still runs', 'await lead(() => (startChild(), crash()));'],
    [
      'a body whose thread still runs',
      "await lead(() => (new Worker('', { eval: true }), exit()));",
    ],
    ...['bun', 'deno'].map((runtime) => [
      `a body on ${runtime}, which does not report its children`,
      `${pretend(runtime)} await lead(crash);`,
    ]),
    [
      'a body with a child process, although its listener resigns',
      'await lead((it) => (onAbort(it, () => it.resign()), startChild(), crash()));',
    ],
    [
      'a lock that an exit listener releases while a child process runs',
      `const lock = await client.lock(name).acquire({ ttlMs });
      process.on('exit', () => lock.release());
      await client.lock('a' + name).run(() => (startChild(), crash()));`,
    ],
    ['a body whose exit listener comes last', "await lead(() => process.on('exit', Date).exit());"],
    [
      'a lock that has passed maxHoldMs',
      `await client.lock(name).run({ ttlMs, maxHoldMs: 200 }, (it) =>
        once(it.signal, 'abort').then(crash));`,
    ],
  ])('%s', async ([, source]) => {
    expect(await holdersOf((await runWorker(source)).name)).toBe(1);
  });

  test('a body in a worker thread', async () => {
    const source = inThread('election.run({ ttlMs: 600000 }, () => process.exit());');
    expect(await holdersOf((await runWorker(source)).name)).toBe(1);
  });

  test('an explicit lease and its keys, but not the body that runs on it', async () => {
    const { name } = await runWorker(`const lease = await client.lease({ ttlMs });
      await client.put(name, 'kept', { lease });
      await client.lock(name).run({ onLease: lease }, crash);`);
    await expectFree(name);
    expect((await shared.client.get(name)).valueText).toBe('kept');
  });

  test('a signal without a handler, and an exit event that the program only emits', async () => {
    const { name, code, stdout } = await runWorker(`await lead((it) => {
      process.emit('exit', 0);
      console.log(it.held);
      return later(() => process.kill(process.pid, 'SIGTERM'));
    });`);
    expect([code, stdout, await holdersOf(name)]).toEqual(['SIGTERM', 'true\n', 1]);
  });
});

test('a closed client leaves no listener on the process', async () => {
  const { stdout } = await runWorker(`
    const events = ['exit', 'newListener', 'uncaughtExceptionMonitor'];
    const count = () => events.flatMap((event) => process.listeners(event)).length;
    const before = count();
    await client.close();
    console.log(before - count());`);
  expect(stdout).toBe('3\n');
});

describe('a job whose process exits during each attempt', () => {
  async function resultsAfter(job, options = '') {
    const [name, done] = [newName(), new AbortController()];
    const plan = { cron: '@every 1s', missed: 'all', maxCrashes: 2 };
    const source = `await client.schedule(name,
      { ...${JSON.stringify(plan)}, ttlMs, ${options} }, ${job});`;
    await runWorker(source, { name });
    await runWorker(source, { name });
    // The second crash has left its grant to expire.
    const election = shared.client.election(name);
    await election.evict({ expectToken: (await election.show()).leader.token, now: true });
    const own = { ...plan, signal: done.signal, onNotice: () => undefined };
    await shared.client.schedule(name, own, () => done.abort());
    const history = await shared.client.job(name).runs();
    return history.toSorted((one, other) => one.id - other.id).map(({ result }) => result);
  }

  test.for([
    ['an uncaught error', 'crash'],
    ['process.exit() in the job', '() => exit(3)'],
    ['close() in an exit listener', "() => (process.on('exit', () => client.close()), crash())"],
    ['a shutdown that is not awaited', '() => (client.shutdown(), exit(3))'],
    ['process.exit() in onError', "() => { throw new Error('no'); }", 'onError: () => exit(3)'],
  ])('fails after maxCrashes, with %s', async ([, job, options]) => {
    expect((await resultsAfter(job, options)).slice(0, 2)).toEqual(['interrupted', 'failed']);
  });

  test('counts no crash during a shutdown', async () => {
    const results = await resultsAfter(
      "() => (client.shutdown(), client.put(name, '').then(crash))",
    );
    expect(results.slice(0, 2)).toEqual(['interrupted', 'interrupted']);
  });
});

describe('crashes in a row', () => {
  test.for([
    ['an election', 'await lead(crash);', ''],
    ['an awaited run()', "await lead(() => { throw new Error('crash'); });", ''],
    ['an unhandled run()', "void lead(() => { throw new Error('crash'); });", ''],
    ['a job', "await client.schedule(name, { cron: '@every 1s', ttlMs }, crash);", ''],
    ['a shard', 'await client.shards(name, { count: 1, ttlMs }, crash);', '/0'],
  ])('of %s: the first hands over, and the second waits', async ([, source, suffix]) => {
    const { name, code } = await runWorker(source);
    expect(code).toBe(1);
    await expectFree(name + suffix);
    await runWorker(source, { name });
    expect(await holdersOf(name + suffix)).toBe(1);
  });

  test.for([
    ['a shutdown', 'await lead(() => void client.shutdown());'],
    ...[0, 130, 143].map((code) => [`exit(${code})`, `await lead(() => exit(${code}));`]),
    [
      'exit(0) between the attempts of a job',
      `client.schedule(name, { cron: '0 0 29 2 *', ttlMs }, Date);
      while (!(await client.get('schedule/' + name)));
      exit(0);`,
    ],
    [
      'an error that onError takes',
      `const onError = () => client.shutdown();
      await client.election(name).run({ ttlMs, onError }, () => Promise.reject());`,
    ],
  ])('%s after a crash hands over, and so does the next crash', async ([, source]) => {
    const name = newName();
    for (const next of ['await lead(crash);', source, 'await lead(crash);']) {
      await runWorker(next, { name });
      await expectFree(name);
    }
  });

  test.for([
    ['resigned', 0],
    ['crashed', 1],
  ])('a standby that crashes after its leader has %s leaves %i holders', async ([how, holders]) => {
    const [name, onLease] = [newName(), await shared.client.lease()];
    const leader = await shared.client.election(name).campaign({ onLease });
    const standby = runWorker('await lead(() => client.get(name).then(crash));', { name });
    await expect.poll(() => holdersOf(name)).toBe(2);
    await (how === 'resigned' ? leader.resign() : onLease.revoke());
    await standby;
    await expect.poll(() => holdersOf(name)).toBe(holders);
  });

  test('a crash after an hour without a leader hands over', async () => {
    const { name } = await runWorker('await lead(crash);');
    const later = 'const { now } = Date; Date.now = () => now() + 3600000;';
    await expectFree(name);
    await runWorker(`${later} await lead(crash);`, { name });
    await expectFree(name);
  });

  test('a leader that has lasted for a TTL hands over again', async () => {
    const { name } = await runWorker('await lead(crash);');
    const body = '() => (setTimeout(crash, 10100), forever)';
    await runWorker(`await client.election(name).run({ ttlMs: 10000 }, ${body});`, { name });
    await expectFree(name);
    const { handOvers } = await shared.client.election(name).history();
    expect(handOvers.at(-1).cause).toBe('lease-revoked');
  });
});

describe('four supervised replicas of a job, with the default TTL', () => {
  /** The job does `work` until the key `name` exists. Restarts take 1 s. */
  async function supervise(work, options = '') {
    const name = newName();
    const source = `process.on('SIGTERM', () => exit(0));
      await client.schedule(name, { cron: '0 0 29 2 *', ${options} }, async ({ leadership }) => {
        while (!(await client.get(name))) await ${work};
        await leadership.guard.put(name + '/done', '');
      });`;
    const state = { name, up: [], fewest: 4, deaths: 0, isOver: false };
    onTestFinished(() => void (state.isOver = true));
    const start = () => {
      if (state.isOver) return;
      const { child } = startWorker(source, { name });
      state.up.push(child);
      child.on('exit', () => {
        state.up = state.up.filter((it) => it !== child);
        state.deaths += 1;
        state.fewest = Math.min(state.fewest, state.up.length);
        setTimeout(start, 1_000);
      });
    };
    for (const count of [1, 2, 3, 4]) {
      start();
      await expect.poll(() => holdersOf(name)).toBe(count);
    }
    await shared.client.job(name).trigger();
    await expect.poll(() => shared.client.job(name).runs()).not.toEqual([]);
    return state;
  }

  async function expectOneSuccess({ name }) {
    await shared.client.put(name, 'ready');
    const ended = async () =>
      (await shared.client.job(name).runs())
        .map(({ result }) => result)
        .filter((result) => result === 'succeeded' || result === 'failed');
    await expect.poll(ended).toEqual(['succeeded']);
    expect((await shared.client.get(`${name}/done`)).version).toBe(1);
  }

  test('at least two stay up while a dependency is down for 20 s', async () => {
    const replicas = await supervise("(Promise.reject(new Error('down')), forever)");
    await sleep(20_000);
    console.info(`${replicas.deaths} deaths; at least ${replicas.fewest} replicas were up`);
    expect(replicas.fewest).toBeGreaterThanOrEqual(2);
    await expectOneSuccess(replicas);
  });

  test('a deployment that ends them with exit(0), oldest first, fails no tick', async () => {
    const work = 'new Promise((resolve) => setTimeout(resolve, 100))';
    const replicas = await supervise(work, 'maxCrashes: 4');
    for (const child of [...replicas.up]) {
      child.kill('SIGTERM');
      await sleep(1_500);
    }
    await expectOneSuccess(replicas);
  });
});
