import type { Guard } from '../commands/commands.js';
import type { Refusal } from '../commands/results.js';
import type { Lease, State } from '../state/state.js';
import type { LeaseId } from '../types.js';
import type { Rights } from './rights.js';

/** An unknown lease passes, so that the command reports LEASE_NOT_FOUND. */
export function checkLease(
  rights: Rights,
  state: State,
  id: LeaseId | undefined,
): Refusal | undefined {
  const lease = id === undefined ? undefined : state.leases.get(id);
  return lease === undefined || owns(rights, lease) ? undefined : rights.denied('lease', lease.id);
}

/** A user who may no longer campaign cannot keep a grant by renewing its lease. */
export function mayRenew(rights: Rights, lease: Lease): boolean {
  return owns(rights, lease) && mayCampaign(rights, lease);
}

/** Tokens are easy to guess, so a guard must name the user's own grant. Operators may use any. */
export function checkGuard(rights: Rights, state: State, guard: Guard): Refusal | undefined {
  const { election, token } = guard;
  if (rights.has('operate', election)) return undefined;
  const holder = state.grants.get(token)?.leader;
  const isForeign = holder?.election === election && checkLease(rights, state, holder.lease);
  const foreign = isForeign ? rights.denied('grant', election) : undefined;
  return rights.check('campaign', election) ?? foreign;
}

/** A lease created without a user belongs to any user with the rights to its keys and campaigns. */
function owns(rights: Rights, lease: Lease): boolean {
  if (rights.isAdmin) return true;
  if (lease.user !== undefined) return lease.user === rights.user;
  return mayCampaign(rights, lease) && [...lease.keys].every((key) => rights.has('write', key));
}

function mayCampaign(rights: Rights, lease: Lease): boolean {
  return [...lease.campaigns.values()].every((election) => rights.has('campaign', election));
}
