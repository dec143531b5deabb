import type { Cancel } from './ports.js';

/** The `cause` of a grant that ends because its process exits. */
export const EXITING: Error = new Error('the process is exiting');

/**
 * A grant, membership or wait that ends with the process. Its lease keeps the event loop alive, so
 * the exit is a forced one, after which no promise settles.
 */
interface Holding {
  /** Tells the work to stop, or leaves a queue. */
  stop?(): void;
  /** Called after every `stop`. */
  release?(): void;
}

/** What one client gives up when its process exits. */
export class Holdings {
  /** False if everything is left to its TTL. */
  endsAtExit = false;
  readonly #all = new Set<Holding>();

  get isEmpty(): boolean {
    return this.#all.size === 0;
  }

  add(holding: Holding): Cancel {
    this.#all.add(holding);
    return () => this.#all.delete(holding);
  }

  /** Starts with the latest, which may need the grant of the body that added it. */
  stop(): void {
    for (const holding of [...this.#all].reverse()) holding.stop?.();
  }

  release(): void {
    for (const holding of this.#all) holding.release?.();
  }
}
