import { type ChildProcess, fork, type StdioOptions } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';

/** One JSON line that a worker or the ledger prints to report its progress. */
export interface BillingEvent {
  readonly type: string;
  readonly worker?: string;
  readonly token?: string;
  readonly customer?: string;
  readonly reason?: string;
  readonly url?: string;
}

type Program = 'worker' | 'ledger';

const PROGRAMS: Readonly<Record<Program, URL>> = {
  worker: new URL('./worker.js', import.meta.url),
  ledger: new URL('./ledger.js', import.meta.url),
};

const stdio: StdioOptions = ['ignore', 'pipe', 'inherit', 'ipc'];

/** A child process that reports its progress as JSON lines. */
export class DemoProcess {
  readonly name: string;
  readonly #child: ChildProcess;
  readonly #exited: Promise<unknown>;

  constructor(name: string, program: Program, args: readonly string[]) {
    this.name = name;
    this.#child = fork(fileURLToPath(PROGRAMS[program]), args, { stdio });
    this.#exited = once(this.#child, 'exit');
  }

  onProgress(listener: (progress: BillingEvent) => void): void {
    const { stdout } = this.#child;
    if (stdout === null) throw new Error(`${this.name}: stdout is not piped`);
    createInterface({ input: stdout }).on('line', (line) =>
      listener(JSON.parse(line) as BillingEvent),
    );
  }

  signal(signal: NodeJS.Signals): void {
    this.#child.kill(signal);
  }

  /** Kills the process, even if it is frozen. */
  async stop(): Promise<void> {
    this.signal('SIGCONT');
    this.signal('SIGKILL');
    await this.#exited;
  }
}
