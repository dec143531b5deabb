import type { ClientCommand } from '../../src/index.js';
import type { NaiveState } from './naive-state.js';

export function configure(
  model: NaiveState,
  command: Extract<ClientCommand, { type: 'election-configure' }>,
): string {
  const { election } = command;
  const before = model.settingsOf(election);
  const permits = command.permits ?? before.permits;
  const lockDelayMs = command.lockDelayMs ?? before.lockDelayMs;
  model.settings.set(election, { permits, lockDelayMs });
  const wasKept = before.permits > 0 || before.lockDelayMs > 0;
  if (wasKept || !model.vacantSinceMs.has(election)) {
    model.vacantSinceMs.set(election, model.nowMs);
  }
  if (permits > 0 && model.holders(election).length > permits) {
    model.happened.push('more holders than permits');
  }
  if (model.promote([election]) > 0) model.happened.push('promotion by a setting');
  return 'done';
}
