import type { ClientCommand, Stamp } from '../commands/commands.js';
import type { CommandResult } from '../commands/results.js';
import { onLeaseGrant, onLeaseRevoke } from '../leases/leases.js';
import { refuseIfLate } from '../leases/sessions.js';
import { type Entry, revisionAfter } from '../state/entry.js';
import type { State } from '../state/state.js';
import type { Settings } from '../types.js';
import { onCampaign, onWithdraw } from './elections.js';

/** Creates a lease and campaigns on it. If the campaign is refused, removes the lease again. */
export function onAcquire(
  state: State,
  entry: Entry,
  settings: Settings,
  { session }: Stamp,
  command: Extract<ClientCommand, { type: 'acquire' }>,
): CommandResult {
  const granted = onLeaseGrant(state, entry, settings, session, command);
  if (granted.type === 'refused') return granted;
  const result = onCampaign(state, entry, settings, command);
  if (result.type === 'refused') onLeaseRevoke(state, entry, session, command);
  return result;
}

/**
 * Withdraws a campaign and revokes its lease. This command can arrive before the `acquire` that it
 * cancels, and then no lease exists to record the withdrawn campaign id. A refusal for that
 * `acquire` is therefore stored in the session's reply cache (K-050).
 */
export function onRelease(
  state: State,
  entry: Entry,
  settings: Settings,
  stamp: Stamp,
  command: Extract<ClientCommand, { type: 'release' }>,
): CommandResult {
  const { campaignId, cancels } = command;
  if (cancels?.session === stamp.session && cancels.sequence < stamp.sequence) {
    refuseIfLate(state, settings, cancels, { code: 'CAMPAIGN_WITHDRAWN', campaignId });
  }
  const { outcome, waitMs } = onWithdraw(state, entry, settings, stamp.session, command);
  onLeaseRevoke(state, entry, stamp.session, command);
  return { type: 'withdraw', revision: revisionAfter(state, entry), outcome, waitMs };
}
