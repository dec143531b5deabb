import type { LeaseId } from '@raftd/protocol';
import { checkArgumentCount } from '../arguments/count.js';
import { checkOptions } from '../arguments/options.js';
import * as shapes from '../arguments/shapes.js';
import { checkLeaseId } from '../arguments/values.js';
import type { CallOptions } from '../calls/call.js';
import { waitLimit } from '../calls/wait-limit.js';
import type { LeaseContext } from '../core/contexts.js';
import { invalidArgument, LeaseLostError, type LossReason } from '../base/errors.js';
import { traced, type TracedOperation } from '../telemetry/tracing.js';
import { weakly } from '../base/scopes.js';
import { grantLease } from './grant-lease.js';
import { type HealthOptions, keepHealthy, untilHealthy } from './health.js';
import type { HeldLease } from './held-lease.js';
import { setInstance, instanceOf } from './instances.js';
import { revoke } from './lease-commands.js';

export interface LeaseOptions extends CallOptions, HealthOptions {
  /**
   * The time to live: from 500 ms to 24 h, unless the cluster has other limits. Default: 10,000.
   */
  readonly ttlMs?: number | undefined;
  /** Ends the lease this long after its connection closes. See `CampaignOptions.graceMs`. */
  readonly graceMs?: number | undefined;
  /**
   * The lease id. Once the lease has ended, the id can be used again, and this handle does not
   * affect the new lease. Default: a random id.
   */
  readonly id?: string | undefined;
}

export const TTL_DEFAULT_MS = 10_000;

const internals = new WeakMap<Lease, { readonly core: LeaseContext; readonly held: HeldLease }>();

/** Returns the lease's internal state. Throws INVALID_ARGUMENT unless this client created it. */
export function heldLeaseOf(core: LeaseContext, given: Lease): HeldLease {
  const found = internals.get(given);
  if (found?.core === core) return found.held;
  throw invalidArgument('onLease', 'must be a lease from lease() or group().join() of this client');
}

/** A lease that this client renews until it is revoked, lost, or the client closes. */
export class Lease {
  readonly id: LeaseId;
  readonly ttlMs: number;
  readonly #core: LeaseContext;
  readonly #held: HeldLease;
  readonly #controller = new AbortController();
  /** Removes the lease from the things that the client ends when it closes. */
  readonly #untrack: () => void;
  readonly #revokedMessage: string | undefined;
  #revoking: Promise<void> | undefined;
  #revoked = false;

  /** `revokedMessage`: for a membership, the message of `signal.reason` after `revoke()`. */
  constructor(core: LeaseContext, held: HeldLease, revokedMessage?: string) {
    this.#revokedMessage = revokedMessage;
    this.id = held.id;
    this.ttlMs = held.ttlMs;
    this.#core = core;
    this.#held = held;
    internals.set(this, { core, held });
    setInstance(this, instanceOf(held));
    held.relyOn(0n);
    held.listen({ onLost: (reason, cause) => this.#onLost(reason, cause) });
    this.#untrack = core.track({ close: () => held.lose('closed') });
  }

  /**
   * Aborts with LEASE_LOST before the lease can expire. A revocation by another client is noticed
   * at the next renewal.
   */
  get signal(): AbortSignal {
    this.#held.check();
    return this.#controller.signal;
  }

  /** Whether the lease is still held. Each access checks the lease deadline. */
  get held(): boolean {
    return this.#held.check();
  }

  /** Time until work must stop, or 0 if the lease is lost. */
  get remainingMs(): number {
    return this.#held.remainingMs;
  }

  /** Ends the lease, and resolves once the cluster confirms. It is safe to retry on failure. */
  async revoke(options: CallOptions = {}): Promise<void> {
    checkArgumentCount(arguments, 1);
    checkOptions(shapes.CALL, options);
    this.#held.lose('resigned');
    if (this.#revoked) return;
    const describe = (): TracedOperation => ({ operation: 'revoke' });
    this.#revoking ??= traced('lease', describe, () => this.#revoke(options)).finally(() => {
      this.#revoking = undefined;
    });
    await this.#revoking;
  }

  /** Revokes the lease at the end of an `await using` block. */
  async [Symbol.asyncDispose](): Promise<void> {
    await this.revoke().catch((error: unknown) => {
      this.#core.ports.log.warn(
        { event: 'revoke_failed', err: error, lease: this.id },
        'could not revoke the lease; it will expire',
      );
    });
  }

  async #revoke(options: CallOptions): Promise<void> {
    // Repeat only the revocation of a membership. Other leases can have ids that are used again.
    await revoke(this.#core, this, options, this.#revokedMessage !== undefined);
    this.#revoked = true;
  }

  #onLost(reason: LossReason, cause: unknown): void {
    this.#untrack();
    const revoked = this.#revokedMessage ?? `lease ${this.id} was revoked by its holder`;
    const message = reason === 'resigned' ? revoked : undefined;
    this.#controller.abort(new LeaseLostError(this.id, reason, cause, message));
  }
}

/** Implements `client.lease()`. `revokedMessage` is passed to the constructor of `Lease`. */
export function lease(
  core: LeaseContext,
  options: LeaseOptions,
  revokedMessage?: string,
): Promise<Lease> {
  return weakly(() => core.untilClosed(leased(core, options, revokedMessage)));
}

async function leased(
  core: LeaseContext,
  options: LeaseOptions,
  revokedMessage?: string,
): Promise<Lease> {
  const { ttlMs = TTL_DEFAULT_MS, graceMs, health } = options;
  const id = options.id === undefined ? undefined : checkLeaseId('id', options.id);
  const asked = { ttlMs, graceMs, id };
  if (health === undefined) {
    return own(core, await grantLease(core, { ...options, ...asked }), revokedMessage);
  }
  const { signal, timeoutMs = core.options.timeoutMs } = options;
  const stop = waitLimit(core, 'the lease', { signal, timeoutMs });
  try {
    await untilHealthy(core, options, ttlMs, stop);
    const held = await grantLease(core, { ...asked, signal: stop.signal, timeoutMs });
    const granted = own(core, held, revokedMessage);
    void keepHealthy(core, options, {
      name: granted.id,
      ttlMs: granted.ttlMs,
      signal: granted.signal,
      giveUp: (cause) => held.lose('unhealthy', cause),
    });
    return granted;
  } finally {
    stop.unlink();
  }
}

/**
 * Returns the public `Lease` for a newly created lease. If the client started closing in the
 * meantime, revokes the lease and throws instead.
 */
function own(core: LeaseContext, held: HeldLease, revokedMessage: string | undefined): Lease {
  if (!core.closing.aborted) return new Lease(core, held, revokedMessage);
  held.lose('closed');
  core.background(revoke(core, held));
  throw core.ended(false);
}
