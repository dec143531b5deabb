import type { ClientOperation } from '../../workload/operation.js';
import type { TimedCommand } from '../command.js';
import type { StormProfile } from '../profile.js';
import { Rng } from './rng.js';

/** The mean time between contests. */
const GAP_MS = 10_000;

/**
 * Sometimes makes two clients compete for one election on short leases, so that a partitioned
 * holder has a successor.
 */
export function drawContention(seed: number, profile: StormProfile): readonly TimedCommand[] {
  const dice = new Rng(seed, 'duels');
  const commands: TimedCommand[] = [];
  for (let atMs = dice.between(0, 2 * GAP_MS); atMs < profile.stormMs; ) {
    const first = dice.whole(0, profile.clientCount - 1);
    const operation: ClientOperation = {
      type: 'lead',
      election: dice.whole(0, 2),
      ttlMs: dice.whole(1_000, 3_000),
      holdMs: dice.whole(4_000, 12_000),
      workEveryMs: 250,
      careless: true,
      waitMs: undefined,
      end: 'resign',
    };
    for (const client of [first, (first + 1) % profile.clientCount]) {
      if (atMs >= profile.stormMs) return commands;
      commands.push({ atMs, command: { type: 'operate', client, operation } });
      atMs += dice.between(50, 500);
    }
    atMs += dice.between(0, 2 * GAP_MS);
  }
  return commands;
}
