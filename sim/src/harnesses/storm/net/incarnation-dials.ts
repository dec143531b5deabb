import type { MemberAddress, PeerReport } from '@raftd/protocol';
import type { Message, NodeId } from '@raftd/raft';
import type { PeerTransport, SnapshotFetchOptions } from '@raftd/server';
import { RandomStream } from '../../../kernel/random.js';
import type { SnapshotFetched } from '../events.js';
import { Dial } from './dial.js';
import type { PeerEnd, PeerSide } from './peer-end.js';
import type { PeerNetworkOptions } from './peer-ports.js';
import { SnapshotConnection } from './snapshot-connection.js';
import type { Wire } from './wire.js';

export interface IncarnationDependencies extends PeerNetworkOptions {
  /** Returns the wires to and from an address, or undefined if no host has that address. */
  readonly wiresTo: (address: string) => { readonly there: Wire; readonly back: Wire } | undefined;
  /** Whether random faults have stopped. */
  readonly isCalm: () => boolean;
}

/** The production value, used unless the profile sets one. */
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
      windowBytes: snapshots?.windowBytes ?? WINDOW_BYTES,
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
