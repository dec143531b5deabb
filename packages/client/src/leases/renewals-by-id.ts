import {
  DEFAULT_WIRE_LIMITS,
  type LeaseId,
  type LiveGrant,
  type Renewal,
  type RenewalResult,
} from '@raftd/protocol';
import { checkLeaseId } from '../arguments/values.js';
import type { CallOptions } from '../calls/call.js';
import { type CallSender, command, dataCommand, query } from '../calls/typed-calls.js';
import { RaftdError } from '../base/errors.js';
import type { GrantedLease } from './lease-commands.js';

export interface RenewedLease extends GrantedLease {
  /** True if another client revoked the lease, so that this renewal had no effect. */
  readonly ending: boolean;
  /** The leaderships and locks that the lease holds. */
  readonly grants: readonly LiveGrant[];
}

interface Batch {
  readonly renewals: Renewal[];
  readonly results: Promise<readonly RenewalResult[]>;
}

/** The most leases whose last attempt number is remembered. */
const REMEMBERED_MAX = 10_000;

/** Implements `renewLease`, for leases that the client does not renew by itself. */
export class RenewalsById {
  readonly #caller: CallSender;
  /** The last attempt number of each lease. Another client may have used a higher one since. */
  readonly #lastAttempts = new Map<LeaseId, number>();
  /** The renewals that will be sent as one command. */
  #batch: Batch | undefined;

  constructor(caller: CallSender) {
    this.#caller = caller;
  }

  async renew(id: string, options: CallOptions): Promise<RenewedLease> {
    const lease = checkLeaseId('id', id);
    const known = this.#lastAttempts.get(lease);
    let result = known === undefined ? undefined : await this.#after(lease, known, options);
    // A renewal needs a higher attempt number than the lease's last one. If the remembered number
    // is missing or outdated, read it from the cluster. If another client uses the same new number
    // in between, this renewal is ignored. That is harmless, because the other client has renewed
    // the lease.
    if (result?.applied !== true) {
      const asked = { type: 'lease-show', lease } as const;
      const shown = (await query(this.#caller, 'lease-show', asked, options)).lease;
      result = await this.#after(lease, shown?.attempt ?? 0, options);
    }
    if (known === undefined && this.#lastAttempts.size >= REMEMBERED_MAX)
      this.#lastAttempts.clear();
    this.#lastAttempts.set(lease, result.lastAttempt);
    const { ttlMs, ending, grants } = result;
    return { id: lease, ttlMs, ending, grants };
  }

  /** Renews the lease with the attempt number that follows `lastAttempt`. */
  async #after(
    lease: LeaseId,
    lastAttempt: number,
    options: CallOptions,
  ): Promise<Extract<RenewalResult, { readonly outcome: 'renewed' }>> {
    const renewal = { lease, attempt: lastAttempt + 1 };
    // A call with its own signal or timeout must not end the others.
    const isAlone = options.signal !== undefined || options.timeoutMs !== undefined;
    const batch = isAlone ? undefined : this.#openBatch();
    const at = batch === undefined ? 0 : batch.renewals.push(renewal) - 1;
    const result = (await (batch?.results ?? this.#send([renewal], options)))[at];
    if (result?.outcome === 'renewed') return result;
    this.#lastAttempts.delete(lease);
    const details = { lease };
    throw new RaftdError('LEASE_NOT_FOUND', `lease ${lease} does not exist`, { details });
  }

  /** Returns a batch with room. It is sent in a microtask, so that concurrent calls can join it. */
  #openBatch(): Batch {
    const open = this.#batch;
    if (open !== undefined && open.renewals.length < DEFAULT_WIRE_LIMITS.renewalsMax) return open;
    const renewals: Renewal[] = [];
    const results = Promise.resolve().then(() => {
      if (this.#batch?.renewals === renewals) this.#batch = undefined;
      return this.#send(renewals, {});
    });
    this.#batch = { renewals, results };
    return this.#batch;
  }

  async #send(
    renewals: readonly Renewal[],
    options: CallOptions,
  ): Promise<readonly RenewalResult[]> {
    // Renew through the client's `data` session, not the `control` session that creates leases. A
    // renewal from the creating session would tie the lease to this connection, and closing the
    // connection would then shorten the lease to its grace period (`graceMs`).
    const asked = dataCommand({ type: 'lease-renew', renewals });
    return (await command(this.#caller, 'lease-renew', asked, options)).renewals;
  }
}
