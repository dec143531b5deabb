import { errorBody, type ErrorBody, type PeerHello, type PeerReport } from '@raftd/protocol';
import type { Message } from '@raftd/raft';
import type { PeerHandlers } from '@raftd/server';
import type { RandomStream } from '../../../kernel/random.js';
import { roundTripHello, type InboundHandler, type PeerHost, type Wire } from './wire.js';

/**
 * The timeout for opening a connection. It is about the delay after which TCP would first
 * retransmit a lost connection request.
 */
const HANDSHAKE_MS = 1_000;

export interface PeerConnectionOptions {
  readonly from: PeerHost;
  readonly handlers: PeerHandlers;
  readonly outboundWire: Wire;
  readonly returnWire: Wire;
  readonly encoded: boolean;
  readonly lane: PeerHello['lane'];
  /** Called when both sides have accepted the handshake. */
  readonly onOpen: (inbound: InboundHandler) => void;
  /** Called once, last, when the connection fails or closes. */
  readonly onClosed: (error: ErrorBody) => void;
}

/** One outbound peer connection, from the handshake until it closes. */
export class PeerConnection {
  readonly #options: PeerConnectionOptions;
  /** The run of the dialling process that opened the connection. A later run gets no replies. */
  readonly #runNumber: number;
  readonly #cancelTimeout: () => void;
  #inbound: InboundHandler | undefined;
  #isOpen = false;
  #isOver = false;

  /** Runs inside the dialling process. */
  constructor(options: PeerConnectionOptions) {
    this.#options = options;
    const { from, handlers, outboundWire, lane } = options;
    this.#runNumber = from.process.runNumber;
    this.#cancelTimeout = from.process.after(HANDSHAKE_MS, () => {
      if (!this.#isOpen) this.#end(errorBody('UNAVAILABLE', 'the handshake timed out'));
    });
    const hello = this.#transmitHello(handlers.hello(outboundWire.to.id, lane));
    outboundWire.sendHandshake(() => {
      this.#onHelloArrived(hello);
    });
  }

  /** Closes the connection without calling the local handlers. */
  closeSilently(): void {
    this.#isOver = true;
    this.#cancelTimeout();
    const inbound = this.#inbound;
    if (inbound === undefined) return;
    this.#options.outboundWire.sendHandshake(() => {
      inbound.isOpen = false;
    });
  }

  /** Simulates a reset from a peer that does not know, or no longer knows, this connection. */
  readonly reset = (): void => {
    this.#answer(() => {
      this.#end(errorBody('UNAVAILABLE', 'the connection was reset'));
    });
  };

  /**
   * Called when the hello arrives at the remote host. Either its port is closed, or its process
   * answers when it next runs.
   */
  #onHelloArrived(hello: PeerHello): void {
    const { process, peerProcess } = this.#options.outboundWire.to;
    const { runNumber } = process;
    if (peerProcess === undefined) {
      this.reset();
      return;
    }
    process.deliver(() => {
      const { handlers, accepted } = peerProcess;
      const refusal = handlers.onHello(hello);
      // The node may have exited because of the hello.
      if (!process.isUp || process.runNumber !== runNumber) return;
      if (refusal !== undefined) {
        this.#answer(() => {
          this.#refused(refusal);
        });
        return;
      }
      const inbound: InboundHandler = {
        hello,
        runNumber,
        isOpen: true,
        onClosed: (error) => this.#closed(error),
      };
      this.#inbound = inbound;
      accepted.admit(inbound);
      const reply = this.#transmitHello(handlers.hello(hello.from.id, hello.lane));
      this.#answer(() => {
        this.#onHello(reply, inbound);
      });
    });
  }

  #onHello(reply: PeerHello, inbound: InboundHandler): void {
    const refusal = this.#options.handlers.onHello(reply);
    if (refusal !== undefined) {
      this.closeSilently();
      this.#options.onClosed(refusal);
      return;
    }
    this.#isOpen = true;
    this.#cancelTimeout();
    this.#options.onOpen(inbound);
  }

  #refused(error: ErrorBody): void {
    const { handlers, outboundWire } = this.#options;
    handlers.onRefused(outboundWire.to.id, error);
    this.#end(error);
  }

  /** Runs inside the remote process when that process closes the connection. */
  #closed(error: ErrorBody | undefined): void {
    if (error === undefined) this.reset();
    else {
      this.#answer(() => {
        this.#end(error);
      });
    }
  }

  /** Sends a packet back to the dialling process, which runs `handle` when it arrives. */
  #answer(handle: () => void): void {
    const { returnWire, from } = this.#options;
    returnWire.sendHandshake(() => {
      const { process } = from;
      if (process.runNumber !== this.#runNumber) return;
      process.deliver(() => {
        if (!this.#isOver) handle();
      });
    });
  }

  #end(error: ErrorBody): void {
    if (this.#isOver) return;
    this.#isOver = true;
    this.#cancelTimeout();
    this.#options.onClosed(error);
  }

  #transmitHello(hello: PeerHello): PeerHello {
    return this.#options.encoded ? roundTripHello(hello) : hello;
  }
}

/**
 * The limits of the random delay before reconnecting, as in the real transport. The delay's upper
 * bound starts at the floor and doubles with each attempt, up to the cap.
 */
const REDIAL_FLOOR_MS = 50;
const REDIAL_CAP_MS = 1_000;

/**
 * The percentage of a peer's crashes that close the connection. The others leave it silent, like a
 * power failure.
 */
const CLOSED_PERCENT = 50;
/**
 * The percentage of cut links that look like a crash of the peer, as behind a firewall that rejects
 * packets.
 */
const REJECTED_PERCENT = 25;

interface DialOptions {
  readonly from: PeerHost;
  readonly handlers: PeerHandlers;
  readonly outboundWire: Wire;
  readonly returnWire: Wire;
  readonly draws: RandomStream;
  /** Decides which failures are reported through `onDown`. */
  readonly detectionRandom: RandomStream;
  readonly encoded: boolean;
}

/**
 * An outbound peer connection that handshakes, sends and reconnects. It models both transport
 * lanes, whose handshakes are equal.
 */
export class Dial {
  readonly #options: DialOptions;
  #connection: PeerConnection | undefined;
  /** The remote end, while connected. */
  #inbound: InboundHandler | undefined;
  #redialDelayMaxMs = REDIAL_FLOOR_MS;
  #isClosed = false;
  /** Whether the link was cut at the previous `send`. */
  #wasCut = false;
  /** Cancels the callback that waits for the peer's process to exit. */
  #stopWatching: (() => void) | undefined;

  constructor(options: DialOptions) {
    this.#options = options;
  }

  /** Runs inside the dialling process. */
  dial(): void {
    if (this.#isClosed) return;
    this.#connection = new PeerConnection({
      ...this.#options,
      lane: 'control',
      onOpen: (inbound) => {
        this.#inbound = inbound;
        this.#redialDelayMaxMs = REDIAL_FLOOR_MS;
        this.#watchPeer(inbound);
      },
      onClosed: () => {
        this.#redialLater();
      },
    });
  }

  send(message: Message): void {
    const { outboundWire, detectionRandom, from, handlers } = this.#options;
    const { isCut } = outboundWire;
    if (isCut && !this.#wasCut && detectionRandom.percent(REJECTED_PERCENT)) {
      from.process.defer(() => handlers.onDown?.(outboundWire.to.id));
    }
    this.#wasCut = isCut;
    if (this.#inbound !== undefined) outboundWire.send(message, this.#inbound, this.#onReset);
    else outboundWire.lose(message, 'not-connected');
  }

  report(report: PeerReport): void {
    if (this.#inbound !== undefined)
      this.#options.outboundWire.report(report, this.#inbound, this.#onReset);
  }

  /** Called when the peer is removed or changes its address. */
  close(): void {
    this.#isClosed = true;
    this.#inbound = undefined;
    this.#connection?.closeSilently();
  }

  /** Called when the remote process does not know this connection. */
  readonly #onReset = (inbound: InboundHandler): void => {
    if (this.#inbound === inbound) this.#connection?.reset();
  };

  #watchPeer(inbound: InboundHandler): void {
    const { outboundWire, returnWire, detectionRandom, from, handlers } = this.#options;
    const { runNumber } = from.process;
    this.#stopWatching?.();
    this.#stopWatching = outboundWire.to.peerProcess?.onDown(() => {
      if (!detectionRandom.percent(CLOSED_PERCENT)) return;
      this.#onReset(inbound);
      returnWire.sendHandshake(() => {
        if (from.process.runNumber === runNumber)
          from.process.deliver(() => handlers.onDown?.(outboundWire.to.id));
      });
    });
  }

  #redialLater(): void {
    this.#inbound = undefined;
    const { draws, from } = this.#options;
    const waitMs = Math.max(REDIAL_FLOOR_MS, draws.between(0, this.#redialDelayMaxMs));
    this.#redialDelayMaxMs = Math.min(REDIAL_CAP_MS, 2 * this.#redialDelayMaxMs);
    from.process.after(waitMs, () => {
      this.dial();
    });
  }
}
