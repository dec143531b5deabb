import { type ChildProcess, fork } from 'node:child_process';
import { accessSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';

import { EXIT } from '../../exit-codes.js';
import { ExitError } from '../exit.js';
import { isSessionAlive, killSession, sessionStartedWith } from './session.js';
import type { ChildCommand, ChildDeadline, FromWatchdog, ToWatchdog } from './watchdog-protocol.js';

export interface ChildEnd {
  readonly code: number | null;
  readonly signal: NodeJS.Signals | null;
  /** The watchdog ended the child because the deadline passed unheard of. */
  readonly overdue: boolean;
}

interface Run {
  readonly environment: Readonly<Record<string, string>>;
  readonly resolve: (end: ChildEnd) => void;
  readonly reject: (error: Error) => void;
  session?: number;
}

/** How often raftctl looks whether what it has killed is gone. */
const POLL_MS = 10;

/** raftctl's end of the watchdog process, which serves one command after the other. */
export class Watchdog {
  #process: ChildProcess | undefined;
  #run: Run | undefined;

  /**
   * Resolves once the process is there; it stays for all that is to come. Started before the wait
   * for a grant, it needs neither Node.js nor this code any more when an upgrade has replaced them.
   */
  async start(): Promise<void> {
    if (this.#process !== undefined) return;
    try {
      await this.#start();
    } catch (error) {
      this.#process = undefined;
      const fact = `cannot start the watchdog of CMD: ${(error as Error).message}`;
      throw new ExitError(EXIT.internal, `${fact}; after an upgrade, restart raftctl`);
    }
  }

  async #start(): Promise<void> {
    const script = fileURLToPath(new URL('./watchdog-main.js', import.meta.url));
    // Node.js itself would print a stack trace.
    accessSync(script);
    // A session of its own: a stop or interrupt typed at the terminal does not reach it.
    const started = fork(script, [], { detached: true, stdio: 'inherit' });
    this.#process = started;
    started.on('message', (message: FromWatchdog) => this.#hear(message));
    await new Promise<void>((resolve, reject) => {
      started.once('message', () => resolve());
      started.on('error', reject);
      // Not `exit`: a command that it was about to start has begun by the time of this one.
      started.once('close', (code, signal) => {
        reject(new Error(`it exited with ${signal ?? code}`));
        if (this.#process === started) void this.#ended();
      });
    });
  }

  /**
   * Resolves when the command and all of its session are gone, also where the watchdog itself was
   * killed (the session is killed then). Rejects when the command cannot be started.
   */
  run(command: ChildCommand, deadline: ChildDeadline): Promise<ChildEnd> {
    return new Promise((resolve, reject) => {
      this.#run = { environment: command.environment, resolve, reject };
      this.#send({ type: 'run', command, deadline });
    });
  }

  moveDeadline(deadline: ChildDeadline): void {
    this.#send({ type: 'deadline', deadline });
  }

  forward(signal: NodeJS.Signals): void {
    this.#send({ type: 'signal', signal });
  }

  /** SIGTERM now, SIGKILL after `graceMs` or at the deadline. */
  end(graceMs: number): void {
    this.#send({ type: 'end', graceMs });
  }

  /** The watchdog itself stands still: ends the session, and it, from here. */
  takeOver(): void {
    if (this.#run?.session !== undefined) killSession(this.#run.session);
    this.#process?.kill('SIGKILL');
  }

  /** Nothing runs any more: there is nothing that it would have to end. */
  [Symbol.dispose](): void {
    this.#process?.kill('SIGKILL');
  }

  #send(message: ToWatchdog): void {
    // A watchdog that is gone is noticed through its end.
    if (this.#process?.connected === true) this.#process.send(message, () => undefined);
  }

  #hear(message: FromWatchdog): void {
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
        sayRefused(message.processGroup);
        break;
    }
  }

  /**
   * Ends what a watchdog that is gone has left. SIGKILL is sent in no time, but on a busy machine a
   * process may take long to die of it: until then the grant is not to pass on.
   */
  async #ended(): Promise<void> {
    this.#process = undefined;
    const run = this.#run;
    this.#run = undefined;
    if (run === undefined) return;
    // Killed by the very first step of its command it could not tell whom it had started.
    const session = run.session ?? sessionStartedWith(run.environment);
    const refused = new Set<number>();
    while (session !== undefined && isSessionAlive(session)) {
      for (const group of killSession(session)) {
        if (!refused.has(group)) sayRefused(group);
        refused.add(group);
      }
      await sleep(POLL_MS);
    }
    run.resolve({ code: null, signal: 'SIGKILL', overdue: false });
  }
}

function sayRefused(processGroup: number): void {
  process.stderr.write(
    `raftctl: not permitted to end process group ${processGroup}: ` +
      'stop it manually, and make it check its token\n',
  );
}
