import { errorBody, type ErrorBody } from '@raftd/protocol';
import type { SnapshotFetchOptions, SnapshotResult, SnapshotStream } from '@raftd/server';
import type { EventQueue } from '../../../kernel/event-queue.js';
import type { SimProcess } from '../../../kernel/process.js';
import type { RandomStream } from '../../../kernel/random.js';
import type { FaultKind } from '../plan.js';
import { altered } from './altered.js';
import { PeerConnection, type PeerConnectionOptions } from './peer-connection.js';
import type { InboundHandler, PeerSide, Wire } from './wire.js';

interface SnapshotConnectionOptions
  extends Omit<PeerConnectionOptions, 'lane' | 'onOpen' | 'onClosed'> {
  readonly eventQueue: EventQueue;
  readonly fetch: SnapshotFetchOptions;
  /** The maximum number of unacknowledged bytes that the sender may have in flight. */
  readonly windowBytes: () => number;
  readonly draws: RandomStream;
  /** The chance, per part, that the connection breaks instead of delivering the part. */
  readonly breakPercent: number;
  /** The chance, per part, that one byte is corrupted. The TCP checksum can miss such errors. */
  readonly alterPercent: number;
  readonly onFault: (kind: FaultKind) => void;
}

const RESET = errorBody('UNAVAILABLE', 'the connection was reset');

/** The time to detect a power failure by missed pings. */
const UNNOTICED_MS = 2_500;

/** The receiving end of one snapshot download, on its own connection. */
export class SnapshotConnection implements PartsWay {
  readonly #options: SnapshotConnectionOptions;
  readonly #life: number;
  readonly #connection: PeerConnection;
  readonly #toOwner: Pipe;
  readonly #toFetcher: Pipe;
  #owner: SnapshotOwner | undefined;
  #taken: number;
  /** The sender's final summary of the snapshot. */
  #whole: { readonly parts: number; readonly checksum: number } | undefined;
  #isOver = false;

  constructor(options: SnapshotConnectionOptions) {
    this.#options = options;
    const { from, there, back, eventQueue, fetch } = options;
    this.#life = from.process.life;
    this.#taken = fetch.fromPart;
    this.#toOwner = new Pipe(there, eventQueue, this.#break);
    this.#toFetcher = new Pipe(back, eventQueue, this.#break);
    this.#connection = new PeerConnection({
      ...options,
      lane: 'snapshot',
      onOpen: (inbound) => {
        this.#ask(inbound);
      },
      onClosed: (error) => {
        this.#finish({ type: 'failed', error });
      },
    });
  }

  readonly cancel = (): void => {
    this.#isOver = true;
    this.#hangUp();
  };

  // ---- called by the sender ----

  carryPart(part: number, bytes: Uint8Array): void {
    const { eventQueue, draws, breakPercent, alterPercent, onFault } = this.#options;
    const isLast = draws.percent(breakPercent);
    const isAltered = draws.percent(alterPercent) && bytes.length > 0;
    const at = Math.floor(draws.next() * bytes.length);
    if (isLast) {
      onFault('drop');
      eventQueue.at(eventQueue.nowMs, this.#break);
      return;
    }
    if (isAltered) onFault('altered-part');
    const arriving = isAltered ? altered(bytes, at) : bytes;
    this.#deliver(() => {
      this.#options.fetch.onPart(part, arriving, this.#onTaken);
    });
  }

  carryEnd(parts: number, checksum: number): void {
    this.#deliver(() => {
      this.#whole = { parts, checksum };
      this.#hangUp();
      this.#finishIfTaken();
    });
  }

  carryFailure(error: ErrorBody): void {
    this.#deliver(() => {
      this.#hangUp();
      this.#finish({ type: 'failed', error });
    });
  }

  // ---- the receiver ----

  #ask(inbound: InboundHandler): void {
    const { from, there, fetch, windowBytes } = this.#options;
    const { position, fromPart } = fetch;
    this.#toOwner.send(() => {
      const { process, peerSide } = there.to;
      if (peerSide === undefined || process.life !== inbound.life) {
        this.#break();
        return;
      }
      this.#loseWith(peerSide);
      process.deliver(() => {
        const owner = new SnapshotOwner(process, windowBytes, this);
        this.#owner = owner;
        const request = { type: 'snapshot-request', position, fromPart } as const;
        peerSide.handlers.onSnapshotRequest(from.id, request, owner);
      });
    });
  }

  #loseWith(owner: PeerSide): void {
    const { eventQueue, draws } = this.#options;
    const unnoticedMs = draws.between(0, UNNOTICED_MS);
    owner.onDown(() => {
      eventQueue.at(eventQueue.nowMs + unnoticedMs, this.#break);
    });
  }

  readonly #onTaken = (): void => {
    this.#taken += 1;
    this.#toOwner.send(() => this.#owner?.onTaken());
    this.#finishIfTaken();
  };

  /** Once all parts have arrived, writing them can finish without the connection. */
  #finishIfTaken(): void {
    const whole = this.#whole;
    if (whole === undefined || this.#taken < whole.parts) return;
    this.#finish({ type: 'complete', ...whole });
  }

  #finish(result: SnapshotResult): void {
    if (this.#isOver) return;
    this.#isOver = true;
    this.#options.fetch.onEnd(result);
  }

  #hangUp(): void {
    this.#toOwner.send(() => this.#owner?.onHungUp());
    this.#connection.hangUp();
  }

  #deliver(input: () => void): void {
    this.#toFetcher.send(() => {
      if (this.#isThere) this.#inside(input);
      else this.#owner?.onHungUp();
    });
  }

  /** Breaks the connection and notifies both sides. Data in flight is lost. */
  readonly #break = (): void => {
    this.#toOwner.break();
    this.#toFetcher.break();
    this.#owner?.onHungUp();
    if (!this.#isThere || this.#whole !== undefined) return;
    this.#inside(() => {
      this.#finish({ type: 'failed', error: RESET });
    });
  };

  get #isThere(): boolean {
    const { process } = this.#options.from;
    return process.isUp && process.life === this.#life;
  }

  #inside(input: () => void): void {
    this.#options.from.process.deliver(() => {
      if (!this.#isOver) input();
    });
  }
}

/** The channel from a snapshot's sender to its receiver. */
interface PartsWay {
  carryPart(part: number, bytes: Uint8Array): void;
  carryEnd(parts: number, checksum: number): void;
  carryFailure(error: ErrorBody): void;
}

/** The sending end of a snapshot download. It sends one part per turn, within a window. */
class SnapshotOwner implements SnapshotStream {
  readonly #process: SimProcess;
  readonly #life: number;
  readonly #windowBytes: () => number;
  readonly #way: PartsWay;
  /** The sizes of the unacknowledged parts, oldest first. */
  readonly #underWay: number[] = [];
  #next: (() => void) | undefined;
  #isClosed = false;
  #onClosed: (() => void) | undefined;

  constructor(process: SimProcess, windowBytes: () => number, way: PartsWay) {
    this.#process = process;
    this.#life = process.life;
    this.#windowBytes = windowBytes;
    this.#way = way;
  }

  send(part: number, bytes: Uint8Array, next: () => void): void {
    if (this.#isClosed) return;
    this.#underWay.push(bytes.length);
    this.#next = next;
    this.#way.carryPart(part, bytes);
    this.#askForNext();
  }

  end(parts: number, checksum: number): void {
    if (!this.#isClosed) this.#way.carryEnd(parts, checksum);
  }

  fail(error: ErrorBody): void {
    if (!this.#isClosed) this.#way.carryFailure(error);
  }

  onClosed(callback: () => void): void {
    if (this.#isClosed) callback();
    else this.#onClosed = callback;
  }

  /** Called when the receiver has written another part. */
  onTaken(): void {
    this.#inside(() => {
      this.#underWay.shift();
      this.#askForNext();
    });
  }

  /** Called when the connection closes. */
  onHungUp(): void {
    this.#inside(() => {
      if (this.#isClosed) return;
      this.#isClosed = true;
      this.#next = undefined;
      this.#onClosed?.();
    });
  }

  #askForNext(): void {
    const next = this.#next;
    const bytes = this.#underWay.reduce((sum, size) => sum + size, 0);
    if (next === undefined || bytes >= this.#windowBytes()) return;
    this.#next = undefined;
    this.#process.defer(() => {
      if (!this.#isClosed) next();
    });
  }

  #inside(input: () => void): void {
    if (this.#process.life === this.#life) this.#process.deliver(input);
  }
}

/** How often data is retransmitted while the link is cut. It approximates TCP's interval. */
const RESENT_MS = 250;

/** A connection breaks after this long without an answer. */
const SILENCE_MS = 10_000;

/** One direction of a TCP connection: data arrives once and in order until it closes. */
class Pipe {
  readonly #wire: Wire;
  readonly #eventQueue: EventQueue;
  readonly #onBroken: () => void;
  #underWay: (() => void)[] = [];
  #latestMs = 0;
  #silentSinceMs: number | undefined;
  #isBroken = false;

  constructor(wire: Wire, eventQueue: EventQueue, onBroken: () => void) {
    this.#wire = wire;
    this.#eventQueue = eventQueue;
    this.#onBroken = onBroken;
  }

  send(arrive: () => void): void {
    if (this.#isBroken) return;
    const { nowMs } = this.#eventQueue;
    this.#latestMs = Math.max(this.#latestMs, nowMs + this.#wire.latencyMs());
    this.#underWay.push(arrive);
    if (this.#underWay.length === 1) this.#arriveAt(this.#latestMs);
  }

  /** Drops all data in flight. */
  break(): void {
    this.#isBroken = true;
    this.#underWay = [];
  }

  #arriveAt(atMs: number): void {
    this.#eventQueue.at(atMs, () => {
      if (this.#isBroken) return;
      if (this.#wire.isCut || this.#wire.isNarrow) this.#waitForMending();
      else this.#arrive();
    });
  }

  #arrive(): void {
    this.#silentSinceMs = undefined;
    const arrived = this.#underWay.shift();
    if (this.#underWay.length > 0) this.#arriveAt(Math.max(this.#eventQueue.nowMs, this.#latestMs));
    arrived?.();
  }

  #waitForMending(): void {
    const { nowMs } = this.#eventQueue;
    this.#silentSinceMs ??= nowMs;
    if (nowMs - this.#silentSinceMs < SILENCE_MS) this.#arriveAt(nowMs + RESENT_MS);
    else this.#onBroken();
  }
}
