import { execFileSync, spawn } from 'node:child_process';
import { mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { connect } from '@raftd/client';
import { allocatePorts, startCluster } from '@raftd/scripts';
import { expect, test, type TestContext, vi } from 'vitest';
import { httpGet } from '../../src/http-get.js';
import { leaderOf, logged, requireProgram, run } from '../../src/index.js';
import { startPrometheus } from '../../src/prometheus.js';

/** Runs every case with default settings, waits for the alerts and prints the pauses. */
const IS_SOAK = process.env['RAFTD_SICK'] === 'all';
const PRELOAD = new URL('../../dist/sick-node-main.js', import.meta.url).href;
const LARGE = 'v'.repeat(3_000);
const PATIENT = { timeout: 120_000, interval: 1_000 };

/** What `doctor` says about a node with each fault. */
const FAULTS = {
  'low disk': 'disk +failed .* is nearly full',
  'full disk': 'disk +failed .* was full',
  'hung disk': 'fsync +failed .* has not finished',
  'small messages': 'peers +failed +only small messages',
};

async function start(context: TestContext) {
  const strace = requireProgram(context, 'strace', ['-o', '/dev/null', 'true']);
  const prlimit = requireProgram(context, 'prlimit');
  const directory = mkdtempSync(join(tmpdir(), 'raftd-sick-'));
  const file = join(directory, 'faults.json');
  writeFileSync(file, '{}');
  const ports = await allocatePorts(3);
  const portOf = (id: string) => ports[Number(id.slice(1)) - 1];
  const env = ['env', `NODE_OPTIONS=--import=${PRELOAD}`, `SICK_NODES=${file}`];
  const wrapper = (id: string) => [...env, `SICK_PORT=${portOf(id)}`];
  const cluster = await startCluster({
    nodes: 3,
    ports,
    directory,
    wrapper,
    shippedTiming: IS_SOAK,
  });
  const tracers = [];
  const client = await connect(cluster.endpoints, { timeoutMs: 60_000, callTimeoutMs: 60_000 });
  context.onTestFinished(async () => {
    for (const tracer of tracers) tracer.kill('SIGKILL');
    await client.close();
    await cluster.killAll();
    rmSync(directory, { recursive: true });
  });
  await client.put('k', 'v');
  const doctor = () => run('raftctl', ['--endpoints', cluster.endpoints, 'doctor']);
  const metrics = async (id: string) =>
    (await httpGet(`http://${cluster.address(id)}/metrics`)).body;
  for (const id of cluster.ids) await expect.poll(() => metrics(id)).toContain('\nraftd_ready 1');
  await expect.poll(doctor).toMatchObject({ code: 0 });
  const leader = await leaderOf(cluster);
  /** Replaces the faults, except for a full disk, which lasts until the node exits. */
  const inject = (fault: string, ids: readonly string[]): void => {
    for (const tracer of tracers.splice(0)) tracer.kill('SIGKILL');
    const faults = Object.fromEntries(ids.map((id) => [portOf(id), fault]));
    writeFileSync(`${file}.new`, JSON.stringify(faults));
    renameSync(`${file}.new`, file);
    for (const { pid } of ids.map((id) => cluster.node(id))) {
      if (fault === 'full disk') execFileSync(prlimit, [`--pid=${pid}`, '--fsize=1']);
      if (fault !== 'hung disk') continue;
      const hang = ['-e', 'trace=fsync,fdatasync', '-e', 'inject=fsync,fdatasync:delay_enter=600s'];
      tracers.push(spawn(strace, ['-f', '-p', `${pid}`, ...hang], { stdio: 'ignore' }));
    }
  };
  const fails = async (...patterns: string[]): Promise<void> => {
    const stdout = expect.stringMatching(`^${patterns.map((one) => `(?=[^]*${one})`).join('')}`);
    await expect.poll(doctor, PATIENT).toMatchObject({ code: 5, stdout });
  };
  const followers = cluster.ids.filter((id) => id !== leader);
  return { cluster, client, leader, followers, inject, metrics, fails };
}

/** Repeats `write` until disposed, and records the longest time between two successes. */
function keepWriting(write: (signal: AbortSignal) => Promise<unknown>) {
  const stop = new AbortController();
  const seen = { writes: 0, pauseMs: 0, errors: [], [Symbol.dispose]: () => stop.abort() };
  let lastMs = performance.now();
  const succeeded = (): void => {
    seen.writes += 1;
    seen.pauseMs = Math.max(seen.pauseMs, performance.now() - lastMs);
    lastMs = performance.now();
  };
  void (async () => {
    while (!stop.signal.aborted) {
      await write(stop.signal).then(succeeded, (error) => seen.errors.push(error));
      await sleep(50);
    }
  })();
  return seen;
}

const ONE_NODE = Object.keys(FAULTS).flatMap((fault) =>
  (IS_SOAK ? ['leader', 'follower'] : ['leader']).map((role) => [fault, role]),
);

test.for(ONE_NODE)(
  'a worker keeps its lock through %s on one %s',
  async ([fault, role], context) => {
    const { cluster, client, leader, followers, inject, metrics, fails } = await start(context);
    const sick = role === 'leader' ? leader : followers[0];
    const lock = await client.lock('work').acquire(IS_SOAK ? {} : { ttlMs: 60_000 });
    const guards = [{ election: lock.election, token: lock.token }];
    using writer = keepWriting((signal) => client.put('k', LARGE, { guards, signal }));
    inject(fault, [sick]);
    await expect
      .poll(async () => metrics(await leaderOf(cluster, [sick])))
      .toContain('\nraftd_failure_tolerance 0');
    const more = writer.writes + (IS_SOAK ? 250 : 5);
    await expect.poll(() => writer.writes).toBeGreaterThan(more);
    const { pauseMs } = writer;
    await fails(`${sick} +${FAULTS[fault]}`, 'quorum +ok');
    if (fault === 'full disk')
      await fails('start the node if it has exited', '\npeers +Correct the cause shown');
    await client.lock('new').acquire();
    expect([lock.held, writer.errors]).toEqual([true, []]);
    if (IS_SOAK) process.stdout.write(`${fault} on the ${role}: ${pauseMs.toFixed(0)} ms\n`);

    inject('none', []);
    if (fault === 'full disk') await cluster.startNode(sick);
    await expect.poll(() => metrics(sick)).toContain('\nraftd_ready 1');
  },
);

const TWO_NODES = [
  ['low disk', 'RaftdWritesFailing'],
  ['hung disk', 'RaftdWritesFailing'],
  ['full disk', 'RaftdQuorumLost'],
  ['small messages', 'RaftdWritesFailing|RaftdNodeImpaired'],
].slice(0, IS_SOAK ? undefined : 2);

test.for(TWO_NODES)(
  '%s on two nodes fails doctor and raises %s',
  async ([fault, alert], context) => {
    const { cluster, client, followers, inject, fails } = await start(context);
    await using prometheus = await startPrometheus(requireProgram(context, 'prometheus'), cluster);
    using _writer = keepWriting((signal) => client.put('k', LARGE, { signal }));
    inject(fault, followers);
    const query = `group(ALERTS{alertname=~"${alert}"${IS_SOAK ? ',alertstate="firing"' : ''}})`;
    await expect.poll(() => prometheus.values(query), PATIENT).toEqual([1]);
    const quorum = fault === 'small messages' ? [] : ['quorum +failed'];
    await fails(...followers.map((id) => `${id} +${FAULTS[fault]}`), ...quorum);
    const put = () => client.put('k', 'v', { timeoutMs: 1_000 }).catch(String);
    if (fault === 'hung disk') await expect.poll(put, PATIENT).toMatch(/a disk write on n\d/);
    inject('none', []);
  },
);

test('without disk space, workers say why a job waits, and can still shut down', async (context) => {
  const { cluster, client, followers, inject } = await start(context);
  const emit = vi.spyOn(process, 'emitWarning').mockImplementation(() => undefined);
  context.onTestFinished(() => emit.mockRestore());
  const warnings = () => emit.mock.calls.map(([text, { code }]) => `${code} ${text}`).join('\n');
  const startWorker = async (name: string, job = (_tick): unknown => undefined) => {
    const own = await connect(cluster.endpoints, { timeoutMs: 60_000 });
    context.onTestFinished(() => own.close());
    const running = own.schedule(name, { cron: '0 0 29 2 *', ttlMs: 60_000, maxCrashes: 1 }, job);
    await expect.poll(() => client.get(`schedule/${name}`)).toBeDefined();
    return () => Promise.all([own.shutdown({ timeoutMs: 60_000 }), running]);
  };
  const [stopLeader, stopStandby] = [await startWorker('idle'), await startWorker('idle')];
  const stopBusy = await startWorker('busy', ({ signal }) => sleep(600_000, 0, { signal }));
  await client.job('busy').trigger();
  await expect.poll(() => client.job('busy').show()).toMatchObject({ running: { attempt: 1 } });
  await expect.poll(() => client.job('idle').show()).toMatchObject({ workers: 2 });
  inject('low disk', followers);
  await expect.poll(() => client.put('k', 'v').then(String, String)).toContain('disk space');

  // This shutdown waits for space, so that its interruption does not count as a crash.
  const stopping = stopBusy();
  await stopLeader();
  await expect.poll(warnings).toMatch(/QUOTA_REACHED job 'idle': no run starts.*the disk of n/);
  await stopStandby();
  const stopSuccessor = await startWorker('busy');
  await expect.poll(warnings).toMatch(/RAFTD_NO_SPACE.*the disk of n/);
  inject('none', []);
  await stopping;
  await expect.poll(() => client.job('busy').show()).toMatchObject({ lastResult: 'succeeded' });
  await stopSuccessor();
});

test('etcdctl lists a low disk at that node, and at all nodes if writes are refused', async (context) => {
  const etcdctl = requireProgram(context, 'etcdctl', ['version']);
  const { cluster, inject } = await start(context);
  const alarms = () =>
    cluster.ids.map((id) => {
      const args = ['--endpoints', cluster.address(id), 'alarm', 'list'];
      return execFileSync(etcdctl, args, { encoding: 'utf8' }).match(/NOSPACE/g)?.length ?? 0;
    });
  inject('low disk', ['n1', 'n2']);
  await expect.poll(alarms, PATIENT).toEqual([2, 2, 2]);
  inject('low disk', ['n1']);
  await expect.poll(alarms, PATIENT).toEqual([1, 0, 0]);
});

test('a slow link is no stall, and doctor finds one that drops new connections', async (context) => {
  const { cluster, client, inject, fails } = await start(context);
  inject('slow link', cluster.ids);
  // One frame that takes six seconds.
  await client.put('k', 'v'.repeat(420_000));
  const problems = cluster.ids.flatMap((id) => logged(cluster.node(id), 'problem_started'));
  expect(problems.filter(({ cause }) => cause === 'link_stalled')).toEqual([]);
  inject('no new connections', ['n1']);
  await fails('n1 +peers +failed', 'n2 +peers +ok');
});
