import type { ClientCommand } from './commands.js';
import type { Refusal } from './results.js';
import { GRACE_FROM_LEVEL, INTERVENTIONS_FROM_LEVEL, SHARING_FROM_LEVEL } from './settings.js';
import type { State } from './state.js';

/**
 * Rejects a command above the cluster's feature level, because an older member would exit on it.
 */
export function levelRefusal(state: State, command: ClientCommand): Refusal | undefined {
  const { featureLevel: level } = state;
  const required = levelOf(command);
  return level >= required ? undefined : { code: 'FEATURE_UNAVAILABLE', required, level };
}

/** From this level on every member can apply it; 0: always. */
function levelOf(command: ClientCommand): number {
  switch (command.type) {
    case 'election-evict':
    case 'election-transfer':
    case 'election-pause':
    case 'election-resume':
      return INTERVENTIONS_FROM_LEVEL;
    case 'election-configure':
    case 'election-bind':
    case 'reclaim':
      return SHARING_FROM_LEVEL;
    case 'campaign':
      return command.shared || command.priority > 0 ? SHARING_FROM_LEVEL : 0;
    case 'lease-grant':
      return command.graceMs === undefined ? 0 : GRACE_FROM_LEVEL;
    default:
      return 0;
  }
}
