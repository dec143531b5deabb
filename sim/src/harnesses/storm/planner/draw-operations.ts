import type { ClientOperation } from '../../workload/operation.js';
import type { ClientTarget, TimedCommand } from '../command.js';
import type { StormProfile } from '../profile.js';
import { Rng, type Weighted } from './rng.js';

/** The percentage of fence advances that pick a random resource instead of the election's own. */
const STRANGERS_PERCENT = 25;

/** Few keys and elections, to cause contention. */
const KEYS = 8;
/** Transactions use only this many keys, because their histories must be searched together. */
const TXN_KEYS = 3;
const ELECTIONS = 3;

/** The mean time between two operations, across all clients, in a busy period. */
const BUSY_GAP_MS = 60;
/** The maximum length of a period. Each period has its own random rate and operation mix. */
const STRETCH_MS = 9_000;

/** Reads of leased keys, locks and operator commands are generated separately. */
type Kind = Exclude<
  ClientOperation['type'],
  'get-leased' | 'unbind' | 'acquire' | 'intervene' | 'resume-election'
>;

/** The mix for periods of plain reads and writes, which need no leases. */
const KEY_KINDS: readonly Weighted<Kind>[] = [
  [40, 'get'],
  [24, 'put'],
  [4, 'delete'],
  [8, 'compare-and-put'],
  [7, 'transact'],
  [2, 'range'],
  [1, 'delete-range'],
  [0.7, 'watch'],
];

/** The mix for periods in which workers also compete for elections. */
const LEASE_KINDS: readonly Weighted<Kind>[] = [
  [24, 'get'],
  [20, 'put'],
  [3, 'delete'],
  [7, 'compare-and-put'],
  [6, 'transact'],
  [2, 'range'],
  [1, 'delete-range'],
  [3, 'put-leased'],
  [8, 'lead'],
  [1.2, 'run'],
  [2, 'show-election'],
  [1.5, 'observe'],
  [1.5, 'watch'],
  [1.2, 'end-grant'],
  [1, 'fence-advance'],
];

/** Generates client operations in busy and idle periods. */
export function drawOperations(seed: number, profile: StormProfile): readonly TimedCommand[] {
  const dice = new Rng(seed, 'operations');
  const commands: TimedCommand[] = [];
  let atMs = dice.between(20, 400);
  let gapMs = BUSY_GAP_MS;
  let kinds = LEASE_KINDS;
  let stretchEndMs = 0;
  while (atMs < profile.stormMs) {
    if (atMs >= stretchEndMs) {
      gapMs = dice.pick([BUSY_GAP_MS / 3, BUSY_GAP_MS, BUSY_GAP_MS, 3 * BUSY_GAP_MS]);
      kinds = dice.percent(50) ? KEY_KINDS : LEASE_KINDS;
      stretchEndMs = atMs + dice.between(STRETCH_MS / 4, STRETCH_MS);
    }
    const client: ClientTarget = dice.percent(4)
      ? 'holder'
      : dice.whole(0, profile.clientCount - 1);
    const operation = drawOperation(dice, kinds);
    commands.push({ atMs, command: { type: 'operate', client, operation } });
    atMs += dice.between(0, 2 * gapMs);
  }
  return commands;
}

function drawOperation(dice: Rng, kinds: readonly Weighted<Kind>[]): ClientOperation {
  const type = dice.weighted(kinds);
  switch (type) {
    case 'get':
      return { type, key: key(dice), stale: dice.percent(10) };
    case 'put':
    case 'delete':
    case 'compare-and-put':
      return { type, key: key(dice) };
    case 'transact':
      return { type, reads: txnKeys(dice), writes: txnKeys(dice) };
    case 'range':
      return { type };
    case 'delete-range': {
      const from = key(dice);
      return { type, from, to: Math.min(KEYS, from + dice.whole(1, 3)) };
    }
    case 'put-leased':
      return {
        type,
        key: key(dice),
        ttlMs: ttl(dice),
        holdMs: Math.round(dice.skewed(50, 6_000)),
        end: dice.pick(['revoke', 'abandon']),
      };
    case 'watch': {
      const from = dice.pick([0, key(dice)]);
      const to = dice.percent(50) ? KEYS : from + 1;
      return { type, from, to, forMs: Math.round(dice.skewed(200, 25_000)) };
    }
    case 'observe':
      return { type, election: election(dice), forMs: Math.round(dice.skewed(200, 25_000)) };
    case 'show-election':
      return { type, election: election(dice) };
    case 'end-grant':
      return { type, election: election(dice), by: dice.pick(['revoke', 'withdraw']) };
    case 'fence-advance': {
      const of = election(dice);
      // A resource belongs to the first election that uses it, and must reject the others.
      const resource = dice.percent(STRANGERS_PERCENT) ? election(dice) : of;
      return { type, election: of, resource };
    }
    case 'lead':
    case 'run':
      return drawLeading(dice, type);
  }
}

function drawLeading(dice: Rng, type: 'lead' | 'run'): ClientOperation {
  const work = {
    election: election(dice),
    ttlMs: ttl(dice),
    holdMs: Math.round(dice.skewed(100, 8_000)),
    workEveryMs: Math.round(dice.skewed(60, 1_200)),
  };
  if (type === 'run') return { type, ...work };
  return {
    type,
    ...work,
    careless: dice.percent(25),
    waitMs: dice.percent(30) ? Math.round(dice.skewed(20, 6_000)) : undefined,
    end: dice.percent(75) ? 'resign' : 'abandon',
  };
}

function key(dice: Rng): number {
  return Math.floor(dice.skewed(0, KEYS));
}

function election(dice: Rng): number {
  return Math.floor(dice.skewed(0, ELECTIONS));
}

function txnKeys(dice: Rng): readonly number[] {
  return dice.shuffled(TXN_KEYS).slice(0, dice.whole(1, TXN_KEYS));
}

/** Starts at the minimum TTL, because short leases expose renewal races. */
function ttl(dice: Rng): number {
  return Math.round(dice.skewed(500, 14_000));
}
