import {
  type ChangeHistory,
  type ErrorBody,
  type Query,
  refusalBody,
  type ReplyBody,
  STEP_BYTES,
  type Steps,
  type TurnClock,
  TurnQueue,
} from '@raftd/protocol';
import type { PastReads } from '../history/past-reads.js';
import type { Connection } from './connections.js';
import { replyBytes } from './sizes.js';

/** A query that has not been answered yet. */
export interface PendingQuery {
  readonly connection: Connection;
  readonly requestId: number;
  readonly query: Query;
}

/** Builds a reply from the state at its first step. */
export type ReplySteps = Generator<void, ReplyBody, void>;

/** The methods of `ReplyQueue` that build, send and defer the reply to a query. */
interface Replies {
  steps(pending: PendingQuery, history?: ChangeHistory): ReplySteps;
  settle(pending: PendingQuery, body: ReplyBody): void;
  /** Takes back a query that cannot start now. */
  wait(pending: PendingQuery): void;
}

/** The most long reads at a time. Each keeps its records and old key versions in memory. */
const AT_ONCE = 4;

/** Answers the queries that take several loop iterations, or need history from disk. */
export class LongReads {
  readonly #replies: Replies;
  readonly #pastReads: PastReads;
  readonly #tasks: TurnQueue;
  readonly #unanswered = new Set<PendingQuery>();

  constructor(replies: Replies, pastReads: PastReads, clock: TurnClock) {
    this.#replies = replies;
    this.#pastReads = pastReads;
    this.#tasks = new TurnQueue(clock, AT_ONCE);
  }

  /** Queues a query that takes several steps. */
  add(pending: PendingQuery): void {
    this.#unanswered.add(pending);
    this.#tasks.add(this.#start(pending));
  }

  /** Queues a query that needs history from disk. */
  addFromDisk(pending: PendingQuery): void {
    this.#unanswered.add(pending);
    this.#pastReads.add({
      query: pending.query,
      isWanted: () => pending.connection.open && this.#unanswered.has(pending),
      answer: (history, done) => {
        const steps = this.#answerPast(pending, history, done);
        // The first step must run now, because `history` is valid only during this call.
        steps.next();
        this.#tasks.add(steps);
      },
    });
  }

  /** Does one loop iteration's share of the work. Returns true if more remains. */
  flush(): boolean {
    if (this.#tasks.isEmpty) return false;
    this.#tasks.beginTurn();
    return this.#tasks.run();
  }

  rejectAll(error: ErrorBody): void {
    for (const pending of this.#unanswered) this.#settle(pending, { type: 'error', error });
  }

  *#start(pending: PendingQuery): Steps {
    const { connection, query } = pending;
    if (connection.open && connection.isReading && !this.#pastReads.needs(query))
      yield* this.#answer(pending);
    else if (this.#unanswered.delete(pending)) this.#replies.wait(pending);
  }

  *#answerPast(pending: PendingQuery, history: ChangeHistory | undefined, done: () => void): Steps {
    if (history === undefined) {
      const limit = this.#pastReads.bytesMax;
      const error = refusalBody({ code: 'LIMIT_EXCEEDED', field: 'undoneBytes', limit });
      this.#settle(pending, { type: 'error', error });
    } else yield* this.#answer(pending, history);
    yield 0;
    done();
  }

  *#answer(pending: PendingQuery, history?: ChangeHistory): Steps {
    const steps = this.#replies.steps(pending, history);
    while (this.#unanswered.has(pending)) {
      const step = steps.next();
      if (step.done === true) this.#settle(pending, step.value);
      yield step.done === true ? replyBytes(step.value) : STEP_BYTES;
    }
  }

  #settle(pending: PendingQuery, body: ReplyBody): void {
    if (this.#unanswered.delete(pending)) this.#replies.settle(pending, body);
  }
}
