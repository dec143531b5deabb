import type { Guard } from '../commands/commands.js';
import type { Refusal } from '../commands/results.js';
import { DISOWN_FROM_LEVEL } from '../settings.js';
import type { Lease, State } from '../state/state.js';
import type { LeaseId } from '../types.js';
import type { Rights } from './rights.js';

/** The owner of a removed user's leases. It is not a valid user name. */
const REMOVED_USER = '(removed)';

/**
 * Takes a removed user's leases from its name, so that a later user of that name cannot renew or
 * revoke them. They last until they expire or an administrator revokes them.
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
  return lease === undefined || owns(rights, lease) ? undefined : rights.denied('lease', lease.id);
}

/**
 * Renewing a lease requires owning it and having `campaign` permission for every election that the
 * lease is used in, so that a user who loses that permission cannot remain the holder.
 */
export function mayRenew(rights: Rights, lease: Lease): boolean {
  return owns(rights, lease) && mayCampaign(rights, lease);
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
function owns(rights: Rights, lease: Lease): boolean {
  if (rights.isAdmin) return true;
  if (lease.user !== undefined) return lease.user === rights.user;
  return mayCampaign(rights, lease) && [...lease.keys].every((key) => rights.has('write', key));
}

function mayCampaign(rights: Rights, lease: Lease): boolean {
  return [...lease.campaigns.values()].every((election) => rights.has('campaign', election));
}
