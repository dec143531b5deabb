import type { Dial, Wire } from '@raftd/client';
import { type ClientRequest, errorBody, type ErrorBody, ERRORS, type Reply } from '@raftd/protocol';
import { ProcessClock } from '../../kernel/clock.js';
import type { EventQueue } from '../../kernel/event-queue.js';
import { SimProcess } from '../../kernel/process.js';
import { RandomStream } from '../../kernel/random.js';
import { ADMINISTRATOR } from '../workload/names.js';
import type { StormEvent } from './events.js';
import type { Listeners } from './net/connection-ends.js';
import { ClientLink } from './net/client-link.js';
import type { StormPlan } from './plan.js';

type Unnumbered<Request> = Request extends { readonly requestId: number }
  ? Omit<Request, 'requestId'>
  : never;

/** A request that an operator or a joining node sends to the leader. */
export type AdminRequest = Unnumbered<
  Extract<ClientRequest, { readonly type: 'member-change' | 'transfer' | 'state-check' }>
>;

/** The reply to an admin request. After a TIMEOUT error, the outcome is unknown. */
type AdminAnswer = Reply['body'];

/** A host that sends admin requests. It may lose connections or crash. */
interface AdminHost {
  readonly id: string;
  readonly process: SimProcess;
}

interface AdminDependencies extends Listeners {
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
interface HostLinks {
  readonly links: ReadonlyMap<string, ClientLink>;
  /** The host's random stream, for timeouts, resets and the choice of node. */
  readonly draws: RandomStream;
}

/** Sends operators' requests and nodes' join requests. */
export class Administrators {
  readonly #dependencies: AdminDependencies;
  readonly #process: SimProcess;
  readonly #linksByHost = new Map<string, HostLinks>();
  /** The operator requests that have no answer yet. */
  readonly #open = new Set<AdminCall>();
  /** The time after which no request that was in flight at the last reset can arrive. */
  #quietFromMs = 0;
  #isClosed = false;
  #faultsStopped = false;

  constructor(dependencies: AdminDependencies) {
    this.#dependencies = dependencies;
    const clock = new ProcessClock(dependencies.eventQueue.clock, {
      rate: 1,
      bootOffsetMs: 0,
      wallOffsetMs: 0,
    });
    this.#process = new SimProcess('operators', dependencies.eventQueue, clock);
    this.#process.start(() => undefined);
  }

  /** Whether no pending operator request can still change the membership. */
  get isQuiet(): boolean {
    return this.#open.size === 0 && this.#dependencies.eventQueue.nowMs >= this.#quietFromMs;
  }

  /** Sends an operator's request. Only one of each kind may be pending. */
  send(request: AdminRequest, onAnswer: (answer: AdminAnswer) => void): void {
    if (this.#isClosed) return;
    const process = this.#process;
    const hostLinks = this.#linksOf(process.name);
    const call = new AdminCall({
      ...this.#callOptionsOf({ id: process.name, process }, hostLinks),
      request,
      timeoutMs: hostLinks.draws.between(...PATIENCE_MS),
      onAnswer: (answer) => {
        this.#open.delete(call);
        if (answer.type === 'error') this.#resetLinks(hostLinks);
        onAnswer(answer);
      },
    });
    this.#open.add(call);
    this.#maybeScheduleReset(hostLinks);
  }

  /** Sends a request from a node's process, and retries until it succeeds. */
  sendFrom(
    machine: AdminHost,
    request: AdminRequest,
    onAnswer: (answer: AdminAnswer) => void,
  ): { kill(): void } {
    const hostLinks = this.#linksOf(machine.id);
    const callOptions = this.#callOptionsOf(machine, hostLinks);
    const call = new AdminCall({ ...callOptions, request, timeoutMs: undefined, onAnswer });
    return {
      kill: () => {
        call.abandon();
        for (const link of hostLinks.links.values()) link.onClientKilled();
      },
    };
  }

  /** Cancels pending operator requests and accepts no more. */
  close(): void {
    this.#isClosed = true;
    for (const call of this.#open) call.abandon();
    if (this.#open.size > 0) this.#resetLinks(this.#linksOf(this.#process.name));
    this.#open.clear();
  }

  /** Stops random connection faults, for the liveness phase. */
  stopFaults(): void {
    this.#faultsStopped = true;
    for (const { links } of this.#linksByHost.values()) {
      for (const link of links.values()) link.stopFaults();
    }
  }

  #resetLinks({ links }: HostLinks): void {
    for (const link of links.values()) link.reset();
    this.#quietFromMs = this.#dependencies.eventQueue.nowMs + LINGERING_MS;
  }

  #maybeScheduleReset({ links, draws }: HostLinks): void {
    const { eventQueue, plan, observe } = this.#dependencies;
    const isReset = draws.percent(RESET_PERCENT);
    const afterMs = draws.between(0, RESET_AFTER_MS);
    if (!isReset || !plan.profile.faults.includes('client-cut')) return;
    eventQueue.at(eventQueue.nowMs + afterMs, () => {
      const broken = [...links.values()].filter((link) => link.reset());
      if (broken.length > 0) observe({ type: 'fault-injected', kind: 'client-cut' });
    });
  }

  #callOptionsOf(
    { process }: AdminHost,
    { links, draws }: HostLinks,
  ): Pick<ConstructorParameters<typeof AdminCall>[0], 'process' | 'addresses' | 'dial' | 'draws'> {
    return {
      process,
      addresses: this.#dependencies.addresses,
      draws,
      dial: (options) => {
        const link = links.get(options.address);
        if (link === undefined) throw new Error(`${options.address} is not a node address`);
        return link.dial(options, process);
      },
    };
  }

  #linksOf(client: string): HostLinks {
    const known = this.#linksByHost.get(client);
    if (known !== undefined) return known;
    const { plan, eventQueue, addresses } = this.#dependencies;
    // Operators authenticate as the administrator. A node that asks to join uses its own
    // certificate.
    const certificate = client === this.#process.name ? { user: ADMINISTRATOR } : { node: client };
    const linkTo = (address: string): ClientLink =>
      new ClientLink({
        client,
        certificate,
        address,
        plan,
        eventQueue,
        listeners: this.#dependencies,
      });
    const links = new Map(addresses.map((address) => [address, linkTo(address)]));
    const hostLinks: HostLinks = { links, draws: new RandomStream(plan.seed, `desk/${client}`) };
    this.#linksByHost.set(client, hostLinks);
    if (this.#faultsStopped) for (const link of links.values()) link.stopFaults();
    return hostLinks;
  }
}

interface AdminCallOptions {
  readonly process: SimProcess;
  readonly addresses: readonly string[];
  readonly dial: Dial;
  readonly draws: RandomStream;
  readonly request: AdminRequest;
  /** If undefined, the call retries forever, even after a refusal. */
  readonly timeoutMs: number | undefined;
  /** Called once. After a timeout, the outcome is unknown. */
  readonly onAnswer: (answer: AdminAnswer) => void;
}

/** The range of the random delay before a retry. */
const PAUSE_MS: readonly [low: number, high: number] = [50, 500];
/** A request is sent again if it has no reply after this long. */
const SILENT_MS = 3_000;
const REQUEST_ID = 1;

/** One admin request to the leader, retried when a connection closes. */
class AdminCall {
  readonly #options: AdminCallOptions;
  /** Selects the node to try, as an index into `addresses` modulo their number. */
  #position: number;
  #wire: Wire | undefined;
  /** Numbers the connections, so that events from earlier ones are ignored. */
  #attempt = 0;
  #isOver = false;

  /** Runs inside the process that sends the request. */
  constructor(options: AdminCallOptions) {
    this.#options = options;
    const { process, addresses, draws, timeoutMs } = options;
    this.#position = Math.floor(draws.next() * addresses.length);
    if (timeoutMs !== undefined) {
      process.after(timeoutMs, () => {
        this.#finish({ type: 'error', error: errorBody('TIMEOUT', 'the request timed out') });
      });
    }
    this.#send(undefined);
  }

  /** Stops retrying and closes the connection, without calling `onAnswer`. */
  abandon(): void {
    this.#isOver = true;
    this.#wire?.close();
  }

  #send(hinted: string | undefined): void {
    if (this.#isOver) return;
    this.#attempt += 1;
    const attempt = this.#attempt;
    const isCurrent = (): boolean => !this.#isOver && this.#attempt === attempt;
    const { process, request, dial } = this.#options;
    const wire = dial({
      address: hinted ?? this.#next(),
      hello: { type: 'client-hello', clusterId: undefined },
      handlers: {
        onWelcome: () => {
          wire.send([{ ...request, requestId: REQUEST_ID }]);
        },
        onReplies: ([reply]) => {
          if (reply !== undefined && isCurrent()) this.#onReply(reply);
        },
        onEvents: () => undefined,
        onWatchEnded: () => undefined,
        onClose: () => {
          if (isCurrent()) this.#retryLater();
        },
      },
    });
    this.#wire = wire;
    // Retry if no reply arrives. That is safe for a slow membership change, because the retry waits
    // for the same change.
    process.after(SILENT_MS, () => {
      if (isCurrent()) this.#retryLater();
    });
  }

  #onReply({ body }: Reply): void {
    if (body.type !== 'error') return this.#finish(body);
    const { code, details } = body.error;
    const { address } = details;
    if (code === 'NOT_LEADER' && typeof address === 'string') this.#sendTo(address);
    else if (this.#isRetryable(body.error)) this.#retryLater();
    else this.#finish(body);
  }

  #isRetryable({ code }: ErrorBody): boolean {
    if (code === 'NOT_LEADER' || code === 'UNAVAILABLE' || code === 'OUTCOME_UNKNOWN') return true;
    return this.#options.timeoutMs === undefined && ERRORS[code].class !== 'invalid';
  }

  #sendTo(address: string): void {
    this.#wire?.close();
    this.#send(address);
  }

  #retryLater(): void {
    this.#attempt += 1;
    this.#wire?.close();
    const { process, draws } = this.#options;
    process.after(draws.between(...PAUSE_MS), () => {
      this.#send(undefined);
    });
  }

  #next(): string {
    const { addresses } = this.#options;
    this.#position += 1;
    return addresses[this.#position % addresses.length] ?? '';
  }

  #finish(answer: AdminAnswer): void {
    if (this.#isOver) return;
    this.abandon();
    this.#options.onAnswer(answer);
  }
}
