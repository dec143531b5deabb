import type { EventQueue } from '../../../kernel/event-queue.js';
import { ProcessClock } from '../../../kernel/process-clock.js';
import { SimProcess } from '../../../kernel/process.js';
import { RandomStream } from '../../../kernel/random.js';
import type { AdminAnswer, AdminHost, AdminRequest } from '../../storm/administration.js';
import type { StormEvent } from '../../storm/events.js';
import type { Listeners } from '../../storm/listeners.js';
import type { StormPlan } from '../../storm/plan.js';
import { Duplex } from '../duplex.js';
import { AdminCall } from './admin-call.js';

export interface AdminDependencies extends Listeners {
  readonly plan: StormPlan;
  readonly eventQueue: EventQueue;
  /** The addresses of all hosts, including spare ones. */
  readonly addresses: readonly string[];
  observe(event: StormEvent): void;
}

/** The timeout of an operator's request. */
const PATIENCE_MS: readonly [low: number, high: number] = [2_000, 10_000];

/** The chance of a reset during a request, if resets are enabled. */
const RESET_PERCENT = 30;
const RESET_AFTER_MS = 300;

/** After a reset, no request that was in flight can arrive later than this. */
const LINGERING_MS = 3_000;

/** The links from one host to all nodes. */
interface Desk {
  readonly cables: ReadonlyMap<string, Duplex>;
  readonly draws: RandomStream;
}

/** Sends operators' requests and nodes' join requests. */
export class Administrators {
  readonly #around: AdminDependencies;
  readonly #process: SimProcess;
  readonly #desks = new Map<string, Desk>();
  readonly #open = new Set<AdminCall>();
  #quietFromMs = 0;
  #isClosed = false;
  #isCalm = false;

  constructor(around: AdminDependencies) {
    this.#around = around;
    const clock = new ProcessClock(around.eventQueue.clock, {
      rate: 1,
      bootOffsetMs: 0,
      wallOffsetMs: 0,
    });
    this.#process = new SimProcess('operators', around.eventQueue, clock);
    this.#process.start(() => undefined);
  }

  /** Whether no pending operator request can still change the membership. */
  get isQuiet(): boolean {
    return this.#open.size === 0 && this.#around.eventQueue.nowMs >= this.#quietFromMs;
  }

  /** Sends an operator's request. Only one of each kind may be pending. */
  ask(request: AdminRequest, onAnswer: (answer: AdminAnswer) => void): void {
    if (this.#isClosed) return;
    const process = this.#process;
    const desk = this.#deskOf(process.name);
    const question = new AdminCall({
      ...this.#waysOf({ id: process.name, process }, desk),
      request,
      timeoutMs: desk.draws.between(...PATIENCE_MS),
      onAnswer: (answer) => {
        this.#open.delete(question);
        if (answer.type === 'error') this.#letNothingLinger(desk);
        onAnswer(answer);
      },
    });
    this.#open.add(question);
    this.#disturb(desk);
  }

  /** Sends a request from a node's process, and retries until it succeeds. */
  askFrom(
    machine: AdminHost,
    request: AdminRequest,
    onAnswer: (answer: AdminAnswer) => void,
  ): { vanish(): void } {
    const desk = this.#deskOf(machine.id);
    const ways = this.#waysOf(machine, desk);
    const question = new AdminCall({ ...ways, request, timeoutMs: undefined, onAnswer });
    return {
      vanish: () => {
        question.abandon();
        for (const cable of desk.cables.values()) cable.clientVanished();
      },
    };
  }

  /** Cancels pending operator requests and accepts no more. */
  close(): void {
    this.#isClosed = true;
    for (const question of this.#open) question.abandon();
    if (this.#open.size > 0) this.#letNothingLinger(this.#deskOf(this.#process.name));
    this.#open.clear();
  }

  /** Stops random connection faults, for the liveness phase. */
  becomeCalm(): void {
    this.#isCalm = true;
    for (const { cables } of this.#desks.values()) {
      for (const cable of cables.values()) cable.becomeCalm();
    }
  }

  #letNothingLinger({ cables }: Desk): void {
    for (const cable of cables.values()) cable.reset();
    this.#quietFromMs = this.#around.eventQueue.nowMs + LINGERING_MS;
  }

  #disturb({ cables, draws }: Desk): void {
    const { eventQueue, plan, observe } = this.#around;
    const isReset = draws.percent(RESET_PERCENT);
    const afterMs = draws.between(0, RESET_AFTER_MS);
    if (!isReset || !plan.profile.faults.includes('client-cut')) return;
    eventQueue.at(eventQueue.nowMs + afterMs, () => {
      const broken = [...cables.values()].filter((cable) => cable.reset());
      if (broken.length > 0) observe({ type: 'fault-injected', kind: 'client-cut' });
    });
  }

  #waysOf(
    { process }: AdminHost,
    { cables, draws }: Desk,
  ): Pick<ConstructorParameters<typeof AdminCall>[0], 'process' | 'addresses' | 'dial' | 'draws'> {
    return {
      process,
      addresses: this.#around.addresses,
      draws,
      dial: (options) => {
        const cable = cables.get(options.address);
        if (cable === undefined) throw new Error(`${options.address} is not a node address`);
        return cable.dial(options, process);
      },
    };
  }

  #deskOf(client: string): Desk {
    const known = this.#desks.get(client);
    if (known !== undefined) return known;
    const { plan, eventQueue, addresses } = this.#around;
    const cableTo = (address: string): Duplex =>
      new Duplex({ client, address, plan, eventQueue, listeners: this.#around });
    const cables = new Map(addresses.map((address) => [address, cableTo(address)]));
    const desk: Desk = { cables, draws: new RandomStream(plan.seed, `desk/${client}`) };
    this.#desks.set(client, desk);
    if (this.#isCalm) for (const cable of cables.values()) cable.becomeCalm();
    return desk;
  }
}
