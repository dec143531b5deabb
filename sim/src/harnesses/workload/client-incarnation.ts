import {
  type Client,
  type ClientPorts,
  type Dial,
  type Leadership,
  RaftdError,
  type Wire,
} from '@raftd/client';
import { connected, coreOf } from '@raftd/client/internal';
import { SILENT, type SimProcess } from '../../kernel/process.js';
import { RandomStream } from '../../kernel/random.js';
import type { StormEvent } from '../storm/events.js';
import {
  type ClientOperation,
  isSubscription,
  type LoadProfile,
  type StormPlan,
  type SubscriptionType,
} from '../storm/plan.js';
import { CallLog, type Holding, type IdGenerator, type Worker } from './worker.js';
import { operate } from './operate.js';
import { FILL_TTL_MS } from './operations/features.js';
import type { Resources } from './resource.js';

/** What a simulated machine provides to a client process that runs on it. */
interface HostServices {
  readonly name: string;
  readonly plan: StormPlan;
  readonly addresses: readonly string[];
  readonly idGenerator: IdGenerator;
  readonly resources: Resources;
  readonly process: SimProcess;
  readonly dial: Dial;
  /** The simulator's global time, which no clock drift affects. */
  readonly trueNowMs: number;
  /** Sets a timer on the client's clock. Returns a function that cancels the timer. */
  after(delayMs: number, callback: () => void): () => void;
  /** Runs `callback` in a later event. */
  defer(callback: () => void): void;
  afterResourceLatency(callback: () => void): void;
  observe(event: StormEvent): void;
  onClientCodeRun(): void;
  /** Fails the run because of an unexpected error. */
  crash(error: unknown): void;
}

/** The most concurrent operations per client. Further ones are skipped. */
export const OPERATIONS_MAX = 12;

/** A storm has one cluster, so its clients need not ask the spare hosts for another. */
const ONE_CLUSTER = { allowsOtherClusters: true };
const RECONNECT_MS: readonly [low: number, high: number] = [50, 500];

/**
 * The call timeouts from which a client picks one. Most clients use the default, and the shorter
 * ones cause unknown outcomes.
 */
const CALL_TIMEOUTS_MS: readonly number[] = [10_000, 10_000, 2_500];

/** An inert connection for a process that was killed. */
const NO_WIRE: Wire = { send: () => undefined, close: () => undefined };

/** An operation in progress, and the true time at which it started. */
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
  /** The client's name and the number of this run of its process, such as `c1.2`. */
  readonly #run: string;
  readonly #ports: ClientPorts;
  /** The number of extra client objects that `connect` has created. */
  #otherClients = 0;
  readonly #running = new Set<Running>();
  /** For each sleep in progress, a function that ends it early. */
  readonly #sleepers = new Set<() => void>();
  readonly #subscriptions: SubscriptionTimer;
  #holdings: GrantHeld[] = [];
  #client: Client | undefined;
  /** Resolves once `#client` has connected. */
  #connected: Promise<void> = Promise.resolve();
  #isOver = false;
  #isWindingDown = false;

  constructor(host: HostServices, number: number) {
    const { name, plan, idGenerator } = host;
    const life = `${name}.${number}`;
    this.name = name;
    this.#run = life;
    this.#host = host;
    this.callLog = new CallLog(name, idGenerator, (event) => {
      if (!this.#isOver) host.observe(event);
    });
    this.rng = new RandomStream(plan.seed, `client/${life}/dice`);
    this.#ports = this.#createPorts(life);
    const isKept = plan.liveness !== undefined;
    this.#subscriptions = new SubscriptionTimer((ms, callback) => this.#after(ms, callback), {
      isKept,
    });
  }

  /** Starts connecting to the cluster, and retries until that succeeds. */
  begin(): void {
    this.#connected = this.#connect();
    this.#connected.catch((error: unknown) => this.#host.crash(error));
  }

  /** Simulates `kill -9`. */
  end(): void {
    this.#isOver = true;
    this.#running.clear();
    this.#sleepers.clear();
    this.#subscriptions.end();
    this.#holdings = [];
  }

  /**
   * Runs an operation once the client has connected. In the fault phase, the operation is skipped
   * if `OPERATIONS_MAX` others are running.
   */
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

  /** Runs work that is not in the plan. */
  attempt(work: (worker: Worker) => Promise<void>): void {
    this.#connected.then(() => work(this)).catch((error: unknown) => this.#host.crash(error));
  }

  /** Ends all sleeps so that operations finish, and keeps subscriptions open until `endWatches`. */
  windDown(): void {
    this.#isWindingDown = true;
    for (const wake of [...this.#sleepers]) wake();
    this.#subscriptions.keepAll();
  }

  endWatches(): void {
    this.#subscriptions.end();
  }

  /** Describes the pending operations. */
  get pending(): readonly string[] {
    const nowMs = this.#host.trueNowMs;
    const pending = [...this.#running].filter(({ operation }) => this.#countsAsPending(operation));
    return pending.map(({ operation, sinceMs }) => {
      const seconds = ((nowMs - sinceMs) / 1_000).toFixed(1);
      return `${this.name}: ${operation.type}, for ${seconds} s`;
    });
  }

  /** Whether no operation is pending. Subscriptions count only after `endWatches`. */
  get isIdle(): boolean {
    for (const { operation } of this.#running) if (this.#countsAsPending(operation)) return false;
    return true;
  }

  /** Whether the process has been killed. */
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

  sleep(ms: number): Promise<void> {
    return new Promise((resolve) => this.afterSleep(ms, resolve));
  }

  afterSleep(ms: number, callback: () => void): () => void {
    const cancel = (): void => {
      cancelTimer();
      this.#sleepers.delete(wake);
    };
    const wake = (): void => {
      cancel();
      callback();
    };
    const cancelTimer = this.#after(this.#isWindingDown ? 1 : ms, wake);
    this.#sleepers.add(wake);
    return cancel;
  }

  onSubscriptionEnd(kind: SubscriptionType, ms: number, callback: () => void): () => void {
    return this.#subscriptions.after(kind, ms, callback);
  }

  hold(leadership: Leadership, permits?: number): Holding {
    const held = new GrantHeld(this.#host, this, leadership, () => {
      this.#holdings = this.#holdings.filter((other) => other !== held);
    });
    this.#holdings.push(held);
    held.recordWin(permits);
    return held;
  }

  connect(): Promise<Client> {
    // The second client gets ids with a name of their own, because the order of writes is
    // guaranteed only within one client object.
    const ports = this.#createPorts(`${this.#run}x${(this.#otherClients += 1)}`);
    return connected(ports, this.#host.addresses, { timeoutMs: 3_000 }, ONE_CLUSTER);
  }

  /**
   * Creates the simulated dependencies of the real client. Their random streams are named after the
   * client and its process.
   */
  #createPorts(life: string): ClientPorts {
    const host = this.#host;
    const jitter = new RandomStream(host.plan.seed, `client/${life}/jitter`);
    const ids = new RandomStream(host.plan.seed, `client/${life}/ids`);
    let count = 0;
    let readings = 0;
    return {
      clock: host.process.clock,
      stopwatch: { monotonicMs: () => (host.plan.profile.load?.stepMs ?? 0) * (readings += 1) },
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
      log: {
        ...SILENT,
        debug: (fields) => {
          if (Reflect.get(fields, 'event') === 'lease_requests_queued')
            this.callLog.protectionUsed('request for a lease waits for an earlier one');
          if (Reflect.get(fields, 'by') !== 'client') return;
          this.callLog.protectionUsed('client delays a new lease', this.#requestedPerSecond());
        },
      },
    };
  }

  async #connect(): Promise<void> {
    const callTimeoutMs = this.rng.pick(CALL_TIMEOUTS_MS);
    const { addresses, plan } = this.#host;
    const limits = { ...clientLimitsUnder(plan.profile.load), ...ONE_CLUSTER };
    for (;;) {
      try {
        this.#client = await connected(this.#ports, addresses, { callTimeoutMs }, limits);
        // A simulated outage is nothing to warn the real process of.
        coreOf(this.#client).outage.warn = () => undefined;
        return;
      } catch (error) {
        if (!(error instanceof RaftdError)) throw error;
      }
      const pauseMs = this.rng.between(...RECONNECT_MS);
      await new Promise<void>((resolve) => this.#after(pauseMs, resolve));
    }
  }

  /**
   * Returns the renewals per second that would be needed if every running operation got the leases
   * that it may have requested.
   */
  #requestedPerSecond(): number {
    let perSecond = 0;
    for (const { operation } of this.#running) {
      const leases = operation.type === 'acquire-all' ? operation.elections.length : 1;
      if ('ttlMs' in operation) perSecond += (leases * 4_000) / operation.ttlMs;
      else if (operation.type === 'fill') perSecond += 4_000 / FILL_TTL_MS;
    }
    return perSecond;
  }

  /**
   * Whether a running operation counts as pending. A watch does so only after it was told to end.
   */
  #countsAsPending(operation: ClientOperation): boolean {
    return this.#subscriptions.isEnded || !isSubscription(operation);
  }

  #after(delayMs: number, callback: () => void): () => void {
    return this.#isOver ? () => undefined : this.#host.after(delayMs, callback);
  }
}

/**
 * The simulated client process that won the leadership. `isOver` is true once it has been killed.
 */
interface Life {
  readonly isOver: boolean;
}

/** Records one leadership and the writes made under it. */
class GrantHeld implements Holding {
  readonly leadership: Leadership;
  readonly #host: HostServices;
  readonly #run: Life;
  readonly #onEnded: () => void;
  #isFenced = false;

  constructor(host: HostServices, life: Life, leadership: Leadership, onEnded: () => void) {
    this.#host = host;
    this.#run = life;
    this.leadership = leadership;
    this.#onEnded = onEnded;
  }

  get isFenced(): boolean {
    return this.#isFenced;
  }

  /** Records the win now, and the loss when the process notices it. */
  recordWin(permits: number | undefined): void {
    const { election, token, holder, lease, ttlMs, signal } = this.leadership;
    const client = this.#host.name;
    this.#host.observe({
      type: 'leadership-won',
      client,
      election,
      token,
      holder,
      lease,
      ttlMs,
      permits,
      isHeld: () => this.#isHeld(),
    });
    const onAbort = (): void => {
      if (this.#run.isOver) return;
      this.#onEnded();
      const reason = this.leadership.loss?.reason ?? 'unknown';
      this.#host.observe({ type: 'leadership-ended', client, election, token, reason });
    };
    if (signal.aborted) onAbort();
    else signal.addEventListener('abort', onAbort, { once: true });
  }

  /** Sends a write, which arrives later even if the process freezes. */
  write(asked: boolean): void {
    const { election, token, holder } = this.leadership;
    const host = this.#host;
    host.afterResourceLatency(() => {
      const accepted = host.resources.write(election, token, holder);
      const client = host.name;
      host.observe({ type: 'resource-write', client, election, token, accepted, asked });
      if (accepted) return;
      host.afterResourceLatency(() => {
        this.#isFenced = true;
      });
    });
  }

  /** Whether `assertHeld()` passes now. False for a killed process. */
  #isHeld(): boolean {
    if (this.#run.isOver) return false;
    // The check itself may end the grant and run client code.
    this.#host.onClientCodeRun();
    try {
      this.leadership.assertHeld();
      return true;
    } catch (error) {
      if (error instanceof RaftdError) return false;
      throw error;
    }
  }
}

/** An open subscription. `callback` ends it. */
interface Watching {
  readonly kind: SubscriptionType;
  readonly callback: () => void;
  /** Undefined if the subscription stays open until the end of the run. */
  cancelTimer: (() => void) | undefined;
}

/** Decides when a client's subscriptions end. */
class SubscriptionTimer {
  readonly #after: (delayMs: number, callback: () => void) => () => void;
  readonly #keepsOneOfEachKind: boolean;
  readonly #open = new Set<Watching>();
  #isKeepingAll = false;
  #isEnded = false;

  /** With `isKept`, one subscription of each kind stays open until the end of the run. */
  constructor(
    after: (delayMs: number, callback: () => void) => () => void,
    { isKept }: { readonly isKept: boolean },
  ) {
    this.#after = after;
    this.#keepsOneOfEachKind = isKept;
  }

  get isEnded(): boolean {
    return this.#isEnded;
  }

  /** Calls back when the subscription should end. Returns a function that cancels this. */
  after(kind: SubscriptionType, ms: number, callback: () => void): () => void {
    const one: Watching = { kind, callback, cancelTimer: undefined };
    if (this.#isEnded || !this.#staysOpen(kind)) {
      one.cancelTimer = this.#after(this.#isEnded ? 1 : ms, () => this.#finish(one));
    }
    this.#open.add(one);
    return () => this.#forget(one);
  }

  /** Keeps all subscriptions open until the end of the run. */
  keepAll(): void {
    this.#isKeepingAll = true;
    for (const one of this.#open) {
      one.cancelTimer?.();
      one.cancelTimer = undefined;
    }
  }

  end(): void {
    this.#isEnded = true;
    for (const one of [...this.#open]) this.#finish(one);
  }

  #staysOpen(kind: SubscriptionType): boolean {
    if (this.#isKeepingAll) return true;
    if (!this.#keepsOneOfEachKind) return false;
    for (const other of this.#open) {
      if (other.kind === kind && other.cancelTimer === undefined) return false;
    }
    return true;
  }

  #finish(one: Watching): void {
    this.#forget(one);
    one.callback();
  }

  #forget(one: Watching): void {
    one.cancelTimer?.();
    this.#open.delete(one);
  }
}

function clientLimitsUnder(load: LoadProfile | undefined): Parameters<typeof connected>[3] {
  // Sending a renewal and handling its reply are one step each.
  const shareMax = load && (2 * load.stepMs * load.clientRenewalsMax) / 1_000;
  if (!shareMax) return {};
  const { requestedLeasesMax: min, ...queues } = load.client;
  const burst = min === undefined ? {} : { requestedLeases: { min, perMsMax: 0 } };
  return { ...queues, ...burst, renewals: { shareMax, renewalsMin: 1 } };
}
