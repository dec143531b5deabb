import { vi } from 'vitest';
import { withTestCluster } from '@raftd/testing';
import { workerBehindProxy } from './worker.js';

/** The manual says that work resumes "within about a second" of an outage. */
const RESUME_MS = 1_200;
/** Enough for the few round trips of a renewal and a write. */
const ROUND_TRIPS_MS = 100;
const SHARDS = 2;
/** The first rounds can pass on what was begun before the disturbances. */
const ROUNDS = 6;
const EXPLANATIONS = /WORK_PAUSED|LEASES_EXPIRING|CLUSTER_UNREACHABLE|JOB_(BLOCKED|OVERDUE)/;

/**
 * `begin` starts one disturbance, and returns the function that ends it. `isSurvived` is what the
 * manual promises a leader, and `recoveryMs` is the time that it then needs.
 */
export const DISTURBANCES = {
  block: {
    isSurvived: ({ lengthMs, ttlMs }) => lengthMs + 10 <= 0.58 * ttlMs,
    recoveryMs: ROUND_TRIPS_MS,
    begin(cluster, workers) {
      for (const { host, client, onError } of workers) {
        client.put('before a block', '').catch(onError);
        cluster.freeze(host);
      }
      return () => workers.map(({ host }) => cluster.thaw(host));
    },
  },
  'closed connections': {
    isSurvived: ({ lengthMs, ttlMs }) => lengthMs <= ttlMs / 2,
    recoveryMs: RESUME_MS,
    begin(_, workers) {
      for (const worker of workers) Object.assign(worker, { isRefused: true }).closeConnections();
      return () => workers.map((worker) => (worker.isRefused = false));
    },
  },
  'slow replies': {
    isSurvived: ({ lengthMs, ttlMs }) => lengthMs <= ttlMs / 2,
    recoveryMs: RESUME_MS,
    begin(cluster, workers, { lengthMs, gapMs }) {
      // Without a gap, every reply takes the whole length.
      const delayUntilMs = gapMs === 0 ? Infinity : cluster.nowMs + lengthMs;
      for (const worker of workers) Object.assign(worker, { delayMs: lengthMs, delayUntilMs });
      return () => undefined;
    },
  },
  failover: {
    nodes: 3,
    isSurvived: ({ ttlMs }) => ttlMs >= 3_000,
    recoveryMs: 2 * RESUME_MS,
    begin: stopRaftLeader,
  },
  restart: {
    isSurvived: ({ lengthMs, ttlMs }) => lengthMs <= ttlMs / 2,
    recoveryMs: RESUME_MS,
    begin: stopRaftLeader,
  },
};

async function stopRaftLeader(cluster) {
  const node = await cluster.leader();
  cluster.stop(node);
  return () => cluster.start(node);
}

/** Each starts its work as a service would. `step` makes one guarded write, and `loop` many. */
export const KINDS = {
  election: (client, options, { loop, onError }) =>
    client.election('e').run({ ...options, onError }, loop),
  async lock(client, options, { loop, onError, sleep }) {
    for (; ; await sleep(100)) await client.lock('l').run(options, loop).catch(onError);
  },
  job: (client, options, { step, onError }) =>
    client.schedule('j', { ...options, cron: '@every 1s', onError }, (it) => step(it.leadership)),
  shard: (client, { ttlMs, graceMs }, { loop, onError }) =>
    client.shards('s', { ttlMs, graceMs, count: SHARDS, onError }, (_, held) => loop(held)),
};

const stepMsOf = ({ kind, ttlMs }) => (kind === 'job' ? 1_000 : ttlMs / 10);

/** Whether the manual promises that the leader stays, and works between the disturbances. */
export function isSurvivable(scenario): boolean {
  const { disturbance, lengthMs, gapMs, options } = scenario;
  const { isSurvived, recoveryMs } = DISTURBANCES[disturbance];
  const isStepDue = lengthMs + gapMs >= stepMsOf(scenario) + recoveryMs;
  const hasDefaults = Object.keys(options).length === 0;
  return hasDefaults && isSurvived(scenario) && gapMs >= recoveryMs && isStepDue;
}

/**
 * Disturbs the first of two workers, or both, again and again. Returns the rounds in which some of
 * the work stood still, and what the programs saw.
 */
export async function runScenario(scenario) {
  const { kind, disturbance, ttlMs, lengthMs, gapMs, hitsStandby, options, seed } = scenario;
  const { nodes = 1, begin } = DISTURBANCES[disturbance];
  const [events, tokens, written] = [new Set(), new Set(), new Set()];
  const [warnings, errors, idleRounds] = [[], [], []];
  using _ = vi.spyOn(process, 'emitWarning').mockImplementation((_, it) => warnings.push(it.code));
  const isExplained = () => warnings.some((code) => EXPLANATIONS.test(code));
  const hasWorked = () => written.size === (kind === 'shard' ? SHARDS : 1);

  async function startWorker(cluster) {
    // The manual asks for this only because of outages.
    const callTimeoutMs = disturbance === 'block' ? undefined : Math.max(10_000, ttlMs);
    const worker = await workerBehindProxy(cluster, { callTimeoutMs }, (it) => events.add(it));
    const { client, sleep } = worker;
    const step = async (held) => {
      events.add(held.state);
      await held.untilHeld();
      await held.guard.put(held.election, '');
      written.add(held.election);
      tokens.add(held.token);
    };
    const loop = async (held) => {
      for (;;) await Promise.all([step(held), sleep(stepMsOf(scenario))]);
    };
    const onError = (error) => errors.push(error.code);
    void KINDS[kind](client, { ttlMs, ...options }, { step, loop, sleep, onError });
    await cluster.advance(ROUND_TRIPS_MS);
    return Object.assign(worker, { onError });
  }

  return await withTestCluster({ nodes, seed, limitMs: Infinity }, async (cluster) => {
    const workers = [await startWorker(cluster), await startWorker(cluster)];
    await cluster.advance(stepMsOf(scenario) + (seed % 1_000));
    tokens.clear();
    events.clear();
    const disturb = async () => {
      const end = await begin(cluster, workers.slice(0, hitsStandby ? 2 : 1), scenario);
      await cluster.advance(lengthMs);
      end();
      await cluster.advance(Math.max(1, gapMs));
    };
    for (let round = 0; round < ROUNDS || cluster.nowMs < 2 * ttlMs; round += 1) {
      written.clear();
      await disturb();
      if (!hasWorked()) idleRounds.push(round);
    }
    const endMs = cluster.nowMs + 30_000 + 6 * Math.max(ttlMs, lengthMs + gapMs);
    while (!hasWorked() && !isExplained() && cluster.nowMs < endMs) await disturb();
    const handovers = Math.max(0, tokens.size - (kind === 'shard' ? SHARDS : 1));
    // A request for a lock is the only work that does not wait through an outage.
    const isTold = isExplained() || (kind === 'lock' && errors.includes('UNAVAILABLE'));
    const isSilentlyIdle = !hasWorked() && !isTold;
    return structuredClone({ idleRounds, handovers, isSilentlyIdle, warnings, errors, events });
  });
}
