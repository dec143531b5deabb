import {
  type Client,
  type ClientPorts,
  connectWith,
  type Leadership,
  RaftdError,
  type Wire,
} from '@raftd/client';
import { RandomStream } from '../../kernel/random.js';
import { SILENT } from '../storm/node/silent-log.js';
import { CallLog } from './call-log.js';
import { GrantHeld } from './grant-held.js';
import type { HostServices } from './host-services.js';
import { operate } from './operate.js';
import { type ClientOperation, isSubscription, type SubscriptionType } from './operation.js';
import { WatchingTime } from './watching-time.js';
import type { Holding, Worker } from './worker.js';

/** Concurrent operations per client. Further ones are skipped. */
export const OPERATIONS_MAX = 12;

const RECONNECT_MS: readonly [low: number, high: number] = [50, 500];

/** Most clients use the default. Shorter timeouts cause unknown outcomes. */
const CALL_TIMEOUTS_MS: readonly number[] = [10_000, 10_000, 2_500];

/** An inert connection for a process that was killed. */
const NO_WIRE: Wire = { send: () => undefined, close: () => undefined };

interface Running {
  readonly operation: ClientOperation;
  readonly sinceMs: number;
}

/**
 * One run of a client process with the real library. After it is killed, its remaining callbacks
 * cannot reach the clock, network or history.
 */
export class ClientIncarnation implements Worker {
  readonly name: string;
  readonly callLog: CallLog;
  readonly rng: RandomStream;
  revisionSeen = 0;
  readonly #host: HostServices;
  readonly #ports: ClientPorts;
  readonly #running = new Set<Running>();
  readonly #resting = new Set<() => void>();
  readonly #watching: WatchingTime;
  #holdings: GrantHeld[] = [];
  #client: Client | undefined;
  #connected: Promise<void> = Promise.resolve();
  #isOver = false;
  #isWindingDown = false;

  constructor(host: HostServices, number: number) {
    const { name, plan, numbering } = host;
    const life = `${name}.${number}`;
    this.name = name;
    this.#host = host;
    this.callLog = new CallLog(name, numbering, (event) => {
      if (!this.#isOver) host.observe(event);
    });
    this.rng = new RandomStream(plan.seed, `client/${life}/dice`);
    this.#ports = this.#createPorts(life);
    const isKept = plan.liveness !== undefined;
    this.#watching = new WatchingTime((ms, callback) => this.#after(ms, callback), { isKept });
  }

  begin(): void {
    this.#connected = this.#connect();
    this.#connected.catch((error: unknown) => this.#host.crash(error));
  }

  /** Simulates `kill -9`. */
  end(): void {
    this.#isOver = true;
    this.#running.clear();
    this.#resting.clear();
    this.#watching.end();
    this.#holdings = [];
  }

  perform(operation: ClientOperation): void {
    if (this.#running.size >= OPERATIONS_MAX && !this.#isWindingDown) return;
    const running = { operation, sinceMs: this.#host.trueNowMs };
    this.#running.add(running);
    this.#connected
      .then(() => operate(this, operation))
      .then(
        () => this.#running.delete(running),
        (error: unknown) => this.#host.crash(error),
      );
  }

  windDown(): void {
    this.#isWindingDown = true;
    for (const wake of [...this.#resting]) wake();
    this.#watching.keepAll();
  }

  endWatches(): void {
    this.#watching.end();
  }

  /** Describes the pending operations. */
  get pending(): readonly string[] {
    const nowMs = this.#host.trueNowMs;
    const pending = [...this.#running].filter(({ operation }) => this.#isWaitedFor(operation));
    return pending.map(({ operation, sinceMs }) => {
      const seconds = ((nowMs - sinceMs) / 1_000).toFixed(1);
      return `${this.name}: ${operation.type}, for ${seconds} s`;
    });
  }

  get isIdle(): boolean {
    for (const { operation } of this.#running) if (this.#isWaitedFor(operation)) return false;
    return true;
  }

  get isOver(): boolean {
    return this.#isOver;
  }

  get isWindingDown(): boolean {
    return this.#isWindingDown;
  }

  get client(): Client {
    if (this.#client === undefined) throw new Error('assertion failed: not connected yet');
    return this.#client;
  }

  get holdings(): readonly Holding[] {
    return this.#holdings;
  }

  nowMs(): number {
    return this.#host.process.clock.monotonicMs();
  }

  rest(ms: number): Promise<void> {
    return new Promise((resolve) => this.afterRest(ms, resolve));
  }

  afterRest(ms: number, callback: () => void): () => void {
    const cancel = (): void => {
      cancelTimer();
      this.#resting.delete(wake);
    };
    const wake = (): void => {
      cancel();
      callback();
    };
    const cancelTimer = this.#after(this.#isWindingDown ? 1 : ms, wake);
    this.#resting.add(wake);
    return cancel;
  }

  afterWatching(kind: SubscriptionType, ms: number, callback: () => void): () => void {
    return this.#watching.after(kind, ms, callback);
  }

  hold(leadership: Leadership, permits?: number): Holding {
    const held = new GrantHeld(this.#host, this, leadership, () => {
      this.#holdings = this.#holdings.filter((other) => other !== held);
    });
    this.#holdings.push(held);
    held.tell(permits);
    return held;
  }

  connect(): Promise<Client> {
    return connectWith(this.#ports, this.#host.addresses, { timeoutMs: 3_000 });
  }

  /** The simulated dependencies of the real client, keyed by client and incarnation. */
  #createPorts(life: string): ClientPorts {
    const host = this.#host;
    const jitter = new RandomStream(host.plan.seed, `client/${life}/jitter`);
    const ids = new RandomStream(host.plan.seed, `client/${life}/ids`);
    let count = 0;
    return {
      clock: host.process.clock,
      timers: {
        after: (delayMs, callback) => this.#after(delayMs, callback),
        defer: (callback) => {
          if (!this.#isOver) host.defer(callback);
        },
      },
      random: () => jitter.next(),
      // Ids are unordered like real ones, but always unique, and include the client's name.
      randomId: () => {
        count += 1;
        return `${ids.whole(0, 0xffff_ffff).toString(16).padStart(8, '0')}-${life}-${count}`;
      },
      dial: (dial) => (this.#isOver ? NO_WIRE : host.dial(dial)),
      log: SILENT,
    };
  }

  async #connect(): Promise<void> {
    const callTimeoutMs = this.rng.pick(CALL_TIMEOUTS_MS);
    for (;;) {
      try {
        this.#client = await connectWith(this.#ports, this.#host.addresses, { callTimeoutMs });
        return;
      } catch (error) {
        if (!(error instanceof RaftdError)) throw error;
      }
      const pauseMs = this.rng.between(...RECONNECT_MS);
      await new Promise<void>((resolve) => this.#after(pauseMs, resolve));
    }
  }

  /** Watches count as pending only after they were told to end. */
  #isWaitedFor(operation: ClientOperation): boolean {
    return this.#watching.isEnded || !isSubscription(operation);
  }

  #after(delayMs: number, callback: () => void): () => void {
    return this.#isOver ? () => undefined : this.#host.after(delayMs, callback);
  }
}
