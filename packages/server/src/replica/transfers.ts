import { errorBody, type ErrorBody } from '@raftd/protocol';
import type { NodeId, Term, TransferRequested } from '@raftd/raft';
import type { Timers } from '../ports.js';
import type { Connection } from '../requests/connections.js';

export interface TransferredLeadership {
  readonly term: Term;
  readonly leader: NodeId | undefined;
  /** Whether a transfer is in progress. */
  readonly isTransferring: boolean;
  transferLeadership(to: NodeId | undefined): TransferRequested;
}

/** The new leader and its term, or undefined if the transfer failed. */
type Successor = { readonly id: NodeId; readonly term: Term } | undefined;

type Rejected = Extract<TransferRequested, { readonly type: 'rejected' }>;

interface Waiting {
  readonly fromTerm: Term;
  readonly done: (successor: Successor) => void;
  readonly cancelTimer: () => void;
}

/** Starts leadership transfers and waits for their result (§3.10). */
export class Transfers {
  readonly #self: NodeId;
  readonly #replica: TransferredLeadership;
  readonly #timers: Timers;
  readonly #timeoutMs: number;
  readonly #waiting = new Set<Waiting>();

  constructor(
    self: NodeId,
    replica: TransferredLeadership,
    timers: Timers,
    /**
     * How long to wait for a transfer's result. It is longer than Raft's own transfer timeout, to
     * allow for an election if the target fails.
     */
    timeoutMs: number,
  ) {
    this.#self = self;
    this.#replica = replica;
    this.#timers = timers;
    this.#timeoutMs = timeoutMs;
  }

  /** Whether a transfer is waiting for its result. */
  get isPending(): boolean {
    return this.#waiting.size > 0;
  }

  /** Handles an operator's transfer request on the leader. */
  request(connection: Connection, requestId: number, to: NodeId | undefined): void {
    const requested = this.#replica.transferLeadership(to);
    if (requested.type === 'rejected') {
      connection.replyError(requestId, refusal(requested.code, to));
      return;
    }
    this.#await((successor) => {
      if (successor === undefined) connection.replyError(requestId, TIMED_OUT);
      else {
        const { term, id } = successor;
        connection.reply(requestId, { type: 'transferred', term, leader: id });
      }
    });
  }

  /**
   * Transfers to the most up-to-date voter. Calls `done` immediately if this node is not the leader
   * or is the only voter.
   */
  handOver(done: (successor: Successor) => void): void {
    this.#replica.transferLeadership(undefined);
    if (this.#replica.isTransferring) this.#await(done);
    else done(undefined);
  }

  /**
   * Reports the result of finished transfers. Called after every loop iteration and on every tick.
   */
  observe(): void {
    if (this.#waiting.size === 0) return;
    const { term, leader, isTransferring } = this.#replica;
    for (const waiting of this.#waiting) {
      const isNewTerm = term > waiting.fromTerm;
      if (isNewTerm && leader !== undefined) {
        this.#settle(waiting, leader === this.#self ? undefined : { id: leader, term });
      } else if (!isNewTerm && !isTransferring) this.#settle(waiting, undefined);
    }
  }

  /**
   * Reports pending leadership transfers as failed, because this node is stopping and will not see
   * their result.
   */
  stop(): void {
    for (const waiting of this.#waiting) this.#settle(waiting, undefined);
  }

  /**
   * Waits for the transfer's result. Uses a timer instead of comparing clock readings, so that the
   * wait ends even if the clock does not advance.
   */
  #await(done: Waiting['done']): void {
    const giveUp = (): void => this.#settle(waiting, undefined);
    const cancelTimer = this.#timers.after(this.#timeoutMs, giveUp);
    const waiting: Waiting = { fromTerm: this.#replica.term, done, cancelTimer };
    this.#waiting.add(waiting);
  }

  #settle(waiting: Waiting, successor: Successor): void {
    if (!this.#waiting.delete(waiting)) return;
    waiting.cancelTimer();
    waiting.done(successor);
  }
}

function refusal(code: Rejected['code'], to: NodeId | undefined): ErrorBody {
  if (code === 'TRANSFERRING') {
    return errorBody('TRANSFER_FAILED', 'a leadership transfer is already in progress');
  }
  const message =
    to === undefined ? 'there is no other voter' : `${to} is not a voter or is already the leader`;
  return errorBody('TRANSFER_FAILED', message);
}

const TIMED_OUT = errorBody('TRANSFER_FAILED', 'the leadership transfer timed out');
