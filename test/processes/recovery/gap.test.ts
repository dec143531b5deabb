// Recoveries while a process manager keeps restarting the workers. The operator does nothing for
// the jobs or checkpoints. RAFTD_GAP_TICKS sets how many ticks of each job the recovery forgets.

import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { startCluster } from '@raftd/scripts';
import { expect, test } from 'vitest';

import { connect } from '../../src/built-client.js';
import { httpGet } from '../../src/http-get.js';
import { leaderOf, PATIENT, run } from '../../src/index.js';
import { CURRENT, releasedLibrary } from '../../src/jobs/libraries.js';
import { BUILD_MS } from '../../src/releases.js';

const GAP_TICKS = Number(process.env['RAFTD_GAP_TICKS'] ?? 30);
const JOBS = Array.from({ length: 10 }, (_, at) => `job-${at}`);
const IMPORTS = ['import', "it's"];
const OPTIONS = { cron: '* * * * * *', timezone: 'UTC', missed: 'all', onNotice: Date };
const PATIENCE = { timeout: 60_000 + GAP_TICKS * 500 };

const raftctl = ({ endpoints }, ...args) =>
  run('raftctl', ['--endpoints', endpoints, '--timeout=60s', ...args]);

/** Runs the jobs and imports, and starts over after any error. */
function startWorkers(library, endpoints) {
  const workers = { endpoints, done: [], isHeld: true, isStopped: false, client: undefined };
  const untilAllowed = async (signal) => {
    while (workers.isHeld) await sleep(20, undefined, { signal });
  };
  const runJob = (client, name) =>
    client.schedule(name, OPTIONS, async ({ scheduledAt, signal }) => {
      await untilAllowed(signal);
      workers.done.push(`${name} ${scheduledAt.toISOString()}`);
    });
  const runImport = (client, name) =>
    client.election(name).run(async (leadership) => {
      const progress = await leadership.resume();
      for (let page = (progress.last ?? 0) + 1; ; page += 1) {
        await progress.checkpoint(page);
        workers.done.push(`${name} ${page}`);
        await sleep(100, undefined, { signal: leadership.signal });
      }
    });
  const running = (async () => {
    while (!workers.isStopped) {
      const client = await library.connect(workers.endpoints, { background: true });
      workers.client = client;
      const all = [
        ...JOBS.map((it) => runJob(client, it)),
        ...IMPORTS.map((it) => runImport(client, it)),
      ];
      await Promise.race(all).catch(() => undefined);
      await client.close();
      await Promise.allSettled(all);
    }
  })();
  return Object.assign(workers, {
    of: (name) => workers.done.flatMap((it) => (it.startsWith(`${name} `) ? it.split(' ')[1] : [])),
    async untilTicksAfter(timeMs) {
      const hasRun = (name) => Date.parse(workers.of(name).at(-1)) > timeMs;
      await expect.poll(() => JOBS.every(hasRun), PATIENCE).toBe(true);
    },
    async [Symbol.asyncDispose]() {
      Object.assign(workers, { isStopped: true, isHeld: false });
      await workers.client.close();
      await running;
    },
  });
}

async function restore(cluster, file, ids = cluster.ids) {
  const peers = cluster.ids.map((id) => `${id}=${cluster.address(id)}`).join();
  for (const id of ids) {
    const place = ['--id', id, '--data-dir', cluster.dataDirectory(id), '--peers', peers];
    expect(await run('raftctl', ['snapshot', 'restore', file, ...place])).toMatchObject({
      code: 0,
    });
  }
}

/** Each prepares the recovery, calls `forget`, and returns the recovered cluster. */
const RECOVERIES = {
  async 'a restore'({ cluster, file, forget }) {
    await forget();
    await cluster.killAll();
    for (const id of cluster.ids) rmSync(cluster.dataDirectory(id), { recursive: true });
    await restore(cluster, file);
    await cluster.start();
    return cluster;
  },
  async 'a restore whose first start is refused'({ cluster, file, forget }) {
    await cluster.kill('n1');
    await leaderOf(cluster);
    await restore(cluster, file, ['n1']);
    await expect(cluster.startNode('n1')).rejects.toThrow('recovery_ticks_open');
    await forget();
    await cluster.killAll();
    await restore(cluster, file, ['n2', 'n3']);
    await cluster.start();
    return cluster;
  },
  async 'a restore in advance at a standby site'({ cluster, file, forget, workers, stack }) {
    const standby = await startCluster({ nodes: 1, flags: PATIENT });
    stack.push(standby);
    await standby.killAll();
    await restore(standby, file);
    await forget();
    await cluster.killAll();
    await standby.start();
    workers.endpoints = standby.endpoints;
    await workers.client.close();
    return standby;
  },
  async 'the loss of a majority'({ cluster, forget, workers }) {
    await cluster.kill('n1');
    await forget();
    await cluster.killAll();
    const force = ['force-new-cluster', '--data-dir', cluster.dataDirectory('n1')];
    expect(await run('raftctl', force)).toMatchObject({ code: 0 });
    await cluster.startNode('n1');
    // While two of its nodes do not answer, a client keeps waiting for its old cluster.
    await workers.client.close();
    return { endpoints: cluster.address('n1'), address: () => cluster.address('n1') };
  },
};

test.for([
  ...Object.keys(RECOVERIES).map((kind) => [kind, 'this checkout']),
  ['a restore', 'the last release'],
])(
  '%s repeats no work of %s, and shows the gap',
  { timeout: BUILD_MS },
  async ([kind, release], context) => {
    const library = release === 'this checkout' ? CURRENT : await releasedLibrary(context);
    await using cluster = await startCluster({ nodes: 3, flags: PATIENT });
    const stack = [];
    context.onTestFinished(() => Promise.all(stack.map((it) => it.stop())));
    const [file, startMs] = [join(cluster.directory, 'backup'), Date.now() - GAP_TICKS * 1_000];
    const tick = new Date(startMs).toISOString();
    for (const name of JOBS)
      await raftctl(cluster, 'put', `schedule/${name}`, JSON.stringify({ tick }));
    await using workers = startWorkers(library, cluster.endpoints);
    await expect.poll(() => IMPORTS.every((it) => workers.of(it).length > 0)).toBe(true);
    const running = async () => (await workers.client.listJobs()).jobs.every((it) => it.running);
    await expect.poll(running).toBe(true);
    await raftctl(cluster, 'election', 'bind', JOBS[0], `schedule/${JOBS[0]}`);
    await raftctl(cluster, 'put', 'checkpoint/plain', 'no JSON');
    await raftctl(cluster, 'put', `checkpoint/${'too long'.repeat(40)}`, '1');
    await raftctl(cluster, 'snapshot', 'save', file);
    const forget = async () => {
      workers.isHeld = false;
      await workers.untilTicksAfter(Date.now());
      // An attempt that the loss of a node interrupts is repeated by design.
      workers.isHeld = true;
      workers.done = [...new Set(workers.done)];
    };
    const recovered = await RECOVERIES[kind]({ cluster, file, forget, workers, stack });
    const pages = IMPORTS.map((it) => workers.of(it).length);
    workers.isHeld = false;
    await workers.untilTicksAfter(Date.now());
    expect(IMPORTS.map((it) => workers.of(it).length)).toEqual(pages);
    expect(workers.done).toEqual([...new Set(workers.done)]);

    await using client = await connect(recovered.endpoints, { callTimeoutMs: 60_000 });
    const shown = async () => {
      const { checks } = JSON.parse((await raftctl(recovered, 'doctor', '-o', 'json')).stdout);
      const details = checks.map(({ detail }) => detail).join('\n');
      const { body } = await httpGet(`http://${recovered.address('n1')}/metrics`);
      return {
        jobs: details.match(/nothing shows whether.*--all-failed/g)?.length ?? 0,
        paused: details.match(/paused by a recovery.*election resume/g)?.length ?? 0,
        failingMetrics: body.match(/^raftd_job_failing.* 1$/gm)?.length ?? 0,
        pausedMetric: Number(/^raftd_elections_paused_by_recovery (\d+)/m.exec(body)[1]),
      };
    };
    expect(await shown()).toEqual({ jobs: 10, paused: 2, failingMetrics: 10, pausedMetric: 2 });
    const [retried, ...skipped] = JOBS.toReversed();
    const ticks = await client.job(retried).ticks({ limit: 10_000 });
    const hasRun = ({ scheduledAtMs }) =>
      workers.of(retried).includes(new Date(scheduledAtMs).toISOString());
    const isOpen = ({ outcome }) => outcome === 'unconfirmed';
    expect(ticks.filter((it) => isOpen(it) && hasRun(it)).length).toBeGreaterThanOrEqual(GAP_TICKS);
    expect(ticks.filter((it) => !isOpen(it) && !/succeeded|running|owed/.test(it.outcome))).toEqual(
      [],
    );

    await raftctl(recovered, 'election', 'unbind', JOBS[0], `schedule/${JOBS[0]}`);
    await raftctl(recovered, 'job', 'retry', retried, '--all-failed', '--yes');
    for (const name of skipped) await client.job(name).skip({ allFailed: true });
    for (const name of IMPORTS) {
      await client.put(`checkpoint/${name}`, `${Number(workers.of(name).at(-1)) + 1}`);
      expect(await raftctl(recovered, 'election', 'resume', name)).toMatchObject({ code: 0 });
    }
    const repaired = { jobs: 0, paused: 0, failingMetrics: 0, pausedMetric: 0 };
    await expect.poll(shown, PATIENCE).toEqual(repaired);
    await expect
      .poll(() => IMPORTS.every((it, at) => workers.of(it).length > pages[at]))
      .toBe(true);
    expect(ticks.filter((it) => isOpen(it) && !hasRun(it))).toEqual([]);
    const others = workers.done.filter((it) => !it.startsWith(retried));
    expect(others).toEqual([...new Set(others)]);
  },
);
