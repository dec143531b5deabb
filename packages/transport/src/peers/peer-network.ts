import {
  type ClientDialHandlers,
  type ClientHello,
  errorBody,
  type MemberAddress,
  type PeerAddress,
  type PeerReport,
  type SnapshotFetchOptions,
} from '@raftd/protocol';
import { type ClientDial, dialClient } from '../clients/client-dial.js';
import { CommitNotices } from './commit-notices.js';
import type { Message, NodeId, PeerContext } from '../ports.js';
import { SnapshotFetch } from './snapshot-fetch.js';
import { PeerLink } from './peer-link.js';

export interface PeerNetworkOptions extends PeerContext {
  readonly self: NodeId;
  /** The initial members. This node's own entry is ignored. */
  readonly peers: readonly PeerAddress[];
}

/** This node's outbound connections to its peers. */
export interface PeerNetwork {
  /**
   * Opens two connections to every peer, and keeps them open until `close`: `bulk` for appends, and
   * `control` for other messages.
   */
  start(): void;
  /** Opens and closes links to match `members` and their addresses. */
  setPeers(members: readonly PeerAddress[]): void;
  /** Never blocks or throws. Drops the message if the queue is full or the peer is disconnected. */
  send(message: Message): void;
  /** Sends a report to every connected peer. */
  report(report: PeerReport): void;
  /**
   * Downloads a snapshot over a separate connection. If this node requests several from one peer,
   * the peer serves only the latest request.
   */
  fetchSnapshot(options: SnapshotFetchOptions): { cancel(): void };
  /** Opens a client connection to a peer, to forward a client's requests. The caller closes it. */
  dialClient(to: MemberAddress, hello: ClientHello, handlers: ClientDialHandlers): ClientDial;
  /**
   * The peers to which both connections are open: control (heartbeats and votes) and bulk
   * (appends).
   */
  connected(): readonly NodeId[];
  /** Total messages dropped by `send`. */
  dropped(): number;
  /** Closes all links and cancels snapshot downloads. */
  close(done: () => void): void;
}

export function createPeerNetwork(options: PeerNetworkOptions): PeerNetwork {
  return new LanedNetwork(options);
}

/**
 * Chooses the connection for a message. Appends get their own, because they may be large and must
 * not delay heartbeats, votes and acknowledgements.
 */
function laneOf(message: Message): 'control' | 'bulk' {
  return message.type === 'append-request' ? 'bulk' : 'control';
}

interface Peer {
  readonly address: string;
  readonly control: PeerLink;
  readonly bulk: PeerLink;
  /** Passes each message to `control` or `bulk`, and holds back redundant commit notices. */
  readonly notices: CommitNotices;
}

/** A `PeerNetwork` with two connections ("lanes") to each peer: `control` and `bulk`. */
class LanedNetwork implements PeerNetwork {
  readonly #options: PeerNetworkOptions;
  readonly #peers = new Map<NodeId, Peer>();
  readonly #fetches = new Set<SnapshotFetch>();
  #phase: 'new' | 'started' | 'closed' = 'new';
  /** The number of peer links and snapshot downloads still open, including to removed peers. */
  #unclosed = 0;
  #onAllClosed: (() => void) | undefined;
  /** Messages dropped by links that have since closed. */
  #droppedBefore = 0;

  constructor(options: PeerNetworkOptions) {
    this.#options = options;
    this.setPeers(options.peers);
  }

  start(): void {
    this.#phase = 'started';
    for (const { control, bulk } of this.#peers.values()) {
      control.start();
      bulk.start();
    }
  }

  setPeers(members: readonly PeerAddress[]): void {
    if (this.#phase === 'closed') return;
    const others = members.filter(({ id }) => id !== this.#options.self);
    for (const [id, peer] of this.#peers) {
      const isKept = others.some((other) => other.id === id && other.address === peer.address);
      if (!isKept)
        this.#disconnect(id, peer, 'UNAVAILABLE', `${id} was removed or changed its address`);
    }
    for (const other of others) {
      const kept = this.#peers.get(other.id);
      if (kept === undefined) this.#peers.set(other.id, this.#connect(other));
      else for (const link of [kept.control, kept.bulk]) link.setOtherAddresses(other.also ?? []);
    }
  }

  send(message: Message): void {
    this.#peers.get(message.to)?.notices.send(message);
  }

  report(report: PeerReport): void {
    for (const { control } of this.#peers.values()) control.report(report);
  }

  fetchSnapshot(options: SnapshotFetchOptions): { cancel(): void } {
    this.#unclosed += 1;
    const { id } = options.from;
    const address = this.#currentAddress(options.from);
    const fetch = new SnapshotFetch({ ...options, from: { id, address } }, this.#options, () => {
      this.#fetches.delete(fetch);
      this.#closedOne();
    });
    this.#fetches.add(fetch);
    return { cancel: () => fetch.cancel() };
  }

  dialClient(to: MemberAddress, hello: ClientHello, handlers: ClientDialHandlers): ClientDial {
    const { limits, settings, timers, tls } = this.#options;
    const address = this.#currentAddress(to);
    return dialClient({ address, hello, handlers, limits, settings, timers, tls, node: to.id });
  }

  /**
   * The address at which this node last dialed the peer. It may differ from the peer's address in
   * the Raft configuration.
   */
  #currentAddress({ id, address }: MemberAddress): string {
    const peer = this.#peers.get(id);
    return peer?.address === address ? peer.control.address : address;
  }

  connected(): readonly NodeId[] {
    const open = [...this.#peers].filter(([, { control, bulk }]) => control.isOpen && bulk.isOpen);
    return open.map(([id]) => id);
  }

  dropped(): number {
    let dropped = this.#droppedBefore;
    for (const { control, bulk } of this.#peers.values()) dropped += control.dropped + bulk.dropped;
    return dropped;
  }

  close(done: () => void): void {
    this.#phase = 'closed';
    this.#onAllClosed = done;
    for (const fetch of this.#fetches) fetch.cancel();
    for (const [id, peer] of this.#peers) {
      this.#disconnect(id, peer, 'SHUTTING_DOWN', 'this node is shutting down');
    }
    this.#finishIfClosed();
  }

  #connect(peer: PeerAddress): Peer {
    const silent = errorBody('UNAVAILABLE', `${peer.id} stopped responding`);
    const context = this.#options;
    const bulk = new PeerLink({ ...context, peer, lane: 'bulk', onSilent: () => undefined });
    const onSilent = (): void => bulk.giveUp(silent);
    const control = new PeerLink({ ...context, peer, lane: 'control', onSilent });
    this.#unclosed += 2;
    if (this.#phase === 'started') {
      control.start();
      bulk.start();
    }
    const notices = new CommitNotices(context.timers, (message) => {
      (laneOf(message) === 'bulk' ? bulk : control).send(message);
    });
    return { address: peer.address, control, bulk, notices };
  }

  #disconnect(
    id: NodeId,
    { control, bulk }: Peer,
    code: 'UNAVAILABLE' | 'SHUTTING_DOWN',
    why: string,
  ): void {
    this.#peers.delete(id);
    for (const link of [control, bulk]) {
      this.#droppedBefore += link.dropped;
      link.close(errorBody(code, why), () => this.#closedOne());
    }
  }

  #closedOne(): void {
    this.#unclosed -= 1;
    this.#finishIfClosed();
  }

  #finishIfClosed(): void {
    const done = this.#onAllClosed;
    if (this.#unclosed > 0 || done === undefined) return;
    this.#onAllClosed = undefined;
    done();
  }
}
