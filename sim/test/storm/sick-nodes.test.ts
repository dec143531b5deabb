// Compares a cluster that has sick nodes with the same cluster in which those nodes are killed.

import { describe, expect, test } from 'vitest';
import { calmProfile } from '../../src/harnesses/directed/storms.js';
import type { StormProbe } from '../../src/harnesses/storm/cluster.js';
import type { StormEvent } from '../../src/harnesses/storm/events.js';
import type { CreateCore } from '../../src/harnesses/storm/node/node-incarnation.js';
import {
  DEGRADATIONS,
  type StormCommand,
  type StormProfile,
  type TimedCommand,
} from '../../src/harnesses/storm/plan.js';
import { runStorm } from '../../src/harnesses/storm/run.js';
import { leaderAmong } from '../../src/kernel/cluster-probe.js';
import { createRaft } from '../../src/kernel/core-view.js';
import { operate } from '../workload/scripted-storm.js';

const FIRST_SEED = Number(process.env['RAFTD_SEED'] ?? 1);
const SEED_COUNT = process.env['RAFTD_SICK'] === 'all' ? 6 : 1;

type Speed = Pick<StormProfile, 'writeMs' | 'latencyMs'>;

const SPEEDS: Readonly<Record<string, Speed>> = {
  fast: { writeMs: [0.5, 5], latencyMs: [0.5, 3] },
  'fsyncs of 250 ms': { writeMs: [250, 255], latencyMs: [0.5, 3] },
  'fsyncs of 1 s': { writeMs: [1_000, 1_005], latencyMs: [0.5, 3] },
  '100 ms each way': { writeMs: [0.5, 5], latencyMs: [100, 103] },
};

/** The sick nodes, counted from the leader. Of two, the second is repaired. */
const PLACES: Readonly<Record<string, readonly number[]>> = {
  'the leader': [0],
  'a follower': [1],
  'the leader and a follower that is repaired': [0, 1],
  'a follower and the leader, which is repaired': [1, 0],
  'both followers, of which one is repaired': [1, 2],
};

const OUTAGE_MS = 12_000;
/** How long a run goes on after its last fault or repair. */
const AFTER_MS = 20_000;

/** The cluster has formed by `workAtMs`, and the lock is held by `faultAtMs`. */
function timesOf({ writeMs: [writeMs] }: Speed) {
  return { workAtMs: 3_000 + 10 * writeMs, faultAtMs: 5_000 + 16 * writeMs };
}

/** Gives each node its own fixed election timeout, so that split votes favor neither run. */
function withFixedTimeouts(seed: number): CreateCore {
  return (options, loaded, nowMs) => {
    const share = 0.05 + 0.45 * ((Number(options.id.slice(1)) + seed) % 3);
    return createRaft({ ...options, random: () => share }, loaded, nowMs);
  };
}

const LARGE_WRITES = { write: operate(0, { type: 'upload', count: 1 }), ttlMs: 10_000 };
const SMALL_WRITES = { write: operate(0, { type: 'put', key: 0 }), ttlMs: 30_000 };

/** Runs a client that writes, and one that holds a lock. */
async function play(
  seed: number,
  speed: Speed,
  faults: readonly TimedCommand[],
  work = LARGE_WRITES,
) {
  const { workAtMs, faultAtMs } = timesOf(speed);
  const healthyAtMs = faults.at(-1)?.atMs ?? faultAtMs;
  const endMs = healthyAtMs + AFTER_MS;
  // The manual gives a longer TTL for slow disks.
  const ttlMs = Math.max(work.ttlMs, 20 * speed.writeMs[0]);
  const lock = { election: 0, ttlMs, holdMs: endMs, workEveryMs: endMs };
  const hold = operate(1, { type: 'acquire', ...lock, waitMs: undefined, end: 'release' });
  const commands = [...faults, { atMs: workAtMs, command: hold }];
  for (let atMs = workAtMs; atMs < endMs; atMs += 200) commands.push({ atMs, command: work.write });
  commands.sort((one, other) => one.atMs - other.atMs);

  const seen = { leader: -1, terms: 0, locksWon: 0, unready: new Set(), pauseMs: 0 };
  const endings: string[] = [];
  const writes = new Set<number>();
  // A pause counts from the time at which a majority is healthy.
  let wroteAtMs = healthyAtMs;
  let termBefore = 0;
  const wrote = (atMs: number): void => {
    seen.pauseMs = Math.max(seen.pauseMs, Math.round(atMs - wroteAtMs));
    wroteAtMs = Math.max(wroteAtMs, atMs);
  };
  const look = (cluster: StormProbe): void => {
    const { nodes, trueMs } = cluster;
    const term = Math.max(...nodes.map(({ disk }) => disk.hardState.term));
    if (trueMs < faultAtMs) {
      termBefore = term;
      seen.leader = nodes.indexOf(leaderAmong(nodes));
    }
    seen.terms = term - termBefore;
    for (const { id } of nodes) if (!cluster.isReady(id)) seen.unready.add(id);
  };
  const observe = (cluster: StormProbe, event: StormEvent): void => {
    if (event.type === 'commanded') look(cluster);
    if (event.type === 'leadership-won' && cluster.trueMs < faultAtMs) seen.locksWon += 1;
    if (event.type === 'leadership-ended') endings.push(event.reason);
    if (event.type === 'operation-invoked' && isWrite(event.call)) writes.add(event.operation);
    const isAnswer = event.type === 'operation-returned' && event.outcome.type === 'answered';
    if (isAnswer && writes.has(event.operation)) wrote(cluster.trueMs);
  };
  const profile = calmProfile({ ...speed, stormMs: endMs });
  const { failure } = await runStorm(
    { version: 1, seed, profile, commands, liveness: undefined },
    {
      createCore: withFixedTimeouts(seed),
      observers: (cluster) => [{ observe: (event) => observe(cluster, event) }],
    },
  );
  wrote(endMs);
  expect([failure, seen.locksWon]).toEqual([undefined, 1]);
  return { ...seen, locksLost: endings.length, endings };
}

function isWrite(call): boolean {
  return call.name === 'upload' || call.type === 'put';
}

// With these seeds, a renewal times out while the main connection is idle, and the holder would
// give up a lock that became suspect.
test.each([1_776_376_281, 1_776_376_283])(
  'a lock does not become suspect while a slow leader answers pings, seed %i',
  async (seed) => {
    expect((await play(seed, SPEEDS['fsyncs of 1 s'], [])).endings).toEqual([]);
  },
);

const RUNS = Array.from({ length: SEED_COUNT }, (_, at) => (FIRST_SEED + at) >>> 0).flatMap(
  (seed) => Object.keys(SPEEDS).map((name) => [name, seed] as const),
);

describe.each(RUNS)('%s, seed %i', (name, seed) => {
  const speed = SPEEDS[name];
  /** The stall time, one report, and three writes that show how long a write should take. */
  const noticeMs = 1_600 + 1_000 + 3 * (speed.writeMs[1] + 2 * speed.latencyMs[1]);
  let healthy: ReturnType<typeof play> | undefined;
  const withoutFault = () => (healthy ??= play(seed, speed, []));

  type Seen = Awaited<ReturnType<typeof play>>;
  const expectNoWorse = (sick: Seen, killed: Seen, how: string): void => {
    expect.soft(killed.pauseMs, 'pause after the kill').toBeLessThan(10_000);
    expect.soft(sick.pauseMs, `${how}: pause`).toBeLessThanOrEqual(killed.pauseMs + noticeMs);
    expect.soft(sick.locksLost, `${how}: lost locks`).toBeLessThanOrEqual(killed.locksLost);
    expect.soft(sick.terms, `${how}: terms`).toBeLessThanOrEqual(killed.terms + 2);
  };

  test('without a fault, there is no election and every node is ready', async () => {
    const { terms, locksLost, unready } = await withoutFault();
    expect({ terms, locksLost, unready }).toEqual({ terms: 0, locksLost: 0, unready: new Set() });
  });

  test.each(Object.keys(PLACES))('a fault on %s costs no more than a kill', async (place) => {
    const { leader } = await withoutFault();
    const { faultAtMs } = timesOf(speed);
    const nodes = PLACES[place].map((offset) => leader + offset);
    const playWith = (fault: (node: number) => StormCommand) =>
      play(seed, speed, [
        ...nodes.map((node) => ({ atMs: faultAtMs, command: fault(node) })),
        ...nodes
          .slice(1)
          .map((node) => ({ atMs: faultAtMs + OUTAGE_MS, command: { type: 'cure', node } })),
      ]);
    const killed = await playWith((node) => ({ type: 'crash', node, landed: 'nothing' }));
    for (const how of DEGRADATIONS)
      expectNoWorse(await playWith((node) => ({ type: 'sicken', node, how })), killed, how);
  });

  test('one value that no link delivers costs no more than a kill of all nodes', async () => {
    const { faultAtMs } = timesOf(speed);
    const onAll = (atMs: number, command: (node: number) => StormCommand) =>
      [0, 1, 2].map((node) => ({ atMs, command: command(node) }));
    // The client has given up on the value by the time of the restart. The links stay as they are.
    const playWith = (fault: (node: number) => StormCommand) => {
      const faults = [
        ...onAll(faultAtMs, fault),
        { atMs: faultAtMs + 1, command: operate(1, { type: 'upload', count: 1 }) },
        ...onAll(faultAtMs + OUTAGE_MS, (node) => ({ type: 'restart', node })),
      ];
      return play(seed, speed, faults, SMALL_WRITES);
    };
    const killed = await playWith((node) => ({ type: 'crash', node, landed: 'nothing' }));
    const sick = await playWith((node) => ({ type: 'sicken', node, how: 'small-messages' }));
    expectNoWorse(sick, killed, 'small-messages');
    // With some seeds, the holder has chosen to give up its lock as soon as it is suspect.
    expect(sick.endings.filter((reason) => reason !== 'suspect')).toEqual([]);
  });

  test.each([1_000, 2_000, 4_000])(
    'a transfer to a follower whose writes take %i ms longer costs no more than its kill',
    async (extraMs) => {
      const node = (await withoutFault()).leader + 1;
      const { faultAtMs } = timesOf(speed);
      // After one write, the leader cannot know yet that the disk is slow.
      for (const writes of [1, 5]) {
        const atMs = faultAtMs + writes * (speed.writeMs[1] + extraMs);
        const playWith = (command: StormCommand) =>
          play(seed, speed, [
            { atMs: faultAtMs, command },
            { atMs, command: { type: 'transfer', to: node } },
          ]);
        const killed = await playWith({ type: 'crash', node, landed: 'nothing' });
        const slow = await playWith({ type: 'stall-disk', node, extraMs });
        expectNoWorse(slow, killed, `after ${writes} writes`);
      }
    },
  );
});
