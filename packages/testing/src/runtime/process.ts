import type { Timers } from '@raftd/protocol';

type ProcessState = 'running' | 'frozen' | 'stopped';

/**
 * A simulated process, from its start until it is killed. All of its callbacks go through this
 * class, which can therefore freeze or kill it.
 */
export class VirtualProcess implements Timers {
  readonly #timers: Timers;
  #state: ProcessState = 'running';
  /** Input and timers that became due while frozen, in order. */
  readonly #queued: (() => void)[] = [];
  readonly #exitListeners: (() => void)[] = [];

  constructor(timers: Timers) {
    this.#timers = timers;
  }

  get state(): ProcessState {
    return this.#state;
  }

  get isStopped(): boolean {
    return this.#state === 'stopped';
  }

  /** Runs the callback now. A frozen process queues it, and a stopped one drops it. */
  run(callback: () => void): void {
    if (this.#state === 'running') callback();
    else if (this.#state === 'frozen') this.#queued.push(callback);
  }

  after(delayMs: number, callback: () => void): () => void {
    let isCancelled = false;
    const fire = (): void => {
      if (!isCancelled) callback();
    };
    const cancel = this.#timers.after(delayMs, () => this.run(fire));
    return () => {
      isCancelled = true;
      cancel();
    };
  }

  defer(callback: () => void): void {
    this.#timers.defer(() => this.run(callback));
  }

  freeze(): void {
    if (this.#state === 'running') this.#state = 'frozen';
  }

  /** Resumes the process. Queued callbacks run after this call returns. */
  thaw(): void {
    if (this.#state !== 'frozen') return;
    this.#state = 'running';
    for (const callback of this.#queued.splice(0)) this.defer(callback);
  }

  kill(): void {
    this.#state = 'stopped';
    this.#queued.length = 0;
    for (const listener of this.#exitListeners.splice(0)) listener();
  }

  /** Calls the listener when this process is killed. */
  onExit(listener: () => void): void {
    this.#exitListeners.push(listener);
  }
}
