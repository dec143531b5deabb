import type { ClientCommand } from '../commands/commands.js';
import { capacityReached, emptyName, outOfRange, refused } from '../commands/refusals.js';
import type { CommandResult } from '../commands/results.js';
import { SEMAPHORES_FROM_LEVEL } from '../replay-levels.js';
import type { Entry } from '../state/entry.js';
import type { State } from '../state/state.js';
import type { Settings } from '../types.js';
import { electionNamed } from './elections.js';
import { keepsPermits, touchElection } from './grants.js';

/**
 * Changes an election's settings. If `permits` (the limit on shared holders) is raised, waiting
 * candidates become holders in the same log entry (K-022). If it is lowered, no holder is evicted,
 * and candidates wait until enough holders have left.
 */
export function onConfigure(
  state: State,
  entry: Entry,
  settings: Settings,
  command: Extract<ClientCommand, { type: 'election-configure' | 'semaphore-configure' }>,
): CommandResult {
  const { election: name, permits } = command;
  const isOperator = command.type === 'election-configure';
  const lockDelayMs = isOperator ? command.lockDelayMs : undefined;
  const refusal =
    emptyName({ election: name }) ??
    outOfRange('permits', permits ?? 0, Number.MAX_SAFE_INTEGER) ??
    outOfRange('lockDelayMs', lockDelayMs ?? 0, settings.leaseTtlMaxMs);
  if (refusal !== undefined) return refused(refusal);
  const election = electionNamed(state, settings, name);
  if (election === undefined) return refused(capacityReached('electionsMax', settings));
  const before = election.settings;
  if (permits !== undefined && state.featureLevel >= SEMAPHORES_FROM_LEVEL) {
    const isKept = isOperator || keepsPermits(election);
    state.elections.edit(election).permitsFrom = isKept ? 'operator' : 'semaphore';
  }
  state.elections.edit(election).settings = {
    ...before,
    permits: permits ?? before.permits,
    lockDelayMs: lockDelayMs ?? before.lockDelayMs,
  };
  touchElection(entry, election);
  return { type: 'done' };
}
