import type { ClientCommand, LeaseTerms } from '../commands/commands.js';
import { LEASE_INSTANCES_FROM_LEVEL } from '../settings.js';
import type { State } from '../state/state.js';
import type { LeaseId } from '../types.js';

// An id can be used again once its lease has ended, so a command for one lease can arrive when
// another has the id. A command for a specific lease therefore also names its instance.

export type Instances = Pick<ClientCommand, 'instances'>;

const NONE: ReadonlySet<LeaseId> = new Set();

/**
 * The instance of a new lease: the one that its client chose, if any. A lease with a grace period
 * always gets one, because the leader names it in `shorten-leases`.
 */
export function newInstance(state: State, command: LeaseTerms & Instances): string | undefined {
  if (state.featureLevel < LEASE_INSTANCES_FROM_LEVEL) return undefined;
  const chosen = command.instances?.find(({ lease }) => lease === command.lease)?.instance;
  return chosen ?? (command.graceMs === undefined ? undefined : String(state.appliedIndex));
}

/** Whether the id now belongs to another lease than the one that is meant. */
export function isReplaced(
  state: State,
  meant: { readonly lease: LeaseId; readonly instance?: string | undefined },
): boolean {
  const lease = state.leases.get(meant.lease);
  return lease !== undefined && lease.instance !== meant.instance;
}

/** The ids that the command must treat as missing, although they have a lease. */
export function replacedLeases(state: State, command: ClientCommand): ReadonlySet<LeaseId> {
  const { instances, type } = command;
  if (instances === undefined || type === 'lease-grant') return NONE;
  return new Set(instances.filter((meant) => isReplaced(state, meant)).map(({ lease }) => lease));
}
