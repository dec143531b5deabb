import type { MemberAddress, PeerReport } from '@raftd/protocol';
import type { Message, NodeId } from '@raftd/raft';
import type { DialClient, PeerTransport, SnapshotFetchOptions } from '@raftd/server';
import type { EventQueue } from '../../../kernel/event-queue.js';
import { RandomStream } from '../../../kernel/random.js';
import type { SnapshotFetched, StormEvent } from '../events.js';
import { addressOf } from '../node/identity.js';
import type { FaultKind, StormPlan } from '../plan.js';
import type { Listeners } from './connection-ends.js';
import { Duplex } from './duplex.js';
import { Dial } from './peer-connection.js';
import { SnapshotConnection } from './snapshot-connection.js';
import { Links, type PeerEnd, type PeerSide, Wire } from './wire.js';

interface PeerNetworkOptions {
  readonly eventQueue: EventQueue;
  readonly plan: StormPlan;
  readonly listeners: Listeners;
  readonly observe: (event: StormEvent) => void;
  readonly onFault: (kind: FaultKind) => void;
}

/** The simulated network between nodes. Each pair of nodes has one `Wire` for each direction. */
export class PeerNetwork {
  readonly links: Links;
  readonly relays: RelayNetwork;
  readonly #options: PeerNetworkOptions;
  readonly #ends: readonly PeerEnd[];
  /** Indexed by sender, then by receiver. */
  readonly #wires: readonly (readonly Wire[])[];
  #isCalm = false;

  constructor(options: PeerNetworkOptions, ends: readonly PeerEnd[]) {
    this.#options = options;
    this.#ends = ends;
    this.links = new Links(ends.length);
    this.relays = new RelayNetwork({ ...options, links: this.links, nodes: ends });
    const around = { ...options, links: this.links };
    this.#wires = ends.map((from) => ends.map((to) => new Wire(from, to, around)));
  }

  /** Creates the connections for a new process of `from`. They dial only after `start`. */
  connect(from: PeerEnd, side: PeerSide): IncarnationDials {
    return new IncarnationDials(from, side, {
      ...this.#options,
      wiresTo: (address) => {
        const to = this.#ends.find(({ id }) => addressOf(id) === address);
        return to && { there: this.#wire(from, to), back: this.#wire(to, from) };
      },
      isCalm: () => this.#isCalm,
    });
  }

  /** Stops random faults between these nodes. */
  becomeCalm(positions: readonly number[]): void {
    this.#isCalm = true;
    this.relays.becomeCalm();
    for (const from of positions) {
      for (const to of positions) this.#wires[from]?.[to]?.becomeCalm();
    }
  }

  /** The time by which all packets that are on their way to this node have arrived. */
  emptyAtMs(to: PeerEnd): number {
    return Math.max(...this.#ends.map((from) => this.#wire(from, to).emptyAtMs));
  }

  #wire(from: PeerEnd, to: PeerEnd): Wire {
    const wire = this.#wires[from.position]?.[to.position];
    if (wire === undefined) throw new Error(`no wire from ${from.id} to ${to.id}`);
    return wire;
  }
}

interface IncarnationDependencies extends PeerNetworkOptions {
  /** Returns the wires to and from an address, or undefined if no host has that address. */
  readonly wiresTo: (address: string) => { readonly there: Wire; readonly back: Wire } | undefined;
  /** Whether random faults have stopped. */
  readonly isCalm: () => boolean;
}

/** The production value. A profile's smaller window slows downloads, and ends with the faults. */
const WINDOW_BYTES = 1024 * 1024;

interface Peer {
  readonly address: string;
  readonly dial: Dial;
}

/** The outbound peer connections of one process, added and removed by its server. */
export class IncarnationDials implements Omit<PeerTransport, 'dialClient'> {
  readonly #from: PeerEnd;
  readonly #side: PeerSide;
  readonly #around: IncarnationDependencies;
  readonly #redials: RandomStream;
  readonly #parts: RandomStream;
  readonly #detections: RandomStream;
  readonly #peers = new Map<NodeId, Peer>();
  #isStarted = false;

  constructor(from: PeerEnd, side: PeerSide, around: IncarnationDependencies) {
    this.#from = from;
    this.#side = side;
    this.#around = around;
    const life = `${from.id}/${from.process.life}`;
    this.#redials = new RandomStream(around.plan.seed, `dial/${life}`);
    this.#detections = new RandomStream(around.plan.seed, `detect/${life}`);
    this.#parts = new RandomStream(around.plan.seed, `parts/${life}`);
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
    this.#side.accepted.review();
  }

  send(message: Message): void {
    this.#peers.get(message.to)?.dial.send(message);
  }

  report(report: PeerReport): void {
    for (const { dial } of this.#peers.values()) dial.report(report);
  }

  fetchSnapshot(fetch: SnapshotFetchOptions): { cancel(): void } {
    const { eventQueue, plan, isCalm, onFault } = this.#around;
    const wires = this.#around.wiresTo(fetch.from.address);
    if (wires === undefined) throw new Error(`${fetch.from.address} is not a node address`);
    const { lossPercent, encoded, snapshots, faults } = plan.profile;
    const tell = (outcome: SnapshotFetched['outcome']): void => {
      const { from, position, fromPart } = fetch;
      // Term 0 asks for history, not for a snapshot.
      if (position.term === 0) return;
      const fetched = { node: this.#from.id, from: from.id, index: position.index, fromPart };
      this.#around.observe({ type: 'snapshot-fetched', ...fetched, outcome });
    };
    tell('begun');
    const isAltering = faults.includes('altered-part') && !isCalm();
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
      windowBytes: () => (isCalm() ? undefined : snapshots?.windowBytes) ?? WINDOW_BYTES,
      draws: this.#parts,
      breakPercent: isCalm() ? 0 : lossPercent,
      alterPercent: isAltering ? ALTERED_PERCENT : 0,
      onFault,
    });
  }

  #connect(id: NodeId, address: string): void {
    const wires = this.#around.wiresTo(address);
    if (wires === undefined) return;
    const { encoded } = this.#around.plan.profile;
    const { handlers } = this.#side;
    const dial = new Dial({
      from: this.#from,
      handlers,
      ...wires,
      draws: this.#redials,
      detections: this.#detections,
      encoded,
    });
    this.#peers.set(id, { address, dial });
    if (this.#isStarted) dial.dial();
  }
}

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
  readonly nodes: readonly PeerEnd[];
}

interface Route {
  readonly from: PeerEnd;
  readonly to: PeerEnd;
  readonly cable: Duplex;
}

/** The connections that nodes open to relay clients. They are cut with the links between nodes. */
class RelayNetwork {
  readonly #options: RelayNetworkOptions;
  readonly #routes: Route[] = [];
  readonly #random: RandomStream;
  #isCalm = false;

  constructor(options: RelayNetworkOptions) {
    this.#options = options;
    this.#random = new RandomStream(options.plan.seed, 'relays');
    options.links.onChange = () => {
      for (const route of this.#routes) this.#followLinks(route);
    };
  }

  dialerOf(from: PeerEnd): DialClient {
    return ({ address }, hello, handlers) => {
      const { cable } = this.#route(from, address);
      const wire = cable.dial({ address, hello, handlers }, from.process);
      return {
        send: (requests) => wire.send(requests),
        close: () => wire.close(),
        // A simulated relay never has a backlog, so it need not pause.
        bufferedBytes: () => 0,
        setPaused: () => undefined,
      };
    };
  }

  processEnded(node: PeerEnd): void {
    for (const { from, cable } of this.#routes) if (from === node) cable.clientVanished();
  }

  becomeCalm(): void {
    this.#isCalm = true;
    for (const { cable } of this.#routes) cable.becomeCalm();
  }

  #route(from: PeerEnd, address: string): Route {
    const { nodes } = this.#options;
    const to = nodes.find(({ id }) => addressOf(id) === address);
    if (to === undefined) throw new Error(`assertion failed: no node has the address ${address}`);
    const known = this.#routes.find((route) => route.from === from && route.to === to);
    if (known !== undefined) return known;
    const cable = new Duplex({
      ...this.#options,
      client: from.id,
      certificate: { node: from.id },
      address,
    });
    const route = { from, to, cable };
    this.#routes.push(route);
    this.#followLinks(route);
    if (this.#isCalm) cable.becomeCalm();
    return route;
  }

  #followLinks({ from, to, cable }: Route): void {
    const { links } = this.#options;
    const isCut =
      links.isCut(from.position, to.position) || links.isCut(to.position, from.position);
    if (!isCut) cable.mend();
    else if (cable.cut() && this.#random.percent(HALF_OPEN_PERCENT)) cable.closeAtServer();
  }
}
