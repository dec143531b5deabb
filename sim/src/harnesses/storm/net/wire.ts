import {
  decodePeerFrame,
  DEFAULT_WIRE_LIMITS,
  encodePeerFrame,
  type ErrorBody,
  type PeerHello,
  type PeerReport,
} from '@raftd/protocol';
import type { Message, NodeId } from '@raftd/raft';
import type { PeerHandlers } from '@raftd/server';
import type { EventQueue } from '../../../kernel/event-queue.js';
import type { Lost } from '../../../kernel/events.js';
import { freezeMessage } from '../../../kernel/network.js';
import type { SimProcess } from '../../../kernel/process.js';
import { RandomStream } from '../../../kernel/random.js';
import type { StormEvent } from '../events.js';
import type { FaultKind, StormPlan } from '../plan.js';
import { Latency } from './stream.js';

/** A node's process from one start to its exit, as seen by its peers. */
export interface PeerProcess {
  readonly handlers: PeerHandlers;
  /** The connections that peers have opened to this process. */
  readonly accepted: InboundHandlers;
  /** Calls back when the process exits. Returns a function that cancels this. */
  onDown(callback: () => void): () => void;
}

/** A node's interface to the network. */
export interface PeerHost {
  readonly id: NodeId;
  readonly position: number;
  readonly process: SimProcess;
  /** Undefined while the node is not listening. */
  readonly peerProcess: PeerProcess | undefined;
}

/** The accepting side of a peer connection. It stays open until either side closes it. */
export interface InboundHandler {
  readonly hello: PeerHello;
  /** The number of the process run that accepted the connection. */
  readonly runNumber: number;
  isOpen: boolean;
  /** Tells the dialing side that the connection closed, with an error if it was rejected. */
  readonly onClosed: (error: ErrorBody | undefined) => void;
}

/**
 * The inbound connections of one process. A new connection replaces the previous one from the same
 * peer on the same lane.
 */
export class InboundHandlers {
  readonly #handlers: PeerHandlers;
  readonly #byPeer = new Map<string, InboundHandler>();

  constructor(handlers: PeerHandlers) {
    this.#handlers = handlers;
  }

  /** Registers a connection, and closes the previous one from the same peer on the same lane. */
  admit(inbound: InboundHandler): void {
    const { from, lane } = inbound.hello;
    const name = `${from.id} ${lane === 'snapshot' ? lane : 'messages'}`;
    const former = this.#byPeer.get(name);
    this.#byPeer.set(name, inbound);
    if (former !== undefined) close(former, undefined);
  }

  /** Rechecks whether each connected peer would still be admitted. */
  recheckAdmission(): void {
    for (const [name, inbound] of this.#byPeer) {
      if (!inbound.isOpen) continue;
      const error = this.#handlers.onHello(inbound.hello);
      if (error === undefined) continue;
      this.#byPeer.delete(name);
      close(inbound, error);
    }
  }
}

function close(inbound: InboundHandler, error: ErrorBody | undefined): void {
  if (!inbound.isOpen) return;
  inbound.isOpen = false;
  inbound.onClosed(error);
}

/** The dependencies shared by all `Wire`s (one-way paths between two nodes) of a simulation run. */
interface WireDependencies {
  readonly eventQueue: EventQueue;
  readonly links: Links;
  readonly plan: StormPlan;
  observe(event: StormEvent): void;
  onFault(kind: FaultKind): void;
}

/**
 * One of the two connections to a peer. Appends have their own, because large ones must not delay
 * other messages.
 */
type Lane = 0 | 1;

/** The messages that one simulation event sends to one peer on one lane. They travel together. */
interface Frame {
  /** The number of the event that sent the frame. A later event starts a new frame. */
  readonly turn: number;
  readonly messages: Message[];
  /** The receiving end of the connection. */
  readonly inbound: InboundHandler;
  readonly onReset: (inbound: InboundHandler) => void;
}

/**
 * A link that passes only small messages accepts at most this many bytes of entries in one frame.
 */
const NARROW_BYTES = 1_000;
/**
 * A frame above `NARROW_BYTES` blocks its connection for this long, until the transport replaces
 * the connection.
 */
const BLOCKED_MS = 10_000;

type Copy = 'original' | 'duplicate';

/** One direction between two nodes. It outlives the processes at both ends. */
export class Wire {
  readonly to: PeerHost;
  readonly #from: PeerHost;
  readonly #dependencies: WireDependencies;
  /**
   * The link's own random stream, so that what happens to a frame does not depend on other links.
   * Every frame draws equally many numbers from it, whether or not a fault hits the frame.
   */
  readonly #draws: RandomStream;
  readonly #latency: Latency;
  #faultsStopped = false;
  /** For each lane, the current frame and the latest arrival time so far. */
  readonly #frames: [Frame | undefined, Frame | undefined] = [undefined, undefined];
  readonly #latestMs: [number, number] = [0, 0];
  #emptyAtMs = 0;
  #blockedUntilMs = 0;

  constructor(from: PeerHost, to: PeerHost, dependencies: WireDependencies) {
    this.#from = from;
    this.to = to;
    this.#dependencies = dependencies;
    const { seed, profile } = dependencies.plan;
    const slowPercent = this.#has('delay') ? profile.slowPercent : 0;
    this.#draws = new RandomStream(seed, `link/${from.id}/${to.id}`);
    this.#latency = new Latency({ ...profile, slowPercent }, this.#draws, () =>
      dependencies.onFault('delay'),
    );
  }

  /** Stops random faults. Frames that are already delayed do not hold up new ones. */
  stopFaults(): void {
    this.#faultsStopped = true;
    this.#latency.stopFaults();
    this.#latestMs.fill(0);
  }

  get isCut(): boolean {
    return this.#dependencies.links.isCut(this.#from.position, this.to.position);
  }

  /** Whether only small messages pass. */
  get passesOnlySmallMessages(): boolean {
    const { smallMessagesOnly } = this.#dependencies.links;
    return smallMessagesOnly.has(this.#from.position) || smallMessagesOnly.has(this.to.position);
  }

  /** The time by which all packets that were sent so far have arrived. */
  get emptyAtMs(): number {
    return this.#emptyAtMs;
  }

  /** Draws the latency of the next packet. */
  latencyMs(): number {
    const latencyMs = this.#latency.nextMs();
    this.#emptyAtMs = Math.max(this.#emptyAtMs, this.#dependencies.eventQueue.nowMs + latencyMs);
    return latencyMs;
  }

  /** Sends a handshake packet. It is lost only on a cut link, because TCP retransmits. */
  sendHandshake(arrive: () => void): void {
    const { eventQueue } = this.#dependencies;
    eventQueue.at(eventQueue.nowMs + this.latencyMs(), () => {
      if (!this.isCut) arrive();
    });
  }

  /**
   * Sends one message over the connection that ends at `inbound`. Calls `onReset` if the receiver
   * no longer knows the connection.
   */
  send(
    message: Message,
    inbound: InboundHandler,
    onReset: (inbound: InboundHandler) => void,
  ): void {
    const body = freezeMessage(message);
    const lane: Lane = body.type === 'append-request' ? 1 : 0;
    const turn = this.#dependencies.eventQueue.eventsRun;
    const open = this.#frames[lane];
    if (open?.turn === turn && open.inbound === inbound) {
      open.messages.push(body);
      return;
    }
    const frame: Frame = { turn, messages: [body], inbound, onReset };
    this.#frames[lane] = frame;
    this.#transmit(frame, lane);
  }

  /** Sends a periodic peer report. */
  report(
    report: PeerReport,
    inbound: InboundHandler,
    onReset: (inbound: InboundHandler) => void,
  ): void {
    this.sendHandshake(() => {
      const handlers = this.#handlersOf(inbound);
      if (handlers === undefined) onReset(inbound);
      else this.to.process.deliver(() => handlers.onReport(this.#from.id, report));
    });
  }

  /** Reports a message as lost. */
  lose(message: Message, reason: Lost['reason']): void {
    this.#dependencies.observe({ type: 'lost', message, reason });
  }

  /** Whether this kind of fault currently affects the link. */
  #has(kind: FaultKind): boolean {
    return !this.#faultsStopped && this.#dependencies.plan.profile.faults.includes(kind);
  }

  #transmit(frame: Frame, lane: Lane): void {
    const { eventQueue, plan, onFault } = this.#dependencies;
    const { lossPercent, duplicatePercent, latencyMs } = plan.profile;
    const isLost = this.#draws.percent(lossPercent) && this.#has('drop');
    const isDoubled = this.#draws.percent(duplicatePercent) && this.#has('duplicate') && !isLost;
    let arrivesMs = eventQueue.nowMs + this.latencyMs();
    const copyDelayMs = this.#draws.between(0, 4 * latencyMs[1]);
    if (isLost) onFault('drop');
    if (isDoubled) onFault('duplicate');
    if (arrivesMs >= this.#latestMs[lane]) this.#latestMs[lane] = arrivesMs;
    else if (this.#has('reorder')) onFault('reorder');
    else arrivesMs = this.#latestMs[lane];
    eventQueue.at(arrivesMs, () => {
      if (isLost) this.#loseAll(frame, 'chance');
      else this.#arrive(frame, 'original');
    });
    if (isDoubled) eventQueue.at(arrivesMs + copyDelayMs, () => this.#arrive(frame, 'duplicate'));
  }

  #arrive(frame: Frame, copy: Copy): void {
    const { process, peerProcess } = this.to;
    if (this.isCut || this.#blocks(frame)) {
      this.#loseAll(frame, 'cut');
      return;
    }
    const handlers = this.#handlersOf(frame.inbound);
    if (handlers === undefined) {
      this.#loseAll(frame, peerProcess === undefined ? 'node-down' : 'stale-connection');
      frame.onReset(frame.inbound);
      return;
    }
    const { observe, plan } = this.#dependencies;
    const messages = plan.profile.encoded ? roundTripMessages(frame.messages) : frame.messages;
    for (const message of messages) observe({ type: 'delivered', message, copy });
    process.deliver(() => {
      handlers.onMessages(this.#from.id, messages);
    });
  }

  /** Whether a link that passes only small messages drops this frame. */
  #blocks({ messages }: Frame): boolean {
    if (!this.passesOnlySmallMessages || messages[0]?.type !== 'append-request') return false;
    const { nowMs } = this.#dependencies.eventQueue;
    if (nowMs < this.#blockedUntilMs) return true;
    const entries = messages.flatMap((one) => (one.type === 'append-request' ? one.entries : []));
    if (entries.reduce((sum, { payload }) => sum + payload.length, 0) <= NARROW_BYTES) return false;
    this.#blockedUntilMs = nowMs + BLOCKED_MS;
    return true;
  }

  #loseAll(frame: Frame, reason: Lost['reason']): void {
    for (const message of frame.messages) this.lose(message, reason);
  }

  /** Returns undefined if the process that accepted the connection has exited or closed it. */
  #handlersOf(inbound: InboundHandler): PeerHandlers | undefined {
    const { process, peerProcess } = this.to;
    return inbound.isOpen && process.runNumber === inbound.runNumber
      ? peerProcess?.handlers
      : undefined;
  }
}

/** Records which directed links between nodes are cut. Nodes are identified by their index. */
export class Links {
  /** Called after a link is cut or repaired. */
  onChange: (() => void) | undefined;
  /** The nodes whose links pass only small messages. */
  readonly smallMessagesOnly: Set<number> = new Set();
  readonly #count: number;
  readonly #cuts: Uint8Array;

  constructor(count: number) {
    this.#count = count;
    this.#cuts = new Uint8Array(count * count);
  }

  get cutCount(): number {
    let count = 0;
    for (const cut of this.#cuts) count += cut;
    return count;
  }

  isCut(from: number, to: number): boolean {
    return this.#cuts[from * this.#count + to] === 1;
  }

  /** Returns false if the link was already cut. */
  cut(from: number, to: number): boolean {
    return this.#set(from, to, 1);
  }

  /** Returns false if the link was not cut. */
  repair(from: number, to: number): boolean {
    return this.#set(from, to, 0);
  }

  /** Repairs all cut links. */
  heal(): void {
    this.#cuts.fill(0);
    this.onChange?.();
  }

  #set(from: number, to: number, cut: 0 | 1): boolean {
    const at = from * this.#count + to;
    if (from === to || this.#cuts[at] === cut) return false;
    this.#cuts[at] = cut;
    this.onChange?.();
    return true;
  }
}

/** Encodes and decodes messages, as a real connection would. */
function roundTripMessages(messages: readonly Message[]): readonly Message[] {
  const bytes = encodePeerFrame({ type: 'peer-messages', messages });
  const decoded = decodePeerFrame(bytes, DEFAULT_WIRE_LIMITS);
  if (decoded.ok && decoded.value.type === 'peer-messages') return decoded.value.messages;
  throw new Error('peer messages fail an encode/decode round trip');
}

/** Encodes and decodes a hello, as a real connection would. */
export function roundTripHello(hello: PeerHello): PeerHello {
  const decoded = decodePeerFrame(encodePeerFrame(hello), DEFAULT_WIRE_LIMITS);
  if (decoded.ok && decoded.value.type === 'peer-hello') return decoded.value;
  throw new Error('a hello fails an encode/decode round trip');
}
