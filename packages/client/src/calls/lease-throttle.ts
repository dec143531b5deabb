import { QueueSet } from '@raftd/queues';
import type { Cancel, ClientPorts } from '../base/ports.js';
import type { Call } from './call.js';

/** How often delayed calls are tried again. */
const RECHECK_MS = 100;

const TOO_MANY_LEASES =
  'this process is too busy to renew more leases in time; ' +
  'try again later, use longer TTLs, or share leases with onLease';

/**
 * Delays the calls that create a lease while this process or the leader has no time for more
 * renewals, so that those calls do not hold up the client's other writes. After a refusal it
 * retries one call, and then twice as many each time.
 */
export class LeaseThrottle {
  /** The calls that wait to be tried again because they would create a lease. */
  readonly delayed: QueueSet<Call> = new QueueSet();
  readonly #ports: ClientPorts;
  readonly #retry: (call: Call) => void;
  /** Twice the number of calls that a recheck retries. Each recheck first doubles it. */
  #tries = 1;
  #cancelRecheck: Cancel | undefined;
  /** The time and message of the latest refusal. */
  #refusal = { atMs: Number.NEGATIVE_INFINITY, message: TOO_MANY_LEASES };

  constructor(ports: ClientPorts, retry: (call: Call) => void) {
    this.#ports = ports;
    this.#retry = retry;
  }

  /** Why new leases have had to wait since `sinceMs`, or undefined if none has. */
  reasonSince(sinceMs: number): string | undefined {
    const { atMs, message } = this.#refusal;
    return this.delayed.size > 0 || atMs >= sinceMs ? message : undefined;
  }

  /** Delays a call after the leader's `refusal`, or else because this process is too busy. */
  refused(call: Call, refusal?: string): void {
    const message = refusal ?? TOO_MANY_LEASES;
    const by = refusal === undefined ? 'client' : 'leader';
    if (this.delayed.size === 0) this.#ports.log.debug({ event: 'leases_delayed', by }, message);
    this.#refusal = { atMs: this.#ports.clock.monotonicMs(), message };
    this.#tries = 1;
    this.add(call);
  }

  /** Delays a call until a recheck retries it. Unlike `refused`, this records no new refusal. */
  add(call: Call): void {
    call.delay(this.#refusal.message);
    this.delayed.add(call);
    this.#recheckLater();
  }

  #recheckLater(): void {
    // This timer need not keep the process alive, because each delayed call's deadline does.
    this.#cancelRecheck ??= this.#ports.timers.after(RECHECK_MS, this.#recheck, { ref: false });
  }

  readonly #recheck = (): void => {
    this.#cancelRecheck = undefined;
    const nowMs = this.#ports.clock.monotonicMs();
    this.#tries *= 2;
    let tried = 0;
    for (const call of this.delayed) {
      // Do not send a call in the last tenth of its time, because its reply might come too late.
      if (call.deadlineMs - nowMs < call.timeoutMs / 10) continue;
      this.delayed.delete(call);
      call.endDelay();
      this.#retry(call);
      if ((tried += 1) >= this.#tries / 2) break;
    }
    if (this.delayed.size > 0) this.#recheckLater();
  };
}
