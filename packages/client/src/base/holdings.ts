import type { ClientRequest } from '@raftd/protocol';
import type { Cancel } from './ports.js';

/** The `cause` of a grant that ends because its process exits. */
export const EXITING: Error = new Error('the process is exiting');

/** The exit codes for success, SIGINT and SIGTERM. */
const ORDERLY_CODES: readonly number[] = [0, 130, 143];

/**
 * A grant, membership or wait that ends with the process. Its lease keeps the event loop alive, so
 * the exit is a forced one, after which no promise settles.
 */
interface Holding {
  /** The campaign and the lease under which a body works. */
  readonly ids?: readonly string[];
  /** Gives up what no body uses, such as a place in a queue. */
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
  readonly #all = new Set<Holding>();
  #exitCode = 0;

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
    this.#exitCode = exitCode;
    for (const holding of [...this.#all].reverse()) holding.stop?.();
  }

  release(): void {
    for (const holding of this.#all) holding.release?.();
  }

  /** Whether the exit is a crash of this election's leader. */
  isCrash(election: string): boolean {
    return !ORDERLY_CODES.includes(this.#exitCode) || this.interrupted.has(election);
  }

  /**
   * Returns what an exiting process may send of its unsent requests. A command that ends the grant
   * of a body waits for the close, also if the program's own listener has issued it. So do all
   * commands behind it, because writes keep their order.
   */
  lastRequests(unsent: readonly ClientRequest[], endsAtClose: boolean): ClientRequest[] {
    const used = new Set([...this.#all].flatMap(({ ids = [] }) => ids));
    let waits = false;
    return unsent.flatMap((request): ClientRequest[] => {
      if (request.type !== 'command') return [];
      const { command } = request.logged;
      if (command.type === 'lease-revoke') waits ||= used.has(command.lease);
      if (command.type === 'release' || command.type === 'withdraw')
        waits ||= used.has(command.campaignId);
      if (!waits) return [request];
      return endsAtClose ? [{ ...request, atClose: true }] : [];
    });
  }
}
