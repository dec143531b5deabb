import { type Leadership, RaftdError } from '@raftd/client';
import type { HostServices } from './host-services.js';
import type { Holding } from './worker.js';

/**
 * The simulated client process that won the leadership. `isOver` is true once it has been killed.
 */
interface Life {
  readonly isOver: boolean;
}

/** Records one leadership and the writes made under it. */
export class GrantHeld implements Holding {
  readonly leadership: Leadership;
  readonly #host: HostServices;
  readonly #life: Life;
  readonly #onEnded: () => void;
  #isFenced = false;

  constructor(host: HostServices, life: Life, leadership: Leadership, onEnded: () => void) {
    this.#host = host;
    this.#life = life;
    this.leadership = leadership;
    this.#onEnded = onEnded;
  }

  get isFenced(): boolean {
    return this.#isFenced;
  }

  /** Records the win now, and the loss when the process notices it. */
  tell(permits: number | undefined): void {
    const { election, token, holder, lease, ttlMs, signal } = this.leadership;
    const client = this.#host.name;
    this.#host.observe({
      type: 'leadership-won',
      client,
      election,
      token,
      holder,
      lease,
      ttlMs,
      permits,
      isHeld: () => this.#isHeld(),
    });
    const onAbort = (): void => {
      if (this.#life.isOver) return;
      this.#onEnded();
      const reason = this.leadership.loss?.reason ?? 'unknown';
      this.#host.observe({ type: 'leadership-ended', client, election, token, reason });
    };
    if (signal.aborted) onAbort();
    else signal.addEventListener('abort', onAbort, { once: true });
  }

  /** Sends a write, which arrives later even if the process freezes. */
  write(asked: boolean): void {
    const { election, token, holder } = this.leadership;
    const host = this.#host;
    host.afterTravel(() => {
      const accepted = host.resources.write(election, token, holder);
      const client = host.name;
      host.observe({ type: 'resource-write', client, election, token, accepted, asked });
      if (accepted) return;
      host.afterTravel(() => {
        this.#isFenced = true;
      });
    });
  }

  /** Whether `assertHeld()` passes now. False for a killed process. */
  #isHeld(): boolean {
    if (this.#life.isOver) return false;
    // The check itself may end the grant and run client code.
    this.#host.touched();
    try {
      this.leadership.assertHeld();
      return true;
    } catch (error) {
      if (error instanceof RaftdError) return false;
      throw error;
    }
  }
}
