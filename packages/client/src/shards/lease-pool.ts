import { isInvoluntary } from '../base/endings.js';
import { isStuck } from '../base/error-classes.js';
import type { LeaseLostError } from '../base/errors.js';
import { retryTransient } from '../calls/recipe-host.js';
import type { LeaseContext } from '../core/contexts.js';
import { isLeaseUnusable } from '../elections/campaign.js';
import { runAsMember } from '../groups/run-member.js';
import { heldLeaseOf, type Lease, lease, type LeaseOptions } from '../leases/lease.js';
import { whenAborted, withEitherSignal } from '../time/waiting.js';

/** Each reply to a renewal lists the lease's grants, and each grant searches that list. */
const SHARDS_MAX = 500;

type Options = LeaseOptions & { readonly signal: AbortSignal };

interface Slot {
  readonly lease: Promise<Lease>;
  shards: number;
  /** Ends the lease, unless it is the membership's. */
  readonly end?: () => void;
}

/** Gives a worker's shards the lease of its membership, and further leases that end with that. */
export class LeasePool {
  /** The further leases that have not ended yet. */
  readonly ending: Set<Promise<unknown>> = new Set();
  readonly #core: LeaseContext;
  readonly #first: Lease;
  readonly #options: Options;
  /** The leases that allow further campaigns. */
  readonly #usable = new Set<Slot>();

  constructor(core: LeaseContext, first: Lease, options: Options) {
    this.#core = core;
    this.#first = first;
    this.#options = options;
    this.#usable.add({ lease: Promise.resolve(first), shards: 0 });
  }

  /** Calls `run` with a lease, and with another if that is lost or allows no more campaigns. */
  async use(signal: AbortSignal, run: (lease: Lease) => Promise<void>): Promise<void> {
    while (!signal.aborted && this.#first.held) {
      const slot = this.#usable.values().find(({ shards }) => shards < SHARDS_MAX) ?? this.#add();
      let onLease: Lease | undefined;
      slot.shards += 1;
      try {
        onLease = await slot.lease;
        if (!this.#options.signal.aborted) await run(onLease);
        return;
      } catch (error) {
        if (onLease === undefined && (this.#options.signal.aborted || !this.#first.held)) return;
        if (isStuck(error) || !isLeaseUnusable({ onLease }, error)) throw error;
        this.#usable.delete(slot);
      } finally {
        if (--slot.shards === 0 && slot.end) this.#usable.delete(slot);
        if (slot.shards === 0) slot.end?.();
      }
    }
  }

  #add(): Slot {
    const [core, first] = [this.#core, this.#first];
    const { ttlMs, graceMs, signal: stop } = this.#options;
    const unused = Promise.withResolvers<void>();
    const granting = withEitherSignal(first.signal, stop, (signal) =>
      retryTransient(core, () => lease(core, { ttlMs, graceMs, signal })),
    );
    const keep = (further: Lease): Promise<unknown> => {
      const onEnd = (): void => {
        const { reason } = first.signal.reason as LeaseLostError;
        if (isInvoluntary(reason)) heldLeaseOf(core, further).lose(reason);
      };
      const unlisten = whenAborted(first.signal, onEnd);
      return runAsMember(core, further, stop, () => unused.promise.finally(unlisten));
    };
    // The lease's shards get its errors.
    const ending = Promise.allSettled([granting.then(keep)]);
    void ending.then(() => this.ending.delete(ending));
    const slot = { lease: granting, shards: 0, end: unused.resolve };
    this.ending.add(ending);
    this.#usable.add(slot);
    return slot;
  }
}
