import { RandomStream } from '../../kernel/random.js';
import type { ClientOperation, StormCommand, StormPlan, StormProfile } from '../storm/plan.js';

export type DirectedStorm =
  | 'resent-lease-grant'
  | 'short-event-window'
  | 'isolated-relay'
  | 'grant-between-renewals'
  | 'stop-during-write'
  | 'reclaim-after-successor'
  | 'campaign-after-withdrawal'
  | 'lease-taken-over';

/**
 * Scripted server and client scenarios that simulations with random faults (storms) almost never
 * reach.
 */
export const DIRECTED_STORMS: Readonly<Record<DirectedStorm, (seed: number) => StormPlan>> = {
  'resent-lease-grant': resentLeaseGrant,
  'short-event-window': shortEventWindow,
  'isolated-relay': isolatedRelay,
  'grant-between-renewals': grantBetweenRenewals,
  'stop-during-write': stopDuringWrite,
  'reclaim-after-successor': reclaimAfterSuccessor,
  'campaign-after-withdrawal': campaignAfterWithdrawal,
  'lease-taken-over': leaseTakenOver,
};

type Step = readonly [atMs: number, command: StormCommand];

/**
 * A client operation that holds the election, writes almost nothing, and keeps working while its
 * renewals go unanswered.
 */
const LEAD = {
  type: 'lead',
  election: 0,
  ttlMs: 8_000,
  holdMs: 12_000,
  workEveryMs: 12_000,
  careless: true,
  waitMs: undefined,
  end: 'resign',
} as const;

/**
 * A lease is granted, but the reply is lost. The client resends the request much later, wins an
 * election, and is disconnected before it renews. It must stop before its rival is elected.
 */
function resentLeaseGrant(seed: number): StormPlan {
  const random = new RandomStream(seed, 'directed');
  const lostAtMs = 3_000 + random.between(4, 20);
  return planOf(seed, { stormMs: 15_000, writeMs: [20, 25] }, [
    [2_000, operate(0, { type: 'put', key: 0 })],
    [3_000, operate(0, LEAD)],
    [lostAtMs, { type: 'freeze-client', client: 0 }],
    [lostAtMs, { type: 'reset-client', client: 0 }],
    [5_500, { type: 'thaw-client', client: 0, timersFirst: false }],
    [random.between(5_700, 6_500), { type: 'cut-client', client: 0, node: 'all' }],
    [6_500, operate(1, LEAD)],
  ]);
}

/** Watches start near the oldest change that a node keeps, while bursts of writes discard it. */
function shortEventWindow(seed: number): StormPlan {
  const random = new RandomStream(seed, 'directed');
  const steps: Step[] = [];
  for (let atMs = 2_000; atMs < 3_000; atMs += 10) {
    const watch = operate(0, { type: 'watch', from: 0, to: 3, forMs: 100 });
    const put = operate(0, { type: 'put', key: 1 });
    for (const command of [put, put, watch, watch])
      steps.push([atMs + random.between(0, 10), command]);
  }
  return planOf(seed, { stormMs: 3_500, windowEventsMax: 16, turnMs: [2, 8] }, steps);
}

/**
 * A client holds a grant with a grace period through a follower, which then loses its link to the
 * leader. If only the leader sees the connection close, the client must still stop within the grace
 * period.
 */
function isolatedRelay(seed: number): StormPlan {
  const random = new RandomStream(seed, 'directed');
  return planOf(seed, { stormMs: 10_000, balancedCount: 1 }, [
    [2_000, operate(0, { type: 'put', key: 0 })],
    [5_000, operate(0, { ...LEAD, graceMs: 200 })],
    [6_000, operate(1, LEAD)],
    [random.between(7_000, 8_000), { type: 'isolate', node: 'follower' }],
  ]);
}

/**
 * A queued client wins long after its last renewal, and is disconnected before the next one. It
 * must count its TTL from that renewal, and stop before its rival is elected.
 */
function grantBetweenRenewals(seed: number): StormPlan {
  const random = new RandomStream(seed, 'directed');
  const holdMs = Math.round(random.between(1_000, 4_000));
  return planOf(seed, { stormMs: 18_000 }, [
    [2_000, operate(1, { ...LEAD, holdMs, workEveryMs: holdMs })],
    [2_500, operate(0, LEAD)],
    [2_000 + holdMs + random.between(0, 300), { type: 'cut-client', client: 0, node: 'all' }],
    [7_000, operate(1, LEAD)],
  ]);
}

/** The only node stops while it writes a put, and stays down until the call has timed out. */
function stopDuringWrite(seed: number): StormPlan {
  const random = new RandomStream(seed, 'directed');
  return planOf(seed, { stormMs: 20_000, nodeCount: 1, nodeSkews: [0], writeMs: [20, 25] }, [
    [2_000, operate(0, { type: 'put', key: 0 })],
    [3_000, operate(0, { type: 'put', key: 1 })],
    [3_000 + random.between(0, 30), { type: 'stop', node: 0 }],
    [18_000, { type: 'restart', node: 0 }],
  ]);
}

/** A leader freezes until its rival is elected. It then tries to reclaim, which must be refused. */
function reclaimAfterSuccessor(seed: number): StormPlan {
  const random = new RandomStream(seed, 'directed');
  const run = { type: 'run', election: 0, ttlMs: 2_000, holdMs: 6_000, workEveryMs: 500 } as const;
  return planOf(seed, { stormMs: 9_000 }, [
    [2_000, operate(0, run)],
    [2_500, operate(1, LEAD)],
    [random.between(3_000, 3_500), { type: 'freeze-client', client: 0 }],
    [6_000, { type: 'thaw-client', client: 0, timersFirst: true }],
  ]);
}

/**
 * A campaign on an existing lease is delayed on a broken link, and its withdrawal reaches the
 * cluster over another link. The campaign arrives while the disks are still writing the withdrawal.
 */
function campaignAfterWithdrawal(seed: number): StormPlan {
  const random = new RandomStream(seed, 'directed');
  const stall = (atMs: number, extraMs: number): Step[] =>
    [0, 1, 2].map((node) => [atMs, { type: 'stall-disk', node, extraMs }]);
  return planOf(seed, { writeMs: [20, 25] }, [
    [2_000, operate(0, { type: 'put', key: 0 })],
    [3_000, operate(0, { ...LEAD, waitMs: 1_000, onLease: true })],
    [3_010, { type: 'freeze-client', client: 0 }],
    [3_100, { type: 'cut-client', client: 0, node: 'leader' }],
    [3_110, { type: 'thaw-client', client: 0, timersFirst: false }],
    ...stall(4_000, 3_000),
    [random.between(5_000, 6_500), { type: 'mend-client', client: 0 }],
    ...stall(6_900, 0),
  ]);
}

/**
 * Between two renewals, another client revokes a lease and creates one with the same id. The first
 * client must notice that its lease has ended.
 */
function leaseTakenOver(seed: number): StormPlan {
  const random = new RandomStream(seed, 'directed');
  const hold = { type: 'hold-named', lease: 0, holdMs: 5_000 } as const;
  return planOf(seed, {}, [
    [2_000, operate(0, { ...hold, ttlMs: 1_500, takesOver: false })],
    [random.between(2_500, 3_500), operate(1, { ...hold, ttlMs: 1_501, takesOver: true })],
  ]);
}

function operate(client: number, operation: ClientOperation): StormCommand {
  return { type: 'operate', client, operation };
}

function planOf(seed: number, change: Partial<StormProfile>, steps: readonly Step[]): StormPlan {
  const commands = steps.map(([atMs, command]) => ({ atMs, command }));
  commands.sort((a, b) => a.atMs - b.atMs);
  const profile = calmProfile(change);
  const core = Array.from({ length: profile.nodeCount }, (_, node) => node);
  return { version: 1, seed, profile, commands, liveness: { core, broken: [] } };
}

/** Three nodes and two clients on a network without faults, with `change` applied. */
export function calmProfile(change: Partial<StormProfile> = {}): StormProfile {
  return {
    nodeCount: 3,
    clientCount: 2,
    stormMs: 10_000,
    faults: [],
    heartbeatMs: 50,
    electionTimeoutMs: 300,
    reads: 'quorum',
    latencyMs: [0.5, 3],
    slowPercent: 0,
    slowMs: 0,
    lossPercent: 0,
    duplicatePercent: 0,
    writeMs: [0.5, 5],
    turnMs: [0, 0.5],
    nodeSkews: [0, 0, 0],
    clientSkews: [0, 0],
    encoded: false,
    equalTimeouts: false,
    windowEventsMax: 1_000,
    pipelinedRequestsMax: 1_000,
    ...change,
  };
}
