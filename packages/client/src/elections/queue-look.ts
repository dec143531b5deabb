import { query } from '../calls/caller.js';
import type { ClientCore } from '../core.js';

/** The minimum time between two refreshes. */
const LOOK_EVERY_MS = 5_000;

/** Fetches queue positions for `metrics()` on demand, because the cluster does not push them. */
export class QueueLook {
  readonly #core: ClientCore;
  #lastAtMs = Number.NEGATIVE_INFINITY;

  constructor(core: ClientCore) {
    this.#core = core;
  }

  /** Starts a refresh in the background. */
  renew(): void {
    const { metrics, ports, requests, closing } = this.#core;
    const nowMs = ports.clock.monotonicMs();
    if (closing.aborted || nowMs - this.#lastAtMs < LOOK_EVERY_MS) return;
    const { queues } = metrics;
    if (queues.size > 0) this.#lastAtMs = nowMs;
    for (const election of queues) {
      const asked = { type: 'election-show', election } as const;
      query(requests, 'election-show', asked, { consistency: 'stale' }).then(
        (shown) => metrics.onQueue(election, shown.election?.queue ?? []),
        // The next refresh tries again.
        () => undefined,
      );
    }
  }
}
