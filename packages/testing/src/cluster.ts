import type { TimerOptions } from 'node:timers';
import { type Client, type ConnectOptions, connectWith, type TimeInput } from '@raftd/client';
import { checkArgumentCount, coreOf, onNodeClocksJumped } from '@raftd/client/internal';
import { toTimeMs } from '@raftd/jobs';
import type { MemberAddress } from '@raftd/protocol';
import type { NodeId } from '@raftd/raft';
import type { VirtualProcess } from './runtime/process.js';
import { Network } from './runtime/network.js';
import { randomStream } from './random.js';
import { TestNode } from './test-node.js';
import { AutoClock } from './auto-clock.js';
import { WorkerProcess } from './worker-process.js';

export interface TestClusterOptions {
  /** The number of nodes, from 1 to 9. Default: 3. */
  readonly nodes?: number | undefined;
  /**
   * The random seed. Runs with the same seed have the same order of timers and messages.
   * Default: 1.
   */
  readonly seed?: number | undefined;
  /** The limit on virtual time for the whole test. Default: 2 minutes. */
  readonly limitMs?: number | undefined;
  /**
   * The date and time at which the cluster starts, as a date, milliseconds since 1970 or ISO 8601
   * text with an offset. Default: 1 January 2026, 00:00 UTC.
   */
  readonly startTime?: TimeInput | undefined;
}

/** The target of a fault: a client or a node id. */
export type Party = Client | string;

const TWO_MINUTES_MS = 120_000;
const NODES_MAX = 9;
const PORT = 7400;
const ONE_PARTY = 'the call takes one node or client, and nothing else';
const ROUND_TRIP_MAX_MS = 5;
/** The default start time. Fencing tokens derive from it, so they are the same in every run. */
const START_TIME = Date.UTC(2026, 0, 1);
/**
 * The virtual time that passes before and after a `jump`: enough for a worker to win an election or
 * to record a job's run.
 */
const SETTLE_MS = 250;

/** Runs real servers and clients in this process, with virtual time and a virtual network. */
export class TestCluster {
  /** The node ids: `n1`, `n2` and so on. */
  readonly nodes: readonly string[];
  readonly #time: AutoClock;
  readonly #network: Network;
  readonly #members: readonly MemberAddress[];
  readonly #byId = new Map<string, TestNode>();
  readonly #workers = new Map<Client, WorkerProcess>();
  readonly #random: (name: string) => () => number;
  /** The number of calls of `connect`, which numbers the clients. */
  #connects = 0;
  /** The nodes' wall time at virtual time 0. */
  #originMs: number;

  constructor(options: TestClusterOptions, onFailure: (error: Error) => void) {
    const { nodes = 3, seed = 1, limitMs = TWO_MINUTES_MS, startTime = START_TIME } = options;
    this.#originMs = toTimeMs('startTime', startTime);
    if (!Number.isInteger(nodes) || nodes < 1 || nodes > NODES_MAX) {
      throw new RangeError(`nodes must be an integer from 1 to ${NODES_MAX}, not ${nodes}`);
    }
    this.nodes = Array.from({ length: nodes }, (_, at) => `n${at + 1}`);
    this.#members = this.nodes.map((id) => ({ id: id as NodeId, address: `${id}:${PORT}` }));
    this.advance = this.advance.bind(this);
    this.#random = (name) => randomStream(seed, name);
    this.#time = new AutoClock({
      limitMs,
      limitError: () => new Error(this.#describeLimit(limitMs)),
      onFailure,
    });
    const jitter = this.#random('network');
    this.#network = new Network(this.#time.scheduler, () => 1 + Math.floor(2 * jitter()));
    for (const member of this.#members) {
      const node = new TestNode(member, {
        time: this.#time,
        originMs: () => this.#originMs,
        network: this.#network,
        members: this.#members,
        random: this.#random,
        find: (other) => this.#byId.get(other),
      });
      this.#byId.set(node.id, node);
      node.start();
    }
  }

  /** The date and time on the nodes' clocks, which scheduled jobs follow. */
  get date(): Date {
    return new Date(this.#originMs + this.nowMs);
  }

  /** Virtual time since the cluster started. Time skipped by `jump` or `jumpTo` does not count. */
  get nowMs(): number {
    return this.#time.nowMs;
  }

  /**
   * Lets virtual time pass until there is a Raft leader that can reach a majority, and returns its
   * node id.
   */
  async leader(): Promise<string> {
    let leader: string | undefined;
    await this.#time.until(() => {
      leader = this.#findLeader();
      return leader !== undefined;
    });
    return leader ?? '';
  }

  /** Connects a client in its own virtual process. Closing the client is optional. */
  async connect(options: ConnectOptions = {}): Promise<Client> {
    checkArgumentCount(arguments, 1, 'a test cluster needs no endpoints; pass only the options');
    this.#connects += 1;
    const worker = new WorkerProcess(`client-${this.#connects}`, {
      time: this.#time,
      originMs: this.#originMs,
      network: this.#network,
      random: this.#random,
      nodeAt: (address) => this.#nodeAt(address),
    });
    const addresses = this.#members.map(({ address }) => address);
    // Virtual processes have no worker threads, so leases are always renewed on the main thread.
    const withoutThread: ConnectOptions =
      options.keepAlive === 'worker'
        ? { ...options, keepAlive: 'main', blockedMaxMs: undefined }
        : options;
    const client = await connectWith(worker.ports(options.logger), addresses, withoutThread);
    this.#workers.set(client, worker);
    return client;
  }

  /**
   * Resolves after `ms` of virtual time. The clock advances by itself and this call only waits, so
   * the code under test can also use it to sleep: pass `cluster.advance` in place of `setTimeout`
   * from `node:timers/promises`. Like that function, it resolves with `value`, and rejects with an
   * `AbortError` when `options.signal` aborts. `options.ref` has no effect.
   */
  advance<T = void>(ms = 1, value?: T, options?: TimerOptions): Promise<T> {
    return this.#time.advance(ms, options?.signal).then(() => value as T);
  }

  /**
   * Lets virtual time pass until `condition` returns true. The condition is checked after each
   * timer or message delivery.
   */
  until(condition: () => boolean): Promise<void> {
    checkArgumentCount(arguments, 1, "the cluster's limitMs limits the wait");
    return this.#time.until(condition);
  }

  /**
   * Moves `date` forward by `ms` without simulating the time in between, so that scheduled jobs
   * become due. Timers do not fire earlier, and leases do not expire earlier. A quarter of a second
   * of virtual time passes before and after the jump, so that workers can start and run a short
   * job.
   */
  async jump(ms: number): Promise<void> {
    if (typeof ms !== 'number' || !(ms >= 0) || Number.isNaN(new Date(+this.date + ms).getTime()))
      throw new RangeError(`ms must be a number of at least 0, not ${ms}`);
    await this.#jumpTo(+this.date + Math.ceil(ms));
  }

  /** Like `jump`, but to a date and time. */
  async jumpTo(time: TimeInput): Promise<void> {
    const timeMs = toTimeMs('time', time);
    if (timeMs < +this.date) throw new RangeError(`time must not be before ${this.date.toJSON()}`);
    await this.#jumpTo(timeMs);
  }

  async #jumpTo(timeMs: number): Promise<void> {
    await this.advance(SETTLE_MS);
    this.#originMs = Math.max(this.#originMs, timeMs - this.nowMs);
    for (const [client, { process }] of this.#workers)
      process.run(() => onNodeClocksJumped(coreOf(client).ports.clock));
    await this.advance(SETTLE_MS);
  }

  /** Steps a client's wall clock forward, or back if `ms` is negative. */
  stepClock(client: Client, ms: number): void {
    this.#workerOf(client).clockOffsetMs += ms;
  }

  /**
   * Simulates SIGSTOP: until `thaw`, the node or client sends nothing, and its timers and incoming
   * messages are queued.
   */
  freeze(party: Party): void {
    checkArgumentCount(arguments, 1, ONE_PARTY);
    this.#processOf(party)?.freeze();
  }

  /**
   * Simulates SIGCONT: resumes a frozen node or client, which then handles its queued timers and
   * messages.
   */
  thaw(party: Party): void {
    checkArgumentCount(arguments, 1, ONE_PARTY);
    this.#processOf(party)?.thaw();
  }

  /** Simulates SIGKILL. A node keeps its disk. A client's pending calls never settle. */
  stop(party: Party): void {
    checkArgumentCount(arguments, 1, ONE_PARTY);
    if (typeof party === 'string') this.#nodeOf(party).stop();
    else this.#workerOf(party).process.kill();
  }

  /** Restarts a stopped node with its existing data. */
  start(node: string): void {
    checkArgumentCount(arguments, 1, ONE_PARTY);
    this.#nodeOf(node).start();
  }

  /**
   * Splits the network, replacing any earlier partition. Only parties on the same side can
   * communicate. Unlisted parties form one more side.
   */
  partition(...sides: readonly (readonly Party[])[]): void {
    this.#network.partition(sides.map((side) => side.map((party) => this.#nameOf(party))));
  }

  /** Ends the partition, so that all nodes and clients can communicate again. */
  heal(): void {
    checkArgumentCount(arguments, 0, 'heal() ends the whole partition');
    this.#network.heal();
  }

  /**
   * Lets the client's next command be applied, but breaks the connection before the reply arrives.
   */
  loseNextReply(client: Client): void {
    checkArgumentCount(arguments, 1, ONE_PARTY);
    this.#workerOf(client).loseNextReply();
  }

  /**
   * From now on, drops each reply to the client's commands with probability `share` (0 to 1), as
   * `loseNextReply` does. This includes replies to retries. The seed determines which are dropped.
   */
  loseReplies(client: Client, share: number): void {
    if (!(share >= 0 && share <= 1))
      throw new RangeError(`share must be from 0 to 1, not ${share}`);
    this.#workerOf(client).loseReplies(share);
  }

  /** The number of replies dropped so far. Use it to assert that the fault occurred. */
  get repliesLost(): number {
    return [...this.#workers.values()].reduce((sum, worker) => sum + worker.repliesLost, 0);
  }

  /**
   * Stops all nodes and the clock. Clients see their connections close, and their pending calls
   * never settle. A client can be closed before or after the cluster.
   */
  async close(): Promise<void> {
    this.heal();
    for (const node of this.#byId.values()) node.stop();
    // Wait until the clients see their connections close. Ignore the rejection that `advance` gives
    // if the clock has already stopped.
    await this.advance(ROUND_TRIP_MAX_MS).catch(() => undefined);
    this.#time.end(new Error('the test cluster is closed'));
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  #findLeader(): string | undefined {
    const running = [...this.#byId.values()].filter(({ process }) => process?.state === 'running');
    const leader = running
      .flatMap(({ server }) => server?.status() ?? [])
      .filter(({ role }) => role === 'leader')
      .toSorted((one, other) => other.term - one.term)[0];
    if (leader === undefined) return undefined;
    const reachable = running.filter(({ id }) => this.#network.reaches(leader.id, id));
    return 2 * reachable.length > leader.members.length ? leader.id : undefined;
  }

  #nodeAt(address: string): TestNode {
    return this.#nodeOf(address.replace(/:\d+$/, ''));
  }

  #nodeOf(id: string): TestNode {
    const node = this.#byId.get(id);
    if (node === undefined)
      throw new TypeError(`unknown node ${id}; the nodes are ${this.nodes.join(', ')}`);
    return node;
  }

  #workerOf(client: Client): WorkerProcess {
    if (client instanceof Promise)
      throw new TypeError('expected a client, not a promise: await cluster.connect()');
    const worker = this.#workers.get(client);
    if (worker === undefined) throw new TypeError('this client belongs to another cluster');
    return worker;
  }

  #processOf(party: Party): VirtualProcess | undefined {
    return typeof party === 'string' ? this.#nodeOf(party).process : this.#workerOf(party).process;
  }

  #nameOf(party: Party): string {
    return typeof party === 'string' ? this.#nodeOf(party).id : this.#workerOf(party).name;
  }

  #describeLimit(limitMs: number): string {
    const parties = [
      ...[...this.#byId.values()].map(
        ({ id, process }) => [id, process?.state ?? 'stopped'] as const,
      ),
      ...[...this.#workers.values()].map(({ name, process }) => [name, process.state] as const),
    ];
    const states = parties.map(([name, state]) => `${name} ${state}`).join(', ');
    const network = this.#network.isPartitioned ? 'partitioned' : 'connected';
    return (
      `${limitMs} ms of virtual time have passed and the test has not finished: it is stuck ` +
      `or needs a higher limitMs (${states}; the network is ${network}). Virtual time does ` +
      'not wait for real timers, files or sockets: to sleep, use cluster.advance()'
    );
  }
}
