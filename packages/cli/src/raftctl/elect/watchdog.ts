import { type ChildProcess, fork } from 'node:child_process';
import { accessSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { loaderFlags } from '@raftd/node/internal/values';

import { EXIT } from '../../exit-codes.js';
import { ExitError } from '../exit.js';
import { print } from './error-output.js';
import { isSessionAlive, killSession, sessionStartedWith } from './session.js';
import type { ChildCommand, ChildDeadline, FromWatchdog, ToWatchdog } from './watchdog-protocol.js';

export interface ChildEnd {
  readonly code: number | null;
  readonly signal: NodeJS.Signals | null;
  /** True if the watchdog stopped the child because the deadline passed. */
  readonly overdue: boolean;
}

interface Run {
  readonly environment: Readonly<Record<string, string>>;
  readonly resolve: (end: ChildEnd) => void;
  readonly reject: (error: Error) => void;
  /** The id of the command's Unix session, once the watchdog has reported it. */
  session?: number;
}

/** How often to check whether killed processes have exited. */
const POLL_MS = 10;

/**
 * Controls the watchdog: a separate process that runs one command at a time and stops it at a
 * deadline, even if raftctl freezes or dies.
 */
export class Watchdog {
  #process: ChildProcess | undefined;
  /** The call of `run` whose command has not ended yet. */
  #run: Run | undefined;
  /** The stderr of the watchdog process: a file descriptor, or that of this process. */
  readonly #stderr: number | 'inherit';

  /** `stderr` is the descriptor that commands get as their stderr. */
  constructor(stderr: number | 'inherit' = 'inherit') {
    this.#stderr = stderr;
  }

  /**
   * Starts the watchdog, the process that supervises the user's command, if it is not running. Call
   * this before waiting for the leadership or lock, because an upgrade during the wait could
   * replace the Node.js or raftctl files that the watchdog needs to start.
   */
  async start(): Promise<void> {
    if (this.#process !== undefined) return;
    try {
      await this.#start();
    } catch (error) {
      this.#process = undefined;
      const fact = `cannot start the command's supervisor process: ${(error as Error).message}`;
      throw new ExitError(EXIT.internal, `${fact}; an upgrade can cause this: run raftctl again`);
    }
  }

  async #start(): Promise<void> {
    const script = fileURLToPath(new URL('../watchdog.cjs', import.meta.url));
    // Check that the script exists, because the child process would otherwise print a stack trace.
    accessSync(script);
    // `detached` starts a new Unix session, so that Ctrl-C and Ctrl-Z do not reach the watchdog.
    const started = fork(script, [], {
      detached: true,
      // The preloads in NODE_OPTIONS are meant for the command, which gets the variable in `run`.
      env: { ...process.env, NODE_OPTIONS: undefined },
      execArgv: [...loaderFlags(script)],
      stdio: ['inherit', 'inherit', this.#stderr, 'ipc'],
    });
    this.#process = started;
    started.on('message', (message: FromWatchdog) => this.#onMessage(message));
    await new Promise<void>((resolve, reject) => {
      started.once('message', () => resolve());
      started.on('error', reject);
      // Use `close`, not `exit`, because the watchdog may die while it spawns a command. In that
      // case, `close` is emitted only after the command has started, which lets `#ended` find and
      // kill it.
      started.once('close', (code, signal) => {
        reject(new Error(`it exited with ${signal ? `signal ${signal}` : `code ${code}`}`));
        if (this.#process === started) void this.#ended();
      });
    });
  }

  /** Resolves when all of the command's processes have exited. Rejects if it cannot be started. */
  run(command: ChildCommand, deadline: ChildDeadline): Promise<ChildEnd> {
    return new Promise((resolve, reject) => {
      this.#run = { environment: command.environment, resolve, reject };
      const { NODE_OPTIONS } = process.env;
      const environment = { ...(NODE_OPTIONS && { NODE_OPTIONS }), ...command.environment };
      this.#send({ type: 'run', command: { ...command, environment }, deadline });
    });
  }

  /** Replaces the deadline at which the watchdog stops the running command. */
  moveDeadline(deadline: ChildDeadline): void {
    this.#send({ type: 'deadline', deadline });
  }

  /** Asks the watchdog to pass the signal on to the command. */
  forward(signal: NodeJS.Signals): void {
    this.#send({ type: 'signal', signal });
  }

  /**
   * Sends the command SIGTERM now and SIGKILL after `graceMs`. SIGKILL is sent earlier if the
   * deadline for stopping the command (`ChildDeadline`) comes first.
   */
  end(graceMs: number): void {
    this.#send({ type: 'end', graceMs });
  }

  /**
   * Kills the command's processes and the watchdog process. Call it if the watchdog has failed to
   * stop the command in time.
   */
  takeOver(): void {
    if (this.#run?.session !== undefined) killSession(this.#run.session);
    this.#process?.kill('SIGKILL');
  }

  /** Kills the watchdog process. Call this only when no command is running. */
  [Symbol.dispose](): void {
    this.#process?.kill('SIGKILL');
  }

  #send(message: ToWatchdog): void {
    // Ignore send errors; the `close` handler deals with a dead watchdog.
    if (this.#process?.connected === true) this.#process.send(message, () => undefined);
  }

  #onMessage(message: FromWatchdog): void {
    const run = this.#run;
    switch (message.type) {
      case 'ready':
        break;
      case 'started':
        if (run !== undefined) run.session = message.session;
        break;
      case 'ended':
        this.#run = undefined;
        run?.resolve(message);
        break;
      case 'failed':
        this.#run = undefined;
        run?.reject(new Error(message.message));
        break;
      case 'refused':
        reportDenied(message.processGroup);
        break;
    }
  }

  /**
   * Called when the watchdog process, which supervises the user's command, has died. Kills the
   * command's processes and waits for them to exit.
   */
  async #ended(): Promise<void> {
    this.#process = undefined;
    const run = this.#run;
    this.#run = undefined;
    if (run === undefined) return;
    // The watchdog may have died before it reported the command's Unix session id.
    const session = run.session ?? (await sessionStartedWith(run.environment));
    const refused = new Set<number>();
    while (session !== undefined && isSessionAlive(session)) {
      for (const group of killSession(session)) {
        if (!refused.has(group)) reportDenied(group);
        refused.add(group);
      }
      await sleep(POLL_MS);
    }
    run.resolve({ code: null, signal: 'SIGKILL', overdue: false });
  }
}

function reportDenied(processGroup: number): void {
  print(
    `not permitted to end process group ${processGroup}: ` +
      'stop it manually; until then, only fencing token checks can block its writes',
  );
}
