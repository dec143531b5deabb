import type {
  Configuration,
  ConfigurationMember,
  EntryKind,
  Message,
  NodeId,
  Snapshot,
} from '../src/index.js';
import { type Disk, type NodeSettings, TestNode, TURNS_MAX } from './node.js';

/** The time step of `advance`. */
const STEP_MS = 5;

/** A deterministic cluster with one clock and scripted message loss. */
export class Cluster {
  readonly nodes = new Map<string, TestNode>();
  nowMs = 0;
  /** Messages in flight. `settle` delivers them in order. */
  flying: Message[] = [];
  /** All delivered messages, for replay tests. */
  readonly delivered: Message[] = [];
  readonly #cuts = new Set<string>();
  readonly #down = new Set<string>();
  readonly #slowDisks = new Set<string>();
  /** How long each write takes, and when the writes in flight are done. */
  writeMs = 0;
  readonly #writesDoneMs = new WeakMap<object, number>();
  #loses: (message: Message) => boolean = () => false;
  readonly #founders: readonly string[];
  readonly #settings: NodeSettings | undefined;
  /** If true, snapshot fetches complete immediately. */
  canFetch = true;

  constructor(
    ids: readonly string[],
    given: { disks?: Record<string, Partial<Disk>>; settings?: NodeSettings } = {},
  ) {
    this.#founders = ids;
    this.#settings = given.settings;
    ids.forEach((id, at) => {
      // Election timeouts differ by node, so that the first node wins without a split vote.
      const random = (): number => at / (ids.length + 1);
      const settings = { random, ...given.settings };
      const disk = given.disks?.[id] ?? {};
      this.nodes.set(id, new TestNode(id, ids, { disk, settings }));
    });
  }

  /** Starts a node that is not a member yet and knows only the initial configuration. */
  join(id: string): TestNode {
    const settings = { random: () => 0.9, ...this.#settings };
    const node = new TestNode(id, this.#founders, { nowMs: this.nowMs, settings });
    this.nodes.set(id, node);
    return node;
  }

  /** Makes the leader propose a configuration, such as `a b c?`, in which c is a learner. */
  change(leader: string, members: string): ReturnType<TestNode['raft']['changeConfiguration']> {
    const proposed = this.node(leader).raft.changeConfiguration(configuration(members), this.nowMs);
    this.settle();
    return proposed;
  }

  /** Takes a snapshot of the node's applied state and compacts its log. */
  compact(id: string): Snapshot {
    const { raft } = this.node(id);
    const snapshot = raft.snapshotPoint();
    if (snapshot === undefined) throw new Error(`${id} has applied nothing`);
    raft.compact(snapshot);
    this.settle();
    return snapshot;
  }

  node(id: string): TestNode {
    const node = this.nodes.get(id);
    if (node === undefined) throw new Error(`no node ${id}`);
    return node;
  }

  /** Fires the node's election timer now. */
  campaign(id: string): void {
    this.node(id).raft.electionTimeout(this.nowMs);
    this.settle();
  }

  /** Elects `id` after the others have timed out on the previous leader. */
  elect(id: string): TestNode {
    this.nowMs += 1000;
    this.campaign(id);
    const node = this.node(id);
    if (node.role !== 'leader') throw new Error(`${id} is ${node.role}`);
    return node;
  }

  propose(id: string, bytes = 1, kind: EntryKind = 'command'): void {
    const proposed = this.node(id).raft.propose(new Uint8Array(bytes), kind, 0, this.nowMs);
    if (proposed.type === 'rejected') throw new Error(proposed.code);
    this.settle();
  }

  /** Delivers messages and completes disk writes until idle, without advancing time. */
  settle(): void {
    for (let moved = true, turns = 0; moved; turns += 1) {
      if (turns > TURNS_MAX) throw new Error('the cluster never becomes idle');
      moved = false;
      for (const node of this.#up()) {
        node.pump();
        if (this.#isWriteDone(node)) moved = node.persist(this.nowMs) || moved;
        moved = this.#fetch(node) || moved;
        this.flying.push(...node.take());
      }
      const messages = this.flying;
      this.flying = [];
      for (const message of messages) moved = this.deliver(message) || moved;
    }
  }

  #isWriteDone({ id, write }: TestNode): boolean {
    if (write === undefined || this.#slowDisks.has(id)) return false;
    const doneMs = this.#writesDoneMs.get(write) ?? this.nowMs + this.writeMs;
    this.#writesDoneMs.set(write, doneMs);
    return this.nowMs >= doneMs;
  }

  #fetch(node: TestNode): boolean {
    const { fetch } = node;
    if (fetch === undefined || !this.canFetch) return false;
    node.fetch = undefined;
    node.raft.installSnapshot(fetch.snapshot, this.nowMs);
    return true;
  }

  deliver(message: Message): boolean {
    const { from, to } = message;
    if (this.#cuts.has(`${from}>${to}`) || this.#down.has(to) || this.#loses(message)) return false;
    this.delivered.push(message);
    this.node(to).step(message, this.nowMs);
    return true;
  }

  /** Advances time in small steps and fires each timer when it is due. */
  advance(ms: number): void {
    const endMs = this.nowMs + ms;
    while (this.nowMs < endMs) {
      this.nowMs = Math.min(endMs, this.nowMs + STEP_MS);
      for (const node of this.#up()) node.raft.tick(this.nowMs);
      this.settle();
    }
  }

  /** Drops all messages from `from` to `to`. */
  cutOneWay(from: string, to: string): void {
    this.#cuts.add(`${from}>${to}`);
  }

  cut(a: string, b: string): void {
    this.cutOneWay(a, b);
    this.cutOneWay(b, a);
  }

  isolate(id: string): void {
    for (const other of this.nodes.keys()) if (other !== id) this.cut(id, other);
  }

  heal(): void {
    this.#cuts.clear();
    this.#loses = () => false;
  }

  lose(loses: (message: Message) => boolean): void {
    this.#loses = loses;
  }

  stop(id: string): void {
    this.#down.add(id);
  }

  /** Restarts a node from its disk. */
  start(id: string): void {
    this.#down.delete(id);
    this.node(id).restart(this.nowMs);
  }

  /** Stalls the node's writes until `fixDisk` is called. */
  hangDisk(id: string): void {
    this.#slowDisks.add(id);
  }

  fixDisk(id: string): void {
    this.#slowDisks.delete(id);
  }

  leaders(): NodeId[] {
    return this.#up()
      .filter((node) => node.role === 'leader')
      .map((node) => node.id);
  }

  #up(): TestNode[] {
    return [...this.nodes.values()].filter((node) => !this.#down.has(node.id));
  }
}

/** Parses a configuration. `a b c?` has two voters and a learner. */
export function configuration(text: string): Configuration {
  const members = text.split(' ').map((word): ConfigurationMember => {
    const id = word.replace('?', '') as NodeId;
    const role = word.endsWith('?') ? 'learner' : 'voter';
    return { id, incarnation: '', address: '', role, replaces: undefined };
  });
  return { members };
}

/** Formats the node's current configuration: `c?` is a learner, `+d` joins and `-c` leaves. */
export function membersOf(node: TestNode): string {
  const signs = { voter: ['', ''], learner: ['', '?'], joining: ['+', ''], leaving: ['-', ''] };
  const { members } = node.raft.state.membership.configuration;
  return members.map(({ id, role }) => signs[role].join(id)).join(' ');
}
