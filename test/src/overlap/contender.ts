import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';

import type { Answer, Order } from './orders.js';

const MAIN: string = fileURLToPath(
  new URL('../../dist/overlap/contender-main.js', import.meta.url),
);
const MACHINE: string = new URL('../../dist/overlap/machine.js', import.meta.url).href;

export interface ContenderOptions {
  readonly name: string;
  readonly endpoints: string;
  /** Maps a node's HOST:PORT to the loopback port to dial instead. */
  readonly routes?: Readonly<Record<string, number>>;
  /** Planted bug: the worker never notices that it lost leadership. */
  readonly isBlind?: boolean;
}

type AnswerOf<T extends Answer['type']> = Extract<Answer, { readonly type: T }>;

/** A worker process that campaigns in elections and records when it holds them. */
export class Contender {
  readonly #process: ChildProcess;
  #lastReport: AnswerOf<'report'> | undefined;

  private constructor({ name, endpoints, routes = {}, isBlind = false }: ContenderOptions) {
    this.#process = fork(MAIN, [endpoints, name, isBlind ? 'blind' : 'sound'], {
      execArgv: ['--import', MACHINE],
      env: { ...process.env, RAFTD_TEST_ROUTES: JSON.stringify(routes) },
      serialization: 'advanced',
    });
  }

  static async start(options: ContenderOptions): Promise<Contender> {
    const contender = new Contender(options);
    await contender.#next('ready');
    return contender;
  }

  stand(election: string, ttlMs: number, graceMs?: number, hasBody = false): void {
    this.#tell({ type: 'stand', election, ttlMs, graceMs, hasBody });
  }

  signal(signal: NodeJS.Signals): void {
    this.#process.kill(signal);
  }

  /** Blocks the worker's event loop. Resolves with the time at which it resumed. */
  async block(ms: number): Promise<bigint> {
    this.#tell({ type: 'block', ms });
    return (await this.#next('unblocked')).atNs;
  }

  /** Ends the worker with an uncaught error. Its `exit` listener works for `ms`. */
  async crash(ms: number): Promise<void> {
    this.#tell({ type: 'crash', ms });
    this.#lastReport = await this.#next('report');
  }

  /** Resolves once the clock step is scheduled. It happens even if the process is frozen. */
  async stepClock(atNs: bigint, byMs: number): Promise<void> {
    this.#tell({ type: 'step-clock', atNs, byMs });
    await this.#next('clock-set');
  }

  /** Reports once all the worker's writes are refused, or after `patienceMs`. */
  async report(patienceMs: number): Promise<AnswerOf<'report'>> {
    if (this.#lastReport !== undefined) return this.#lastReport;
    this.#tell({ type: 'report', patienceMs });
    return this.#next('report');
  }

  async [Symbol.asyncDispose](): Promise<void> {
    const exited = once(this.#process, 'exit');
    if (this.#process.exitCode === null && this.#process.kill('SIGKILL')) await exited;
  }

  #tell(order: Order): void {
    this.#process.send(order);
  }

  #next<T extends Answer['type']>(type: T): Promise<AnswerOf<T>> {
    return new Promise((resolve, reject) => {
      const onExit = (code: number | null): void =>
        reject(new Error(`the worker exited with ${code}`));
      const onMessage = (answer: Answer): void => {
        if (answer.type !== type) return;
        this.#process.off('message', onMessage).off('close', onExit);
        resolve(answer as AnswerOf<T>);
      };
      this.#process.on('message', onMessage).on('close', onExit);
    });
  }
}
