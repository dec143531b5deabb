import type { ClientPorts, DialOptions, Logger } from '@raftd/client';
import type { ServerToClientFrame } from '@raftd/protocol';
import { VirtualConnection, type Listener } from './client-connection.js';
import { VirtualProcess } from './runtime/process.js';
import type { Network } from './runtime/network.js';
import { clockOf, SILENT } from './ports.js';
import type { AutoClock } from './auto-clock.js';

export interface WorkerDependencies {
  readonly time: AutoClock;
  /** The wall time at virtual time 0. */
  readonly originMs: number;
  readonly network: Network;
  /** Returns the seeded random number generator with this name. */
  readonly random: (name: string) => () => number;
  /** Resolves an address. `listener` is undefined while the node is down. */
  readonly nodeAt: (address: string) => {
    readonly id: string;
    readonly listener: Listener | undefined;
  };
}

/** The process in which one client runs. */
export class WorkerProcess {
  readonly name: string;
  readonly process: VirtualProcess;
  /** How far the client's wall clock has been stepped by `TestCluster.stepClock`. */
  clockOffsetMs = 0;
  readonly #dependencies: WorkerDependencies;
  /** Returns the random number that decides whether a reply is lost. */
  readonly #drawLoss: () => number;
  /** How many of the next replies to drop. */
  #repliesToLose = 0;
  /** The probability of dropping a reply once `#repliesToLose` is 0. */
  #lossShare = 0;
  #repliesLost = 0;

  constructor(name: string, dependencies: WorkerDependencies) {
    this.name = name;
    this.process = new VirtualProcess(dependencies.time);
    this.#dependencies = dependencies;
    this.#drawLoss = dependencies.random(`${name}/losses`);
  }

  get repliesLost(): number {
    return this.#repliesLost;
  }

  loseNextReply(): void {
    this.#repliesToLose += 1;
  }

  loseReplies(share: number): void {
    this.#lossShare = share;
  }

  /** Builds the client's clock, timers, random numbers and dialer, all of them virtual. */
  ports(log: Logger = SILENT): ClientPorts {
    const { process } = this;
    const { time, random, originMs } = this.#dependencies;
    const draw = random(`${this.name}/ids`);
    let ids = 0;
    return {
      clock: clockOf(time, () => originMs + this.clockOffsetMs),
      timers: process,
      random: random(this.name),
      randomId: () => {
        ids += 1;
        return `${this.name}-${ids}-${Math.floor(draw() * 0x1_0000_0000).toString(16)}`;
      },
      dial: (dial) => this.#dial(dial),
      log,
      // The client calls this to exit when its `onStuck: 'exit'` option takes effect.
      endProcess: () => process.kill(),
    };
  }

  #dial(dial: DialOptions): VirtualConnection {
    const { network, nodeAt } = this.#dependencies;
    return new VirtualConnection({
      client: this.name,
      process: this.process,
      node: nodeAt(dial.address).id,
      listener: () => nodeAt(dial.address).listener,
      network,
      dial,
      shouldDrop: (frame) => this.#shouldDrop(frame),
    });
  }

  /**
   * Decides whether to drop a frame of command replies. Replies to lease renewals do not count, so
   * that the fault affects the commands that the test sends.
   */
  #shouldDrop(frame: ServerToClientFrame): boolean {
    if (frame.type !== 'replies') return false;
    const replies = frame.replies.filter(
      ({ body }) => body.type === 'command' && body.result.type !== 'lease-renew',
    );
    if (replies.length === 0) return false;
    const isNext = this.#repliesToLose > 0;
    if (isNext) this.#repliesToLose -= 1;
    const isLost = isNext || (this.#lossShare > 0 && this.#drawLoss() < this.#lossShare);
    if (isLost) this.#repliesLost += replies.length;
    return isLost;
  }
}
