import { Rng } from '../../../kernel/random.js';
import type { ClientOperation } from '../../workload/operation.js';
import type { TimedCommand } from '../command.js';
import type { StormProfile } from '../profile.js';

/** The mean time between two planned contests, in which two clients compete for one election. */
const GAP_MS = 10_000;

/**
 * Sometimes makes two clients compete for one election on short leases, so that a partitioned
 * holder has a successor.
 */
export function drawContention(seed: number, profile: StormProfile): readonly TimedCommand[] {
  const rng = new Rng(seed, 'duels');
  const commands: TimedCommand[] = [];
  for (let atMs = rng.between(0, 2 * GAP_MS); atMs < profile.stormMs; ) {
    const first = rng.whole(0, profile.clientCount - 1);
    const operation: ClientOperation = {
      type: 'lead',
      election: rng.whole(0, 2),
      ttlMs: rng.whole(1_000, 3_000),
      holdMs: rng.whole(4_000, 12_000),
      workEveryMs: 250,
      careless: true,
      waitMs: undefined,
      end: 'resign',
    };
    for (const client of [first, (first + 1) % profile.clientCount]) {
      if (atMs >= profile.stormMs) return commands;
      commands.push({ atMs, command: { type: 'operate', client, operation } });
      atMs += rng.between(50, 500);
    }
    atMs += rng.between(0, 2 * GAP_MS);
  }
  return commands;
}
