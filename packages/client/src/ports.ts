import type { KeeperOrder, KeeperReport, KeeperTask } from './keeper/keeper.js';
import type {
  ClientHello,
  ClientRequest,
  ErrorBody,
  EventsFrame,
  Reply,
  WatchEndedFrame,
  Welcome,
} from '@raftd/protocol';

/** Everything the client cannot do by itself is handed in; `connect()` wires the real ones. */
export interface ClientPorts {
  readonly clock: Clock;
  readonly timers: Timers;
  /** [0, 1): jitter only. */
  readonly random: () => number;
  /** 128 random bits as text: leases, campaigns and sessions are named by it (K-078). */
  readonly randomId: () => string;
  readonly dial: Dial;
  readonly log: Logger;
  /**
   * Ends this process at once, for `onStuck: 'exit'`. Absent where there is none of its own to
   * end: then that option is refused.
   */
  readonly endProcess?: (() => void) | undefined;
  /** Starts the thread that renews leases for this one. Absent: this one renews them itself. */
  readonly startKeeper?: StartKeeper | undefined;
}

/** The keeper as the main thread sees it. Nothing here blocks or throws. */
export interface KeeperThread {
  post(order: KeeperOrder): void;
  stop(): void;
}

export type StartKeeper = (
  task: KeeperTask,
  handlers: {
    onReport(report: KeeperReport): void;
    /** It is gone, unasked; comes last. */
    onEnd(error: unknown): void;
  },
) => KeeperThread;

export interface Clock {
  /** Never goes back, unaffected by wall-clock steps. */
  monotonicMs(): number;
  /** Milliseconds since 1970. It can only shorten what is held, never lengthen it. */
  wallMs(): number;
}

export type Cancel = () => void;

/** What a run time's timers count to; a longer delay fires at once. */
export const TIMER_MAX_MS: number = 2 ** 31 - 1;

/**
 * The delay of a timer that looks again when it fires: whole milliseconds, so that clocks which
 * disagree by a fraction cannot make it spin, and within what a run time counts (K-066).
 */
export function timerDelayMs(delayMs: number): number {
  return Math.min(Math.max(Math.ceil(delayMs), 1), TIMER_MAX_MS);
}

export interface Timers {
  /** One shot. `ref`: the process stays alive for it; false where nothing is held or pending. */
  after(delayMs: number, callback: () => void, options: { readonly ref: boolean }): Cancel;
  /** Runs once the present turn is over: where batches form. */
  defer(callback: () => void): void;
}

/**
 * For whoever gives up on others after a time. When this process has stood still, its timers run
 * before its sockets are read: what came meanwhile is heard first, then `verdict` is called.
 */
export function afterReading(
  timers: Timers,
  delayMs: number,
  verdict: () => void,
  options: { readonly ref: boolean },
): Cancel {
  let isCancelled = false;
  const onRead = (): void => {
    if (!isCancelled) verdict();
  };
  const cancel = timers.after(delayMs, () => timers.defer(onRead), options);
  return () => {
    isCancelled = true;
    cancel();
  };
}

/** What the transport calls for one connection. `onClose` comes exactly once, last. */
export interface DialHandlers {
  onWelcome(welcome: Welcome): void;
  onReplies(replies: readonly Reply[]): void;
  onEvents(frame: EventsFrame): void;
  onWatchEnded(frame: WatchEndedFrame): void;
  onClose(error: ErrorBody): void;
}

export interface DialOptions {
  /** HOST:PORT */
  readonly address: string;
  readonly hello: ClientHello;
  readonly handlers: DialHandlers;
}

/** One connection as the transport hands it over. Nothing here blocks or throws. */
export interface Wire {
  send(requests: readonly ClientRequest[]): void;
  close(): void;
  /** From now on it does not keep the process alive. Absent: it never did. */
  unref?(): void;
  /** Why the connection is not up yet, if the transport knows. */
  waitingFor?(): string | undefined;
}

/** Starts to connect and returns at once; a failure to connect is an `onClose`. */
export type Dial = (options: DialOptions) => Wire;

/** pino's shape. */
export interface Logger {
  debug(details: object, message: string): void;
  info(details: object, message: string): void;
  warn(details: object, message: string): void;
  error(details: object, message: string): void;
}

const ignore = (): void => undefined;

export const SILENT: Logger = { debug: ignore, info: ignore, warn: ignore, error: ignore };
