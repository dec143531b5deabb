// One `acquire-all` starts the campaigns for several locks, on one lease. Each lock still has its
// own campaign and grant in the client, so that it can be lost or released alone.

import type { CampaignId } from '@raftd/protocol';
import type { SubmitOptions } from '../calls/call.js';
import type { LeaseContext } from '../core/contexts.js';
import { LeaseLostError, RaftdError } from '../base/errors.js';
import { LeasePart } from '../leases/lease-part.js';
import { type CandidacyName, withdraw } from '../leases/lease-commands.js';
import { acquire, type AcquireCommand, type AcquireOptions } from './claim-in-one-command.js';
import { type CampaignStatus, Claim, type Claimed } from './claim.js';

/** How long a client takes locks one by one after the cluster has refused `acquire-all`. */
const UNSUPPORTED_FOR_MS = 30_000;

/** False if the cluster was recently below the feature level of `acquire-all`. */
export function hasLockSets(core: LeaseContext): boolean {
  return core.ports.clock.monotonicMs() >= core.lockSetsFromMs;
}

/** The locks that a campaign takes together with its own, as far as they are free. */
export class LockSet {
  readonly #core: LeaseContext;
  readonly #others: readonly string[];
  /** The campaigns for `#others` that the cluster has started, until the caller takes them. */
  readonly #untaken: Claimed[] = [];
  /** The claims that nobody has begun to end. */
  readonly #unended = new Set<Claim>();
  #releasing: Promise<unknown> | undefined;

  constructor(core: LeaseContext, others: readonly string[]) {
    this.#core = core;
    this.#others = others;
  }

  /** Sends `command` with the other locks added, and returns the claim of its own lock. */
  async acquire(command: AcquireCommand, options: AcquireOptions): Promise<Claimed> {
    const core = this.#core;
    const others = this.#others.map((election, at) => ({
      election,
      campaignId: `${command.campaignId}.${at + 1}` as CampaignId,
    }));
    const whole = await acquire(core, { ...command, type: 'acquire-all', others }, options).catch(
      (error: unknown) => {
        if (!(error instanceof RaftdError) || error.code !== 'FEATURE_UNAVAILABLE') throw error;
        core.lockSetsFromMs = core.ports.clock.monotonicMs() + UNSUPPORTED_FOR_MS;
      },
    );
    if (whole === undefined) return await acquire(core, command, options);
    if (whole.started.length === 1) return whole;
    if (whole.started.length === 0) {
      // Without the reply, it is unknown which of the locks the lease holds.
      whole.lease.lose('resigned');
      options.undo(whole.claim);
      throw new LeaseLostError(command.lease, 'expired');
    }
    const leases = LeasePart.divide(core.ports, whole.lease, whole.started.length);
    const [own, ...rest] = leases.map((lease, at): Claimed => {
      const { election, campaignId } = others[at - 1] ?? command;
      const name = { election, lease: lease.id, campaignId };
      const end: End = (sending) => this.#end(whole.claim, { claim, lease }, sending);
      const claim: Claim = new MemberClaim(core, name, whole.started[at], end);
      this.#unended.add(claim);
      return { claim, lease };
    });
    this.#untaken.push(...rest);
    return own as Claimed;
  }

  /** Returns the campaigns that were started for the other locks. The caller must end them. */
  takeOthers(): Claimed[] {
    return this.#untaken.splice(0);
  }

  /** Ends one claim. If all end at the same time, as usual, one `release` of `whole` does that. */
  async #end(
    whole: Claim,
    { claim, lease }: { readonly claim: Claim; readonly lease: LeasePart },
    options: SubmitOptions,
  ): Promise<unknown> {
    for (const other of this.takeOthers()) {
      other.lease.lose('resigned');
      other.claim.end().catch(() => undefined);
    }
    this.#unended.delete(claim);
    // A place in a queue is given up at once, because an exiting process runs no microtask.
    if (this.#unended.size > 0 && lease.hasWon) await Promise.resolve();
    if (this.#unended.size > 0) return await withdraw(this.#core, claim.name, options);
    this.#releasing ??= whole
      .end(options.persists ? undefined : options)
      .catch((error: unknown) => {
        this.#releasing = undefined;
        throw error;
      });
    return await this.#releasing;
  }
}

type End = (options: SubmitOptions) => Promise<unknown>;

/** One campaign of a `LockSet`. */
class MemberClaim extends Claim {
  readonly #status: CampaignStatus | undefined;
  protected readonly withdraw: End;

  constructor(
    core: LeaseContext,
    name: CandidacyName,
    status: CampaignStatus | undefined,
    end: End,
  ) {
    super(core, name);
    this.#status = status;
    this.withdraw = end;
  }

  start(): Promise<CampaignStatus | undefined> {
    return Promise.resolve(this.#status);
  }

  /** The end of the last campaign revokes the lease, with anything that is left on it. */
  protected cleanUp(withdrawal: Promise<unknown>): Promise<unknown> {
    return withdrawal;
  }
}
