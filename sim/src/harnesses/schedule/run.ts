import { Checkers } from '../../checkers/invariants/checkers.js';
import type { WorldObserver } from '../../kernel/events.js';
import { boundsOf } from '../../kernel/profile.js';
import { World, type WorldOptions } from '../../kernel/world.js';
import { TracePrinter } from '../../report/trace-printer.js';
import { perform } from './perform.js';
import type { Schedule } from './schedule.js';

export interface RunOptions {
  /** Deliberate bugs in the driver or the Raft core, for testing the checkers. */
  readonly world?: Omit<WorldOptions, 'profile'>;
  /** Invariants to leave out, by id. */
  readonly except?: readonly string[];
  /** Creates additional observers for this run's world. */
  readonly observers?: (world: World) => readonly WorldObserver[];
}

/** Runs a schedule with all checkers. Throws at the first violation. */
export function runSchedule(schedule: Schedule, options: RunOptions = {}): World {
  const world = new World({ profile: schedule.profile, ...options.world });
  for (const observer of options.observers?.(world) ?? []) world.attach(observer);
  world.attach(new Checkers(world, boundsOf(schedule.profile), options));
  world.start();
  for (const command of schedule.commands) perform(world, command);
  return world;
}

/** The trace of a schedule up to its failure. */
export interface TracedRun {
  readonly failure: Error | undefined;
  readonly lines: readonly string[];
}

/** Reruns a schedule and records a trace of its commands and events. */
export function retell(schedule: Schedule, options: RunOptions = {}): TracedRun {
  const world = new World({ profile: schedule.profile, ...options.world });
  const lines = [...TracePrinter.heading(world.nodes.map(({ id }) => id))];
  const size = { ...schedule.profile, clientCount: 0 };
  world.attach(new TracePrinter(world, (line) => lines.push(line), { size }));
  world.attach(new Checkers(world, boundsOf(schedule.profile), options));
  try {
    world.start();
    for (const command of schedule.commands) {
      lines.push(`--- ${JSON.stringify(command)}`);
      perform(world, command);
    }
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    return { failure: error, lines };
  }
  return { failure: undefined, lines };
}
