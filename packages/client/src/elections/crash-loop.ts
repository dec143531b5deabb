// A leader that crashes hands over at once. If the work itself causes the crash, that would take
// down one replica after another. So a leader that follows a crashed one, and crashes within a TTL,
// leaves its lease to expire.
//
// For example, with a TTL of 10 s: A crashes at 0 s, and B leads at once. B crashes at 1 s, and C
// leads at about 10 s. If C crashes at 30 s, D leads at once again.
//
// The election's history tells a crash from an orderly end. The former ends the lease, by a
// revocation or by expiry, and the latter is a resignation.

import type { Cancel } from '../base/ports.js';
import { query } from '../calls/caller.js';
import type { LeaseContext } from '../core/contexts.js';
import { revoke } from '../leases/lease-commands.js';
import type { Grant } from './grant.js';

/** Enough for the last leader's end, a pause, a resumption and the new leader's start. */
const HISTORY_LINES = 4;
/** A body waits no longer than this for the history, counted from the start of its campaign. */
const EARLY_TIMEOUT_MS = 1_000;
/** A crash before a longer vacancy is forgotten. This allows for clocks that differ. */
const VACANT_MAX_MS = 300_000;

/** Decides how one leadership of `election.run()` ends if its process crashes. */
export class CrashHandOver {
  readonly #core: LeaseContext;
  readonly #election: string;
  #reading: Promise<void>;
  /** Undefined until the history has been read. */
  #followsCrash: boolean | undefined;
  #wasQueued = false;
  #wonAtMs = 0;

  /** Reads the history beside the campaign, so that winning a vacant election takes no longer. */
  constructor(core: LeaseContext, election: string) {
    this.#core = core;
    this.#election = election;
    this.#reading = this.#read(EARLY_TIMEOUT_MS);
  }

  onQueued(): void {
    this.#wasQueued = true;
  }

  /**
   * Call this before `work()`. It applies to an exit until the returned function is called. After a
   * wait in the queue, the history is read again while the body starts.
   */
  async onWon(grant: Grant): Promise<Cancel> {
    const { holdings } = this.#core;
    await this.#reading.finally(holdings.add({ leave: () => grant.releaseInBackground() }));
    this.#wonAtMs = this.#core.ports.clock.monotonicMs();
    if (this.#wasQueued) this.#followsCrash = undefined;
    if (this.#followsCrash === undefined) this.#reading = this.#read(undefined);
    const { lease } = grant;
    const isCrash = (): boolean => holdings.isCrash(this.#election);
    return holdings.add({
      // Nothing on a lost lease is released. For shards, that includes the worker's membership.
      stop: () => {
        if (isCrash() && this.#isRepeat(grant)) lease.whole.lose('resigned');
      },
      release: () => {
        if (!isCrash() || lease.whole !== lease || !lease.check()) return;
        lease.lose('resigned');
        this.#core.background(revoke(this.#core, lease));
      },
    });
  }

  /** Ends a leadership whose body has thrown an error that is about to end the process. */
  async endBeforeCrash(grant: Grant): Promise<void> {
    const { lease } = grant;
    if (lease.whole !== lease || !grant.held) return grant.resign();
    grant.stop('resigned', { renew: false });
    await this.#reading;
    if (!this.#isRepeat(grant)) await revoke(this.#core, lease);
  }

  #isRepeat({ lease }: Grant): boolean {
    const ledMs = this.#core.ports.clock.monotonicMs() - this.#wonAtMs;
    return this.#followsCrash !== false && ledMs < lease.ttlMs;
  }

  async #read(timeoutMs: number | undefined): Promise<void> {
    const asked = {
      type: 'election-history',
      election: this.#election,
      limit: HISTORY_LINES,
    } as const;
    try {
      const { history } = await query(this.#core.requests, 'election-history', asked, {
        timeoutMs,
      });
      const { cause, atWallMs = 0 } = history?.handOvers.findLast(({ from }) => from) ?? {};
      const isRecent = this.#core.ports.clock.wallMs() - atWallMs < VACANT_MAX_MS;
      this.#followsCrash = isRecent && (cause === 'lease-expired' || cause === 'lease-revoked');
    } catch {
      // Without an answer, an early crash waits for the TTL.
    }
  }
}
