import { Rng } from '../../../kernel/random.js';
import type { TimedCommand } from '../command.js';
import type { StormProfile } from '../profile.js';
import { CLIENT_EPISODES } from './client-episodes.js';
import { DISK_EPISODES } from './disk-episodes.js';
import { type Episode, Script } from './episode.js';
import { MEMBERSHIP_EPISODES } from './membership-episodes.js';
import { NETWORK_EPISODES } from './network-episodes.js';
import { NODE_EPISODES } from './node-episodes.js';

const EPISODES: readonly Episode[] = [
  ...NETWORK_EPISODES,
  ...NODE_EPISODES,
  ...DISK_EPISODES,
  ...CLIENT_EPISODES,
  ...MEMBERSHIP_EPISODES,
];

/** Faults start after the bootstrap, which needs every node. */
const CALM_START_MS = 3_000;

/** Generates faults and their repairs. Episodes may overlap. */
export function drawFaults(
  seed: number,
  profile: StormProfile,
  victims: readonly number[],
): readonly TimedCommand[] {
  const rng = new Rng(seed, 'episodes');
  const possible = EPISODES.filter(
    ({ needs, suits }) =>
      needs.every((kind) => profile.faults.includes(kind)) && (suits?.(profile) ?? true),
  );
  if (possible.length === 0) return [];
  const choices = possible.map((episode) => [episode.weight, episode] as const);
  const meanGapMs = rng.pick([1_000, 2_500, 6_000]);
  const commands: TimedCommand[] = [];
  for (let atMs = CALM_START_MS; ; ) {
    atMs += rng.between(0, 2 * meanGapMs);
    if (atMs >= profile.stormMs) return commands;
    const script = new Script(rng, profile, victims, atMs);
    rng.weighted(choices).write(script);
    for (const command of script.commands) {
      if (command.atMs < profile.stormMs) commands.push(command);
    }
    // Episodes usually do not overlap, so that the cluster makes progress between them.
    if (rng.percent(70)) atMs = Math.max(atMs, script.atMs);
  }
}
