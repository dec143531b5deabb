import type { Guard } from '../commands/commands.js';
import type { Refusal } from '../commands/results.js';
import { isEtcdLease } from '../etcd/lease-ids.js';
import { DISOWN_FROM_LEVEL, ETCD_LEASE_KEYS_FROM_LEVEL } from '../replay-levels.js';
import type { Lease, State } from '../state/state.js';
import type { LeaseId } from '../types.js';
import type { Rights } from './rights.js';

/** The owner of a removed user's leases. It is not a valid user name. */
const REMOVED_USER = '(removed)';

/**
 * Assigns a removed user's leases to `REMOVED_USER`, so that a later user of that name cannot renew
 * or revoke them. They last until they expire or an administrator revokes them.
 */
export function disownLeases(state: State, user: string): void {
  if (state.featureLevel < DISOWN_FROM_LEVEL) return;
  for (const lease of state.leases.values())
    if (lease.user === user) state.leases.edit(lease).user = REMOVED_USER;
}

/**
 * Checks that the user owns the lease. An unknown lease passes this check, so that the command
 * fails with LEASE_NOT_FOUND.
 */
export function checkLease(
  rights: Rights,
  state: State,
  id: LeaseId | undefined,
): Refusal | undefined {
  const lease = id === undefined ? undefined : state.leases.get(id);
  if (lease === undefined || owns(rights, state, lease)) return undefined;
  return rights.denied('lease', lease.id);
}

/**
 * Checks that the user may revoke the lease. Revoking deletes the lease's keys, so the owner of an
 * etcd lease must be allowed to write them. The owner of a native lease needs no such permission,
 * because that owner must always be able to give up its leaderships and locks.
 */
export function checkRevoke(rights: Rights, state: State, id: LeaseId): Refusal | undefined {
  const lease = state.leases.get(id);
  const refusal = checkLease(rights, state, id);
  if (refusal !== undefined || lease === undefined || !hasEtcdRules(state, lease)) return refusal;
  // The refusal names no key, because the user may not be allowed to read it.
  return mayWriteKeys(rights, state, lease) ? undefined : rights.denied('write', '');
}

/**
 * Renewing a lease requires owning it and having `campaign` permission for every election that the
 * lease is used in, so that a user who loses that permission cannot remain the holder.
 */
export function mayRenew(rights: Rights, state: State, lease: Lease): boolean {
  return owns(rights, state, lease)
    ? mayCampaign(rights, lease)
    : mayUseForeignLease(rights, state, lease);
}

/**
 * Whether the user may renew and show an etcd lease that it does not own. That requires write
 * access to all of the lease's keys, with which the user could keep them alive anyway.
 */
export function mayUseForeignLease(rights: Rights, state: State, lease: Lease): boolean {
  if (!hasEtcdRules(state, lease) || owns(rights, state, lease)) return false;
  if (lease.user === REMOVED_USER || lease.campaigns.size > 0) return false;
  return rights.hasAny('write') && mayWriteKeys(rights, state, lease);
}

/**
 * Fencing tokens are easy to guess, so a user may write only with the token of a leadership or lock
 * that it holds. A user with the `operate` permission may use any token.
 */
export function checkGuard(rights: Rights, state: State, guard: Guard): Refusal | undefined {
  const { election, token } = guard;
  if (rights.has('operate', election)) return undefined;
  const holder = state.grants.get(token)?.leader;
  const isForeign = holder?.election === election && checkLease(rights, state, holder.lease);
  const foreign = isForeign ? rights.denied('grant', election) : undefined;
  return rights.check('campaign', election) ?? foreign;
}

/**
 * An administrator owns every lease. A lease created anonymously belongs to any user who may write
 * all its keys and campaign in all its elections.
 */
function owns(rights: Rights, state: State, lease: Lease): boolean {
  if (rights.isAdmin) return true;
  if (lease.user !== undefined) return lease.user === rights.user;
  return mayCampaign(rights, lease) && mayWriteKeys(rights, state, lease);
}

function hasEtcdRules({ featureLevel }: State, { id }: Lease): boolean {
  return featureLevel >= ETCD_LEASE_KEYS_FROM_LEVEL && isEtcdLease(id);
}

/** Whether a user with `rights` could write all of a lease's keys at `revision`. */
interface KeyCheck {
  readonly rights: Rights;
  readonly revision: number;
  readonly isAllowed: boolean;
}

/**
 * Each lease's last check, because one command can name a lease thousands of times. A lease's keys
 * change only together with the revision, and a change of permissions creates new `Rights`.
 */
const keyChecks = new WeakMap<Lease, KeyCheck>();

function mayWriteKeys(rights: Rights, { revision }: State, lease: Lease): boolean {
  if (rights.isAdmin || lease.keys.size === 0) return true;
  const last = keyChecks.get(lease);
  if (last?.rights === rights && last.revision === revision) return last.isAllowed;
  const isAllowed = [...lease.keys].every((key) => rights.has('write', key));
  keyChecks.set(lease, { rights, revision, isAllowed });
  return isAllowed;
}

function mayCampaign(rights: Rights, lease: Lease): boolean {
  return [...lease.campaigns.values()].every((election) => rights.has('campaign', election));
}
