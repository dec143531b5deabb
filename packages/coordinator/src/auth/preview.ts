import { FEATURE_LEVEL } from '../settings.js';
import { beginEntry } from '../state/entry.js';
import { createState } from '../state/state.js';
import type { AuthTable } from './auth-table.js';
import { onAuthChange } from './changes.js';
import type { AuthChange } from './records.js';

/**
 * Returns the users and roles that would result from a change. Does not apply the change or check
 * the sender's permissions. `wallMs` is the time of the change.
 */
export function previewAuth(
  auth: AuthTable,
  user: string | undefined,
  change: AuthChange,
  wallMs: number,
): AuthTable {
  const state = { ...createState(), auth, featureLevel: FEATURE_LEVEL, wallOffsetMs: wallMs };
  onAuthChange(state, { ...beginEntry(state), user }, change);
  return state.auth;
}
