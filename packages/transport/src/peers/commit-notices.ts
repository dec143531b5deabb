import type { Message, Timers } from '../ports.js';

/**
 * The longest time that a commit index update is held back. Watch events on a follower can be
 * delayed by this much, because the follower needs the update to apply entries.
 */
const HOLD_MS = 3;

/**
 * Reduces the commit notices sent to one peer. A commit notice is a heartbeat that only updates the
 * commit index (its `round` is 0). The first notice is sent at once. If an append follows within
 * `HOLD_MS`, the next notice is held back. A held notice is dropped if another append follows,
 * because appends carry the commit index too. Each append cancels the timer, so holding continues
 * however long the append takes to commit.
 */
export class CommitNotices {
  readonly #timers: Timers;
  readonly #send: (message: Message) => void;
  /** The commit notice that is being held back. */
  #held: Message | undefined;
  /** Whether the next commit notice will be held back. */
  #isHolding = false;
  #cancel: (() => void) | undefined;

  constructor(timers: Timers, send: (message: Message) => void) {
    this.#timers = timers;
    this.#send = send;
  }

  send(message: Message): void {
    if (message.type === 'heartbeat' && message.round === 0) {
      if (this.#isHolding) this.#held = message;
      else this.#send(message);
      this.#isHolding = true;
      this.#cancel ??= this.#timers.after(HOLD_MS, this.#onQuiet);
      return;
    }
    if (message.type === 'append-request') {
      this.#held = undefined;
      this.#cancel?.();
      this.#cancel = undefined;
    }
    this.#release();
    this.#send(message);
  }

  /** Sends any held notice and stops holding, once no append has followed for `HOLD_MS`. */
  readonly #onQuiet = (): void => {
    this.#cancel = undefined;
    this.#isHolding = false;
    this.#release();
  };

  #release(): void {
    if (this.#held !== undefined) this.#send(this.#held);
    this.#held = undefined;
  }
}
