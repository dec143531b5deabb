// Which ends of a worker count as crashes, under real error listeners and process managers.

import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { promisify } from 'node:util';

import { startCluster } from '@raftd/scripts';
import { describe, expect, onTestFinished, test } from 'vitest';

import { samplePairs } from '../../suites/samples.js';
import {
  expectFree,
  holdersOf,
  newName,
  runWorker,
  shared,
  workerProgram,
} from './exiting-worker.js';

const PM2 = createRequire(import.meta.url).resolve('pm2/bin/pm2');

/** Each call, and the election that it holds. */
const KINDS = {
  'an election': [(body) => `client.election(name).run({ ttlMs, signal }, ${body})`, ''],
  shards: [
    (body) => `client.shards(name, { count: 2, ttlMs, signal }, (_, it) => (${body})(it))`,
    '/0',
  ],
  'a job': [
    (body) => `client.schedule(name, { cron: '@every 1s', ttlMs, signal, maxCrashes: 2 }, ${body})`,
    '',
  ],
};

/** Starts the work. Its body does `action` once, and then waits for its signal. */
const working = (kind, action) => `
  const stop = new AbortController();
  const { signal } = stop;
  let hasActed = false;
  const body = async ({ signal }) => {
    const aborted = once(signal, 'abort');
    await client.put(name + '#started', '');
    if (!hasActed) ${action};
    hasActed = true;
    await aborted;
    signal.throwIfAborted();
  };
  const running = ${KINDS[kind][0]('body')};`;

const withGrace = (handler) => `import closeWithGrace from 'close-with-grace';
  closeWithGrace(async ({ err }) => { if (err) console.error(err); ${handler}; });`;
const onUncaught = (handler) =>
  `process.on('uncaughtException', async (error) => { console.error(error); ${handler}; });`;
const onSigterm = (handler) => `process.on('SIGTERM', async () => { ${handler}; });`;
const sleep = (ms) => `await new Promise((resolve) => setTimeout(resolve, ${ms}))`;
const SHUT_DOWN = 'await client.shutdown()';
const SIGTERM = "process.kill(process.pid, 'SIGTERM')";
/** Blocks until a signal ends the process. On Deno, another thread does that a moment later. */
const BLOCK = 'Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 10_000)';

async function causesOf(election) {
  const { handOvers } = await shared.client.election(election).history();
  return handOvers.filter(({ from }) => from).map(({ cause }) => cause);
}

async function resultsOf(name) {
  const runs = await shared.client.job(name).runs();
  return runs.map(({ result }) => result).reverse();
}

describe('of two crashes in a row, the first hands over and the second waits', () => {
  const WAYS = {
    'close-with-grace': [withGrace(SHUT_DOWN)],
    'exit(0) in a listener': [onUncaught('exit(0)')],
    'close()': [onUncaught('await client.close(); exit(0)')],
    'a listener that first closes a server': [withGrace(`${sleep(1_500)}; ${SHUT_DOWN}`)],
    'a listener that sends SIGTERM': [onUncaught(SIGTERM) + onSigterm(`${SHUT_DOWN}; exit(0)`)],
    'a listener that emits SIGTERM': [
      onUncaught("process.emit('SIGTERM')") +
        `let count = 0; ${onSigterm(`if (++count > 1) process.abort(); ${SHUT_DOWN}; exit(0)`)}`,
    ],
    "the call's own signal": [withGrace('stop.abort(); await running; await client.close()')],
    'a rejection, with the exit code set': [
      withGrace(`if (err) process.exitCode = 1; ${SHUT_DOWN}`),
      "Promise.reject(new Error('crash'))",
    ],
  };

  const CASES = [
    ...Object.keys(WAYS).map((way) => ['an election', way]),
    ...samplePairs(
      ['shards', 'a job'],
      ['close-with-grace', 'exit(0) in a listener', 'close()', "the call's own signal"],
    ),
  ];

  test.for(CASES)('%s, with %s', async ([kind, way]) => {
    const [listeners, fault = 'crash()'] = WAYS[way];
    const source = `${listeners} ${working(kind, fault)} running.catch(Date);`;
    const { name } = await runWorker(source);
    const election = name + KINDS[kind][1];
    await expectFree(election);
    expect(await causesOf(election)).toEqual(['lease-revoked']);
    await runWorker(source, { name });
    expect(await holdersOf(election)).toBe(1);
  });

  test('a job that calls exit(0) itself', async () => {
    const source = working('a job', "client.lock('a' + name).run(() => exit(0))");
    const { name } = await runWorker(source);
    await expectFree(name);
    await runWorker(source, { name });
    expect(await holdersOf(name)).toBe(1);
  });
});

test('with close-with-grace, a tick that crashes its worker fails at maxCrashes', async () => {
  const source = withGrace(SHUT_DOWN) + working('a job', 'crash()');
  const { name } = await runWorker(source);
  await runWorker(source, { name });
  expect(await resultsOf(name)).toEqual(['interrupted', 'failed']);
  expect((await shared.client.job(name).show()).problem).toContain('shut down after an error');
});

describe('a deployment is no crash', () => {
  /** The service logs an error every 200 ms, and is deployed after 1.5 s. */
  const noisy = `{ setInterval(crash, 200); setTimeout(() => ${SIGTERM}, 1500); }`;

  test.for(
    Object.keys(KINDS).flatMap((kind) => [
      [kind, 'exit(0)', onSigterm('exit(0)'), SIGTERM],
      [kind, 'logged errors', onUncaught('') + onSigterm(`${SHUT_DOWN}; exit(0)`), noisy],
    ]),
  )('%s, with %s', async ([kind, , listeners, action]) => {
    const name = newName();
    const election = name + KINDS[kind][1];
    for (let round = 0; round < 2; round += 1) {
      const { stderr } = await runWorker(listeners + working(kind, action), { name });
      expect(stderr).not.toContain('RaftdWarning');
      await expectFree(election);
    }
    expect(await causesOf(election)).toEqual(['resigned', 'resigned']);
  });

  test('without a signal, if the service has survived its errors for 10 s', async () => {
    const action = '{ setInterval(crash, 200); setTimeout(exit, 11000); }';
    const { name } = await runWorker(onUncaught('') + working('an election', action));
    await expectFree(name);
    expect(await causesOf(name)).toEqual(['resigned']);
  });

  test('exit(0) does not count toward maxCrashes, and makes no job wait for another', async () => {
    const name = newName();
    const source = `${onSigterm('exit(0)')}
      let started = 0;
      const options = { cron: '0 0 29 2 *', ttlMs, maxCrashes: 4 };
      for (const job of [name, name + 'b']) {
        const onNotice = ({ event }) => event === 'job_isolated' && exit(9);
        const untilDeployed = () => (++started === 2 && ${SIGTERM}, forever);
        client.schedule(job, { ...options, onNotice }, untilDeployed);
      }`;
    const first = runWorker(source, { name });
    for (const job of [name, `${name}b`]) {
      await expect.poll(() => shared.client.get(`schedule/${job}`)).toBeDefined();
      await shared.client.job(job).trigger();
    }
    expect((await first).code).toBe(0);
    for (let round = 0; round < 5; round += 1)
      expect((await runWorker(source, { name })).code).toBe(0);
    await expectFree(name);
    expect(await resultsOf(name)).toEqual(Array(6).fill('interrupted'));
    const report = await shared.raftctl(['doctor']);
    expect(report.stdout).toMatch(new RegExp(`${name}: .* was interrupted 5 times`));
  });
});

describe('a stop signal that breaks a job', () => {
  const job = (
    body,
    options = '',
  ) => `import { exec, execSync, spawnSync } from 'node:child_process';
    import { promisify } from 'node:util';
    const onError = () => console.log('failed');
    const options = { cron: '@every 1s', ttlMs, onError, ${options} };
    client.schedule(name, options, async ({ leadership }) => { ${body} }).catch(Date);`;
  const BOTH = "'kill $PPID $$'";

  test.for([
    ['execSync', `execSync(${BOTH})`, SHUT_DOWN],
    ['exec', `await promisify(exec)(${BOTH})`, SHUT_DOWN],
    ['a child that exits with 1', "execSync('kill $PPID; exit 1')", SHUT_DOWN],
    [
      'a later signal',
      `try { execSync('kill $$'); } finally { setTimeout(() => ${SIGTERM}, 20); }`,
      SHUT_DOWN,
    ],
    ['a server that closes first', `await promisify(exec)(${BOTH})`, `${sleep(500)}; ${SHUT_DOWN}`],
    [
      'an error of its own',
      `await once(exec(${BOTH}), 'exit'); throw new Error()`,
      `${sleep(500)}; ${SHUT_DOWN}`,
    ],
    ['exit(0)', `execSync(${BOTH})`, 'exit(0)'],
    ['spawnSync', `spawnSync(${BOTH}, { shell: true }); throw new Error()`, SHUT_DOWN],
    [
      'a pool that the program closes',
      `${SIGTERM}; await once(process, 'closed'); throw new Error()`,
      `process.emit('closed'); ${sleep(500)}; ${SHUT_DOWN}`,
    ],
    [
      'a caught error of a write',
      `${SIGTERM}; await once(process, 'closed');
        await leadership.guard.put('key', null).catch(Date)`,
      `process.emit('closed'); ${sleep(500)}; ${SHUT_DOWN}`,
    ],
    [
      'a listener that is replaced',
      `const ended = promisify(exec)('read line; ' + ${BOTH});
        const [listener] = process.listeners('SIGTERM').slice(-1);
        process.off('SIGTERM', listener).on('SIGTERM', listener);
        ended.child.stdin.end();
        await ended`,
      SHUT_DOWN,
    ],
  ])('repeats the tick: %s', async ([, body, handler]) => {
    const { name, stdout } = await runWorker(onSigterm(handler) + job(body));
    await runWorker(job('void client.shutdown()'), { name });
    expect([stdout, ...(await resultsOf(name))]).toEqual(['', 'interrupted', 'succeeded']);
    expect((await shared.client.job(name).show()).lastRun.attempt).toBe(2);
  });

  test.for(['SIGINT', 'SIGTERM'])(
    '%s ends a blocked program at once if a library has removed the only listener',
    async (signal) => {
      const body = `process.on('${signal}', Date);
        await promisify(exec)('true');
        process.off('${signal}', Date);
        process.kill(process.pid, '${signal}');
        ${BLOCK};
        console.log('survived');
        exit(0);`;
      expect(await runWorker(job(body))).toMatchObject({ code: signal, stdout: '' });
    },
  );

  test.for([
    [
      'belongs to other code',
      "process.kill(process.pid, 'SIGUSR2'); await once(process, 'SIGUSR2')",
    ],
    ['has succeeded', "await promisify(exec)('true')"],
  ])('also repeats a real failure, if the only child %s', async ([, start]) => {
    const body = `${start}; ${SIGTERM}; throw new Error('declined')`;
    const other = "process.on('SIGUSR2', () => exec('false'));";
    const { name } = await runWorker(other + onSigterm(`${sleep(500)}; ${SHUT_DOWN}`) + job(body));
    expect(await resultsOf(name)).toEqual(['interrupted']);
  });

  test('repeats a tick that starts after the signal, also if the handler was added late', async () => {
    const body = "setTimeout(() => client.shutdown(), 200); throw new Error('the pool is closed')";
    const { name, stdout } = await runWorker(job(body) + onSigterm('') + SIGTERM);
    expect([stdout, ...(await resultsOf(name))]).toEqual(['', 'interrupted']);
  });

  test.for([SHUT_DOWN, 'exit(0)', 'void client.shutdown(); exit(0)'])(
    'fails the tick at maxCrashes if the job causes it, and shows the error: %s',
    async (handler) => {
      const name = newName();
      const source = onSigterm(handler) + job(`execSync(${BOTH})`, 'maxCrashes: 2');
      for (let round = 0; round < 2; round += 1)
        expect((await runWorker(source, { name })).stderr).toMatch(/UNHANDLED_ERROR.*kill \$PPID/);
      await runWorker(job('void client.shutdown()', 'maxCrashes: 2'), { name });
      const runs = (await shared.client.job(name).runs()).reverse();
      const error = expect.stringContaining('Command failed: kill');
      expect(runs.filter(({ result }) => result !== 'skipped')).toMatchObject([
        { result: 'interrupted', error },
        { result: 'failed', error },
        { result: 'succeeded', attempt: 1 },
      ]);
    },
  );

  test('does not count an attempt that shutdown() interrupts', async () => {
    const body = `${SIGTERM}; await once(process, 'closed'); throw new Error('the pool is closed')`;
    const handler = `void client.shutdown(); ${sleep(50)}; process.emit('closed')`;
    const { name } = await runWorker(onSigterm(handler) + job(body, 'maxCrashes: 1'));
    expect(await resultsOf(name)).toEqual(['interrupted']);
  });

  test('is not awaited by a program that does not handle it', async () => {
    const body = `setImmediate(() => {
        console.log(process.listenerCount('SIGTERM') + process.listenerCount('SIGINT'));
        void client.shutdown();
      });
      execSync('false')`;
    expect((await runWorker(job(body))).stdout).toBe('failed\n0\n');
  });

  test('reaches an earlier listener that acts only if it is alone, as in signal-exit', async () => {
    const library = `process.on('SIGTERM', function raise() {
      if (process.listeners('SIGTERM').length > 1) exit(7);
      process.off('SIGTERM', raise), ${SIGTERM};
    });`;
    expect((await runWorker(library + job(`${SIGTERM}; await forever`))).code).toBe('SIGTERM');
  });

  test.for(['off', 'removeAllListeners'])(
    'ends a program that has removed its listener with %s',
    async (method) => {
      const body = `process.${method}('SIGTERM', Date); ${SIGTERM}; ${sleep(10_000)}; exit(7)`;
      const source = `process.on('SIGTERM', Date); ${SECOND_COPY} ${job(body)}`;
      expect((await runWorker(source)).code).toBe('SIGTERM');
    },
  );

  test('reaches a listener that is prepended later, and acts only if it is alone', async () => {
    const library = `process.prependListener('SIGTERM', function raise() {
      if (process.listenerCount('SIGTERM') > 1) exit(7);
      process.off('SIGTERM', raise), ${SIGTERM};
    });`;
    expect((await runWorker(job('await forever') + library + SIGTERM)).code).toBe('SIGTERM');
  });

  test('reaches the program if newListener gets wrapped listeners, as with zone.js', async () => {
    const library = `const { emit } = process;
      process.emit = (event, ...args) =>
        emit.call(process, event, ...(event === 'newListener' ? [args[0], Date] : args));`;
    const handler = onSigterm("exit(6 + process.listenerCount('SIGTERM'))");
    const source = library + SECOND_COPY + job('await forever') + handler + SIGTERM;
    expect((await runWorker(source)).code).toBe(7);
  });

  test('lets a one-time listener that runs first finish its clean-up', async () => {
    const body = `process.prependOnceListener('SIGTERM', async () => { ${sleep(50)}; exit(7); });
      ${SIGTERM};
      await forever`;
    expect((await runWorker(job(body))).code).toBe(7);
  });

  test.for([
    ['shutdown', 1],
    ['close', 1],
    ['shutdown', 200],
  ])('is not assumed if only %s() follows the failure, after %i ms', async ([method, ms]) => {
    const body = `setTimeout(() => client.${method}(), ${ms}); execSync('kill $$')`;
    const { name, stdout } = await runWorker(onSigterm(SHUT_DOWN) + job(body));
    expect(stdout).toContain('failed');
    expect((await resultsOf(name))[0]).toBe('failed');
  });
});

describe('a stop that counts as a crash says why, once', () => {
  const logError = `crash(); await once(process, 'uncaughtException')`;
  const WAYS = [
    [`${logError}; ${SHUT_DOWN}`, 'it follows an uncaught error (crash)'],
    [`${logError}; exit(0)`, 'it follows an uncaught error (crash)'],
    [`process.exitCode = 3; ${SHUT_DOWN}`, 'process.exitCode is 3'],
    ['process.exitCode = 3; stop.abort(); await running; exit()', 'process.exitCode is 3'],
  ];

  test.for(samplePairs(Object.keys(KINDS), WAYS).map((pair) => pair.flat()))(
    '%s, with %s',
    async ([kind, handler, why]) => {
      const { stderr } = await runWorker(
        onUncaught('') + onSigterm(handler) + working(kind, SIGTERM),
      );
      expect(stderr.match(/RAFTD_STOP_COUNTS_AS_CRASH.*/g)).toEqual([expect.stringContaining(why)]);
    },
  );
});

test.for([
  ['SIGKILL', ''],
  ['SIGSTOP', 'client.unref()'],
  ['SIGKILL', 'await client.shutdown()'],
])('after %s of its node, a pending release lets a worker end: %s', async ([signal, ending]) => {
  await using cluster = await startCluster({ nodes: 1 });
  const source = `await client.lock(name).run({ ttlMs }, () => {
      process.kill(${cluster.node('n1').pid}, '${signal}');
    });
    ${ending}`;
  expect((await runWorker(source, { cluster, releaseTimeoutMs: 200 })).code).toBe(0);
});

const MODULES = new URL('../../../packages/client/dist/', import.meta.url);
/** Listens to the stop signals, as a second copy of raftd in the program does. */
const SECOND_COPY = `
  (await import('${MODULES}process/stop-signals.js')).onStopSignal(Date);`;

test('two copies of raftd let close-with-grace replace its listeners', async () => {
  const action = `{ await promisify(exec)('true'); ${SIGTERM}; }`;
  const source = `import { exec } from 'node:child_process';
    import { promisify } from 'node:util';
    ${withGrace(`${SHUT_DOWN}; console.log('closed')`)} ${SECOND_COPY} ${working('a job', action)}`;
  expect(await runWorker(source)).toMatchObject({ code: 0, stdout: 'closed\n' });
});

test('with two copies of raftd, SIGTERM ends a blocked program that has removed its listener', async () => {
  const action = `{ process.off('SIGTERM', Date); ${SIGTERM}; ${BLOCK}; exit(0); }`;
  const source = `process.on('SIGTERM', Date); ${SECOND_COPY} ${working('a job', action)}`;
  expect((await runWorker(source)).code).toBe('SIGTERM');
});

describe('after a logged error, SIGTERM still ends a program', () => {
  test.for([
    ['that has no listener for it', '', ''],
    [
      'that has removed its listener',
      "process.on('SIGTERM', Date);",
      "process.off('SIGTERM', Date)",
    ],
    [
      'that has removed its listener, and has two copies of raftd',
      `process.on('SIGTERM', Date); ${SECOND_COPY}`,
      "process.off('SIGTERM', Date)",
    ],
    [
      'whose listener raises it again if there is no other',
      `process.on('SIGTERM', function raise() {
        if (process.listenerCount('SIGTERM') === 1) process.off('SIGTERM', raise), ${SIGTERM};
      });`,
      '',
    ],
  ])('%s', async ([, before, after]) => {
    const listeners = before + onUncaught(`${after}; ${SIGTERM}`);
    expect((await runWorker(listeners + working('an election', 'crash()'))).code).toBe('SIGTERM');
  });
});

test("in PM2's cluster mode, a leader's bug ends two of four replicas, and not all", async () => {
  const name = newName();
  const script = join(shared.cluster.directory, `${name}.mjs`);
  const body = 'async () => { while (!(await client.get(name))); await crash(); }';
  const source = `client.election(name).run({ ttlMs, onError: Date }, ${body});`;
  writeFileSync(script, workerProgram(source, { name }));
  // The last two keep PM2 from looking for updates.
  const env = {
    ...process.env,
    PM2_HOME: join(shared.cluster.directory, name),
    PM2_DISCRETE_MODE: 'true',
    PM2_DISABLE_VERSION_CHECK: 'true',
  };
  const args = ['start', script, '--instances', '4', '--no-autorestart', '--no-daemon'];
  const pm2 = spawn(process.execPath, [PM2, ...args], { env, stdio: 'ignore' });
  const closed = once(pm2, 'close');
  onTestFinished(async () => void (pm2.kill('SIGINT'), await closed));
  await expect.poll(() => holdersOf(name)).toBe(4);
  await shared.client.put(name, 'crash now');
  const online = async () => {
    const { stdout } = await promisify(execFile)(process.execPath, [PM2, 'jlist'], { env });
    return JSON.parse(stdout).filter(({ pm2_env }) => pm2_env.status === 'online').length;
  };
  await expect.poll(online).toBe(2);
  expect([await causesOf(name), await holdersOf(name)]).toEqual([['lease-revoked'], 3]);
});
