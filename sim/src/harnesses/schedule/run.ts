import { Checkers } from '../../checkers/invariants/checkers.js';
import { Counts, type Tally } from '../../kernel/counts.js';
import { ChangeCounts } from '../../kernel/change-counts.js';
import type { WorldObserver } from '../../kernel/events.js';
import { boundsOf } from '../../kernel/raft-view.js';
import { Trace } from '../../kernel/trace.js';
import { World, type WorldOptions } from '../../kernel/world.js';
import { perform } from './perform.js';
import type { Schedule } from './schedule.js';

export interface RunOptions {
  /** Deliberate bugs in the driver or the Raft core, for testing the checkers. */
  readonly world?: Omit<WorldOptions, 'profile'>;
  /** Receives the counts of the situations that occur. */
  readonly tally?: Tally;
  /** Invariants to leave out, by id. */
  readonly except?: readonly string[];
  /** Creates additional observers for this run's world. */
  readonly observers?: (world: World) => readonly WorldObserver[];
}

/** Runs a schedule with all checkers. Throws at the first violation. */
export function runSchedule(schedule: Schedule, options: RunOptions = {}): World {
  const world = new World({ profile: schedule.profile, ...options.world });
  for (const observer of options.observers?.(world) ?? []) world.attach(observer);
  if (options.tally !== undefined) {
    world.attach(new Counts(world, options.tally));
    world.attach(new ChangeCounts(world, options.tally));
  }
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
  const trace = new Trace(world);
  world.attach(trace);
  world.attach(new Checkers(world, boundsOf(schedule.profile), options));
  try {
    world.start();
    for (const command of schedule.commands) {
      trace.note(`--- ${JSON.stringify(command)}`);
      perform(world, command);
    }
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    return { failure: error, lines: trace.lines };
  }
  return { failure: undefined, lines: trace.lines };
}
