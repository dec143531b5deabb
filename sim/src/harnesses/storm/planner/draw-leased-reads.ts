import { Rng } from '../../../kernel/random.js';
import type { TimedCommand } from '../command.js';
import type { StormProfile } from '../profile.js';

/** The minimum and maximum number of reads to generate for each put of a leased key. */
const READS: readonly [least: number, most: number] = [1, 3];

/** The percentage of leased keys that are detached from their lease. */
const UNBOUND_PERCENT = 60;
const UNBIND_BY = ['put', 'put', 'put', 'delete', 'delete-range', 'transact', 'transact'] as const;

/** Generates operations that detach keys from their leases, usually before those expire. */
export function drawUnbinds(
  seed: number,
  { clientCount, stormMs }: StormProfile,
  operations: readonly TimedCommand[],
): readonly TimedCommand[] {
  const rng = new Rng(seed, 'unbinds');
  const commands: TimedCommand[] = [];
  for (const { atMs, command } of operations) {
    if (command.type !== 'operate' || command.operation.type !== 'put-leased') continue;
    if (!rng.percent(UNBOUND_PERCENT)) continue;
    const { key, holdMs } = command.operation;
    const unbindAtMs = atMs + rng.between(0, 1.2 * holdMs);
    const client = rng.whole(0, clientCount - 1);
    const operation = { type: 'unbind', key, by: rng.pick(UNBIND_BY) } as const;
    if (unbindAtMs >= stormMs) continue;
    commands.push({ atMs: unbindAtMs, command: { type: 'operate', client, operation } });
  }
  return commands;
}

/** Generates reads of a leased key, from its put until shortly after its lease can expire. */
export function drawLeasedReads(
  seed: number,
  { clientCount, stormMs }: StormProfile,
  operations: readonly TimedCommand[],
): readonly TimedCommand[] {
  const rng = new Rng(seed, 'leased-reads');
  const commands: TimedCommand[] = [];
  for (const { atMs, command } of operations) {
    if (command.type !== 'operate' || command.operation.type !== 'put-leased') continue;
    const { key, holdMs, ttlMs } = command.operation;
    for (let left = rng.whole(...READS); left > 0; left -= 1) {
      const readAtMs = atMs + rng.between(0, 1.5 * (holdMs + ttlMs));
      const client = rng.whole(0, clientCount - 1);
      const operation = { type: 'get-leased', key, stale: rng.percent(10) } as const;
      if (readAtMs >= stormMs) continue;
      commands.push({ atMs: readAtMs, command: { type: 'operate', client, operation } });
    }
  }
  return commands;
}
