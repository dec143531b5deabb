import { type Client, type ConnectOptions, connectWith } from '@raftd/client';
import type { MemberAddress } from '@raftd/protocol';
import type { NodeId } from '@raftd/raft';
import type { Life } from './life.js';
import { Network } from './network.js';
import { randomStream } from './random.js';
import { TestNode } from './test-node.js';
import { VirtualTime } from './virtual-time.js';
import { WorkerProcess } from './worker-process.js';

export interface TestClusterOptions {
  /** 1 to 9; default 3. */
  readonly nodes?: number | undefined;
  /** Same seed, same order of events. Default 1. */
  readonly seed?: number | undefined;
  /** Virtual time that the whole test may take, ms; default 2 minutes. */
  readonly limitMs?: number | undefined;
}

/** Who a fault is done to: a client, or a node by its name. */
export type Party = Client | string;

const TWO_MINUTES_MS = 120_000;
const NODES_MAX = 9;
const PORT = 7400;
/** There and back, at the slowest. */
const GOODBYE_MS = 5;

/** Nodes and clients as they ship, in this process, on a clock and a network of their own. */
export class TestCluster {
  /** `n1`, `n2`, … */
  readonly nodes: readonly string[];
  readonly #time: VirtualTime;
  readonly #network: Network;
  readonly #members: readonly MemberAddress[];
  readonly #byId = new Map<string, TestNode>();
  readonly #workers = new Map<Client, WorkerProcess>();
  readonly #random: (name: string) => () => number;
  #connects = 0;

  constructor(options: TestClusterOptions, onFailure: (error: Error) => void) {
    const { nodes = 3, seed = 1, limitMs = TWO_MINUTES_MS } = options;
    if (!Number.isInteger(nodes) || nodes < 1 || nodes > NODES_MAX) {
      throw new RangeError(`a cluster has 1 to ${NODES_MAX} nodes, not ${nodes}`);
    }
    this.nodes = Array.from({ length: nodes }, (_, at) => `n${at + 1}`);
    this.#members = this.nodes.map((id) => ({ id: id as NodeId, address: `${id}:${PORT}` }));
    this.#random = (name) => randomStream(seed, name);
    this.#time = new VirtualTime({
      limitMs,
      explainLimit: () => new Error(this.#describeLimit(limitMs)),
      onFailure,
    });
    this.#network = new Network(this.#time, this.#random('network'));
    for (const { id } of this.#members) {
      const node = new TestNode(id, {
        time: this.#time,
        network: this.#network,
        members: this.#members,
        random: this.#random,
        find: (other) => this.#byId.get(other),
      });
      this.#byId.set(id, node);
      node.start();
    }
  }

  /** Virtual time since the cluster began, ms. */
  get nowMs(): number {
    return this.#time.nowMs;
  }

  /** Who leads and is heard by a majority; waits until somebody is. */
  async leader(): Promise<string> {
    let leader: string | undefined;
    await this.#time.until(() => {
      leader = this.#findLeader();
      return leader !== undefined;
    });
    return leader ?? '';
  }

  /** A client in a process of its own. `close()` it, or leave it to the end of the cluster. */
  async connect(options: ConnectOptions = {}): Promise<Client> {
    this.#connects += 1;
    const worker = new WorkerProcess(`client-${this.#connects}`, {
      time: this.#time,
      network: this.#network,
      random: this.#random,
      nodeAt: (address) => this.#nodeAt(address),
    });
    const addresses = this.#members.map(({ address }) => address);
    // There are no threads here: a worker stands still as a whole, when it is frozen.
    const served = { ...options, keepAlive: 'main' } as const;
    const client = await connectWith(worker.ports(options.logger), addresses, served);
    this.#workers.set(client, worker);
    return client;
  }

  /** Lets so much time pass. A worker may sleep by it. */
  advance(ms: number): Promise<void> {
    return this.#time.advance(ms);
  }

  /** Lets time pass until this holds; looked at between any two events. */
  until(condition: () => boolean): Promise<void> {
    return this.#time.until(condition);
  }

  /** Steps a client's wall clock forward, or back if `ms` is negative. */
  stepClock(client: Client, ms: number): void {
    this.#workerOf(client).clockOffsetMs += ms;
  }

  /** As SIGSTOP does: its timers and its input wait, and nothing leaves. */
  freeze(party: Party): void {
    this.#lifeOf(party)?.freeze();
  }

  /** As SIGCONT does: what waited comes next. */
  thaw(party: Party): void {
    this.#lifeOf(party)?.thaw();
  }

  /** As SIGKILL does. A node keeps its disk; what a client still owes never settles. */
  stop(party: Party): void {
    if (typeof party === 'string') this.#nodeOf(party).stop();
    else this.#workerOf(party).life.end();
  }

  /** A stopped node comes back, on its disk. */
  start(node: string): void {
    this.#nodeOf(node).start();
  }

  /**
   * From now on only those of one side reach each other; all who are not named are a side, too.
   * It replaces the partition before.
   */
  partition(...sides: readonly (readonly Party[])[]): void {
    this.#network.partition(sides.map((side) => side.map((party) => this.#nameOf(party))));
  }

  heal(): void {
    this.#network.heal();
  }

  /** The next command of this client is applied, but its connection breaks before the reply. */
  loseNextReply(client: Client): void {
    this.#workerOf(client).loseNextReply();
  }

  /**
   * From now on this share of its commands, from 0 to 1, ends that way, by the seed: half of them
   * with 0.5, and of the repetitions half again.
   */
  loseReplies(client: Client, share: number): void {
    if (!(share >= 0 && share <= 1)) throw new RangeError(`a share is from 0 to 1, not ${share}`);
    this.#workerOf(client).loseReplies(share);
  }

  /** Replies that were really lost so far: a fault that never came proves nothing. */
  get repliesLost(): number {
    return [...this.#workers.values()].reduce((sum, worker) => sum + worker.repliesLost, 0);
  }

  /**
   * Ends all nodes, then time. Clients hear that nobody is there, and may be closed before or
   * after; what they still wait for never settles.
   */
  async close(): Promise<void> {
    this.heal();
    for (const node of this.#byId.values()) node.stop();
    // Where time has ended already, there is nobody to tell.
    await this.advance(GOODBYE_MS).catch(() => undefined);
    this.#time.end(new Error('the test cluster is closed'));
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  #findLeader(): string | undefined {
    const awake = [...this.#byId.values()].filter(({ life }) => life?.state === 'running');
    const leader = awake
      .flatMap(({ server }) => server?.status() ?? [])
      .filter(({ role }) => role === 'leader')
      .toSorted((one, other) => other.term - one.term)[0];
    if (leader === undefined) return undefined;
    const hearing = awake.filter(({ id }) => this.#network.reaches(leader.id, id));
    return 2 * hearing.length > leader.members.length ? leader.id : undefined;
  }

  #nodeAt(address: string): TestNode {
    return this.#nodeOf(address.replace(/:\d+$/, ''));
  }

  #nodeOf(id: string): TestNode {
    const node = this.#byId.get(id);
    if (node === undefined) throw new TypeError(`no node ${id}, only ${this.nodes.join(', ')}`);
    return node;
  }

  #workerOf(client: Client): WorkerProcess {
    const worker = this.#workers.get(client);
    if (worker === undefined) throw new TypeError('this client is of another cluster');
    return worker;
  }

  #lifeOf(party: Party): Life | undefined {
    return typeof party === 'string' ? this.#nodeOf(party).life : this.#workerOf(party).life;
  }

  #nameOf(party: Party): string {
    return typeof party === 'string' ? this.#nodeOf(party).id : this.#workerOf(party).name;
  }

  #describeLimit(limitMs: number): string {
    const parties = [
      ...[...this.#byId.values()].map(({ id, life }) => [id, life?.state ?? 'stopped'] as const),
      ...[...this.#workers.values()].map(({ name, life }) => [name, life.state] as const),
    ];
    const states = parties.map(([name, state]) => `${name} ${state}`).join(', ');
    const network = this.#network.isWhole ? 'whole' : 'partitioned';
    return (
      `${limitMs} ms of virtual time have passed and the test has not ended: it waits for what ` +
      `never comes, or needs a higher limitMs (${states}; the network is ${network})`
    );
  }
}
