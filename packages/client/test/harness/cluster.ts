import type {
  ChangeEvent,
  ClientRequest,
  ErrorBody,
  MemberAddress,
  ReplyBody,
  Revision,
  WatchTarget,
} from '@raftd/protocol';
import { decodeClientFrame, DEFAULT_WIRE_LIMITS, encodeClientFrame } from '@raftd/protocol';
import { VirtualProcess } from '@raftd/testing/internal';
import type { Client } from '../../src/api/client.js';
import { type ConnectOptions, connectWith } from '../../src/api/connect-with.js';
import type { DialOptions, Wire } from '../../src/base/ports.js';
import { does, TestCoordinator } from './coordinator.js';
import { CLIENT_HOST, type World } from './world.js';

/** Fake nodes whose replies a test can script. They share one real state machine. */
export class FakeCluster {
  readonly world: World;
  readonly state: TestCoordinator;
  readonly nodes: FakeNode[];
  term = 1;
  leader: FakeNode | undefined;
  clusterId = 'cluster';
  /** Every request that reached a node, in order. */
  readonly received: { readonly node: FakeNode; readonly request: ClientRequest }[] = [];
  frames = 0;
  /** The member ids. Default: all nodes. */
  memberIds: readonly string[] | undefined;

  constructor(world: World, size = 3) {
    this.world = world;
    this.state = new TestCoordinator(() => world.nowMs);
    this.nodes = Array.from({ length: size }, (_, index) => new FakeNode(this, index + 1));
    this.leader = this.nodes[0];
  }

  get members(): readonly MemberAddress[] {
    const { memberIds } = this;
    const members = this.nodes.map(({ id, address }) => ({ id, address }));
    return memberIds === undefined ? members : members.filter(({ id }) => memberIds.includes(id));
  }

  node(number: number): FakeNode {
    const node = this.nodes[number - 1];
    if (node === undefined) throw new Error(`no node ${number}`);
    return node;
  }

  async connect(
    options: ConnectOptions & { readonly to?: readonly number[]; readonly rate?: number } = {},
  ): Promise<Client> {
    const { to, rate, ...connectOptions } = options;
    const numbers = to ?? this.nodes.map((_, index) => index + 1);
    const addresses = numbers.map((number) => this.node(number).address);
    const connecting = connectWith(
      this.world.ports((dialOptions) => this.dial(dialOptions), rate),
      addresses,
      connectOptions,
    );
    connecting.catch(() => undefined);
    await this.world.advance(20);
    return connecting;
  }

  dial(options: DialOptions): Wire {
    const node = this.nodes.find(({ address }) => address === options.address);
    if (node === undefined) throw new Error(`no node at ${options.address}`);
    return node.accept(options);
  }

  /** Makes the node the leader of a new term. */
  elect(number: number): void {
    this.term += 1;
    this.leader = this.node(number);
  }

  /** The commands of one type that reached some node, retries included. */
  commands(type: string): { readonly payload: Uint8Array; readonly atMs: number }[] {
    return this.#commands.filter((one) => does(one, type));
  }

  readonly #commands: { type: string; payload: Uint8Array; atMs: number }[] = [];

  record(node: FakeNode, request: ClientRequest): void {
    this.received.push({ node, request });
    if (request.type !== 'command') return;
    const { payload, logged } = request;
    this.#commands.push({ type: logged.command.type, payload, atMs: this.world.nowMs });
  }

  /** Drops what was recorded so far, so that a long test needs little memory. */
  forget(): void {
    this.received.length = 0;
    this.#commands.length = 0;
    this.state.forget();
  }

  /** Sends new changes to all watches. */
  publish(): void {
    for (const node of this.nodes) for (const connection of node.connections) connection.push();
  }
}

/** Overrides a node's request handling. Returning undefined sends no reply. */
export type Script = (
  request: ClientRequest,
  usual: () => ReplyBody,
  connection: FakeConnection,
) => ReplyBody | undefined;

export class FakeNode {
  readonly id: MemberAddress['id'];
  readonly address: string;
  readonly cluster: FakeCluster;
  connections: FakeConnection[] = [];
  /** Refuses connections. */
  down = false;
  /** The delay between handling a request and sending the reply. */
  answerDelayMs = 0;
  /** If set, the node reports this cluster id instead of the current one, and reports no leader. */
  formerCluster: string | undefined;
  /** Overrides the leader that the node reports. */
  hint: ReturnType<FakeNode['actualLeader']> | undefined;
  script: Script | undefined;
  /**
   * Returns the state machine's time that the node reports to clients, or undefined to act as a
   * node that has not caught up.
   */
  clusterTime: () => number | undefined;
  dials = 0;
  readonly #process: VirtualProcess;

  constructor(cluster: FakeCluster, number: number) {
    this.cluster = cluster;
    this.id = `n${number}` as MemberAddress['id'];
    this.address = `node${number}:740${number}`;
    this.clusterTime = () => cluster.state.timeMs;
    this.#process = new VirtualProcess(cluster.world.scheduler);
  }

  accept(options: DialOptions): FakeConnection {
    this.dials += 1;
    const connection = new FakeConnection(this, options);
    this.receive(() => connection.welcome());
    return connection;
  }

  /**
   * Simulates a message from the client. Runs `work` once the message has arrived and the node is
   * not frozen.
   */
  receive(work: () => void): void {
    this.cluster.world.network.send(CLIENT_HOST, this.id, () => this.#process.run(work));
  }

  sendToClient(work: () => void): void {
    this.cluster.world.network.send(this.id, CLIENT_HOST, work);
  }

  /** Queues all input until `thaw`, while connections stay open. */
  freeze(): void {
    this.#process.freeze();
  }

  thaw(): void {
    this.#process.thaw();
  }

  /** Breaks all connections and refuses new ones. */
  kill(): void {
    this.down = true;
    this.dropConnections();
  }

  dropConnections(): void {
    for (const connection of [...this.connections]) connection.break('connection reset');
  }

  actualLeader(): { term: never; id: MemberAddress['id']; address: string } | undefined {
    const { leader, term } = this.cluster;
    if (this.formerCluster !== undefined) return undefined;
    return leader && { term: term as never, id: leader.id, address: leader.address };
  }

  answer(request: ClientRequest, connection: FakeConnection): ReplyBody | undefined {
    this.cluster.record(this, request);
    const usual = (): ReplyBody => this.#usual(request);
    return this.script === undefined ? usual() : this.script(request, usual, connection);
  }

  #usual(request: ClientRequest): ReplyBody {
    const { state } = this.cluster;
    switch (request.type) {
      case 'command': {
        const refusal = this.#notLeader();
        if (refusal !== undefined) return { type: 'error', error: refusal };
        const result = state.apply(request.logged);
        this.cluster.publish();
        return { type: 'command', result };
      }
      case 'query': {
        const refusal = request.consistency === 'stale' ? undefined : this.#notLeader();
        if (refusal !== undefined) return { type: 'error', error: refusal };
        return { type: 'query', result: state.machine.query(request.query) };
      }
      case 'watch':
        return { type: 'watching', revision: (state.revision + 1) as Revision };
      case 'unwatch':
        return { type: 'unwatched' };
      case 'status': {
        const leads = this.cluster.leader === this;
        return {
          type: 'status',
          status: {
            clusterId: this.cluster.clusterId,
            id: this.id,
            address: this.address,
            role: leads ? 'leader' : 'follower',
            term: this.cluster.term as never,
            leader: this.hint ?? this.actualLeader(),
            commitIndex: 1,
            appliedIndex: 1,
            revision: state.revision as Revision,
            version: '0.1.0',
            members: this.cluster.members,
            snapshotIndex: undefined,
            logBytes: undefined,
            stateBytes: undefined,
            freeBytes: undefined,
          },
        };
      }
      case 'member-list':
      case 'member-change':
      case 'transfer':
      case 'backup':
      case 'state-check': {
        const message = `a fake node does not serve ${request.type}`;
        return { type: 'error', error: { code: 'UNKNOWN_REQUEST', message, details: {} } };
      }
    }
  }

  #notLeader(): ErrorBody | undefined {
    const { leader } = this.cluster;
    if (leader === this && this.hint === undefined) return undefined;
    const hint = this.hint ?? this.actualLeader();
    if (hint === undefined) {
      return { code: 'UNAVAILABLE', message: 'no leader is known here', details: {} };
    }
    const { term, id, address } = hint;
    return { code: 'NOT_LEADER', message: `${id} leads`, details: { term, id, address } };
  }
}

interface FakeWatch {
  readonly watchId: number;
  readonly target: WatchTarget;
  next: number;
}

/** The node's side of one connection. The client uses it as a `Wire`. */
export class FakeConnection implements Wire {
  readonly node: FakeNode;
  readonly #options: DialOptions;
  #open = true;
  readonly watches = new Map<number, FakeWatch>();

  constructor(node: FakeNode, options: DialOptions) {
    this.node = node;
    this.#options = options;
  }

  welcome(): void {
    if (!this.#open) return;
    const { node } = this;
    const { cluster } = node;
    if (node.down) return this.break('connection refused');
    node.connections.push(this);
    this.#deliver(() =>
      this.#options.handlers.onWelcome({
        type: 'welcome',
        clusterId: node.formerCluster ?? cluster.clusterId,
        nodeId: node.id,
        leader: node.hint ?? node.actualLeader(),
        members: cluster.members,
        clusterTimeMs: node.clusterTime(),
        featureLevel: 1,
      }),
    );
  }

  send(requests: readonly ClientRequest[]): void {
    if (!this.#open) return;
    this.node.cluster.frames += 1;
    assertReadable(requests);
    this.node.receive(() => this.#onRequests(requests));
  }

  close(): void {
    this.#detach();
  }

  break(message: string): void {
    if (!this.#open) return;
    this.#detach();
    const error: ErrorBody = { code: 'UNAVAILABLE', message, details: {} };
    this.node.sendToClient(() => this.#options.handlers.onClose(error));
  }

  endWatches(error: ErrorBody): void {
    for (const watchId of [...this.watches.keys()]) this.endWatch(watchId, error);
  }

  endWatch(watchId: number, error: ErrorBody): void {
    this.#deliver(() =>
      this.#options.handlers.onWatchEnded({ type: 'watch-ended', watchId, error }),
    );
    this.watches.delete(watchId);
  }

  push(): void {
    for (const watch of this.watches.values()) this.#pushTo(watch);
  }

  sendEvents(
    watchId: number,
    changes: readonly { revision: number; events: readonly ChangeEvent[]; more: boolean }[],
  ): void {
    const typed = changes.map((one) => ({ ...one, revision: one.revision as Revision }));
    this.#deliver(() =>
      this.#options.handlers.onEvents({ type: 'events', watchId, changes: typed }),
    );
  }

  /**
   * Sends a late reply to a request that the node's `script` (a test's request handler) left
   * unanswered.
   */
  reply(requestId: number, body: ReplyBody): void {
    this.#deliver(() => this.#options.handlers.onReplies([{ requestId, body }]));
  }

  #onRequests(requests: readonly ClientRequest[]): void {
    if (!this.#open || this.node.down) return;
    const replies: { readonly requestId: number; readonly body: ReplyBody }[] = [];
    for (const request of requests) {
      const body = this.#watching(request) ?? this.node.answer(request, this);
      if (body !== undefined) replies.push({ requestId: request.requestId, body });
    }
    const answer = (): void => this.#options.handlers.onReplies(replies);
    if (replies.length > 0) this.#deliver(answer, this.node.answerDelayMs);
    this.push();
  }

  #watching(request: ClientRequest): ReplyBody | undefined {
    if (request.type === 'unwatch') this.watches.delete(request.watchId);
    if (request.type !== 'watch' || this.node.script !== undefined) return undefined;
    const { watchId, target, fromRevision } = request;
    const { state } = this.node.cluster;
    this.node.cluster.record(this.node, request);
    if (fromRevision !== undefined && fromRevision < state.compactedBelow) {
      const details = { revision: state.compactedBelow };
      return { type: 'error', error: { code: 'COMPACTED', message: 'compacted', details } };
    }
    const next = fromRevision ?? state.revision + 1;
    this.watches.set(watchId, { watchId, target, next });
    return { type: 'watching', revision: next as Revision };
  }

  #pushTo(watch: FakeWatch): void {
    const { history } = this.node.cluster.state;
    const sent = history.findLastIndex(({ revision }) => revision < watch.next);
    const unsent = history.slice(sent + 1);
    watch.next = Math.max(watch.next, this.node.cluster.state.revision + 1);
    const changes = unsent
      .map(({ revision, events }) => ({
        revision,
        events: events.filter((event) => matchesTarget(event, watch.target)),
        more: false,
      }))
      .filter(({ events }) => events.length > 0);
    if (changes.length > 0) this.sendEvents(watch.watchId, changes);
  }

  /** Runs `work` on the client's side, unless the connection closes first. */
  #deliver(work: () => void, delayMs = 0): void {
    if (delayMs > 0) this.node.cluster.world.after(delayMs, () => this.#deliver(work));
    else this.node.sendToClient(() => this.#open && work());
  }

  #detach(): void {
    this.#open = false;
    this.node.connections = this.node.connections.filter((other) => other !== this);
  }
}

/** A real node closes the connection on an invalid frame, so the client must never send one. */
function assertReadable(requests: readonly ClientRequest[]): void {
  const bytes = encodeClientFrame({ type: 'requests', requests });
  const decoded = decodeClientFrame(bytes, DEFAULT_WIRE_LIMITS);
  if (!decoded.ok) throw new Error(`no node can read this frame: ${decoded.error.message}`);
}

function matchesTarget(event: ChangeEvent, target: WatchTarget): boolean {
  switch (target.type) {
    case 'range': {
      const key =
        event.type === 'put' ? event.record.key : event.type === 'delete' ? event.key : '';
      if (event.type !== 'put' && event.type !== 'delete') return false;
      return key >= target.start && (target.end === undefined || key < target.end);
    }
    case 'election':
      return electionOf(event) === target.election;
    case 'elections':
      return electionOf(event)?.startsWith(target.prefix) ?? false;
    case 'campaign':
      return electionOf(event) === target.election && campaignOf(event) === target.campaignId;
  }
}

function electionOf(event: ChangeEvent): string | undefined {
  if (event.type === 'granted' || event.type === 'ending') return event.leader.election;
  return event.type === 'put' || event.type === 'delete' ? undefined : event.election;
}

function campaignOf(event: ChangeEvent): string | undefined {
  if (event.type === 'granted' || event.type === 'ending') return event.leader.holder;
  return event.type === 'put' || event.type === 'delete' ? undefined : event.campaignId;
}
