import type { ClientCommand, Stamp } from '../../src/index.js';
import type { NaiveState } from './naive-state.js';

/**
 * Models `reclaim`: the current holder of an election switches to a new campaign, lease and token
 * without waiting in the queue. Only the session that created the old lease may do so.
 */
export function reclaim(
  model: NaiveState,
  stamp: Stamp,
  command: Extract<ClientCommand, { type: 'reclaim' }>,
): string {
  const { election, campaignId: id, token } = command;
  const lease = model.lease(command.lease);
  if (lease === undefined || lease.expiresAtMs <= model.nowMs) return 'LEASE_NOT_FOUND';
  const holders = model.holders(election);
  const held = holders.find((c) => c.token === token && c.endsAtMs === undefined);
  const isOwn = held !== undefined && model.lease(held.lease)?.owner === stamp.session;
  if (!isOwn) {
    const why = held === undefined ? ': the grant is gone' : ' to another session';
    model.happened.push(`reclaim refused${why}`);
    return `FENCED ${election} ${holders[0]?.token}`;
  }
  if (held.shared) return 'NOT_EXCLUSIVE';
  const refusal = model.refuseId(lease, election, id);
  if (refusal !== undefined) return refusal;
  const othersWait = model.queue(election).length > 0;
  model.happened.push(othersWait ? 'reclaimed before somebody who waits' : 'reclaimed');
  lease.usedIds.push(id);
  const fresh = { token: undefined, endsAtMs: undefined, operatorAction: undefined, priority: 0 };
  const first = { ...fresh, preferred: Number.POSITIVE_INFINITY, shared: false };
  model.campaigns.push({ id, election, lease: lease.id, ...first });
  model.drop([held], { released: true });
  return `campaign granted ${model.lastToken}`;
}
