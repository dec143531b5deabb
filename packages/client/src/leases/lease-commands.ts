import type { LeaseId, LiveGrant } from '@raftd/protocol';
import type { CallOptions } from '../calls/call.js';
import { checkCall } from '../calls/check-call.js';
import { command, controlCommand, dataCommand, query } from '../calls/caller.js';
import type { CallContext } from '../contexts.js';
import { invalidArgument, RaftdError } from '../errors.js';
import { checkLeaseId } from '../keys/kv.js';

export interface GrantOptions extends CallOptions {
  readonly ttlMs: number;
  /** The lease id. Default: a random id. */
  readonly id?: string | undefined;
}

export interface GrantedLease {
  readonly id: LeaseId;
  readonly ttlMs: number;
}

export interface RenewedLease extends GrantedLease {
  /** True if another client revoked the lease, so that this renewal had no effect. */
  readonly ending: boolean;
  readonly grants: readonly LiveGrant[];
}

export async function grant(core: CallContext, options: GrantOptions): Promise<GrantedLease> {
  checkCall(options);
  const { id: name = core.ports.randomId(), ttlMs: askedMs } = options;
  // Check only for a positive integer here, because the cluster enforces its configured TTL range.
  if (!Number.isSafeInteger(askedMs) || askedMs < 1) {
    throw invalidArgument('ttlMs', 'must be a positive whole number of ms');
  }
  const id = checkLeaseId('id', name);
  const asked = controlCommand({ type: 'lease-grant', lease: id, ttlMs: askedMs });
  const { lease, ttlMs } = await command(core.requests, 'lease-grant', asked, options);
  return { id: lease, ttlMs };
}

export async function renew(
  core: CallContext,
  id: string,
  options: CallOptions,
): Promise<RenewedLease> {
  const lease = checkLeaseId('id', id);
  // A renewal needs a higher attempt number than the lease's last one, so read the last number
  // first. If another client uses the same new number in between, this renewal is ignored. That is
  // harmless, because the other client has renewed the lease.
  const asked = { type: 'lease-show', lease } as const;
  const shown = (await query(core.requests, 'lease-show', asked, options)).lease;
  const attempt = (shown?.attempt ?? 0) + 1;
  // Renew through the client's `data` session, not the `control` session that creates leases. A
  // renewal from the creating session would tie the lease to this connection, and closing the
  // connection would then shorten the lease to its grace period (`graceMs`).
  const renewal = dataCommand({ type: 'lease-renew', renewals: [{ lease, attempt }] });
  const { renewals } = await command(core.requests, 'lease-renew', renewal, options);
  const [result] = renewals;
  if (result === undefined || result.outcome === 'not-found') {
    const details = { lease };
    throw new RaftdError('LEASE_NOT_FOUND', `lease ${lease} does not exist`, { details });
  }
  const { ttlMs, ending, grants } = result;
  return { id: lease, ttlMs, ending, grants };
}
