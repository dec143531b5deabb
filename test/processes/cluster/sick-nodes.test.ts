import { execFileSync, spawn } from 'node:child_process';
import { mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { connect } from '@raftd/client';
import { allocatePorts, startCluster } from '@raftd/scripts';
import { describe, expect, test, type TestContext, vi } from 'vitest';
import { httpGet } from '../../src/http-get.js';
import { leaderOf, logged, requireProgram, run } from '../../src/index.js';
import { startPrometheus } from '../../src/prometheus.js';
import { startProxy } from '../../src/proxies.js';
import { RawClient } from '../../src/raw-client.js';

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
    flags: ['--log-level', 'info'],
  });
  const tracers = new Map();
  const client = await connect(cluster.endpoints, { timeoutMs: 60_000, callTimeoutMs: 60_000 });
  context.onTestFinished(async () => {
    for (const tracer of tracers.values()) tracer.kill('SIGKILL');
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
  /** Delays every fsync of these nodes. Without `delay`, it ends that. */
  const delaySyncs = (ids: readonly string[], delay?: string): void => {
    for (const id of ids) {
      tracers.get(id)?.kill('SIGKILL');
      if (delay === undefined) continue;
      const slow = [
        '-e',
        'trace=fsync,fdatasync',
        '-e',
        `inject=fsync,fdatasync:delay_enter=${delay}`,
      ];
      const args = ['-f', '-p', `${cluster.node(id).pid}`, ...slow];
      tracers.set(id, spawn(strace, args, { stdio: 'ignore' }));
    }
  };
  const untilTraced = async (ids: readonly string[]): Promise<void> => {
    for (const { pid } of ids.map((id) => cluster.node(id)))
      await expect
        .poll(() => readFileSync(`/proc/${pid}/status`, 'utf8'))
        .toMatch(/TracerPid:\s[1-9]/);
  };
  /** Replaces the faults. Delays last until `none`, and a full disk until the node exits. */
  const inject = (fault: string, ids: readonly string[]): void => {
    const faults = Object.fromEntries(ids.map((id) => [portOf(id), fault]));
    writeFileSync(`${file}.new`, JSON.stringify(faults));
    renameSync(`${file}.new`, file);
    if (fault === 'none') delaySyncs(cluster.ids);
    if (fault === 'hung disk') delaySyncs(ids, '600s');
    if (fault !== 'full disk') return;
    for (const id of ids) execFileSync(prlimit, [`--pid=${cluster.node(id).pid}`, '--fsize=1']);
  };
  const fails = async (...patterns: string[]): Promise<void> => {
    const stdout = expect.stringMatching(`^${patterns.map((one) => `(?=[^]*${one})`).join('')}`);
    await expect.poll(doctor, PATIENT).toMatchObject({ code: 5, stdout });
  };
  const followers = cluster.ids.filter((id) => id !== leader);
  return { cluster, client, leader, followers, inject, delaySyncs, untilTraced, metrics, fails };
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
  ['small messages', 'RaftdWritesFailing'],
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
    await fails(...followers.map((id) => `${id} +${FAULTS[fault]}`), 'quorum +failed');
    const put = () => client.put('k', 'v', { timeoutMs: 1_000 }).catch(String);
    if (fault === 'hung disk') await expect.poll(put, PATIENT).toMatch(/a disk write on n\d/);
    const putAsNewClient = async () => {
      await using other = await connect(cluster.endpoints, { timeoutMs: 60_000 });
      return await other.put('k', 'v', { timeoutMs: 1_000 }).catch((error) => error.code);
    };
    const code = fault === 'low disk' ? 'QUOTA_EXCEEDED' : 'UNAVAILABLE';
    await expect.poll(putAsNewClient, PATIENT).toBe(code);
    inject('none', []);
  },
);

test('small writes resume after one value that no link delivers', async (context) => {
  const { cluster, client, inject } = await start(context);
  const lock = await client.lock('work').acquire({ ttlMs: IS_SOAK ? 30_000 : 300_000 });
  using writer = keepWriting((signal) => client.put('k', 'v', { signal }));
  inject('small messages', cluster.ids);
  await using other = await connect(cluster.endpoints, { timeoutMs: 60_000 });
  await expect(other.put('large', LARGE, { timeoutMs: 10_000 })).rejects.toThrow();
  // This outlasts the TTL in the soak.
  const more = writer.writes + (IS_SOAK ? 500 : 5);
  await expect.poll(() => writer.writes, PATIENT).toBeGreaterThan(more);
  expect([lock.held, await client.get('large')]).toEqual([true, undefined]);
  if (IS_SOAK) process.stdout.write(`one undeliverable value: ${writer.pauseMs.toFixed(0)} ms\n`);
});

test.for(IS_SOAK ? [1, 2, 4] : [4])(
  'a transfer to a follower with fsyncs of %i s is refused with the reason',
  async (seconds, context) => {
    const { cluster, client, leader, followers, delaySyncs, metrics } = await start(context);
    const [slow] = followers;
    const lock = await client.lock('work').acquire(IS_SOAK ? {} : { ttlMs: 60_000 });
    using writer = keepWriting((signal) => client.put('k', 'v', { signal }));
    delaySyncs([slow], `${seconds}s`);
    const writeAge = async () =>
      Number(/\nraftd_pending_write_age_seconds (\S+)/.exec(await metrics(slow))[1]);
    await expect.poll(writeAge).toBeGreaterThan(0.6 * seconds);
    const transfer = ['--endpoints', cluster.endpoints, 'leader', 'transfer', '--to', slow];
    const stderr = expect.stringContaining(`${slow} stores entries too slowly`);
    expect(await run('raftctl', transfer)).toMatchObject({ code: 5, stderr });
    expect([lock.held, writer.errors]).toEqual([true, []]);
    expect(logged(cluster.node(leader), 'leader_transfer_started')).toEqual([]);
    if (IS_SOAK)
      process.stdout.write(`transfer to fsyncs of ${seconds} s: ${writer.pauseMs.toFixed(0)} ms\n`);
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

test('a node that cannot catch up refuses watches', async (context) => {
  const { cluster, client, followers, inject } = await start(context);
  const [sick] = followers;
  inject('small messages', [sick]);
  using _writer = keepWriting((signal) => client.put('k', LARGE, { signal }));
  await expect
    .poll(() => logged(cluster.node(sick), 'problem_started'), PATIENT)
    .toContainEqual(expect.objectContaining({ cause: 'catching_up' }));
  using raw = new RawClient(cluster.address(sick), undefined);
  await raw.refusal;
  const watch = { type: 'watch', target: { type: 'range', start: 'a', end: 'b' }, watchId: 1 };
  expect(await raw.send(watch)).toMatchObject([{ error: { code: 'WATCH_INTERRUPTED' } }]);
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
  // One frame that takes six seconds, or in the soak longer than any timeout.
  const dials = () => cluster.ids.map((id) => logged(cluster.node(id), 'peer_connected').length);
  const before = dials();
  expect(before).not.toContain(0);
  await client.put('k', 'v'.repeat(IS_SOAK ? 2 ** 20 : 420_000));
  if (IS_SOAK) expect(dials()).toEqual(before);
  const problems = cluster.ids.flatMap((id) => logged(cluster.node(id), 'problem_started'));
  expect(problems.filter(({ cause }) => cause === 'link_stalled')).toEqual([]);
  inject('no new connections', ['n1']);
  await fails('n1 +peers +failed', 'n2 +peers +ok');
});

// These count elections, so they need a machine that causes none. CI runs them in virtual time.
describe.runIf(IS_SOAK)('with default settings', () => {
  test.for(['250ms', '1s'])('fsyncs of %s and a low disk cost one term', async (delay, context) => {
    const { cluster, client, leader, inject, delaySyncs, untilTraced, metrics } =
      await start(context);
    const term = async () => Number(/\nraftd_term (\d+)/.exec(await metrics(leader))[1]);
    const before = await term();
    delaySyncs(cluster.ids, delay);
    await untilTraced(cluster.ids);
    const lock = await client.lock('work').acquire(delay === '1s' ? { ttlMs: 20_000 } : {});
    using writer = keepWriting((signal) => client.put('k', 'v', { signal }));
    inject('low disk', [leader]);
    await leaderOf(cluster, [leader]);
    const more = writer.writes + 10;
    await expect.poll(() => writer.writes).toBeGreaterThan(more);
    expect([await term(), lock.held, writer.errors]).toEqual([before + 1, true, []]);
    expect(logged(cluster.node(leader), 'leader_transfer_started')).toMatchObject([
      { reason: 'disk_low' },
    ]);
    process.stdout.write(`handover with fsyncs of ${delay}: ${writer.pauseMs.toFixed(0)} ms\n`);
    await client.transferLeadership();
    expect(await term()).toBe(before + 2);
  });

  test('a transfer on slow disks ends when its target is killed', async (context) => {
    const { cluster, client, leader, followers, delaySyncs, untilTraced } = await start(context);
    const [to] = followers;
    delaySyncs(cluster.ids, '500ms');
    await untilTraced(cluster.ids);
    const lock = await client.lock('work').acquire();
    using writer = keepWriting((signal) => client.put('k', 'v', { signal }));
    await expect.poll(() => writer.writes).toBeGreaterThan(3);
    const refusal = client.transferLeadership({ to }).catch(String);
    const transfers = () => logged(cluster.node(leader), 'leader_transfer_started');
    await expect.poll(transfers, { interval: 10 }).toHaveLength(1);
    await cluster.kill(to);
    expect(await refusal).toContain(`${to} is not responding`);
    expect([transfers().length, lock.held, writer.errors]).toEqual([1, true, []]);
    process.stdout.write(`transfer to a killed node: ${writer.pauseMs.toFixed(0)} ms\n`);
  });

  test('a hung leader steps down when a follower is repaired', async (context) => {
    const { client, leader, followers, inject, delaySyncs, untilTraced, metrics } =
      await start(context);
    inject('hung disk', [leader, followers[0]]);
    await untilTraced([leader, followers[0]]);
    const written = client.put('k', 'v');
    await expect
      .poll(() => metrics(leader))
      .toMatch(/\nraftd_pending_write_age_seconds (1[2-9]|[2-9]\d)/);
    const repairedAtMs = performance.now();
    delaySyncs([followers[0]]);
    await written;
    const tookMs = performance.now() - repairedAtMs;
    process.stdout.write(`first write after the repair: ${tookMs.toFixed(0)} ms\n`);
    expect(await metrics(leader)).toContain('\nraftd_is_leader 0');
  });

  test('while all disks pause, HAProxy serves reads and doctor fails', async (context) => {
    const haproxy = requireProgram(context, 'haproxy');
    const { cluster, client, leader, inject, untilTraced, metrics, fails } = await start(context);
    await using proxy = await startProxy('haproxy', haproxy, cluster);
    inject('hung disk', cluster.ids);
    await untilTraced(cluster.ids);
    await expect(client.put('k', 'new', { timeoutMs: 1_000 })).rejects.toMatchObject({
      code: 'OUTCOME_UNKNOWN',
    });
    await expect.poll(() => metrics(leader)).toMatch(/\nraftd_pending_write_age_seconds \d\d/);
    for (const id of cluster.ids) {
      expect(await metrics(id)).toContain('\nraftd_ready 1');
      await using reader = await connect(proxy.endpoint);
      expect((await reader.get('k'))?.valueText).toBe('v');
    }
    await fails('quorum +failed', ...cluster.ids.map((id) => `${id} +${FAULTS['hung disk']}`));
  });
});
