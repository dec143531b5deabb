import type { Message } from '@raftd/raft';
import type { WorldProfile } from './profile.js';
import { RandomStream } from './random.js';

/** A message in flight. Each duplicate or replay of a message is a separate packet. */
export interface Packet<Body> {
  readonly id: number;
  readonly from: string;
  readonly to: string;
  readonly body: Body;
  /** The true time of arrival, unless a schedule command delivers the packet earlier. */
  readonly dueMs: number;
  /** Whether this is the original, a duplicate or a replay. A replay may predate a restart. */
  readonly copy: PacketCopy;
}

export type PacketCopy = 'original' | 'duplicate' | 'replay';

/** Whether a cut link drops packets or holds them until it is repaired. */
export type CutMode = 'drop' | 'hold';

/** Above this many packets in flight, the one due last is dropped, as by a full buffer. */
const IN_FLIGHT_MAX = 512;
/** The number of recent packets kept for replay. */
const REPLAY_MAX = 64;

/** Messages in flight, ordered by arrival. The caller supplies latency, loss and duplication. */
export class Network<Body> {
  readonly #inFlight: Packet<Body>[] = [];
  /** The packets that wait at a link cut in `hold` mode. */
  readonly #held: Packet<Body>[] = [];
  /** The latest original packets, which `replay` can resend. */
  readonly #sent: Packet<Body>[] = [];
  readonly #cuts = new Map<string, CutMode>();
  #nextId = 0;

  get inFlightCount(): number {
    return this.#inFlight.length;
  }

  get heldCount(): number {
    return this.#held.length;
  }

  get nextDueMs(): number | undefined {
    return this.#inFlight[0]?.dueMs;
  }

  /** Puts a packet in flight that arrives at the true time `dueMs`. */
  send(from: string, to: string, body: Body, dueMs: number, copy: PacketCopy = 'original'): void {
    const packet: Packet<Body> = { id: this.#nextId, from, to, body, dueMs, copy };
    this.#nextId += 1;
    if (copy === 'original') {
      this.#sent.push(packet);
      if (this.#sent.length > REPLAY_MAX) this.#sent.shift();
    }
    this.#insert(packet);
  }

  /** Takes the n-th packet in flight, modulo their number, if there is any. */
  take(nth: number): Packet<Body> | undefined {
    if (this.#inFlight.length === 0) return undefined;
    return this.#inFlight.splice(nth % this.#inFlight.length, 1)[0];
  }

  /** Removes and returns the earliest packet if it is due by `nowMs`. */
  takeDue(nowMs: number): Packet<Body> | undefined {
    const first = this.#inFlight[0];
    if (first === undefined || first.dueMs > nowMs) return undefined;
    return this.#inFlight.shift();
  }

  /** Sends a second copy of the n-th packet in flight. */
  duplicate(nth: number, dueMs: number): void {
    const packet = this.#inFlight[nth % Math.max(1, this.#inFlight.length)];
    if (packet === undefined) return;
    this.send(packet.from, packet.to, packet.body, dueMs, 'duplicate');
  }

  /** Resends the n-th of the recently sent packets, whether or not it was delivered. */
  replay(nth: number, dueMs: number): void {
    const packet = this.#sent[nth % Math.max(1, this.#sent.length)];
    if (packet === undefined) return;
    this.send(packet.from, packet.to, packet.body, dueMs, 'replay');
  }

  /** Cuts one direction of a link. */
  cut(from: string, to: string, mode: CutMode): void {
    this.#cuts.set(`${from}>${to}`, mode);
  }

  /** Returns how the link from `from` to `to` is cut, or undefined if it is not cut. */
  cutOf(from: string, to: string): CutMode | undefined {
    return this.#cuts.get(`${from}>${to}`);
  }

  /** Keeps a packet that reached a link cut in `hold` mode until `heal` is called. */
  hold(packet: Packet<Body>): void {
    this.#held.push(packet);
  }

  /** Repairs all links. Held packets arrive at `nowMs`. */
  heal(nowMs: number): void {
    this.#cuts.clear();
    for (const packet of this.#held) this.#insert({ ...packet, dueMs: nowMs });
    this.#held.length = 0;
  }

  #insert(packet: Packet<Body>): void {
    let at = this.#inFlight.length;
    while (at > 0 && (this.#inFlight[at - 1]?.dueMs ?? 0) > packet.dueMs) at -= 1;
    this.#inFlight.splice(at, 0, packet);
    if (this.#inFlight.length > IN_FLIGHT_MAX) this.#inFlight.pop();
  }
}

/** Whether the network loses, delays or duplicates one message. */
interface Delivery {
  readonly lost: boolean;
  readonly arrivesMs: number;
  /** When a second copy arrives, if there is one. */
  readonly copyArrivesMs: number | undefined;
}

/**
 * Random network and disk behavior, with one random stream per link and disk. After `stopFaults`,
 * which liveness checks use, messages keep their usual latency but are no longer lost.
 */
export class NetworkConditions {
  readonly #profile: WorldProfile;
  /** The arrival time of the latest message on each link. */
  readonly #arrivalsMs = new Map<string, number>();
  readonly #streams = new Map<string, RandomStream>();
  #faultsStopped = false;

  constructor(profile: WorldProfile) {
    this.#profile = profile;
  }

  /** Stops message loss, long delays, and the duplication of messages and fetched snapshots. */
  stopFaults(): void {
    this.#faultsStopped = true;
  }

  drawDelivery(from: string, to: string, sentMs: number): Delivery {
    const link = `link/${from}/${to}`;
    const stream = this.stream(link);
    const { lossPercent, duplicatePercent, inOrder } = this.#profile;
    // Always draw all numbers, so that a link's k-th message gets the same ones in every run.
    const isLost = stream.percent(lossPercent) && !this.#faultsStopped;
    const isDoubled = stream.percent(duplicatePercent) && !this.#faultsStopped;
    const drawnMs = sentMs + this.#latencyMs(stream);
    const copyMs = sentMs + this.#latencyMs(stream);
    const arrivesMs = inOrder ? Math.max(drawnMs, this.#arrivalsMs.get(link) ?? 0) : drawnMs;
    if (!isLost) this.#arrivalsMs.set(link, arrivesMs);
    return { lost: isLost, arrivesMs, copyArrivesMs: isDoubled ? copyMs : undefined };
  }

  /** Draws the duration of a node's next disk write. */
  writeMs(node: string): number {
    const [low, high] = this.#profile.writeMs;
    return this.stream(`disk/${node}`).between(low, high);
  }

  /** Draws the time that a node needs to write, fetch or restore a snapshot. */
  snapshotMs(node: string): number {
    const [low, high] = this.#profile.snapshotMs;
    return this.stream(`snapshot/${node}`).between(low, high);
  }

  /** Draws whether the snapshot that a node has fetched is delivered to it a second time. */
  isFetchedTwice(node: string): boolean {
    const isDoubled = this.stream(`fetch/${node}`).percent(this.#profile.duplicatePercent);
    return isDoubled && !this.#faultsStopped;
  }

  /** Returns the random stream with this name, which is created on first use. */
  stream(name: string): RandomStream {
    const known = this.#streams.get(name);
    if (known !== undefined) return known;
    const stream = new RandomStream(this.#profile.seed, name);
    this.#streams.set(name, stream);
    return stream;
  }

  #latencyMs(stream: RandomStream): number {
    const { latencyMs, slowPercent, slowMs } = this.#profile;
    const slow = stream.percent(slowPercent);
    const usual = stream.between(latencyMs[0], latencyMs[1]);
    const long = stream.between(latencyMs[1], latencyMs[1] + slowMs);
    return slow && !this.#faultsStopped ? long : usual;
  }
}

/** Freezes a message, because senders, receivers and disks share the object. */
export function freezeMessage(message: Message): Message {
  if (Object.isFrozen(message)) return message;
  if (message.type === 'append-request') {
    for (const entry of message.entries) Object.freeze(entry);
    Object.freeze(message.entries);
  }
  return Object.freeze(message);
}
