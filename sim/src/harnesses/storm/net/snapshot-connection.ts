import { errorBody, type ErrorBody } from '@raftd/protocol';
import type { SnapshotFetchOptions, SnapshotResult, SnapshotStream } from '@raftd/server';
import type { EventQueue } from '../../../kernel/event-queue.js';
import type { SimProcess } from '../../../kernel/process.js';
import type { RandomStream } from '../../../kernel/random.js';
import type { FaultKind } from '../plan.js';
import { withFlippedBit } from './flip-bit.js';
import { PeerConnection, type PeerConnectionOptions } from './peer-connection.js';
import type { InboundHandler, PeerProcess, Wire } from './wire.js';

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
export class SnapshotConnection implements PartChannel {
  readonly #options: SnapshotConnectionOptions;
  readonly #runNumber: number;
  readonly #connection: PeerConnection;
  readonly #toSender: Pipe;
  readonly #toReceiver: Pipe;
  #sender: SnapshotSender | undefined;
  #writtenParts: number;
  /** The sender's final summary of the snapshot. */
  #summary: { readonly parts: number; readonly checksum: number } | undefined;
  #isOver = false;

  constructor(options: SnapshotConnectionOptions) {
    this.#options = options;
    const { from, outboundWire, returnWire, eventQueue, fetch } = options;
    this.#runNumber = from.process.runNumber;
    this.#writtenParts = fetch.fromPart;
    this.#toSender = new Pipe(outboundWire, eventQueue, this.#break);
    this.#toReceiver = new Pipe(returnWire, eventQueue, this.#break);
    this.#connection = new PeerConnection({
      ...options,
      lane: 'snapshot',
      onOpen: (inbound) => {
        this.#requestSnapshot(inbound);
      },
      onClosed: (error) => {
        this.#finish({ type: 'failed', error });
      },
    });
  }

  readonly cancel = (): void => {
    this.#isOver = true;
    this.#disconnect();
  };

  // ---- called by the sender ----

  sendPart(part: number, bytes: Uint8Array): void {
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
    const arriving = isAltered ? withFlippedBit(bytes, at) : bytes;
    this.#deliver(() => {
      this.#options.fetch.onPart(part, arriving, this.#onPartWritten);
    });
  }

  sendEnd(parts: number, checksum: number): void {
    this.#deliver(() => {
      this.#summary = { parts, checksum };
      this.#disconnect();
      this.#finishIfWritten();
    });
  }

  sendFailure(error: ErrorBody): void {
    this.#deliver(() => {
      this.#disconnect();
      this.#finish({ type: 'failed', error });
    });
  }

  // ---- the receiver ----

  #requestSnapshot(inbound: InboundHandler): void {
    const { from, outboundWire, fetch, windowBytes } = this.#options;
    const { position, fromPart } = fetch;
    this.#toSender.send(() => {
      const { process, peerProcess } = outboundWire.to;
      if (peerProcess === undefined || process.runNumber !== inbound.runNumber) {
        this.#break();
        return;
      }
      this.#breakOnExitOf(peerProcess);
      process.deliver(() => {
        const owner = new SnapshotSender(process, windowBytes, this);
        this.#sender = owner;
        const request = { type: 'snapshot-request', position, fromPart } as const;
        peerProcess.handlers.onSnapshotRequest(from.id, request, owner);
      });
    });
  }

  #breakOnExitOf(owner: PeerProcess): void {
    const { eventQueue, draws } = this.#options;
    const unnoticedMs = draws.between(0, UNNOTICED_MS);
    owner.onDown(() => {
      eventQueue.at(eventQueue.nowMs + unnoticedMs, this.#break);
    });
  }

  readonly #onPartWritten = (): void => {
    this.#writtenParts += 1;
    this.#toSender.send(() => this.#sender?.onPartWritten());
    this.#finishIfWritten();
  };

  /**
   * Completes the download once all parts are written. After the last part has arrived, this no
   * longer needs the connection.
   */
  #finishIfWritten(): void {
    const whole = this.#summary;
    if (whole === undefined || this.#writtenParts < whole.parts) return;
    this.#finish({ type: 'complete', ...whole });
  }

  #finish(result: SnapshotResult): void {
    if (this.#isOver) return;
    this.#isOver = true;
    this.#options.fetch.onEnd(result);
  }

  #disconnect(): void {
    this.#toSender.send(() => this.#sender?.onDisconnected());
    this.#connection.closeSilently();
  }

  #deliver(input: () => void): void {
    this.#toReceiver.send(() => {
      if (this.#isReceiverRunning) this.#runInProcess(input);
      else this.#sender?.onDisconnected();
    });
  }

  /** Breaks the connection and notifies both sides. Data in flight is lost. */
  readonly #break = (): void => {
    this.#toSender.break();
    this.#toReceiver.break();
    this.#sender?.onDisconnected();
    if (!this.#isReceiverRunning || this.#summary !== undefined) return;
    this.#runInProcess(() => {
      this.#finish({ type: 'failed', error: RESET });
    });
  };

  get #isReceiverRunning(): boolean {
    const { process } = this.#options.from;
    return process.isUp && process.runNumber === this.#runNumber;
  }

  #runInProcess(input: () => void): void {
    this.#options.from.process.deliver(() => {
      if (!this.#isOver) input();
    });
  }
}

/** The channel from a snapshot's sender to its receiver. */
interface PartChannel {
  sendPart(part: number, bytes: Uint8Array): void;
  sendEnd(parts: number, checksum: number): void;
  sendFailure(error: ErrorBody): void;
}

/**
 * The sending end of a snapshot download. It sends one part per event loop iteration, within the
 * flow control window.
 */
class SnapshotSender implements SnapshotStream {
  readonly #process: SimProcess;
  readonly #runNumber: number;
  readonly #windowBytes: () => number;
  readonly #channel: PartChannel;
  /** The sizes of the unacknowledged parts, oldest first. */
  readonly #inFlight: number[] = [];
  /** The callback that asks the server for the next part, once the window has room. */
  #next: (() => void) | undefined;
  #isClosed = false;
  #onClosed: (() => void) | undefined;

  constructor(process: SimProcess, windowBytes: () => number, channel: PartChannel) {
    this.#process = process;
    this.#runNumber = process.runNumber;
    this.#windowBytes = windowBytes;
    this.#channel = channel;
  }

  send(part: number, bytes: Uint8Array, next: () => void): void {
    if (this.#isClosed) return;
    this.#inFlight.push(bytes.length);
    this.#next = next;
    this.#channel.sendPart(part, bytes);
    this.#askForNext();
  }

  end(parts: number, checksum: number): void {
    if (!this.#isClosed) this.#channel.sendEnd(parts, checksum);
  }

  fail(error: ErrorBody): void {
    if (!this.#isClosed) this.#channel.sendFailure(error);
  }

  onClosed(callback: () => void): void {
    if (this.#isClosed) callback();
    else this.#onClosed = callback;
  }

  /** Called when the receiver has written another part. */
  onPartWritten(): void {
    this.#runInProcess(() => {
      this.#inFlight.shift();
      this.#askForNext();
    });
  }

  /** Called when the connection closes. */
  onDisconnected(): void {
    this.#runInProcess(() => {
      if (this.#isClosed) return;
      this.#isClosed = true;
      this.#next = undefined;
      this.#onClosed?.();
    });
  }

  #askForNext(): void {
    const next = this.#next;
    const bytes = this.#inFlight.reduce((sum, size) => sum + size, 0);
    if (next === undefined || bytes >= this.#windowBytes()) return;
    this.#next = undefined;
    this.#process.defer(() => {
      if (!this.#isClosed) next();
    });
  }

  #runInProcess(input: () => void): void {
    if (this.#process.runNumber === this.#runNumber) this.#process.deliver(input);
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
  #inFlight: (() => void)[] = [];
  /** The latest arrival time of the data sent so far. */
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
    this.#inFlight.push(arrive);
    if (this.#inFlight.length === 1) this.#arriveAt(this.#latestMs);
  }

  /** Drops all data in flight. */
  break(): void {
    this.#isBroken = true;
    this.#inFlight = [];
  }

  #arriveAt(atMs: number): void {
    this.#eventQueue.at(atMs, () => {
      if (this.#isBroken) return;
      if (this.#wire.isCut || this.#wire.passesOnlySmallMessages) this.#waitForRepair();
      else this.#arrive();
    });
  }

  #arrive(): void {
    this.#silentSinceMs = undefined;
    const arrived = this.#inFlight.shift();
    if (this.#inFlight.length > 0) this.#arriveAt(Math.max(this.#eventQueue.nowMs, this.#latestMs));
    arrived?.();
  }

  #waitForRepair(): void {
    const { nowMs } = this.#eventQueue;
    this.#silentSinceMs ??= nowMs;
    if (nowMs - this.#silentSinceMs < SILENCE_MS) this.#arriveAt(nowMs + RESENT_MS);
    else this.#onBroken();
  }
}
