import { Rng, type Weighted } from '../../../kernel/random.js';
import type { ClientOperation } from '../../workload/operation.js';
import type { ClientTarget, TimedCommand } from '../command.js';
import type { StormProfile } from '../profile.js';

/**
 * The percentage of `fenceAdvance` calls that pick a random resource instead of the one that their
 * election normally uses. These calls test that a resource accepts tokens only from the first
 * election that used it.
 */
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
  const rng = new Rng(seed, 'operations');
  const commands: TimedCommand[] = [];
  let atMs = rng.between(20, 400);
  let gapMs = BUSY_GAP_MS;
  let kinds = LEASE_KINDS;
  let stretchEndMs = 0;
  while (atMs < profile.stormMs) {
    if (atMs >= stretchEndMs) {
      gapMs = rng.pick([BUSY_GAP_MS / 3, BUSY_GAP_MS, BUSY_GAP_MS, 3 * BUSY_GAP_MS]);
      kinds = rng.percent(50) ? KEY_KINDS : LEASE_KINDS;
      stretchEndMs = atMs + rng.between(STRETCH_MS / 4, STRETCH_MS);
    }
    const client: ClientTarget = rng.percent(4) ? 'holder' : rng.whole(0, profile.clientCount - 1);
    const operation = drawOperation(rng, kinds);
    commands.push({ atMs, command: { type: 'operate', client, operation } });
    atMs += rng.between(0, 2 * gapMs);
  }
  return commands;
}

function drawOperation(rng: Rng, kinds: readonly Weighted<Kind>[]): ClientOperation {
  const type = rng.weighted(kinds);
  switch (type) {
    case 'get':
      return { type, key: key(rng), stale: rng.percent(10) };
    case 'put':
    case 'delete':
    case 'compare-and-put':
      return { type, key: key(rng) };
    case 'transact':
      return { type, reads: txnKeys(rng), writes: txnKeys(rng) };
    case 'range':
      return { type };
    case 'delete-range': {
      const from = key(rng);
      return { type, from, to: Math.min(KEYS, from + rng.whole(1, 3)) };
    }
    case 'put-leased':
      return {
        type,
        key: key(rng),
        ttlMs: ttl(rng),
        holdMs: Math.round(rng.skewed(50, 6_000)),
        end: rng.pick(['revoke', 'abandon']),
      };
    case 'watch': {
      const from = rng.pick([0, key(rng)]);
      const to = rng.percent(50) ? KEYS : from + 1;
      return { type, from, to, forMs: Math.round(rng.skewed(200, 25_000)) };
    }
    case 'observe':
      return { type, election: election(rng), forMs: Math.round(rng.skewed(200, 25_000)) };
    case 'show-election':
      return { type, election: election(rng) };
    case 'end-grant':
      return { type, election: election(rng), by: rng.pick(['revoke', 'withdraw']) };
    case 'fence-advance': {
      const of = election(rng);
      // A resource belongs to the first election that uses it, and must reject the others.
      const resource = rng.percent(STRANGERS_PERCENT) ? election(rng) : of;
      return { type, election: of, resource };
    }
    case 'lead':
    case 'run':
      return drawLeading(rng, type);
  }
}

function drawLeading(rng: Rng, type: 'lead' | 'run'): ClientOperation {
  const work = {
    election: election(rng),
    ttlMs: ttl(rng),
    holdMs: Math.round(rng.skewed(100, 8_000)),
    workEveryMs: Math.round(rng.skewed(60, 1_200)),
  };
  if (type === 'run') return { type, ...work };
  return {
    type,
    ...work,
    careless: rng.percent(25),
    waitMs: rng.percent(30) ? Math.round(rng.skewed(20, 6_000)) : undefined,
    end: rng.percent(75) ? 'resign' : 'abandon',
  };
}

function key(rng: Rng): number {
  return Math.floor(rng.skewed(0, KEYS));
}

function election(rng: Rng): number {
  return Math.floor(rng.skewed(0, ELECTIONS));
}

function txnKeys(rng: Rng): readonly number[] {
  return rng.shuffled(TXN_KEYS).slice(0, rng.whole(1, TXN_KEYS));
}

/** Starts at the minimum TTL, because short leases expose renewal races. */
function ttl(rng: Rng): number {
  return Math.round(rng.skewed(500, 14_000));
}
