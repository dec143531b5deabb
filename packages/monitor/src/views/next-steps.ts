// The commands that the dashboard offers for the state of a job, tick or election.

import type { State } from '@raftd/coordinator';
import type { JobSummary, PauseView, Step } from '@raftd/dashboard';
import {
  commandLine,
  jobCommand,
  type JobTick,
  type JobView,
  repairCommands,
  whyRepeated,
} from '@raftd/jobs';
import { dataTimeIn, isRecoveryReason } from '../recovery-pauses.js';

/** The pause of an election, or of the job of that name. Undefined if there is none. */
export function pauseOf(state: State, name: string, of: 'election' | 'job'): PauseView | undefined {
  const pause = state.elections.get(name)?.pause;
  if (pause === undefined) return undefined;
  const { reason, sinceWallMs: sinceMs } = pause;
  const command = commandLine(`${of} resume`, name);
  const dataAtMs = dataTimeIn(reason);
  const recovery = dataAtMs === undefined ? undefined : { dataAtMs, atMs: sinceMs };
  const facts = { reason, sinceMs, isByRecovery: isRecoveryReason(reason), recovery };
  if (!facts.isByRecovery) return { ...facts, steps: [{ to: 'Resume it', command }] };
  const steps = [
    { to: 'Read its checkpoint', command: commandLine('get', `checkpoint/${name}`) },
    {
      to:
        'Correct that key with raftctl --namespace=/ put, unless the steps since the backup are ' +
        'safe to repeat. Then resume it',
      command,
    },
  ];
  return { ...facts, steps };
}

/** The steps for a job's state. The first only reads or adds. A pause has its own steps. */
export function stateSteps({ name, state, unrepaired, workers }: JobSummary): readonly Step[] {
  const step = (to: string, action: string): Step[] => [{ to, command: jobCommand(action, name) }];
  // Removing a job deletes its open ticks too.
  const retire = (to: string): Step[] => (unrepaired === 0 ? step(to, 'remove') : []);
  switch (state) {
    case 'no-worker':
      return [
        ...step('Start a worker. To see which ones have run it, list its attempts', 'runs'),
        // Another program can hold the job's election, which prevents a removal.
        ...(workers === 0 ? retire('Or, if the job is retired, delete it') : []),
      ];
    case 'failing':
    case 'stuck':
    case 'running':
      return step('List its attempts', 'runs');
    case 'overdue':
      return [
        { to: 'Find its leader, and read its log', command: commandLine('election show', name) },
      ];
    case 'finished':
      return [
        ...step('List its attempts', 'runs'),
        ...retire('Stop its workers, and then delete it'),
      ];
    case 'idle':
      return step('Run it once more, now', 'trigger');
    default:
      return [];
  }
}

/** The steps for the open ticks that no request has taken, of which `openMs` has the first. */
export function repairSteps(view: JobView, openMs: readonly number[]): readonly Step[] {
  const [firstMs] = openMs;
  if (firstMs === undefined) return [];
  const only = openMs.length === 1 ? view.timeline.text(firstMs) : undefined;
  const them = only === undefined ? 'them' : 'it';
  const [retry = '', skip = ''] = repairCommands(view.name, only);
  const isRunnable = openMs.some((tickMs) => whyRepeated(view, tickMs) === undefined);
  return [
    isRunnable ? { to: `Run ${them}`, command: retry } : forcedStep(view, firstMs),
    { to: `Or give ${them} up`, command: skip },
  ];
}

/** The step for a tick that is not open. The command names the tick, so it does not go stale. */
export function tickStep(view: JobView, tick: JobTick): Step | undefined {
  const [{ name }, { outcome, localTime, scheduledAtMs }] = [view, tick];
  if (outcome === 'succeeded' || view.isToBeSkipped(scheduledAtMs)) return undefined;
  if (outcome === 'running' || outcome === 'owed')
    return { to: 'Give up the latest', command: jobCommand('skip', name, localTime) };
  if (whyRepeated(view, scheduledAtMs) !== undefined) return forcedStep(view, scheduledAtMs);
  const command =
    outcome === 'unknown'
      ? jobCommand('backfill', name, `--from=${localTime}`, `--to=${localTime}`)
      : jobCommand('retry', name, localTime);
  return { to: 'Run the latest', command };
}

function forcedStep({ name, timeline }: JobView, tickMs: number): Step {
  const tick = timeline.text(tickMs);
  const to = `Run ${tick}, although its period already has a tick`;
  return { to, command: jobCommand('retry', name, tick, '--force') };
}
