import type { WorldProfile } from '../../kernel/profile.js';
import { Rng } from '../../kernel/random.js';
import type { Command } from './command.js';
import { CommandGenerator, type Theme, THEMES } from './draw-commands.js';
import type { Schedule } from './schedule.js';

/**
 * The number of commands generated for one simulation run. There may be a few more, because some
 * commands are generated in groups.
 */
const COMMANDS = 220;

/** The percentage of runs that enable each theme. */
const THEME_PERCENT = 55;

/** Generates a schedule with membership changes, compactions and transfers from a seed. */
export function drawSchedule(seed: number): Schedule {
  const rng = new Rng(seed, 'themes');
  const themes = new Set<Theme>(THEMES.filter(() => rng.percent(THEME_PERCENT)));
  const next = new CommandGenerator(seed, themes);
  const commands: Command[] = [{ type: 'advance', ms: 700 }];
  while (commands.length < COMMANDS) commands.push(...next.next());
  return { profile: drawProfile(seed), commands };
}

function drawProfile(seed: number): WorldProfile {
  const rng = new Rng(seed, 'world');
  const nodeCount = rng.pick([3, 3, 3, 4, 5, 2, 1]);
  return {
    seed,
    nodeCount,
    spareCount: rng.whole(1, 2),
    heartbeatMs: 50,
    electionTimeoutMs: 300,
    leaseReads: rng.percent(50),
    latencyMs: rng.pick([
      [1, 3],
      [0, 1],
      [0, 20],
      [5, 60],
    ] as const),
    slowPercent: rng.pick([0, 0, 10]),
    slowMs: rng.pick([200, 1_500]),
    inOrder: rng.percent(50),
    lossPercent: rng.pick([0, 0, 3, 10]),
    duplicatePercent: rng.pick([0, 5, 25]),
    writeMs: rng.pick([
      [0, 1],
      [1, 10],
      [5, 60],
    ] as const),
    clockRateBound: rng.pick([0.01, 0.09]),
    clockSkews: Array.from({ length: 7 }, () => rng.pick([0, 0, -1, 1])),
    appendBytesMax: rng.pick([262_144, 80, 250]),
    inflightMessagesMax: rng.pick([256, 1, 3]),
    snapshotMs: rng.pick([
      [0, 2],
      [5, 50],
      [50, 400],
    ] as const),
    logTailBytesMax: rng.pick([1, 150, 1_000]),
  };
}
