import type { Message, Timers } from '../ports.js';

/**
 * The longest time that a commit index update is held back. Watch events on a follower can be
 * delayed by this much, because the follower needs the update to apply entries.
 */
const HOLD_MS = 5;

/**
 * Reduces the commit notices sent to one peer. A commit notice is a heartbeat that only updates the
 * commit index (its `round` is 0). The first is sent at once. Those that follow closely are held
 * back, and dropped if an append follows, because appends carry the commit index too.
 */
export class CommitNotices {
  readonly #timers: Timers;
  readonly #send: (message: Message) => void;
  #held: Message | undefined;
  #isHolding = false;
  #hasHeld = false;

  constructor(timers: Timers, send: (message: Message) => void) {
    this.#timers = timers;
    this.#send = send;
  }

  send(message: Message): void {
    const isNotice = message.type === 'heartbeat' && message.round === 0;
    if (isNotice && this.#isHolding) {
      this.#held = message;
      this.#hasHeld = true;
      return;
    }
    if (message.type === 'append-request') this.#held = undefined;
    this.#release();
    this.#send(message);
    if (isNotice) this.#hold();
  }

  #hold(): void {
    this.#isHolding = true;
    this.#hasHeld = false;
    this.#timers.after(HOLD_MS, () => {
      this.#isHolding = false;
      this.#release();
      if (this.#hasHeld) this.#hold();
    });
  }

  #release(): void {
    if (this.#held !== undefined) this.#send(this.#held);
    this.#held = undefined;
  }
}
