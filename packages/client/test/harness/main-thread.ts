import { VirtualProcess } from '@raftd/testing/internal';
import type { Client } from '../../src/api/client.js';
import { type ConnectOptions, connectWith } from '../../src/api/connect-with.js';
import { KeepAliveWorker } from '../../src/keep-alive-thread/worker.js';
import type { ClientPorts, DialHandlers, StartKeeper } from '../../src/base/ports.js';
import type { FakeCluster } from './cluster.js';

/** A main thread that can stall while the keep-alive worker keeps running. */
export class MainThread {
  readonly #cluster: FakeCluster;
  readonly #process: VirtualProcess;
  /** Simulates a crash of the keep-alive worker. */
  crashKeeper: (() => void) | undefined;
  canKill = true;
  threadStart: 'works' | 'fails' | 'hangs' = 'works';
  readonly threads = { started: 0, running: 0 };
  readonly killedAtMs: number[] = [];

  constructor(cluster: FakeCluster) {
    this.#cluster = cluster;
    this.#process = new VirtualProcess(cluster.world.scheduler);
  }

  async connect(options: ConnectOptions = {}): Promise<Client> {
    const { address } = this.#cluster.node(1);
    const connecting = connectWith(this.#ports(), address, { keepAlive: 'worker', ...options });
    connecting.catch(() => undefined);
    await this.#cluster.world.advance(20);
    return connecting;
  }

  /** Queues timers, socket input and worker reports until `resume()`. */
  stall(): void {
    this.#process.freeze();
  }

  resume(): void {
    this.#process.thaw();
  }

  #ports(): ClientPorts {
    const { world } = this.#cluster;
    const ports = world.ports((options) => {
      return this.#cluster.dial({ ...options, handlers: this.#onMainThread(options.handlers) });
    });
    return {
      ...ports,
      timers: {
        after: (delayMs, callback, options) =>
          ports.timers.after(delayMs, () => this.#process.run(callback), options),
        defer: (callback) => ports.timers.defer(() => this.#process.run(callback)),
      },
      startKeeper: this.#startKeeper,
    };
  }

  #onMainThread(handlers: DialHandlers): DialHandlers {
    return {
      onWelcome: (welcome) => this.#process.run(() => handlers.onWelcome(welcome)),
      onReplies: (replies) => this.#process.run(() => handlers.onReplies(replies)),
      onEvents: (frame) => this.#process.run(() => handlers.onEvents(frame)),
      onWatchEnded: (frame) => this.#process.run(() => handlers.onWatchEnded(frame)),
      onClose: (error) => this.#process.run(() => handlers.onClose(error)),
    };
  }

  /**
   * Starts the keep-alive worker in this thread. As between real threads, messages arrive
   * asynchronously, and those from the worker are cloned.
   */
  readonly #startKeeper: StartKeeper = (task, { onReport, onEnd }) => {
    const { world } = this.#cluster;
    this.threads.started += 1;
    if (this.threadStart === 'fails') world.scheduler.defer(() => onEnd(new Error('no threads')));
    if (this.threadStart !== 'works') return { post: () => undefined, stop: () => undefined };
    this.threads.running += 1;
    let running = true;
    const later = (work: () => void): void => world.scheduler.defer(() => running && work());
    const keeper = new KeepAliveWorker(
      {
        ...world.ports((options) => this.#cluster.dial(options)),
        report: (report) => {
          const copy = structuredClone(report);
          later(() => this.#process.run(() => onReport(copy)));
        },
        killProcess: this.canKill ? () => this.killedAtMs.push(world.nowMs) : undefined,
      },
      task,
    );
    this.crashKeeper = () => {
      running = false;
      this.#process.run(() => onEnd(new Error('out of memory')));
    };
    return {
      post: (order) => later(() => keeper.onCommand(order)),
      stop: () => {
        this.threads.running -= 1;
        running = false;
      },
    };
  };
}
