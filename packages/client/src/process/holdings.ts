import type { ClientRequest, LeaseId } from '@raftd/protocol';
import { Registry } from '@raftd/queues';
import { exitOf, type EndingFacts } from '../base/endings.js';
import { warnProcessNow } from './own-process.js';
import type { Cancel, Logger } from '../base/ports.js';
import { whyProcessFails } from './failure.js';

/** The `cause` of a grant that ends because its process exits. */
export const EXITING: Error = new Error('the process is exiting');

/**
 * The most holdings that resign one by one at exit. An exiting process gets no replies, so it can
 * send only about twice as many commands.
 */
const RESIGNATIONS_MAX = 500;

/**
 * A grant, membership or wait that ends with the process. Its lease keeps the event loop alive, so
 * the process can exit only through `process.exit()` or an uncaught error. No promise settles after
 * that, so these methods are synchronous.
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

/** The lease of a `group.run()`, which ends with its callback. Shard elections use such a lease. */
export interface MemberLease {
  /** Aborts when `group.run()` is told to stop. */
  readonly stop: AbortSignal;
  /** Set by an election on this lease that has crashed soon after its previous holder did. */
  followsCrash: boolean;
  /** How many elections on this lease wait for their bodies, each up to its `stuckAfterMs`. */
  bodies: number;
}

/** What one client gives up when its process exits. */
export class Holdings {
  /** Whether grants are released at exit. If not, they end with their TTL. */
  endsAtExit = false;
  /** The leases of the running `group.run()` callbacks, by lease id. */
  readonly memberLeases: Map<LeaseId, MemberLease> = new Map();
  readonly #all = new Registry<Holding>();
  /** How the process is exiting, once an exit or shutdown has begun. */
  #exit: EndingFacts['exit'];
  /** Why the stop is a crash. False if the user has been told, or needs no explanation. */
  #whyCrash: string | false | undefined;

  /** How the process ends, as far as that is known. */
  get exit(): EndingFacts['exit'] {
    return this.#exit ?? (this.endsAtExit && whyProcessFails() ? 'crash' : undefined);
  }

  /** Records that the client starts to shut down or close, so that a later error is no crash. */
  noteShutdown(): void {
    this.#exit = this.exit ?? 'orderly';
    this.#whyCrash ??= whyProcessFails();
  }

  /** Says once why a stop that looks orderly counts as a crash of the work under this name. */
  explainCrash(log: Logger, name: string): void {
    const why = this.#whyCrash ?? whyProcessFails();
    if (!why) return;
    this.#whyCrash = false;
    const effect = "repeated crashes delay the next leader by a TTL, and use up a job's maxCrashes";
    const message = `this stop of "${name}" counts as a crash, because ${why}; ${effect}`;
    log.warn({ event: 'stop_counts_as_crash', election: name }, message);
    warnProcessNow('RAFTD_STOP_COUNTS_AS_CRASH', message);
  }

  get isEmpty(): boolean {
    return this.#all.isEmpty;
  }

  /** Registers a holding, and returns a function that removes it. */
  add(holding: Holding): Cancel {
    return this.#all.add(holding);
  }

  /** Ends the campaigns that can be left, by calling `leave` on each holding that has it. */
  leave(): void {
    for (const holding of this.#all) holding.leave?.();
  }

  /** Tells all work to stop, latest first, because nested work may need the enclosing grant. */
  stop(exitCode: number): void {
    const all = [...this.#all].reverse();
    const isCrash = this.exit === 'crash' || all.some((holding) => holding.causesExit?.());
    this.#exit = isCrash ? 'crash' : exitOf(exitCode);
    if (exitOf(exitCode) === 'crash') this.#whyCrash ??= false;
    else if (isCrash) this.#whyCrash ??= whyProcessFails() ?? 'a job called process.exit()';
    for (const holding of all) holding.stop?.();
  }

  /**
   * Releases all grants. In an orderly exit the latest goes first, so that shards resign before
   * their lease ends and their successors see no crash.
   */
  release(): void {
    const all = [...this.#all];
    if (this.#exit === 'orderly' && all.length <= RESIGNATIONS_MAX) all.reverse();
    for (const holding of all) holding.release?.();
  }

  /**
   * Returns the unsent requests that an exiting process may send. A command that ends a grant must
   * not run before the socket closes, even if the program's own `exit` listener issued it. The same
   * applies to all commands behind it, because writes keep their order.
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
