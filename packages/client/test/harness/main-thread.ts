import type { Client } from '../../src/client.js';
import { type ConnectOptions, connectWith } from '../../src/connect.js';
import { KeepAliveWorker } from '../../src/keep-alive-thread/worker.js';
import type { ClientPorts, DialHandlers, StartKeeper } from '../../src/ports.js';
import type { FakeCluster } from './cluster.js';

/** A main thread that can stand still while the keeper beside it, and the clocks, go on. */
export class MainThread {
  readonly #cluster: FakeCluster;
  #waiting: (() => void)[] = [];
  #still = false;
  /** Ends the keeper, as a crash of its thread does. */
  crashKeeper: (() => void) | undefined;
  canKill = true;
  readonly killedAtMs: number[] = [];

  constructor(cluster: FakeCluster) {
    this.#cluster = cluster;
  }

  async connect(options: ConnectOptions = {}): Promise<Client> {
    const { address } = this.#cluster.node(1);
    const connecting = connectWith(this.#ports(), address, { keepAlive: 'worker', ...options });
    connecting.catch(() => undefined);
    await this.#cluster.world.advance(20);
    return connecting;
  }

  /** Timers, sockets and the keeper's reports wait, until `goOn()`. */
  standStill(): void {
    this.#still = true;
  }

  goOn(): void {
    this.#still = false;
    const waiting = this.#waiting;
    this.#waiting = [];
    for (const callback of waiting) callback();
  }

  #enter(callback: () => void): void {
    if (this.#still) this.#waiting.push(callback);
    else callback();
  }

  #ports(): ClientPorts {
    const { world } = this.#cluster;
    const ports = world.ports((options) => {
      return this.#cluster.dial({ ...options, handlers: this.#entered(options.handlers) });
    });
    return {
      ...ports,
      timers: {
        after: (delayMs, callback, options) =>
          ports.timers.after(delayMs, () => this.#enter(callback), options),
        defer: (callback) => ports.timers.defer(() => this.#enter(callback)),
      },
      startKeeper: this.#startKeeper,
    };
  }

  #entered(handlers: DialHandlers): DialHandlers {
    return {
      onWelcome: (welcome) => this.#enter(() => handlers.onWelcome(welcome)),
      onReplies: (replies) => this.#enter(() => handlers.onReplies(replies)),
      onEvents: (frame) => this.#enter(() => handlers.onEvents(frame)),
      onWatchEnded: (frame) => this.#enter(() => handlers.onWatchEnded(frame)),
      onClose: (error) => this.#enter(() => handlers.onClose(error)),
    };
  }

  /** As between two threads: everything said is copied, and heard in a later turn. */
  readonly #startKeeper: StartKeeper = (task, { onReport, onEnd }) => {
    const { world } = this.#cluster;
    let running = true;
    const later = (work: () => void): void => world.defer(() => running && work());
    const keeper = new KeepAliveWorker(
      {
        ...world.ports((options) => this.#cluster.dial(options)),
        report: (report) => {
          const copy = structuredClone(report);
          later(() => this.#enter(() => onReport(copy)));
        },
        killProcess: this.canKill ? () => this.killedAtMs.push(world.nowMs) : undefined,
      },
      task,
    );
    this.crashKeeper = () => {
      running = false;
      this.#enter(() => onEnd(new Error('out of memory')));
    };
    return {
      post: (order) => later(() => keeper.onOrder(order)),
      stop: () => {
        running = false;
      },
    };
  };
}
