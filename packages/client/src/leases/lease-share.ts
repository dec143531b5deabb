import type { CorePorts } from '../timekeeper.js';
import { HeldLease } from './held-lease.js';

/**
 * One campaign's view of a lease that several campaigns share. Renewals of the shared lease extend
 * the view, but the view has its own deadline, so that one leadership or lock can end while the
 * others on the lease continue.
 */
export class LeaseShare extends HeldLease {
  readonly whole: HeldLease;

  constructor(ports: CorePorts, whole: HeldLease) {
    super(ports, whole.id, whole.ttlMs, whole.acknowledgedAt, whole.grace);
    this.whole = whole;
    const unlisten = whole.listen({
      onRenewed: (result, sentAt) => void this.renewed(result, sentAt),
      onShaken: () => this.shake(),
      onLost: (reason, cause) => this.lose(reason, cause),
    });
    this.listen({ onLost: unlisten });
  }

  override get attempt(): number {
    return this.whole.attempt;
  }
}
