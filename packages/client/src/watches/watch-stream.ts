import type {
  ChangeEvent,
  Changes,
  ErrorBody,
  ErrorCode,
  ReplyBody,
  Revision,
  WatchTarget,
  WatchView,
} from '@raftd/protocol';
import { backOffMs, type BackOffOptions, DEFAULT_BACK_OFF } from '../calls/back-off.js';
import type { Connection } from '../calls/connection.js';
import type { Idle } from '../calls/router.js';
import { fromBody, type RaftdError } from '../base/errors.js';
import type { Cancel, ClientPorts } from '../base/ports.js';
import type { ResumeQueue } from './resume-queue.js';

/** The part of the client that a `WatchStream` needs. */
export interface WatchHost {
  readonly ports: ClientPorts;
  readonly options: { readonly timeoutMs: number };
  /** The options for retry timers, which decide whether they keep the process alive. */
  readonly idle: Idle;
  /** Limits how many watches reopen at once. Without it, there is no limit. */
  readonly resumes?: ResumeQueue;
  nextRequestId(): number;
  nextWatchId(): number;
  /** Returns a connection that is ready, or undefined if there is none. */
  connection(): Connection | undefined;
  /** Calls `waiter` once, when a connection is ready. */
  whenReady(waiter: () => void): Cancel;
  /** Stops using this connection, so that the watch reopens on another node. */
  leave(connection: Connection): void;
}

/** The callbacks through which a `WatchStream` reports to its owner. */
export interface WatchHandlers {
  /** Receives whole revisions in order. A revision without events is a progress notification. */
  onChanges(changes: Changes): void;
  /**
   * Called each time a node accepts the watch, including after a reconnect. `from` is the first
   * revision that the node will deliver.
   */
  onOpened?(from: Revision): void;
  /**
   * Called when the watch fails permanently. This includes a watch that has never opened and still
   * gets TOO_MANY_WATCHES after the timeout. No handler is called afterwards.
   */
  onFailed(error: RaftdError): void;
}

/** Errors after which the watch cannot resume. */
const FINAL: ReadonlySet<ErrorCode> = new Set<ErrorCode>([
  'COMPACTED',
  'INVALID_ARGUMENT',
  'LIMIT_EXCEEDED',
  'UNKNOWN_REQUEST',
  'UNAUTHENTICATED',
  'PERMISSION_DENIED',
]);

/** Backoff after TOO_MANY_WATCHES. */
const LIMIT_BACK_OFF: BackOffOptions = { floorMs: 100, baseMs: 500, capMs: 10_000 };

/** Errors after which the watch moves to another node. */
const ELSEWHERE: ReadonlySet<ErrorCode> = new Set<ErrorCode>([
  'WATCH_INTERRUPTED',
  'SHUTTING_DOWN',
  'UNAVAILABLE',
]);

/** A watch that resumes after the last complete revision, so no event is lost or repeated. */
export class WatchStream {
  readonly #host: WatchHost;
  readonly #target: WatchTarget;
  /** The options that make the node filter events or include previous records. */
  readonly #view: WatchView | undefined;
  readonly #handlers: WatchHandlers;
  /** The next revision to deliver. It may be unknown until the watch first opens. */
  #from: Revision | undefined;
  /** The events so far of a revision that arrives in several frames. */
  #parts: ChangeEvent[] = [];
  #connection: Connection | undefined;
  /** The id of the watch on `#connection`, or 0 while no watch is requested. */
  #watchId = 0;
  /** The number of failures since the watch last opened, which sets the back-off. */
  #failures = 0;
  readonly #startedAtMs: number;
  #hasOpened = false;
  #closed = false;
  #paused = false;
  #cancelWait: Cancel | undefined;

  constructor(
    host: WatchHost,
    target: WatchTarget,
    fromRevision: Revision | undefined,
    handlers: WatchHandlers,
    view?: WatchView,
  ) {
    this.#host = host;
    this.#view = view;
    this.#target = target;
    this.#from = fromRevision;
    this.#handlers = handlers;
    this.#startedAtMs = host.ports.clock.monotonicMs();
    this.#open();
  }

  /** Cancels the watch on the node, but remembers where to resume. */
  pause(): void {
    if (this.#paused || this.#closed) return;
    this.#paused = true;
    this.#leave();
  }

  resume(): void {
    if (!this.#paused || this.#closed) return;
    this.#paused = false;
    this.#open();
  }

  close(): void {
    if (this.#closed) return;
    this.#closed = true;
    this.#leave();
  }

  #open(): void {
    this.#cancelWait = undefined;
    if (this.#closed || this.#paused) return;
    const connection = this.#host.connection();
    if (connection === undefined) {
      this.#cancelWait = this.#host.whenReady(() => this.#open());
      return;
    }
    if (this.#hasOpened && this.#host.resumes?.begin(this) === false) {
      this.#cancelWait = this.#host.resumes.wait(() => this.#open());
      return;
    }
    // Use a new id each time, so that late frames of an earlier watch are dropped.
    const watchId = this.#host.nextWatchId();
    this.#watchId = watchId;
    this.#connection = connection;
    this.#parts = [];
    connection.addWatch(watchId, {
      onEvents: (changes) => {
        if (watchId === this.#watchId) this.#onEvents(changes);
      },
      onEnded: (error) => {
        if (watchId === this.#watchId) this.#onEnded(error);
      },
    });
    connection.send(
      {
        type: 'watch',
        requestId: this.#host.nextRequestId(),
        watchId,
        target: this.#target,
        fromRevision: this.#from,
        view: this.#view,
      },
      {
        onReply: (body) => {
          if (watchId === this.#watchId) this.#onReply(body);
        },
        onLost: () => undefined,
      },
    );
  }

  #onReply(body: ReplyBody): void {
    this.#host.resumes?.end(this);
    if (body.type === 'watching') {
      this.#failures = 0;
      this.#hasOpened = true;
      this.#from ??= body.revision;
      this.#handlers.onOpened?.(body.revision);
    } else if (body.type === 'error') {
      this.#connection?.removeWatch(this.#watchId);
      this.#onEnded(body.error);
    }
  }

  #onEvents(frame: readonly (Changes & { readonly more: boolean })[]): void {
    for (const { revision, events, more } of frame) {
      // Skip revisions that were already delivered (K-038, K-043).
      if (this.#from !== undefined && revision < this.#from) continue;
      if (more || this.#parts.length > 0) {
        for (const event of events) this.#parts.push(event);
      }
      if (more) continue;
      const whole = this.#parts.length > 0 ? this.#parts : events;
      if (whole !== events) this.#parts = [];
      this.#from = ((revision as number) + 1) as Revision;
      this.#handlers.onChanges({ revision, events: whole });
      if (this.#closed || this.#paused) return;
    }
  }

  #onEnded(error: ErrorBody): void {
    this.#host.resumes?.end(this);
    if (ELSEWHERE.has(error.code) && this.#connection?.ready) this.#host.leave(this.#connection);
    this.#connection = undefined;
    this.#watchId = 0;
    this.#parts = [];
    if (this.#closed || this.#paused) return;
    const isCrowded = error.code === 'TOO_MANY_WATCHES';
    if (FINAL.has(error.code) || (isCrowded && this.#isOverdue())) {
      this.#closed = true;
      this.#handlers.onFailed(fromBody(error));
      return;
    }
    const options = isCrowded ? LIMIT_BACK_OFF : DEFAULT_BACK_OFF;
    const delayMs = backOffMs(this.#failures, this.#host.ports.random, options);
    this.#failures += 1;
    const again = (): void => this.#open();
    this.#cancelWait = this.#host.ports.timers.after(delayMs, again, this.#host.idle);
  }

  /** Whether opening the watch has timed out. Reopening it has no time limit. */
  #isOverdue(): boolean {
    const { ports, options } = this.#host;
    return !this.#hasOpened && ports.clock.monotonicMs() - this.#startedAtMs >= options.timeoutMs;
  }

  /** Cancels the watch on the node, if it is open. */
  #leave(): void {
    this.#host.resumes?.end(this);
    this.#cancelWait?.();
    this.#cancelWait = undefined;
    const connection = this.#connection;
    const watchId = this.#watchId;
    this.#connection = undefined;
    this.#watchId = 0;
    this.#parts = [];
    if (connection?.closed === false) connection.unwatch(watchId);
  }
}
