import { type ChildProcess, spawn } from 'node:child_process';

import { isSessionAlive, killSession, signalSession } from './session.js';
import { type ChildCommand, type ChildDeadline, monotonicMs } from './watchdog-protocol.js';

/** How often it is looked at. */
const POLL_MS = 10;
/** After a look at all processes of a busy host, so many times what that took: it may be long. */
const REST = 4;

export interface WatchedEnd {
  readonly code: number | null;
  readonly signal: NodeJS.Signals | null;
  readonly overdue: boolean;
}

export interface CommandListener {
  /** It could not be started: there is no session. */
  readonly onFailed: (message: string) => void;
  readonly onRefused: (processGroup: number) => void;
  /** All of its session is gone. */
  readonly onEnded: (end: WatchedEnd) => void;
}

/** A command in a session of its own, which is ended as a whole, at the deadline at the latest. */
export class WatchedCommand {
  readonly #child: ChildProcess;
  readonly #listener: CommandListener;
  readonly #refused = new Set<number>();
  #deadline: ChildDeadline;
  /** It was told to end, or killed. */
  #isEnding = false;
  #killAtMs = Number.POSITIVE_INFINITY;
  #overdue = false;
  #exit: Omit<WatchedEnd, 'overdue'> | undefined;

  constructor(command: ChildCommand, deadline: ChildDeadline, listener: CommandListener) {
    this.#deadline = deadline;
    this.#listener = listener;
    // No shell between: one drops the variables whose names it could not set itself.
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
      // What it left behind must not work on without the grant either. Where all were told to end,
      // each has the time that was given: a shell dies at once, and its child finishes its work.
      if (!this.#isEnding) this.end(0);
    });
    if (this.session !== undefined) this.#watch();
  }

  /** Undefined where it could not be started. */
  get session(): number | undefined {
    return this.#child.pid;
  }

  moveDeadline(deadline: ChildDeadline): void {
    this.#deadline = deadline;
  }

  /** SIGWINCH goes to every process, as from a terminal. Other signals would kill subprocesses. */
  forward(signal: NodeJS.Signals): void {
    if (this.session === undefined) return;
    if (signal === 'SIGWINCH') signalSession(this.session, signal);
    else this.#child.kill(signal);
  }

  /** As when the deadline passes, but from now on. */
  endEarly(): void {
    this.end(this.#deadline.killAfterMs);
  }

  /**
   * SIGKILL after the grace, and never later than the deadline allows. SIGTERM comes before it,
   * once; without a grace there is none: whatever the command does on it, nobody waits for that.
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
    this.#note(signalSession(session, 'SIGTERM'));
    // What is stopped cannot hear SIGTERM.
    signalSession(session, 'SIGCONT');
  }

  #watch(): void {
    const beganAtMs = monotonicMs();
    if (this.#isOver()) {
      this.#listener.onEnded({ code: null, signal: null, ...this.#exit, overdue: this.#overdue });
      return;
    }
    const nowMs = monotonicMs();
    const pauseMs = Math.max(POLL_MS, REST * (nowMs - beganAtMs));
    const leftMs = this.#killAtMs - nowMs;
    setTimeout(() => this.#watch(), leftMs > 0 ? Math.min(pauseMs, leftMs) : pauseMs);
  }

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
    this.#note(killSession(session));
  }

  #note(refused: readonly number[]): void {
    for (const group of refused) {
      if (!this.#refused.has(group)) this.#listener.onRefused(group);
      this.#refused.add(group);
    }
  }
}

/** How long the deadline has passed, by the clock that is further. */
export function lateBy(due: ChildDeadline): number {
  return Math.max(monotonicMs() - due.termAtMonotonicMs, Date.now() - due.termAtWallMs);
}
