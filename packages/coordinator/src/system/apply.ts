import { assertNever } from '../assert.js';
import type { SystemCommand } from '../commands/commands.js';
import type { CommandResult } from '../commands/results.js';
import { onEndGrants, onEndLockDelays, onRemoveElections } from '../elections/elections.js';
import { onExpireLeases, onShortenLeases } from '../leases/leases.js';
import { onExpireSessions } from '../leases/sessions.js';
import type { Entry } from '../state/entry.js';
import { settingsOf, type State } from '../state/state.js';
import { onInitialize, onRaiseFeatureLevel } from './system.js';
import { onTrim } from './trim.js';

/** Applies a command that the leader proposed itself. */
export function applySystemCommand(
  state: State,
  entry: Entry,
  featureLevelMax: number,
  command: SystemCommand,
): CommandResult {
  if (command.type === 'initialize') return onInitialize(state, featureLevelMax, command);
  const settings = settingsOf(state);
  switch (command.type) {
    case 'expire-leases':
      onExpireLeases(state, entry, settings, command);
      return { type: 'done' };
    case 'shorten-leases':
      onShortenLeases(state, entry, command);
      return { type: 'done' };
    case 'expire-sessions':
      onExpireSessions(state, entry, settings, command);
      return { type: 'done' };
    case 'end-grants':
      onEndGrants(state, entry, command);
      return { type: 'done' };
    case 'end-lock-delays':
      onEndLockDelays(state, entry, command);
      return { type: 'done' };
    case 'remove-elections':
      onRemoveElections(state, entry, command);
      return { type: 'done' };
    case 'trim':
      onTrim(state, entry, command);
      return { type: 'done' };
    case 'set-wall-offset':
      state.wallOffsetMs = command.wallOffsetMs;
      return { type: 'done' };
    case 'check-state':
      return { type: 'done' };
    case 'raise-feature-level':
      return onRaiseFeatureLevel(state, featureLevelMax, command.level);
    /* v8 ignore next */
    default:
      return assertNever(command);
  }
}
