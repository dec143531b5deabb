import type { ClientPorts, DialOptions, Logger } from '@raftd/client';
import type { ServerToClientFrame } from '@raftd/protocol';
import { ClientCable, type Listener } from './client-cable.js';
import { Life } from './life.js';
import type { Network } from './network.js';
import { clockOf, SILENT } from './surroundings.js';
import type { VirtualTime } from './virtual-time.js';

export interface WorkerSurroundings {
  readonly time: VirtualTime;
  readonly network: Network;
  readonly random: (name: string) => () => number;
  /** The node at an address, and who listens there: nobody while it is down. */
  readonly nodeAt: (address: string) => {
    readonly id: string;
    readonly listener: Listener | undefined;
  };
}

/** The process in which one client runs. */
export class WorkerProcess {
  readonly name: string;
  readonly life: Life;
  clockOffsetMs = 0;
  readonly #around: WorkerSurroundings;
  readonly #drawLoss: () => number;
  /** Of so many commands the reply is still to be lost. */
  #repliesToLose = 0;
  /** Of those after them, by chance. */
  #lossShare = 0;
  #repliesLost = 0;

  constructor(name: string, around: WorkerSurroundings) {
    this.name = name;
    this.life = new Life(around.time);
    this.#around = around;
    this.#drawLoss = around.random(`${name}/losses`);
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

  ports(log: Logger = SILENT): ClientPorts {
    const { life } = this;
    const { time, random } = this.#around;
    const draw = random(`${this.name}/ids`);
    const clock = clockOf(time);
    let ids = 0;
    return {
      clock: { ...clock, wallMs: () => clock.wallMs() + this.clockOffsetMs },
      timers: {
        after: (delayMs, callback) => life.after(delayMs, callback),
        defer: (callback) => life.defer(callback),
      },
      random: random(this.name),
      randomId: () => {
        ids += 1;
        return `${this.name}-${ids}-${Math.floor(draw() * 0x1_0000_0000).toString(16)}`;
      },
      dial: (dial) => this.#dial(dial),
      log,
      // What `onStuck: 'exit'` does to the process.
      endProcess: () => life.end(),
    };
  }

  #dial(dial: DialOptions): ClientCable {
    const { network, nodeAt } = this.#around;
    return new ClientCable({
      client: this.name,
      life: this.life,
      node: nodeAt(dial.address).id,
      listener: () => nodeAt(dial.address).listener,
      network,
      dial,
      loses: (frame) => this.#loses(frame),
    });
  }

  /** Renewals are the client's own business: it is the test's commands that count. */
  #loses(frame: ServerToClientFrame): boolean {
    if (frame.type !== 'replies') return false;
    const answers = frame.replies.filter(
      ({ body }) => body.type === 'command' && body.result.type !== 'lease-renew',
    );
    if (answers.length === 0) return false;
    const isNext = this.#repliesToLose > 0;
    if (isNext) this.#repliesToLose -= 1;
    const isLost = isNext || (this.#lossShare > 0 && this.#drawLoss() < this.#lossShare);
    if (isLost) this.#repliesLost += answers.length;
    return isLost;
  }
}
