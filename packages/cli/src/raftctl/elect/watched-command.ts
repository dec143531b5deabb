import { type ChildProcess, spawn } from 'node:child_process';

import { isSessionAlive, killSession, signalSession } from './session.js';
import { type ChildCommand, type ChildDeadline, monotonicMs } from './watchdog-protocol.js';

const POLL_MS = 10;
/** To limit CPU use, the pause after a scan of /proc is this many times as long as the scan. */
const PAUSE_FACTOR = 4;

export interface WatchedEnd {
  readonly code: number | null;
  readonly signal: NodeJS.Signals | null;
  /** Whether the command was stopped because its deadline had passed. */
  readonly overdue: boolean;
}

export interface CommandListener {
  /** Called if the command could not be started. */
  readonly onFailed: (message: string) => void;
  /** Called once for each process group that could not be signalled. */
  readonly onRefused: (processGroup: number) => void;
  /** Called when all of the command's processes have exited. */
  readonly onEnded: (end: WatchedEnd) => void;
}

/** Runs a command in its own Unix session, and stops the whole session by the deadline. */
export class WatchedCommand {
  readonly #child: ChildProcess;
  readonly #listener: CommandListener;
  /** The process groups that have been reported to `onRefused`. */
  readonly #refused = new Set<number>();
  #deadline: ChildDeadline;
  /** Whether SIGTERM or SIGKILL has been sent. */
  #isEnding = false;
  #killAtMs = Number.POSITIVE_INFINITY;
  /** Whether the command is being stopped because its deadline has passed. */
  #overdue = false;
  /** How the command's main process exited, or undefined while it runs. */
  #exit: Omit<WatchedEnd, 'overdue'> | undefined;

  constructor(command: ChildCommand, deadline: ChildDeadline, listener: CommandListener) {
    this.#deadline = deadline;
    this.#listener = listener;
    // Do not use a shell, because shells drop environment variables whose names they cannot parse.
    this.#child = spawn(command.command, command.args, {
      stdio: 'inherit',
      env: { ...process.env, ...command.environment },
      detached: true,
    });
    this.#child.on('error', (error) => {
      if (this.session === undefined) listener.onFailed(error.message);
    });
    this.#child.once('exit', (code, signal) => {
      this.#exit = { code, signal };
      // Kill any processes that the command left behind. If a stop is already in progress, wait for
      // its scheduled SIGKILL instead, because a wrapper shell may exit before its child has
      // finished.
      if (!this.#isEnding) this.end(0);
    });
    if (this.session !== undefined) this.#watch();
  }

  /** The id of the command's Unix session, which equals its process id. */
  get session(): number | undefined {
    return this.#child.pid;
  }

  moveDeadline(deadline: ChildDeadline): void {
    this.#deadline = deadline;
  }

  /**
   * Sends SIGWINCH to all of the command's processes, as a terminal does. Other signals go only to
   * the main process, because they would kill subprocesses that do not handle them.
   */
  forward(signal: NodeJS.Signals): void {
    if (this.session === undefined) return;
    if (signal === 'SIGWINCH') signalSession(this.session, signal);
    else this.#child.kill(signal);
  }

  /**
   * Stops the command now, as it would be stopped at its deadline: SIGTERM, then SIGKILL after
   * `killAfterMs`.
   */
  endEarly(): void {
    this.end(this.#deadline.killAfterMs);
  }

  /**
   * Sends SIGTERM once, and SIGKILL after `graceMs` or at the deadline, whichever comes first. If
   * `graceMs` is 0, sends only SIGKILL.
   */
  end(graceMs: number): void {
    this.#killAtMs = Math.min(this.#killAtMs, monotonicMs() + graceMs);
    const { session } = this;
    if (this.#isEnding || session === undefined) return;
    this.#isEnding = true;
    if (graceMs <= 0) {
      this.#kill(session);
      return;
    }
    this.#reportRefused(signalSession(session, 'SIGTERM'));
    // A suspended process handles SIGTERM only after SIGCONT resumes it.
    signalSession(session, 'SIGCONT');
  }

  /** Polls until the command's session has ended, and then calls `onEnded`. */
  #watch(): void {
    const beganAtMs = monotonicMs();
    if (this.#isOver()) {
      this.#listener.onEnded({ code: null, signal: null, ...this.#exit, overdue: this.#overdue });
      return;
    }
    const nowMs = monotonicMs();
    const pauseMs = Math.max(POLL_MS, PAUSE_FACTOR * (nowMs - beganAtMs));
    const leftMs = this.#killAtMs - nowMs;
    setTimeout(() => this.#watch(), leftMs > 0 ? Math.min(pauseMs, leftMs) : pauseMs);
  }

  /** Enforces the deadline, and returns whether the command and its session have ended. */
  #isOver(): boolean {
    const { session } = this;
    if (session === undefined) return true;
    const late = lateBy(this.#deadline);
    if (late >= 0) {
      this.#overdue ||= !this.#isEnding;
      this.end(this.#deadline.killAfterMs - late);
    }
    if (!this.#isEnding) return false;
    if (monotonicMs() >= this.#killAtMs) this.#kill(session);
    return this.#exit !== undefined && !isSessionAlive(session);
  }

  #kill(session: number): void {
    this.#reportRefused(killSession(session));
  }

  #reportRefused(refused: readonly number[]): void {
    for (const group of refused) {
      if (!this.#refused.has(group)) this.#listener.onRefused(group);
      this.#refused.add(group);
    }
  }
}

/** The time since the deadline on the monotonic clock or the wall clock, whichever is greater. */
export function lateBy(due: ChildDeadline): number {
  return Math.max(monotonicMs() - due.termAtMonotonicMs, Date.now() - due.termAtWallMs);
}
