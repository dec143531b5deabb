import type { Dial, Wire } from '@raftd/client';
import { ERRORS, type ErrorBody, errorBody, type Reply } from '@raftd/protocol';
import type { AdminAnswer, AdminRequest } from '../../storm/administration.js';
import type { RandomStream } from '../../../kernel/random.js';
import type { SimProcess } from '../../../kernel/process.js';

export interface AdminCallOptions {
  readonly process: SimProcess;
  readonly addresses: readonly string[];
  readonly dial: Dial;
  readonly draws: RandomStream;
  readonly request: AdminRequest;
  /** If undefined, the call retries forever, even after a refusal. */
  readonly timeoutMs: number | undefined;
  /** Called once. After a timeout, the outcome is unknown. */
  readonly onAnswer: (answer: AdminAnswer) => void;
}

const PAUSE_MS: readonly [low: number, high: number] = [50, 500];
const SILENT_MS = 3_000;
const REQUEST_ID = 1;

/** One admin request to the leader, retried when a connection closes. */
export class AdminCall {
  readonly #options: AdminCallOptions;
  #position: number;
  #wire: Wire | undefined;
  /** Numbers the connections, so that events from earlier ones are ignored. */
  #attempt = 0;
  #isOver = false;

  /** Runs inside the process that sends the request. */
  constructor(options: AdminCallOptions) {
    this.#options = options;
    const { process, addresses, draws, timeoutMs } = options;
    this.#position = Math.floor(draws.next() * addresses.length);
    if (timeoutMs !== undefined) {
      process.after(timeoutMs, () => {
        this.#finish({ type: 'error', error: errorBody('TIMEOUT', 'the request timed out') });
      });
    }
    this.#ask(undefined);
  }

  abandon(): void {
    this.#isOver = true;
    this.#wire?.close();
  }

  #ask(hinted: string | undefined): void {
    if (this.#isOver) return;
    this.#attempt += 1;
    const attempt = this.#attempt;
    const isCurrent = (): boolean => !this.#isOver && this.#attempt === attempt;
    const { process, request, dial } = this.#options;
    const wire = dial({
      address: hinted ?? this.#next(),
      hello: { type: 'client-hello', clusterId: undefined },
      handlers: {
        onWelcome: () => {
          wire.send([{ ...request, requestId: REQUEST_ID }]);
        },
        onReplies: ([reply]) => {
          if (reply !== undefined && isCurrent()) this.#onReply(reply);
        },
        onEvents: () => undefined,
        onWatchEnded: () => undefined,
        onClose: () => {
          if (isCurrent()) this.#askLater();
        },
      },
    });
    this.#wire = wire;
    // Retrying a slow change is safe, because the retry waits for the same change.
    process.after(SILENT_MS, () => {
      if (isCurrent()) this.#askLater();
    });
  }

  #onReply({ body }: Reply): void {
    if (body.type !== 'error') return this.#finish(body);
    const { code, details } = body.error;
    const { address } = details;
    if (code === 'NOT_LEADER' && typeof address === 'string') this.#askNow(address);
    else if (this.#isWorthAsking(body.error)) this.#askLater();
    else this.#finish(body);
  }

  #isWorthAsking({ code }: ErrorBody): boolean {
    if (code === 'NOT_LEADER' || code === 'UNAVAILABLE' || code === 'OUTCOME_UNKNOWN') return true;
    return this.#options.timeoutMs === undefined && ERRORS[code].class !== 'invalid';
  }

  #askNow(address: string): void {
    this.#wire?.close();
    this.#ask(address);
  }

  #askLater(): void {
    this.#attempt += 1;
    this.#wire?.close();
    const { process, draws } = this.#options;
    process.after(draws.between(...PAUSE_MS), () => {
      this.#ask(undefined);
    });
  }

  #next(): string {
    const { addresses } = this.#options;
    this.#position += 1;
    return addresses[this.#position % addresses.length] ?? '';
  }

  #finish(answer: AdminAnswer): void {
    if (this.#isOver) return;
    this.abandon();
    this.#options.onAnswer(answer);
  }
}
