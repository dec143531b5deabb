import { Rng, type Weighted } from '../../../kernel/random.js';
import type { ClientOperation } from '../../workload/operation.js';
import type { TimedCommand } from '../command.js';
import type { StormProfile } from '../profile.js';
import { SEMAPHORE, SHARED_LOCK } from './draw-locks.js';

type Intervene = Extract<ClientOperation, { readonly type: 'intervene' }>;

/** The mean time between operator commands. */
const GAP_MS = 7_000;

const KINDS: readonly Weighted<Intervene['by']>[] = [
  [3, 'evict'],
  [3, 'transfer'],
  [2, 'pause'],
  [2, 'lock-delay'],
  [1, 'permits'],
];

/** The percentage of evictions that do not wait for the holder. */
const NOW_PERCENT = 30;

/** The percentage of lock delays that are 0. */
const NO_DELAY_PERCENT = 40;

const PAUSE_MS: readonly [low: number, high: number] = [50, 6_000];
const LOCK_DELAY_MS: readonly [low: number, high: number] = [100, 3_000];

/** The percentage of storms that set a lock delay at the start. */
const SETTLED_PERCENT = 35;
const SETTLED_MS = 2_000;

/** Operators target elections that had a campaign within this time. */
const HEARD_MS = 4_000;

/** Generates operator commands, mostly for elections that are active in `operations`. */
export function drawInterventions(
  seed: number,
  profile: StormProfile,
  operations: readonly TimedCommand[],
): readonly TimedCommand[] {
  const rng = new Rng(seed, 'interventions');
  const commands: TimedCommand[] = [];
  const add = (atMs: number, operation: Intervene): void => {
    const client = rng.whole(0, profile.clientCount - 1);
    commands.push({ atMs, command: { type: 'operate', client, operation } });
  };
  // Configure early, so that the setting affects most of the run.
  if (rng.percent(SETTLED_PERCENT)) {
    const forMs = Math.round(rng.skewed(...LOCK_DELAY_MS));
    const election = rng.pick(ANY);
    const operation = { type: 'intervene', election, by: 'lock-delay', forMs } as const;
    add(rng.between(0, SETTLED_MS), { ...operation, now: false, permits: 0 });
  }
  let atMs = rng.between(0, 2 * GAP_MS);
  while (atMs < profile.stormMs) {
    const elections = operations.flatMap((timed) => wantedIn(timed, atMs) ?? []);
    const election = rng.pick(elections.length > 0 ? elections : ANY);
    add(atMs, drawOne(rng, election));
    atMs += rng.between(0, 2 * GAP_MS);
  }
  return commands;
}

const ANY: readonly number[] = [0, 1, 2, SHARED_LOCK, SEMAPHORE];

/** Returns the election that this command campaigns for, if it ran shortly before `nowMs`. */
function wantedIn({ atMs, command }: TimedCommand, nowMs: number): number | undefined {
  if (atMs > nowMs || atMs < nowMs - HEARD_MS || command.type !== 'operate') return undefined;
  const { operation } = command;
  return 'workEveryMs' in operation ? operation.election : undefined;
}

function drawOne(rng: Rng, wanted: number): Intervene {
  const by = rng.weighted(KINDS);
  // Leave the semaphore alone, because its users rely on its permits.
  const election = by === 'permits' ? SHARED_LOCK : wanted;
  const pauseMs = Math.round(rng.skewed(...PAUSE_MS));
  const delayMs = rng.percent(NO_DELAY_PERCENT) ? 0 : Math.round(rng.skewed(...LOCK_DELAY_MS));
  return {
    type: 'intervene',
    election,
    by,
    now: rng.percent(NOW_PERCENT),
    forMs: by === 'pause' ? pauseMs : delayMs,
    permits: rng.whole(0, 3),
  };
}
