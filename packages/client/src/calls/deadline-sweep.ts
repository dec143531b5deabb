import { timeoutAfterReading, type Cancel, type ClientPorts, timerDelayMs } from '../base/ports.js';

type Ports = Pick<ClientPorts, 'clock' | 'timers'>;

/** A wait for an answer. */
export interface Timed {
  readonly timeoutMs: number;
  /** On the monotonic clock. A blocked event loop moves it. */
  deadlineMs: number;
}

export interface SweepOptions<T> {
  /** Returns the calls that have not settled. */
  readonly live: () => readonly T[];
  /** Settles the call, or gives it a later deadline. */
  readonly expire: (call: T) => void;
  /** Whether the timer keeps the process alive. */
  readonly ref: boolean;
}

/**
 * How much of a timeout one block of the event loop can use up. It must use some, or a process that
 * keeps blocking would never time out.
 */
const BLOCK_COUNTS_MS = 1_000;

/**
 * Expires many calls with a single timer. A blocked process can neither send nor retry, so a
 * timeout starts at the end of the call's event-loop turn, and leaves out most of a later block.
 */
export class DeadlineSweep<T extends Timed> {
  readonly #ports: Ports;
  readonly #options: SweepOptions<T>;
  /** The number of watched calls that have not settled. */
  #count = 0;
  /** The calls that began in this event-loop turn. */
  #new: T[] = [];
  /** Cancels the timer, if it is set. */
  #cancel: Cancel | undefined;
  /** The monotonic time that the timer is set to, or infinity if it is not set. */
  #atMs = Number.POSITIVE_INFINITY;
  /** When the process was last seen running. */
  #seenAtMs = 0;
  #blockedMs = 0;

  constructor(ports: Ports, options: SweepOptions<T>) {
    this.#ports = ports;
    this.#options = options;
  }

  /** The monotonic time, less the blocks that timeouts have left out. */
  runningMs(): number {
    return this.#allowForBlock() - this.#blockedMs;
  }

  /** Starts the call's timeout. */
  watch(call: T): void {
    this.#count += 1;
    if (this.#new.push(call) > 1) return;
    const nowMs = this.#allowForBlock();
    if (this.#cancel === undefined) this.#arm(call.deadlineMs, nowMs);
    this.#ports.timers.defer(this.#startNew);
  }

  /**
   * Records that a call settled. After the last one, the timer is cancelled, unless another call
   * follows in this event-loop turn. A series of calls therefore shares one timer.
   */
  settled(): void {
    this.#count -= 1;
    if (this.#count === 0) this.#ports.timers.defer(this.#disarmIfEmpty);
  }

  readonly #disarmIfEmpty = (): void => {
    if (this.#count === 0) this.#disarm();
  };

  readonly #startNew = (): void => {
    const nowMs = this.#allowForBlock();
    for (const call of this.#new) {
      call.deadlineMs = nowMs + call.timeoutMs;
      if (this.#count > 0 && call.deadlineMs < this.#atMs) this.#arm(call.deadlineMs, nowMs);
    }
    this.#new = [];
  };

  /** Moves the deadlines if the process has just been blocked. Returns the monotonic time. */
  #allowForBlock(): number {
    const nowMs = this.#ports.clock.monotonicMs();
    const countedUntilMs = this.#seenAtMs + BLOCK_COUNTS_MS;
    this.#seenAtMs = nowMs;
    // Without the timer, a long gap means only that there was nothing to do.
    if (this.#cancel === undefined || nowMs <= countedUntilMs) return nowMs;
    this.#blockedMs += nowMs - countedUntilMs;
    for (const call of this.#options.live())
      call.deadlineMs = nowMs + (call.deadlineMs - countedUntilMs);
    return nowMs;
  }

  #disarm(): void {
    this.#cancel?.();
    this.#cancel = undefined;
    this.#atMs = Number.POSITIVE_INFINITY;
  }

  /** Sets the timer to the deadline, but early enough to tell a block from a wait. */
  #arm(deadlineMs: number, nowMs: number): void {
    this.#cancel?.();
    const delayMs = timerDelayMs(Math.min(deadlineMs - nowMs, BLOCK_COUNTS_MS / 2));
    this.#atMs = Math.min(deadlineMs, nowMs + delayMs);
    const { ref } = this.#options;
    this.#cancel = timeoutAfterReading(this.#ports.timers, delayMs, () => this.#sweep(), { ref });
  }

  /** Expires the calls whose deadline has passed, and sets the timer for the next one. */
  #sweep(): void {
    this.#startNew();
    this.#disarm();
    const nowMs = this.#seenAtMs;
    const { live, expire } = this.#options;
    for (const call of live()) if (call.deadlineMs <= nowMs) expire(call);
    let earliestMs = Number.POSITIVE_INFINITY;
    for (const { deadlineMs } of live()) earliestMs = Math.min(earliestMs, deadlineMs);
    if (earliestMs < this.#atMs) this.#arm(earliestMs, nowMs);
  }
}

/** A single timeout that allows for a blocked event loop as that of a call does. */
export function timeoutOfAnswer(ports: Ports, timeoutMs: number, onTimeout: () => void): Cancel {
  const wait = { timeoutMs, deadlineMs: ports.clock.monotonicMs() + timeoutMs };
  const live = [wait];
  const cancel = (): void => {
    if (live.pop() !== undefined) sweep.settled();
  };
  const expire = (): void => {
    cancel();
    onTimeout();
  };
  const sweep = new DeadlineSweep(ports, { live: () => live, expire, ref: true });
  sweep.watch(wait);
  return cancel;
}
