// The commands that the dashboard offers for the state of a job, tick or election.

import { RECOVERY_PAUSE, type State } from '@raftd/coordinator';
import type { JobSummary, PauseView, Step } from '@raftd/dashboard';
import { commandLine, jobCommand, type JobTick, repairCommands } from '@raftd/jobs';

/** The pause of an election, or of the job of that name. Undefined if there is none. */
export function pauseOf(state: State, name: string, of: 'election' | 'job'): PauseView | undefined {
  const pause = state.elections.get(name)?.pause;
  if (pause === undefined) return undefined;
  const { reason, sinceWallMs: sinceMs } = pause;
  const command = commandLine(`${of} resume`, name);
  if (reason !== RECOVERY_PAUSE) return { reason, sinceMs, steps: [{ to: 'Resume it', command }] };
  const steps = [
    { to: 'Read its checkpoint', command: commandLine('get', `checkpoint/${name}`) },
    {
      to:
        'Correct that key with raftctl --namespace=/ put, unless the steps since the backup are ' +
        'safe to repeat. Then resume it',
      command,
    },
  ];
  return { reason, sinceMs, steps };
}

/** The step for a job's state. A pause has its own steps. */
export function stateSteps({ name, state }: JobSummary): readonly Step[] {
  const step = (to: string, action: string): Step[] => [{ to, command: jobCommand(action, name) }];
  switch (state) {
    case 'no-worker':
      return step('Start a worker. Or, if the job is retired, delete it', 'remove');
    case 'failing':
    case 'stuck':
    case 'running':
      return step('List its attempts', 'runs');
    case 'overdue':
      return [
        { to: 'Find its leader, and read its log', command: commandLine('election show', name) },
      ];
    case 'finished':
      return step('Stop its workers, and then delete it', 'remove');
    case 'idle':
      return step('Run it once more, now', 'trigger');
    default:
      return [];
  }
}

/** The steps for the open ticks, of which `open` has the first. */
export function repairSteps(name: string, open: readonly string[]): readonly Step[] {
  if (open.length === 0) return [];
  const [only, them] = open.length === 1 ? [open[0], 'it'] : [undefined, 'them'];
  const [retry = '', skip = ''] = repairCommands(name, only);
  return [
    { to: `Run ${them}`, command: retry },
    { to: `Or give ${them} up`, command: skip },
  ];
}

/** The step for a tick that is not open. The command names the tick, so it does not go stale. */
export function tickStep(name: string, { outcome, localTime }: JobTick): Step | undefined {
  if (outcome === 'succeeded') return undefined;
  if (outcome === 'running' || outcome === 'owed')
    return { to: 'Give up the latest', command: jobCommand('skip', name, localTime) };
  const command =
    outcome === 'unknown'
      ? jobCommand('backfill', name, `--from=${localTime}`, `--to=${localTime}`)
      : jobCommand('retry', name, localTime);
  return { to: 'Run the latest', command };
}
