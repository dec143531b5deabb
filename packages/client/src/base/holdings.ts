import type { ClientRequest } from '@raftd/protocol';
import { exitOf, type Facts } from './endings.js';
import type { Cancel } from './ports.js';

/** The `cause` of a grant that ends because its process exits. */
export const EXITING: Error = new Error('the process is exiting');

/**
 * A grant, membership or wait that ends with the process. Its lease keeps the event loop alive, so
 * the exit is a forced one, after which no promise settles.
 */
interface Holding {
  /** The campaign that `leave` ends. */
  readonly campaignId?: string;
  /** Gives up what no work uses, such as a place in a queue. */
  leave?(): void;
  /** Tells the work to stop. */
  stop?(): void;
  /** Called after every `stop`, if the work ends with the process. */
  release?(): void;
}

/** What one client gives up when its process exits. */
export class Holdings {
  /** False if everything is left to its TTL. */
  endsAtExit = false;
  /** The jobs that were running an attempt when the process exited. */
  readonly interrupted: Set<string> = new Set();
  /** How the process ends, once it does. */
  exit: Facts['exit'];
  readonly #all = new Set<Holding>();

  get isEmpty(): boolean {
    return this.#all.size === 0;
  }

  add(holding: Holding): Cancel {
    this.#all.add(holding);
    return () => this.#all.delete(holding);
  }

  leave(): void {
    for (const holding of this.#all) holding.leave?.();
  }

  /** Starts with the latest, which may need the grant of the body that added it. */
  stop(exitCode: number): void {
    this.exit = exitOf(exitCode);
    for (const holding of [...this.#all].reverse()) holding.stop?.();
  }

  release(): void {
    for (const holding of this.#all) holding.release?.();
  }

  /**
   * Returns what an exiting process may send of its unsent requests. A command that ends a grant
   * waits for the close, also if the program's own listener has issued it. So do all commands
   * behind it, because writes keep their order.
   */
  lastRequests(unsent: readonly ClientRequest[], endsAtClose: boolean): ClientRequest[] {
    const left = new Set(Array.from(this.#all, ({ campaignId }) => campaignId));
    let waits = false;
    return unsent.flatMap((request): ClientRequest[] => {
      if (request.type !== 'command') return [];
      const { command } = request.logged;
      if (command.type === 'lease-revoke') waits = true;
      // With `cancels`, the client has had no answer to its campaign.
      if ((command.type === 'release' && !command.cancels) || command.type === 'withdraw')
        waits ||= !left.has(command.campaignId);
      if (!waits) return [request];
      return endsAtClose ? [{ ...request, atClose: true }] : [];
    });
  }
}
