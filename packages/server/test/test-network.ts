import {
  type ErrorBody,
  errorBody,
  type MemberAddress,
  type PeerAddress,
  type PeerHello,
} from '@raftd/protocol';
import type { Message, NodeId } from '@raftd/raft';
import type {
  PeerHandlers,
  PeerTransport,
  SnapshotFetchOptions,
  SnapshotStream,
} from '../src/index.js';
import type { VirtualProcess } from './virtual-time.js';

const TRIP_MS = 1;
const REDIAL_MS = 20;
/** The flow control window for snapshots. */
const WINDOW_PARTS = 2;

/** An in-process replacement for the transport. */
export class TestNetwork {
  readonly #byAddress = new Map<string, TestPeers>();
  /** `from>to` pairs between which nothing passes. */
  readonly #cut = new Set<string>();
  /** Delivered snapshot parts and their senders. */
  readonly parts: { readonly from: NodeId; readonly part: number }[] = [];
  isDialling = false;

  /** Replaces any earlier listener at the address. */
  listen(peers: TestPeers): void {
    this.#byAddress.get(peers.self.address)?.end();
    this.#byAddress.set(peers.self.address, peers);
  }

  startDialling(): void {
    this.isDialling = true;
    for (const peers of this.#byAddress.values()) peers.dialAll();
  }

  at(address: string): TestPeers | undefined {
    const peers = this.#byAddress.get(address);
    return peers?.process.isOver === true ? undefined : peers;
  }

  cut(from: string, to: string): void {
    this.#cut.add(`${from}>${to}`);
  }

  heal(): void {
    this.#cut.clear();
  }

  passes(from: TestPeers, to: TestPeers): boolean {
    return !to.process.isOver && !this.#cut.has(`${from.self.id}>${to.self.id}`);
  }
}

/** An outbound link, which exchanges hellos, sends messages and reconnects. */
interface Link {
  readonly to: MemberAddress;
  there: TestPeers | undefined;
  isDialling: boolean;
}

/** One process's end of the network. */
export class TestPeers implements PeerTransport {
  readonly self: MemberAddress;
  readonly process: VirtualProcess;
  /** Set after the server is created, because the server needs this object first. */
  handlers: PeerHandlers | undefined;
  readonly #network: TestNetwork;
  readonly #links = new Map<NodeId, Link>();
  /** Admitted inbound peers. */
  readonly #admitted = new Map<NodeId, { readonly hello: PeerHello; readonly from: TestPeers }>();

  constructor(network: TestNetwork, self: MemberAddress, process: VirtualProcess) {
    this.#network = network;
    this.self = self;
    this.process = process;
  }

  /** The current outbound peers and their addresses. */
  get dialled(): readonly string[] {
    return [...this.#links.values()].map(({ to }) => to.address).sort();
  }

  setPeers(members: readonly PeerAddress[]): void {
    for (const [id, { to }] of this.#links) {
      if (!members.some((one) => one.id === id && one.address === to.address)) this.#hangUp(id);
    }
    for (const to of members) {
      if (to.id === this.self.id || this.#links.has(to.id)) continue;
      const link: Link = { to, there: undefined, isDialling: false };
      this.#links.set(to.id, link);
      this.#dial(link);
    }
    this.#review();
  }

  dialAll(): void {
    for (const link of this.#links.values()) this.#dial(link);
  }

  send(message: Message): void {
    const there = this.#connected(this.#links.get(message.to));
    if (there === undefined) return;
    this.#carry(there, () => there.#receive(this, (to) => to.onMessages(this.self.id, [message])));
  }

  report(report: Parameters<PeerTransport['report']>[0]): void {
    for (const link of this.#links.values()) {
      const there = this.#connected(link);
      if (there === undefined) continue;
      this.#carry(there, () => there.#receive(this, (to) => to.onReport(this.self.id, report)));
    }
  }

  fetchSnapshot(options: SnapshotFetchOptions): { cancel(): void } {
    const fetch = new TestFetch(this.#network, this, options);
    return { cancel: () => fetch.end(undefined) };
  }

  end(): void {
    this.process.end();
  }

  /** Delivers to `there` after a short delay, unless the link is cut. */
  #carry(there: TestPeers, arrive: () => void): void {
    there.process.after(TRIP_MS, () => {
      if (this.#network.passes(this, there)) arrive();
    });
  }

  #receive(from: TestPeers, hand: (handlers: PeerHandlers) => void): void {
    const isAdmitted = this.#admitted.get(from.self.id)?.from === from;
    if (isAdmitted && this.handlers !== undefined) hand(this.handlers);
  }

  /** A dead peer is detected on the next send. */
  #connected(link: Link | undefined): TestPeers | undefined {
    if (link?.there?.process.isOver === true) {
      link.there = undefined;
      this.#dial(link);
    }
    return link?.there;
  }

  #dial(link: Link): void {
    const { to } = link;
    if (!this.#network.isDialling || link.isDialling || this.#links.get(to.id) !== link) return;
    link.isDialling = true;
    this.process.after(REDIAL_MS, () => {
      link.isDialling = false;
      if (link.there === undefined) this.#dial(link);
    });
    const there = this.#network.at(to.address);
    const hello = this.handlers?.hello(to.id, 'control');
    if (there === undefined || hello === undefined) return;
    this.#carry(there, () => {
      const answer = there.#admit(hello, this);
      there.#carry(this, () => this.#onAnswer(link, there, answer));
    });
  }

  #admit(hello: PeerHello, from: TestPeers): PeerHello | ErrorBody {
    if (this.handlers === undefined) return errorBody('UNAVAILABLE', 'nobody is there');
    const refusal = this.handlers.onHello(hello);
    if (refusal !== undefined) return refusal;
    this.#admitted.set(hello.from.id, { hello, from });
    return this.handlers.hello(hello.from.id, 'control');
  }

  #onAnswer(link: Link, there: TestPeers, answer: PeerHello | ErrorBody): void {
    if (this.#links.get(link.to.id) !== link) return;
    if ('code' in answer) this.handlers?.onRefused(link.to.id, answer);
    else if (answer.from.id === link.to.id && this.handlers?.onHello(answer) === undefined) {
      link.there = there;
    }
  }

  /** Like `Listener.reviewPeers`: disconnects peers that would now be rejected. */
  #review(): void {
    for (const [id, { hello, from }] of this.#admitted) {
      if (this.handlers?.onHello(hello) === undefined) continue;
      this.#admitted.delete(id);
      const link = from.#links.get(this.self.id);
      if (link?.there === this) link.there = undefined;
      if (link !== undefined) from.#dial(link);
    }
  }

  #hangUp(id: NodeId): void {
    this.#links.delete(id);
  }
}

/** A snapshot download with flow control. */
class TestFetch implements SnapshotStream {
  readonly #network: TestNetwork;
  readonly #here: TestPeers;
  readonly #there: TestPeers | undefined;
  readonly #options: SnapshotFetchOptions;
  #underWay = 0;
  #next: (() => void) | undefined;
  #total: { readonly parts: number; readonly checksum: number } | undefined;
  #taken: number;
  #isOver = false;
  #isClosed = false;
  #onClosed: (() => void) | undefined;

  constructor(network: TestNetwork, here: TestPeers, options: SnapshotFetchOptions) {
    this.#network = network;
    this.#here = here;
    this.#options = options;
    this.#taken = options.fromPart;
    this.#there = network.at(options.from.address);
    here.process.after(TRIP_MS, () => this.#ask());
    this.#watch();
  }

  send(part: number, bytes: Uint8Array, next: () => void): void {
    if (this.#isClosed) return;
    this.#underWay += 1;
    this.#next = next;
    this.#arrive(() => {
      this.#network.parts.push({ from: this.#options.from.id, part });
      this.#options.onPart(part, bytes, () => this.#onTaken());
    });
    this.#askForNext();
  }

  end(parts: number | undefined, checksum = 0): void {
    if (parts === undefined) {
      this.#isOver = true;
      this.#close();
      return;
    }
    this.#arrive(() => {
      this.#total = { parts, checksum };
      this.#close();
      this.#finishIfTaken();
    });
  }

  fail(error: ErrorBody): void {
    this.#arrive(() => this.#break(error));
  }

  onClosed(callback: () => void): void {
    if (this.#isClosed) callback();
    else this.#onClosed = callback;
  }

  #ask(): void {
    const { position, fromPart } = this.#options;
    const hello = this.#here.handlers?.hello(this.#options.from.id, 'snapshot');
    const handlers = this.#there?.handlers;
    if (handlers === undefined || hello === undefined || !this.#passes()) {
      this.#break(errorBody('UNAVAILABLE', 'nobody is there'));
      return;
    }
    const refusal = handlers.onHello(hello);
    if (refusal !== undefined) this.#break(refusal);
    else {
      const request = { type: 'snapshot-request', position, fromPart } as const;
      handlers.onSnapshotRequest(this.#here.self.id, request, this);
    }
  }

  /** A cut connection is detected on the next delivery. */
  #arrive(handle: () => void): void {
    this.#here.process.after(TRIP_MS, () => {
      if (this.#isOver) return;
      if (this.#passes()) handle();
      else this.#break(errorBody('UNAVAILABLE', 'the connection broke'));
    });
  }

  /** Polls to detect that the other process has died. */
  #watch(): void {
    this.#here.process.after(REDIAL_MS, () => {
      if (this.#isClosed) return;
      if (this.#passes()) this.#watch();
      else this.#break(errorBody('UNAVAILABLE', 'the connection broke'));
    });
  }

  #passes(): boolean {
    const there = this.#there;
    if (there === undefined || there.process.isOver) return false;
    return this.#network.passes(this.#here, there) && this.#network.passes(there, this.#here);
  }

  #onTaken(): void {
    this.#underWay -= 1;
    this.#taken += 1;
    this.#askForNext();
    this.#finishIfTaken();
  }

  #askForNext(): void {
    const next = this.#next;
    if (next === undefined || this.#underWay >= WINDOW_PARTS) return;
    this.#next = undefined;
    this.#there?.process.defer(() => {
      if (!this.#isClosed) next();
    });
  }

  #finishIfTaken(): void {
    const total = this.#total;
    if (this.#isOver || total === undefined || this.#taken < total.parts) return;
    this.#isOver = true;
    this.#options.onEnd({ type: 'complete', ...total });
  }

  #break(error: ErrorBody): void {
    if (this.#isOver) return;
    this.#isOver = true;
    this.#close();
    this.#options.onEnd({ type: 'failed', error });
  }

  #close(): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#onClosed?.();
  }
}
