import { lateMs } from '@raftd/protocol';
import { QueueSet } from '@raftd/queues';
import type { Cancel, ClientPorts } from '../ports.js';
import type { Call } from './call.js';
import { SESSION_WINDOW } from './session.js';

/** Below this many leases, held or requested, they are not the cause of a delay. */
export const FEW_LEASES = 64;

/** How often delayed calls check whether renewals are on time again. */
const RECHECK_MS = 100;

const TOO_MANY_LEASES =
  'the client or the cluster is too busy to renew more leases in time; ' +
  'try again later, use longer TTLs, or share leases with onLease';

/** The leases that the client renews. */
export interface RenewalLoad {
  readonly count: number;
  /** Whether the current or last renewal is late, or renewals take too much of the time. */
  isBusy(nowMs: number): boolean;
}

interface ThrottleHost {
  renewals(): RenewalLoad;
  send(call: Call): void;
  /** Fails the call, and reports it to `settled`. */
  expire(call: Call): void;
}

/**
 * Delays calls that create a lease, so that they cannot take the time that renewals need, in this
 * process or in the cluster. None is sent while renewals are late or costly. The number in flight
 * drops to one then, or when such a call is late or refused, and grows by one with each that is on
 * time.
 */
export class LeaseThrottle {
  readonly #ports: Pick<ClientPorts, 'clock' | 'timers'>;
  readonly #host: ThrottleHost;
  /** For each call that was let through, the time at which it is late. */
  readonly #inFlight = new Map<Call, number>();
  readonly #delayed = new QueueSet<Call>();
  #window = FEW_LEASES;
  #cancelRecheck: Cancel | undefined;
  #delayedAtMs = Number.NEGATIVE_INFINITY;
  #refusal: { readonly atMs: number; readonly message: string } | undefined;

  constructor(ports: Pick<ClientPorts, 'clock' | 'timers'>, host: ThrottleHost) {
    this.#ports = ports;
    this.#host = host;
  }

  /** The number of calls that this new one would wait behind. */
  delayedBefore(call: Call): number {
    return newTtlOf(call) === undefined ? 0 : this.#delayed.size;
  }

  isDelayed(call: Call): boolean {
    return this.#delayed.has(call);
  }

  /** Why new leases have waited since that time, or undefined if none has. */
  reasonSince(sinceMs: number): string | undefined {
    if (this.#delayed.size > 0 || this.#delayedAtMs >= sinceMs) return TOO_MANY_LEASES;
    const refusal = this.#refusal;
    return refusal !== undefined && refusal.atMs >= sinceMs ? refusal.message : undefined;
  }

  /** Returns false if the call must wait. It is then passed to `send` later. */
  admit(call: Call): boolean {
    const ttlMs = newTtlOf(call);
    if (ttlMs === undefined) return true;
    const nowMs = this.#ports.clock.monotonicMs();
    if (this.#delayed.size === 0 && this.#hasRoom(nowMs)) {
      this.#inFlight.set(call, nowMs + lateMs(ttlMs));
      return true;
    }
    this.#delayedAtMs = nowMs;
    this.#delayed.add(call);
    this.#recheckLater();
    return false;
  }

  /** Like `admit`, for the retry of a call that the leader refused because it is busy. */
  readmit(call: Call): boolean {
    if (!this.#inFlight.delete(call)) return true;
    const message = call.attempts.at(-1)?.message ?? TOO_MANY_LEASES;
    this.#refusal = { atMs: this.#ports.clock.monotonicMs(), message };
    this.#window = 1;
    this.#drain();
    return this.admit(call);
  }

  settled(call: Call): void {
    const lateAtMs = this.#inFlight.get(call);
    if (lateAtMs === undefined) return void this.#delayed.delete(call);
    this.#inFlight.delete(call);
    const isLate = this.#ports.clock.monotonicMs() > lateAtMs;
    this.#window = isLate ? 1 : Math.min(this.#window + 1, SESSION_WINDOW);
    // Deferred, so that the new lease is counted first.
    if (this.#delayed.size > 0) this.#ports.timers.defer(() => this.#drain());
  }

  #hasRoom(nowMs: number): boolean {
    const renewals = this.#host.renewals();
    if (renewals.count + this.#inFlight.size < FEW_LEASES) return true;
    if (!renewals.isBusy(nowMs)) return this.#inFlight.size < this.#window;
    this.#window = 1;
    return false;
  }

  #drain(): void {
    const nowMs = this.#ports.clock.monotonicMs();
    for (const call of this.#delayed) {
      if (!this.#hasRoom(nowMs)) return this.#recheckLater();
      // Do not send a call in the last tenth of its time, because its reply might come too late.
      if (call.deadlineMs - nowMs < (call.deadlineMs - call.startedAtMs) / 10) {
        this.#host.expire(call);
        continue;
      }
      this.#delayed.delete(call);
      this.#inFlight.set(call, nowMs + lateMs(newTtlOf(call) ?? 0));
      this.#host.send(call);
    }
  }

  #recheckLater(): void {
    const recheck = (): void => {
      this.#cancelRecheck = undefined;
      this.#drain();
    };
    // The deadline of a delayed call keeps the process alive.
    this.#cancelRecheck ??= this.#ports.timers.after(RECHECK_MS, recheck, { ref: false });
  }
}

/** The TTL of the lease that the call creates, if any. */
function newTtlOf({ body }: Call): number | undefined {
  if (body.type !== 'command') return undefined;
  const { command } = body;
  return command.type === 'acquire' || command.type === 'lease-grant' ? command.ttlMs : undefined;
}
