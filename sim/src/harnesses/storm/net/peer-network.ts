import type { MemberAddress, PeerReport } from '@raftd/protocol';
import type { Message, NodeId } from '@raftd/raft';
import type { DialClient, PeerTransport, SnapshotFetchOptions } from '@raftd/server';
import type { EventQueue } from '../../../kernel/event-queue.js';
import { RandomStream } from '../../../kernel/random.js';
import type { SnapshotFetched, StormEvent } from '../events.js';
import { addressOf } from '../node/identity.js';
import type { FaultKind, StormPlan } from '../plan.js';
import type { Listeners } from './connection-ends.js';
import { ClientLink } from './client-link.js';
import { Dial } from './peer-connection.js';
import { SnapshotConnection } from './snapshot-connection.js';
import { Links, type PeerHost, type PeerProcess, Wire } from './wire.js';

interface PeerNetworkOptions {
  readonly eventQueue: EventQueue;
  readonly plan: StormPlan;
  readonly listeners: Listeners;
  readonly observe: (event: StormEvent) => void;
  readonly onFault: (kind: FaultKind) => void;
}

/** The simulated network between nodes. Each pair of nodes has one `Wire` for each direction. */
export class PeerNetwork {
  /** Records which links between nodes are cut. */
  readonly links: Links;
  /** The connections over which nodes relay client requests to other nodes. */
  readonly relays: RelayNetwork;
  readonly #options: PeerNetworkOptions;
  readonly #ends: readonly PeerHost[];
  /** Indexed by sender, then by receiver. */
  readonly #wires: readonly (readonly Wire[])[];
  #faultsStopped = false;

  constructor(options: PeerNetworkOptions, ends: readonly PeerHost[]) {
    this.#options = options;
    this.#ends = ends;
    this.links = new Links(ends.length);
    this.relays = new RelayNetwork({ ...options, links: this.links, nodes: ends });
    const dependencies = { ...options, links: this.links };
    this.#wires = ends.map((from) => ends.map((to) => new Wire(from, to, dependencies)));
  }

  /** Creates the connections for a new process of `from`. They dial only after `start`. */
  connect(from: PeerHost, side: PeerProcess): OutboundConnections {
    return new OutboundConnections(from, side, {
      ...this.#options,
      wiresTo: (address) => {
        const to = this.#ends.find(({ id }) => addressOf(id) === address);
        return to && { outboundWire: this.#wire(from, to), returnWire: this.#wire(to, from) };
      },
      faultsStopped: () => this.#faultsStopped,
    });
  }

  /** Stops random faults between these nodes. */
  stopFaults(positions: readonly number[]): void {
    this.#faultsStopped = true;
    this.relays.stopFaults();
    for (const from of positions) {
      for (const to of positions) this.#wires[from]?.[to]?.stopFaults();
    }
  }

  /** The time by which all packets that are on their way to this node have arrived. */
  emptyAtMs(to: PeerHost): number {
    return Math.max(...this.#ends.map((from) => this.#wire(from, to).emptyAtMs));
  }

  #wire(from: PeerHost, to: PeerHost): Wire {
    const wire = this.#wires[from.position]?.[to.position];
    if (wire === undefined) throw new Error(`no wire from ${from.id} to ${to.id}`);
    return wire;
  }
}

interface IncarnationDependencies extends PeerNetworkOptions {
  /** Returns the wires to and from an address, or undefined if no host has that address. */
  readonly wiresTo: (
    address: string,
  ) => { readonly outboundWire: Wire; readonly returnWire: Wire } | undefined;
  /** Whether random faults have stopped. */
  readonly faultsStopped: () => boolean;
}

/**
 * The flow control window for snapshot downloads in production. A profile may set a smaller one to
 * slow downloads until the faults stop.
 */
const WINDOW_BYTES = 1024 * 1024;

interface Peer {
  readonly address: string;
  readonly dial: Dial;
}

/** The outbound peer connections of one process, added and removed by its server. */
export class OutboundConnections implements Omit<PeerTransport, 'dialClient'> {
  readonly #from: PeerHost;
  /** The handlers and inbound connections of the same process. */
  readonly #side: PeerProcess;
  readonly #dependencies: IncarnationDependencies;
  readonly #redialRandom: RandomStream;
  readonly #partRandom: RandomStream;
  readonly #detectionRandom: RandomStream;
  readonly #peers = new Map<NodeId, Peer>();
  #isStarted = false;

  constructor(from: PeerHost, side: PeerProcess, dependencies: IncarnationDependencies) {
    this.#from = from;
    this.#side = side;
    this.#dependencies = dependencies;
    const life = `${from.id}/${from.process.runNumber}`;
    this.#redialRandom = new RandomStream(dependencies.plan.seed, `dial/${life}`);
    this.#detectionRandom = new RandomStream(dependencies.plan.seed, `detect/${life}`);
    this.#partRandom = new RandomStream(dependencies.plan.seed, `parts/${life}`);
  }

  start(): void {
    this.#isStarted = true;
    for (const { dial } of this.#peers.values()) dial.dial();
  }

  setPeers(members: readonly MemberAddress[]): void {
    const others = members.filter(({ id }) => id !== this.#from.id);
    for (const [id, { address, dial }] of this.#peers) {
      if (others.some((other) => other.id === id && other.address === address)) continue;
      this.#peers.delete(id);
      dial.close();
    }
    for (const { id, address } of others) if (!this.#peers.has(id)) this.#connect(id, address);
    this.#side.accepted.recheckAdmission();
  }

  send(message: Message): void {
    this.#peers.get(message.to)?.dial.send(message);
  }

  report(report: PeerReport): void {
    for (const { dial } of this.#peers.values()) dial.report(report);
  }

  fetchSnapshot(fetch: SnapshotFetchOptions): { cancel(): void } {
    const { eventQueue, plan, faultsStopped, onFault } = this.#dependencies;
    const wires = this.#dependencies.wiresTo(fetch.from.address);
    if (wires === undefined) throw new Error(`${fetch.from.address} is not a node address`);
    const { lossPercent, encoded, snapshots, faults } = plan.profile;
    const tell = (outcome: SnapshotFetched['outcome']): void => {
      const { from, position, fromPart } = fetch;
      // A request with term 0 downloads history files and not a snapshot, so it is not reported.
      if (position.term === 0) return;
      const fetched = { node: this.#from.id, from: from.id, index: position.index, fromPart };
      this.#dependencies.observe({ type: 'snapshot-fetched', ...fetched, outcome });
    };
    tell('begun');
    const isAltering = faults.includes('altered-part') && !faultsStopped();
    return new SnapshotConnection({
      from: this.#from,
      handlers: this.#side.handlers,
      ...wires,
      encoded,
      eventQueue,
      fetch: {
        ...fetch,
        onEnd: (result) => {
          tell(result.type);
          fetch.onEnd(result);
        },
      },
      windowBytes: () => (faultsStopped() ? undefined : snapshots?.windowBytes) ?? WINDOW_BYTES,
      draws: this.#partRandom,
      breakPercent: faultsStopped() ? 0 : lossPercent,
      alterPercent: isAltering ? ALTERED_PERCENT : 0,
      onFault,
    });
  }

  #connect(id: NodeId, address: string): void {
    const wires = this.#dependencies.wiresTo(address);
    if (wires === undefined) return;
    const { encoded } = this.#dependencies.plan.profile;
    const { handlers } = this.#side;
    const dial = new Dial({
      from: this.#from,
      handlers,
      ...wires,
      draws: this.#redialRandom,
      detectionRandom: this.#detectionRandom,
      encoded,
    });
    this.#peers.set(id, { address, dial });
    if (this.#isStarted) dial.dial();
  }
}

/** With the `altered-part` fault, the percentage of snapshot parts that get a flipped bit. */
const ALTERED_PERCENT = 10;

/**
 * Nodes open connections to each other to relay client requests. This is the chance that a cut link
 * closes such a connection only at the target node, without the relaying node noticing.
 */
const HALF_OPEN_PERCENT = 60;

interface RelayNetworkOptions {
  readonly plan: StormPlan;
  readonly eventQueue: EventQueue;
  readonly listeners: Listeners;
  readonly links: Links;
  readonly nodes: readonly PeerHost[];
}

interface Route {
  readonly from: PeerHost;
  readonly to: PeerHost;
  readonly link: ClientLink;
}

/** The connections that nodes open to relay clients. They are cut with the links between nodes. */
class RelayNetwork {
  readonly #options: RelayNetworkOptions;
  readonly #routes: Route[] = [];
  readonly #random: RandomStream;
  #faultsStopped = false;

  constructor(options: RelayNetworkOptions) {
    this.#options = options;
    this.#random = new RandomStream(options.plan.seed, 'relays');
    options.links.onChange = () => {
      for (const route of this.#routes) this.#followLinks(route);
    };
  }

  /** Returns the function with which this node opens relay connections. */
  dialerOf(from: PeerHost): DialClient {
    return ({ address }, hello, handlers) => {
      const { link } = this.#route(from, address);
      const wire = link.dial({ address, hello, handlers }, from.process);
      return {
        send: (requests) => wire.send(requests),
        close: () => wire.close(),
        // A simulated relay never has a backlog, so it need not pause.
        bufferedBytes: () => 0,
        setPaused: () => undefined,
      };
    };
  }

  processEnded(node: PeerHost): void {
    for (const { from, link } of this.#routes) if (from === node) link.onClientKilled();
  }

  stopFaults(): void {
    this.#faultsStopped = true;
    for (const { link } of this.#routes) link.stopFaults();
  }

  #route(from: PeerHost, address: string): Route {
    const { nodes } = this.#options;
    const to = nodes.find(({ id }) => addressOf(id) === address);
    if (to === undefined) throw new Error(`assertion failed: no node has the address ${address}`);
    const known = this.#routes.find((route) => route.from === from && route.to === to);
    if (known !== undefined) return known;
    const link = new ClientLink({
      ...this.#options,
      client: from.id,
      certificate: { node: from.id },
      address,
    });
    const route = { from, to, link: link };
    this.#routes.push(route);
    this.#followLinks(route);
    if (this.#faultsStopped) link.stopFaults();
    return route;
  }

  #followLinks({ from, to, link }: Route): void {
    const { links } = this.#options;
    const isCut =
      links.isCut(from.position, to.position) || links.isCut(to.position, from.position);
    if (!isCut) link.repair();
    else if (link.cut() && this.#random.percent(HALF_OPEN_PERCENT)) link.closeAtServer();
  }
}
