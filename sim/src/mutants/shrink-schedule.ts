import type { StormEngine } from '../harnesses/replay/engine.js';
import { shrinkPlan } from '../harnesses/replay/shrink.js';
import type { TimedCommand } from '../harnesses/storm/command.js';
import type { StormFailure } from '../harnesses/storm/failure.js';
import type { StormPlan } from '../harnesses/storm/plan.js';
import type { ShrunkSchedule } from './orders.js';
import { failsAlike, runForFailure } from './repeat.js';

/**
 * Reduces a failing simulation plan to a smaller one that still fails, and reports the commands
 * that remain.
 */
export async function shrinkSchedule(
  engine: StormEngine,
  plan: StormPlan,
  failure: StormFailure,
  onRun: () => void,
): Promise<ShrunkSchedule> {
  const startedAt = process.cpuUsage();
  const shrunk = await shrinkPlan(plan, failure, (candidate) => {
    onRun();
    return runForFailure(engine, candidate);
  });
  const used = process.cpuUsage(startedAt);
  const { commandsBefore, commandsAfter, runs, isMinimal } = shrunk;
  return {
    commandsBefore,
    commandsAfter,
    commands: shrunk.plan.commands.map(shown),
    runs,
    cpuSeconds: (used.user + used.system) / 1e6,
    isMinimal,
    isRepeatable: await failsAlike(engine, shrunk.plan, await runForFailure(engine, shrunk.plan)),
  };
}

/** Formats a command by its type, such as `crash` or `operate put`. */
function shown({ command }: TimedCommand): string {
  return command.type === 'operate' ? `operate ${command.operation.type}` : command.type;
}
