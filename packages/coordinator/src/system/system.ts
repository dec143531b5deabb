import { assert } from '../assert.js';
import type { SystemCommand } from '../commands/commands.js';
import { invalidArgument, refused } from '../commands/refusals.js';
import type { CommandResult } from '../commands/results.js';
import { TOKEN_LIMIT } from '../elections/tokens.js';
import type { State } from '../state/state.js';

/**
 * Sets a new cluster's limits, and starts its fencing tokens above those of any earlier cluster.
 */
export function onInitialize(
  state: State,
  featureLevelMax: number,
  command: Extract<SystemCommand, { type: 'initialize' }>,
): CommandResult {
  const { tokenBase, settings, featureLevel } = command;
  // Refuse a second `initialize`, which can occur if two consecutive leaders both proposed one.
  if (state.settings !== undefined) {
    return refused(invalidArgument('initialize', 'was already applied'));
  }
  if (tokenBase < 0n || tokenBase >= TOKEN_LIMIT) {
    return refused(invalidArgument('tokenBase', `must be from 0 to below ${TOKEN_LIMIT}`));
  }
  assertFeatureLevel(featureLevel, featureLevelMax);
  state.token = tokenBase;
  state.settings = settings;
  state.featureLevel = featureLevel;
  return { type: 'done' };
}

/**
 * Raises the cluster's feature level, which enables newer state machine behavior. The leader
 * proposes this once every member supports the level. The level never decreases (K-029).
 */
export function onRaiseFeatureLevel(
  state: State,
  featureLevelMax: number,
  level: number,
): CommandResult {
  assertFeatureLevel(level, featureLevelMax);
  state.featureLevel = Math.max(state.featureLevel, level);
  return { type: 'done' };
}

/** Throws if this node does not support the level, because it could not apply later entries. */
function assertFeatureLevel(level: number, featureLevelMax: number): void {
  assert(
    Number.isSafeInteger(level) && level >= 1 && level <= featureLevelMax,
    `the log needs feature level ${level}, but this node supports up to ` +
      `${featureLevelMax}: upgrade this node`,
  );
}
