import type { Dial, DialHandlers } from '@raftd/client';
import type { ErrorBody, Reply } from '@raftd/protocol';
import { CLOCK_RATE_BOUND, ProcessClock } from '../../kernel/clock.js';
import type { EventQueue } from '../../kernel/event-queue.js';
import { SimProcess } from '../../kernel/process.js';
import { RandomStream } from '../../kernel/random.js';
import type { StormEvent } from '../storm/events.js';
import type { Listeners } from '../storm/net/connection-ends.js';
import { ClientLink, PINGS_MISSED_MS } from '../storm/net/client-link.js';
import { Latency, type Reader } from '../storm/net/stream.js';
import type { ClientOperation, NodeTarget, StormCommand, StormPlan } from '../storm/plan.js';
import type { IdGenerator, Worker } from './worker.js';
import { ClientIncarnation } from './client-incarnation.js';
import type { Resources } from './resource.js';

type ClientCommandType =
  | 'operate'
  | 'cut-client'
  | 'mend-client'
  | 'reset-client'
  | 'freeze-client'
  | 'thaw-client'
  | 'kill-client'
  | 'start-client'
  | 'jump-client-clock';

/** The simulation commands that act on clients. All other commands act on the simulated cluster. */
export type ClientCommand = Extract<StormCommand, { readonly type: ClientCommandType }>;

/** What the simulated clients need from the storm that runs them. */
export interface PoolDependencies extends Listeners {
  /**
   * The storm's plan. Its `seed` determines the clients' random choices, and its `profile` their
   * number and network.
   */
  readonly plan: StormPlan;
  readonly eventQueue: EventQueue;
  /** The node addresses, by position. */
  readonly addresses: readonly string[];
  /** The address of a command's current target, if there is one. */
  addressOf(target: NodeTarget): string | undefined;
  /** Passes an event to the counters, the checkers and the trace. Never throws. */
  observe(event: StormEvent): void;
  /** Call this after client code has run, so that its promises settle before the next event. */
  onClientCodeRun(): void;
}

/** The largest random offsets of a client's monotonic clock and of its wall clock. */
const BOOT_OFFSET_MAX_MS = 1_000_000;
const WALL_OFFSET_MAX_MS = 5_000;

interface ClientHostOptions {
  /** The zero-based position. Client 0 is named c1. */
  readonly position: number;
  readonly dependencies: PoolDependencies;
  readonly idGenerator: IdGenerator;
  readonly resources: Resources;
}

/** The host of one client: a clock, links to every node, and one process at a time. */
export class ClientHost {
  readonly name: string;
  readonly plan: StormPlan;
  /** The addresses that the client is given: those of all nodes, or only the load balancer's. */
  readonly addresses: readonly string[];
  readonly idGenerator: IdGenerator;
  /** The external resources that all clients write to with their fencing tokens. */
  readonly resources: Resources;
  readonly process: SimProcess;
  /** Opens a simulated connection, through `balancer` if there is one. */
  readonly dial: Dial;
  /** The load balancer in front of the nodes, or undefined if this client dials them directly. */
  readonly balancer: Balancer | undefined;
  readonly #eventQueue: EventQueue;
  readonly #dependencies: PoolDependencies;
  readonly #links: ReadonlyMap<string, ClientLink>;
  readonly #deferRandom: RandomStream;
  readonly #resourceLatency: Latency;
  readonly #hostRandom: RandomStream;
  #running: ClientIncarnation | undefined;
  #isThawing = false;
  /** The number of freezes so far, so that the timer of an earlier freeze can be ignored. */
  #freezes = 0;

  constructor(options: ClientHostOptions) {
    const { dependencies, position } = options;
    const { plan, eventQueue, addresses } = dependencies;
    const { profile, seed } = plan;
    const name = `c${position + 1}`;
    this.name = name;
    this.plan = plan;
    if (position < (profile.balancedCount ?? 0)) {
      this.balancer = new Balancer(addresses, new RandomStream(seed, `client/${name}/balancer`));
    }
    this.addresses = this.balancer === undefined ? addresses : [BALANCER_ADDRESS];
    this.idGenerator = options.idGenerator;
    this.resources = options.resources;
    this.#eventQueue = eventQueue;
    this.#dependencies = dependencies;
    this.#deferRandom = new RandomStream(seed, `client/${name}/turns`);
    this.#resourceLatency = new Latency(profile, new RandomStream(seed, `client/${name}/resource`));
    this.#hostRandom = new RandomStream(seed, `client/${name}/fate`);
    const skew = profile.clientSkews[position] ?? 0;
    const clock = new ProcessClock(eventQueue.clock, {
      rate: 1 + skew * CLOCK_RATE_BOUND,
      bootOffsetMs: this.#hostRandom.between(0, BOOT_OFFSET_MAX_MS),
      wallOffsetMs: this.#hostRandom.between(-WALL_OFFSET_MAX_MS, WALL_OFFSET_MAX_MS),
    });
    this.process = new SimProcess(name, eventQueue, clock, () => dependencies.onClientCodeRun());
    const cableTo = (address: string): ClientLink =>
      new ClientLink({
        client: name,
        certificate: { user: name },
        address,
        plan,
        eventQueue,
        listeners: dependencies,
      });
    this.#links = new Map(addresses.map((address) => [address, cableTo(address)]));
    const reader = this.#reader();
    const onCompacted = (): void => {
      this.observe({ type: 'watch-compacted', client: name });
    };
    this.dial = (dial) => {
      const handlers = withCompactionNotice(dial.handlers, onCompacted);
      const address = this.balancer ? this.balancer.route(dial.address) : dial.address;
      if (address === undefined) return { send: () => undefined, close: () => undefined };
      return this.link(address).dial({ ...dial, address, handlers }, reader);
    };
  }

  get trueNowMs(): number {
    return this.#eventQueue.nowMs;
  }

  /** The current run of the client process, or undefined while the process is down. */
  get running(): ClientIncarnation | undefined {
    return this.#running;
  }

  /** Returns the network link from this client to the node at `address`. */
  link(address: string): ClientLink {
    const link = this.#links.get(address);
    if (link === undefined) throw new Error(`assertion failed: ${address} is not a node address`);
    return link;
  }

  get links(): Iterable<ClientLink> {
    return this.#links.values();
  }

  start(): void {
    this.observe({ type: 'client-started', client: this.name });
    const life = new ClientIncarnation(this, this.process.runNumber + 1);
    this.#running = life;
    this.process.start(() => life.begin());
  }

  kill(): void {
    this.observe({ type: 'client-killed', client: this.name });
    this.#running?.end();
    this.#running = undefined;
    this.process.kill();
    for (const link of this.links) link.onClientKilled();
  }

  /** Freezes the process. Nodes close its connections after missed pings. */
  freeze(): void {
    this.observe({ type: 'client-frozen', client: this.name });
    this.process.freeze();
    this.#freezes += 1;
    const freezes = this.#freezes;
    const missedMs = this.#hostRandom.between(...PINGS_MISSED_MS);
    this.#eventQueue.at(this.#eventQueue.nowMs + missedMs, () => {
      if (!this.process.isFrozen || this.#freezes !== freezes) return;
      for (const link of this.links) link.timeOut();
    });
  }

  thaw(order: { readonly timersFirst: boolean }): void {
    this.observe({ type: 'client-thawed', client: this.name });
    this.#isThawing = true;
    this.process.thaw(order);
    this.#isThawing = false;
  }

  /** Passes an operation of the plan to the client process. Does nothing if the process is down. */
  operate(operation: ClientOperation): void {
    const life = this.#running;
    if (life !== undefined) this.#deliver(() => life.perform(operation));
  }

  /** Runs work that is not in the plan. Starts the process first if it is down. */
  attempt(work: (worker: Worker) => Promise<void>): void {
    if (!this.process.isUp) this.start();
    this.#deliver(() => this.#running?.attempt(work));
  }

  /** Tells the process that the fault phase is over, so that its operations finish. */
  windDown(): void {
    const life = this.#running;
    if (life !== undefined) this.#deliver(() => life.windDown());
  }

  endWatches(): void {
    const life = this.#running;
    if (life !== undefined) this.#deliver(() => life.endWatches());
  }

  /** Stops the random network faults on the links to the nodes and to the external resources. */
  stopFaults(): void {
    this.#resourceLatency.stopFaults();
    for (const link of this.links) link.stopFaults();
  }

  /** Sets a timer on the client's clock. Returns a function that cancels the timer. */
  after(delayMs: number, callback: () => void): () => void {
    let isCancelled = false;
    const run = (): void => {
      if (!isCancelled) callback();
    };
    const cancel = this.process.after(delayMs, () => this.#turn(run));
    return () => {
      isCancelled = true;
      cancel();
    };
  }

  /** Runs `callback` in a later event, after a random delay within the profile's `turnMs`. */
  defer(callback: () => void): void {
    const [low, high] = this.plan.profile.turnMs;
    const laterMs = high > 0 ? this.#deferRandom.between(low, high) : 0;
    this.process.defer(() => this.#turn(callback), laterMs);
  }

  /** Calls back after the network delay to or from an external resource. */
  afterResourceLatency(callback: () => void): void {
    this.#eventQueue.at(this.#eventQueue.nowMs + this.#resourceLatency.nextMs(), callback);
  }

  observe(event: StormEvent): void {
    this.#dependencies.observe(event);
  }

  onClientCodeRun(): void {
    this.#dependencies.onClientCodeRun();
  }

  /** Fails the run because of an unexpected error. */
  crash(error: unknown): void {
    this.#eventQueue.at(this.#eventQueue.nowMs, () => {
      throw error;
    });
  }

  #reader(): Reader {
    const { process } = this;
    return {
      get isFrozen(): boolean {
        return process.isFrozen;
      },
      deliver: (input) => this.#deliver(input),
    };
  }

  #deliver(input: () => void): void {
    this.process.deliver(this.process.isFrozen ? () => this.#turn(input) : input);
  }

  /**
   * Runs `act` now, or as a separate event while the process is thawing. The promises of each
   * queued input then settle before the next input runs, as they do in Node.js.
   */
  #turn(act: () => void): void {
    if (this.#isThawing) this.process.defer(act);
    else act();
  }
}

const BALANCER_ADDRESS = 'balancer:80';

/**
 * A simulated TCP load balancer. Until `keep` is called, it picks among all nodes, including those
 * that are down or unreachable.
 */
class Balancer {
  #backends: readonly string[];
  readonly #random: RandomStream;

  constructor(backends: readonly string[], random: RandomStream) {
    this.#backends = backends;
    this.#random = random;
  }

  /** Restricts routing to these nodes, as if all others failed their health checks. */
  keep(healthy: readonly string[]): void {
    this.#backends = healthy;
  }

  /** Picks a node. Returns undefined for any other address, as if a firewall dropped the dial. */
  route(address: string): string | undefined {
    if (address !== BALANCER_ADDRESS) return undefined;
    return this.#backends[this.#random.whole(0, this.#backends.length - 1)];
  }
}

/**
 * Wraps `handlers` to call `onCompacted` for each COMPACTED error. The checkers need to know of
 * these errors, because a client that observes an election may skip changes only after it has
 * received one.
 */
function withCompactionNotice(handlers: DialHandlers, onCompacted: () => void): DialHandlers {
  const look = ({ code }: ErrorBody): void => {
    if (code === 'COMPACTED') onCompacted();
  };
  const lookAt = ({ body }: Reply): void => {
    if (body.type === 'error') look(body.error);
  };
  return {
    onWelcome: (welcome) => {
      handlers.onWelcome(welcome);
    },
    onReplies: (replies) => {
      replies.forEach(lookAt);
      handlers.onReplies(replies);
    },
    onEvents: (frame) => {
      handlers.onEvents(frame);
    },
    onWatchEnded: (frame) => {
      look(frame.error);
      handlers.onWatchEnded(frame);
    },
    onClose: (error) => {
      handlers.onClose(error);
    },
  };
}
