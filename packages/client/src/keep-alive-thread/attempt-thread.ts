import type { KeeperThread, StartKeeper } from '../base/ports.js';
import { timeoutOfAnswer } from '../calls/deadline-sweep.js';
import type { CorePorts } from '../time/timekeeper.js';
import { whenAborted } from '../time/waiting.js';
import { Heartbeat } from './heartbeat.js';
import type { WorkerCommand, WorkerTask } from './messages.js';

/** How long attempts wait for a thread that does not connect. It can still help them later. */
const START_WAIT_MS = 5_000;

/** One start of the keep-alive thread for the attempts of jobs. */
export class AttemptThread {
  /** Aborts when the attempts need no longer wait for the thread. */
  readonly #waited = new AbortController();
  #running: { readonly handle: KeeperThread; readonly heartbeat: Heartbeat } | undefined;

  /** `onDeath` is called if the thread ends by itself after it has connected. */
  constructor(
    ports: CorePorts,
    start: StartKeeper,
    task: Omit<WorkerTask, 'pulse'>,
    onDeath: (error: unknown) => void,
  ) {
    const endWait = (): void => this.#waited.abort();
    const report = (level: 'info' | 'warn', why: string, err?: unknown): void => {
      const message = `${why}, so a job that blocks for long loses its lease`;
      ports.log[level]({ event: 'keep_alive_unavailable', err }, message);
    };
    const cancel = timeoutOfAnswer(ports, START_WAIT_MS, () => {
      report('warn', 'the keep-alive thread has not connected yet');
      endWait();
    });
    whenAborted(this.#waited.signal, cancel);
    let hasConnected = false;
    const onReport = (): void => {
      hasConnected = true;
      endWait();
    };
    const onEnd = (err: unknown): void => {
      this.stop();
      if (hasConnected) return onDeath(err);
      report('info', 'no keep-alive thread', err);
    };
    try {
      const heartbeat = new Heartbeat();
      const handle = start({ ...task, pulse: heartbeat.buffer }, { onReport, onEnd });
      this.#running = { handle, heartbeat };
    } catch (error) {
      // The runtime has no shared memory.
      onEnd(error);
    }
  }

  get isRunning(): boolean {
    return this.#running !== undefined;
  }

  /** Resolves when the thread has connected or failed, it takes too long, or `signal` aborts. */
  started(signal: AbortSignal): Promise<void> {
    const signals = [this.#waited.signal, signal];
    return new Promise((resolve) => {
      if (signals.some(({ aborted }) => aborted)) return resolve();
      const finish = (): void => {
        for (const unlisten of listening) unlisten();
        resolve();
      };
      const listening = signals.map((one) => whenAborted(one, finish));
    });
  }

  beat(time: CorePorts['time']): void {
    this.#running?.heartbeat.beat(time.now());
  }

  post(command: WorkerCommand): void {
    this.#running?.handle.post(command);
  }

  stop(): void {
    this.#running?.handle.stop();
    this.#running = undefined;
    this.#waited.abort();
  }
}
