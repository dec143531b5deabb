import type { ClientRequest, LeaseId } from '@raftd/protocol';
import { exitOf, type EndingFacts } from './endings.js';
import type { Cancel } from './ports.js';
import { isProcessFailing } from './process-failure.js';

/** The `cause` of a grant that ends because its process exits. */
export const EXITING: Error = new Error('the process is exiting');

/** An exit can send only about twice as many commands, because it gets no replies. */
const RESIGNATIONS_MAX = 500;

/**
 * A grant, membership or wait that ends with the process. Its lease keeps the event loop alive, so
 * the exit is a forced one, after which no promise settles.
 */
interface Holding {
  /** The campaign that `leave` ends. */
  readonly campaignId?: string;
  /** Gives up what no work uses, such as a place in a queue. */
  leave?(): void;
  /** Whether a job's attempt has itself called `process.exit()`. */
  causesExit?(): boolean;
  /** Tells the work to stop. */
  stop?(): void;
  /** Called after every `stop`, if the work ends with the process. */
  release?(): void;
}

/** The lease of a `group.run()`, which ends when its body does. Shards are elections on one. */
export interface MemberLease {
  /** Aborts when the call is told to stop. */
  readonly stop: AbortSignal;
  /** Set by an election on this lease that has crashed soon after its previous holder did. */
  followsCrash: boolean;
}

/** What one client gives up when its process exits. */
export class Holdings {
  /** False if everything is left to its TTL. */
  endsAtExit = false;
  readonly memberLeases: Map<LeaseId, MemberLease> = new Map();
  readonly #all = new Set<Holding>();
  #exit: EndingFacts['exit'];

  /** How the process ends, as far as that is known. */
  get exit(): EndingFacts['exit'] {
    return this.#exit ?? (this.endsAtExit && isProcessFailing() ? 'crash' : undefined);
  }

  /** Call this when the client starts to shut down or close. A later error is not the reason. */
  noteShutdown(): void {
    this.#exit = this.exit ?? 'orderly';
  }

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
    const all = [...this.#all].reverse();
    const isCrash = this.exit === 'crash' || all.some((holding) => holding.causesExit?.());
    this.#exit = isCrash ? 'crash' : exitOf(exitCode);
    for (const holding of all) holding.stop?.();
  }

  /** Shards resign before their lease ends, or their successors would see a crash. */
  release(): void {
    const all = [...this.#all];
    if (this.#exit === 'orderly' && all.length <= RESIGNATIONS_MAX) all.reverse();
    for (const holding of all) holding.release?.();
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
