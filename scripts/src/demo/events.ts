import type { BillingEvent } from './processes.js';

interface Waiter {
  readonly matches: (progress: BillingEvent) => boolean;
  readonly resolve: (progress: BillingEvent) => void;
}

/** The events that the demo processes print, in order. */
export class EventQueue {
  readonly #timeoutMs: number;
  #pending: BillingEvent[] = [];
  #waiter: Waiter | undefined;

  constructor(timeoutMs: number) {
    this.#timeoutMs = timeoutMs;
  }

  push(progress: BillingEvent): void {
    this.#pending.push(progress);
    this.#drain();
  }

  /** Waits for the next matching event and discards the ones before it. */
  async next(what: string, matches: (progress: BillingEvent) => boolean): Promise<BillingEvent> {
    let timer: NodeJS.Timeout | undefined;
    const timeout = new Promise<never>((_, reject) => {
      const fail = (): void => reject(new Error(`timed out after ${this.#timeoutMs} ms: ${what}`));
      timer = setTimeout(fail, this.#timeoutMs);
    });
    const found = new Promise<BillingEvent>((resolve) => {
      this.#waiter = { matches, resolve };
      this.#drain();
    });
    try {
      return await Promise.race([found, timeout]);
    } finally {
      clearTimeout(timer);
      this.#waiter = undefined;
    }
  }

  #drain(): void {
    const waiter = this.#waiter;
    if (waiter === undefined) return;
    const position = this.#pending.findIndex((progress) => waiter.matches(progress));
    const found = this.#pending[position];
    this.#pending = position < 0 ? [] : this.#pending.slice(position + 1);
    if (found === undefined) return;
    this.#waiter = undefined;
    waiter.resolve(found);
  }
}
