// What each kind of work prints during an outage of the cluster, and how soon it resumes.

import { once } from 'node:events';
import { connectWith } from '../../src/index.js';
import { coreOf } from '../../src/internal.js';
import { beforeEach, describe, expect, test, vi } from 'vitest';
import { withTestCluster } from '@raftd/testing';

const JOB = { cron: '@every 1s', timezone: 'UTC' };
/** Each starts work that calls `body` with a signal. */
const KINDS = {
  election: (client, body) => client.election('e').run({ onError: Date }, (it) => body(it.signal)),
  shards: (client, body) => client.shards('s', { count: 2 }, (_, it) => body(it.signal)),
  group: (client, body, id) => client.group('g').run({ id }, (_, signal) => body(signal)),
  'running job': (client, body) => client.schedule('j', JOB, (it) => body(it.signal)),
  'idle job': (client, body) => client.schedule('i', JOB, (it) => void body(it.signal)),
  lock: (client, body) => client.lock('l').run((it) => body(it.signal)),
};

let codes: string[];

beforeEach(() => {
  codes = [];
  const spy = vi.spyOn(process, 'emitWarning').mockImplementation((_, { code }) => {
    if (!/LEADERSHIP_LOST|OVERDUE/.test(code)) codes.push(code);
  });
  return () => spy.mockRestore();
});

/** Starts the work on two workers, and returns the times at which a body has started. */
async function startWork(cluster, kinds) {
  const starts = [];
  const body = (signal) => (starts.push(cluster.nowMs), once(signal, 'abort'));
  for (const id of ['a', 'b']) {
    const client = await cluster.connect();
    for (const kind of kinds) KINDS[kind](client, body, id).catch(Date);
  }
  await cluster.advance(3_000);
  return starts;
}

async function outage(cluster, fault, nodes, ms) {
  for (const node of nodes) cluster[fault](node);
  await cluster.advance(ms);
  for (const node of nodes) cluster[fault === 'stop' ? 'start' : 'thaw'](node);
  await cluster.leader();
}

describe.each(Object.keys(KINDS))('%s', (kind) => {
  test.for([
    ['stop', ['n1'], 1, 30_000],
    ['stop', ['n1'], 1, 900_000],
    ['freeze', ['n1'], 1, 30_000],
    ['stop', ['n1', 'n2'], 3, 30_000],
  ])('%s %j of %i nodes for %i ms: warns once, and resumes', ([fault, down, nodes, ms]) =>
    withTestCluster({ nodes, limitMs: 2 * ms }, async (cluster) => {
      const starts = await startWork(cluster, [kind]);
      await outage(cluster, fault, down, ms);
      const code = `RAFTD_${kind.endsWith('job') ? 'JOB_' : ''}CLUSTER_UNREACHABLE`;
      // The holder of the lock gets an error instead.
      expect.soft(codes).toEqual(kind === 'lock' ? [code] : [code, code]);
      starts.length = 0;
      await cluster.advance(2_000);
      expect(starts.length).toBeGreaterThanOrEqual(['shards', 'group'].includes(kind) ? 2 : 1);
    }),
  );
});

test('a client with all kinds of work warns once for each outage', () =>
  withTestCluster({ nodes: 1 }, async (cluster) => {
    await startWork(cluster, Object.keys(KINDS));
    for (const count of [2, 4]) {
      await outage(cluster, 'stop', ['n1'], 30_000);
      await cluster.advance(5_000);
      expect(codes).toEqual(Array(count).fill('RAFTD_JOB_CLUSTER_UNREACHABLE'));
    }
  }));

test('a client that starts during an outage warns once', () =>
  withTestCluster({ nodes: 1 }, async (cluster) => {
    cluster.stop('n1');
    const client = await cluster.connect({ background: true });
    for (const start of Object.values(KINDS)) start(client, Date).catch(Date);
    await cluster.advance(60_000);
    expect(codes).toEqual(['RAFTD_CONNECT_DELAYED']);
  }));

test('a client warns if all nodes answer, but none leads', () =>
  withTestCluster({}, async (cluster) => {
    // Every address leads to the one node that runs, as behind a load balancer.
    for (const node of ['n2', 'n3']) cluster.stop(node);
    await cluster.advance(5_000);
    const { ports } = coreOf(await cluster.connect());
    const dial = (options) => ports.dial({ ...options, address: 'n1:7400' });
    KINDS.election(await connectWith({ ...ports, dial }, ['n1:7400']), Date).catch(Date);
    await cluster.advance(30_000);
    expect(codes).toEqual(['RAFTD_CLUSTER_UNREACHABLE']);
  }));

/** Runs a job and an election on a worker that has not reached `count` followers for 150 s. */
async function loseFollowers(cluster, count) {
  const leader = await cluster.leader();
  const followers = cluster.nodes.filter((node) => node !== leader).slice(0, count);
  const [{ ports }, events, job, lost] = [coreOf(await cluster.connect()), [], vi.fn(), []];
  const dial = (options) => {
    const wire = ports.dial(options);
    const send = (requests) => lost.includes(options.address) || wire.send(requests);
    return { send, close: () => wire.close() };
  };
  const client = await connectWith({ ...ports, dial }, [`${leader}:7400`]);
  const onNotice = ({ event }) => event.includes('cluster') && events.push(event);
  const stop = new AbortController();
  client.schedule('j', { ...JOB, onNotice, signal: stop.signal }, job).catch(Date);
  KINDS.election(client, (signal) => once(signal, 'abort')).catch(Date);
  await cluster.advance(3_000);
  // The leases are still renewed, but the job needs the time of a majority once a minute.
  lost.push(...followers.map((node) => `${node}:7400`));
  await cluster.advance(150_000);
  return { events, job, lost, stop };
}

test.for([
  [1, []],
  [2, ['job_cluster_unreachable', 'job_cluster_reachable']],
])('a job whose worker loses %i of 2 followers reports %j', ([count, expected]) =>
  withTestCluster({ limitMs: 400_000 }, async (cluster) => {
    const { events, job, lost } = await loseFollowers(cluster, count);
    expect(events).toEqual(expected.slice(0, 1));
    lost.length = 0;
    job.mockClear();
    await cluster.advance(10_000);
    expect(job).toHaveBeenCalled();
    // The job's next check reports the recovery.
    await cluster.advance(5_000);
    expect(events).toEqual(expected);
    expect(codes).toEqual([]);
  }),
);

test('a job that reaches no follower does not hide a later outage', () =>
  withTestCluster({ limitMs: 400_000 }, async (cluster) => {
    await loseFollowers(cluster, 2);
    codes.length = 0;
    await outage(cluster, 'stop', cluster.nodes, 30_000);
    expect(codes).toEqual(['RAFTD_CLUSTER_UNREACHABLE']);
  }));

test('a job that reaches no follower reports no recovery when it is stopped', () =>
  withTestCluster({ limitMs: 400_000 }, async (cluster) => {
    const { events, stop } = await loseFollowers(cluster, 2);
    stop.abort();
    await cluster.advance(10_000);
    expect(events).toEqual(['job_cluster_unreachable']);
  }));

test('a job reports the start and the end of a long outage once', () =>
  withTestCluster({ limitMs: 400_000 }, async (cluster) => {
    const { events } = await loseFollowers(cluster, 0);
    await outage(cluster, 'stop', cluster.nodes, 150_000);
    await cluster.advance(60_000);
    expect(events).toEqual(['job_cluster_unreachable', 'job_cluster_reachable']);
  }));

test('a job reports nothing if each of its checks meets a short outage', () =>
  withTestCluster({ nodes: 1 }, async (cluster) => {
    await startWork(cluster, ['idle job']);
    await cluster.advance(1_500);
    for (let round = 0; round < 5; round += 1) {
      cluster.freeze('n1');
      await cluster.advance(4_000);
      cluster.thaw('n1');
      await cluster.advance(4_000);
    }
    expect(codes).toEqual([]);
  }));

test.for([
  ['restart', 1, 'stop', 4_500],
  ['failover', 3, 'stop', 20_000],
  ['failover from a frozen node', 3, 'freeze', 20_000],
])('a %s prints nothing', ([, nodes, fault, ms]) =>
  withTestCluster({ nodes }, async (cluster) => {
    await startWork(cluster, Object.keys(KINDS));
    for (let round = 0; round < 3; round += 1) {
      await outage(cluster, fault, [await cluster.leader()], ms);
      await cluster.advance(3_000);
    }
    expect(codes).toEqual([]);
  }),
);

test('an outage prints nothing for work that has ended, or for a job with onNotice', () =>
  withTestCluster({ nodes: 1 }, async (cluster) => {
    const [client, events] = [await cluster.connect(), []];
    const stop = new AbortController();
    const body = () => cluster.advance(1_000).then(() => stop.abort());
    await client.election('e').run({ signal: stop.signal }, body);
    const onNotice = ({ event }) => event.includes('cluster') && events.push(event);
    client.schedule('j', { ...JOB, onNotice }, Date).catch(Date);
    await outage(cluster, 'stop', ['n1'], 30_000);
    await cluster.advance(2_000);
    expect([codes, events]).toEqual([[], ['job_cluster_unreachable', 'job_cluster_reachable']]);
  }));

test('a body that is still running after an outage keeps its successor waiting', () =>
  withTestCluster({ nodes: 1 }, async (cluster) => {
    let starts = 0;
    const body = () => ((starts += 1), new Promise(Date));
    for (const label of 'ab') KINDS.election(await cluster.connect({ label }), body).catch(Date);
    await cluster.advance(1_000);
    await outage(cluster, 'stop', ['n1'], 20_000);
    await cluster.advance(4_000);
    expect(starts).toBe(1);
  }));
