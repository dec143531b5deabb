import { Rng } from '../../../kernel/random.js';
import type { ClientOperation } from '../../workload/operation.js';
import type { TimedCommand } from '../command.js';
import type { StormPlan } from '../plan.js';
import { drawProfile } from './draw-profile.js';

/**
 * The mean time between client calls. It is long, so that the run also checks that an idle cluster
 * keeps its leader.
 */
const QUIET_GAP_MS = 20_000;

/** Plans a run with three nodes, two clients and no faults. The leader must never change. */
export function planCalm(seed: number, calmMs: number): StormPlan {
  const world = { stormMs: calmMs, faults: [], nodeCount: 3, clientCount: 2 };
  const profile = drawProfile(seed, world);
  const rng = new Rng(seed, 'calm');
  const commands: TimedCommand[] = [];
  for (let atMs = 5_000; atMs < calmMs; atMs += rng.between(0, 2 * QUIET_GAP_MS)) {
    const client = rng.whole(0, profile.clientCount - 1);
    commands.push({ atMs, command: { type: 'operate', client, operation: drawQuiet(rng) } });
  }
  return { version: 1, seed, profile, commands, liveness: undefined };
}

function drawQuiet(rng: Rng): ClientOperation {
  const key = rng.whole(0, 3);
  return rng.weighted<ClientOperation>([
    [5, { type: 'get', key, stale: false }],
    [5, { type: 'put', key }],
    [1, LEAD],
  ]);
}

const LEAD: ClientOperation = {
  type: 'lead',
  election: 0,
  ttlMs: 5_000,
  holdMs: 8_000,
  workEveryMs: 1_000,
  careless: false,
  waitMs: undefined,
  end: 'resign',
};
