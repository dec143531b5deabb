import type { ClientCommand, LeaseTerms } from '../commands/commands.js';
import { LEASE_INSTANCES_FROM_LEVEL } from '../replay-levels.js';
import type { State } from '../state/state.js';
import type { LeaseId } from '../types.js';

// A lease id can be used again once its lease has ended, so a delayed command can arrive when
// another lease has the id. A command for a specific lease therefore also names the lease's
// instance, a string that differs between the leases that have had the id.

export type Instances = Pick<ClientCommand, 'instances'>;

const NONE: ReadonlySet<LeaseId> = new Set();

/**
 * The instance of a new lease: the one that its client chose, if any. A lease with a grace period
 * always gets an instance, because the leader's `shorten-leases` command must not affect a later
 * lease with the same id.
 */
export function newInstance(state: State, command: LeaseTerms & Instances): string | undefined {
  if (state.featureLevel < LEASE_INSTANCES_FROM_LEVEL) return undefined;
  const chosen = command.instances?.find(({ lease }) => lease === command.lease)?.instance;
  return chosen ?? (command.graceMs === undefined ? undefined : String(state.appliedIndex));
}

/** Whether a lease with the id `meant.lease` exists, but is not the instance `meant.instance`. */
export function isReplaced(
  state: State,
  meant: { readonly lease: LeaseId; readonly instance?: string | undefined },
): boolean {
  const lease = state.leases.get(meant.lease);
  return lease !== undefined && lease.instance !== meant.instance;
}

/**
 * The lease ids in the command that now belong to other instances than the command names. The
 * command must treat those leases as missing.
 */
export function replacedLeases(state: State, command: ClientCommand): ReadonlySet<LeaseId> {
  const { instances, type } = command;
  if (instances === undefined || type === 'lease-grant') return NONE;
  return new Set(instances.filter((meant) => isReplaced(state, meant)).map(({ lease }) => lease));
}
