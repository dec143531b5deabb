import { errorBody, type ErrorBody, type PeerHello, type PeerReport } from '@raftd/protocol';
import type { Message } from '@raftd/raft';
import type { PeerHandlers } from '@raftd/server';
import type { RandomStream } from '../../../kernel/random.js';
import { helloAcross, type InboundHandler, type PeerEnd, type Wire } from './wire.js';

/**
 * The timeout for opening a connection. It is about the delay after which TCP would first
 * retransmit a lost connection request.
 */
const HANDSHAKE_MS = 1_000;

export interface PeerConnectionOptions {
  readonly from: PeerEnd;
  readonly handlers: PeerHandlers;
  readonly there: Wire;
  readonly back: Wire;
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
  readonly #life: number;
  readonly #cancelTimeout: () => void;
  #inbound: InboundHandler | undefined;
  #isOpen = false;
  #isOver = false;

  /** Runs inside the dialling process. */
  constructor(options: PeerConnectionOptions) {
    this.#options = options;
    const { from, handlers, there, lane } = options;
    this.#life = from.process.life;
    this.#cancelTimeout = from.process.after(HANDSHAKE_MS, () => {
      if (!this.#isOpen) this.#end(errorBody('UNAVAILABLE', 'the handshake timed out'));
    });
    const hello = this.#cross(handlers.hello(there.to.id, lane));
    there.carry(() => {
      this.#reach(hello);
    });
  }

  /** Closes the connection without calling the local handlers. */
  hangUp(): void {
    this.#isOver = true;
    this.#cancelTimeout();
    const inbound = this.#inbound;
    if (inbound === undefined) return;
    this.#options.there.carry(() => {
      inbound.isOpen = false;
    });
  }

  /** Simulates a reset from a peer that does not know, or no longer knows, this connection. */
  readonly reset = (): void => {
    this.#answer(() => {
      this.#end(errorBody('UNAVAILABLE', 'the connection was reset'));
    });
  };

  /** The hello arrives at a closed port, or at a process that answers when it next runs. */
  #reach(hello: PeerHello): void {
    const { process, peerSide } = this.#options.there.to;
    const { life } = process;
    if (peerSide === undefined) {
      this.reset();
      return;
    }
    process.deliver(() => {
      const { handlers, accepted } = peerSide;
      const refusal = handlers.onHello(hello);
      // The node may have exited because of the hello.
      if (!process.isUp || process.life !== life) return;
      if (refusal !== undefined) {
        this.#answer(() => {
          this.#refused(refusal);
        });
        return;
      }
      const inbound: InboundHandler = {
        hello,
        life,
        isOpen: true,
        onClosed: (error) => this.#closed(error),
      };
      this.#inbound = inbound;
      accepted.admit(inbound);
      const reply = this.#cross(handlers.hello(hello.from.id, hello.lane));
      this.#answer(() => {
        this.#onHello(reply, inbound);
      });
    });
  }

  #onHello(reply: PeerHello, inbound: InboundHandler): void {
    const refusal = this.#options.handlers.onHello(reply);
    if (refusal !== undefined) {
      this.hangUp();
      this.#options.onClosed(refusal);
      return;
    }
    this.#isOpen = true;
    this.#cancelTimeout();
    this.#options.onOpen(inbound);
  }

  #refused(error: ErrorBody): void {
    const { handlers, there } = this.#options;
    handlers.onRefused(there.to.id, error);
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

  #answer(handle: () => void): void {
    const { back, from } = this.#options;
    back.carry(() => {
      const { process } = from;
      if (process.life !== this.#life) return;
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

  #cross(hello: PeerHello): PeerHello {
    return this.#options.encoded ? helloAcross(hello) : hello;
  }
}

/**
 * The limits of the random delay before reconnecting, as in the real transport. The delay's upper
 * bound starts at the floor and doubles with each attempt, up to the cap.
 */
const REDIAL_FLOOR_MS = 50;
const REDIAL_CAP_MS = 1_000;

/** How often a peer's crash closes the connection. Otherwise it is silent, like a power failure. */
const CLOSED_PERCENT = 50;
/** How often a cut link is taken for a crash, as behind a firewall that rejects packets. */
const REJECTED_PERCENT = 25;

interface DialOptions {
  readonly from: PeerEnd;
  readonly handlers: PeerHandlers;
  readonly there: Wire;
  readonly back: Wire;
  readonly draws: RandomStream;
  /** Decides which failures are reported through `onDown`. */
  readonly detections: RandomStream;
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
  #boundMs = REDIAL_FLOOR_MS;
  #isClosed = false;
  #wasCut = false;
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
        this.#boundMs = REDIAL_FLOOR_MS;
        this.#watchPeer(inbound);
      },
      onClosed: () => {
        this.#redialLater();
      },
    });
  }

  send(message: Message): void {
    const { there, detections, from, handlers } = this.#options;
    const { isCut } = there;
    if (isCut && !this.#wasCut && detections.percent(REJECTED_PERCENT)) {
      from.process.defer(() => handlers.onDown?.(there.to.id));
    }
    this.#wasCut = isCut;
    if (this.#inbound !== undefined) there.send(message, this.#inbound, this.#onReset);
    else there.lose(message, 'not-connected');
  }

  report(report: PeerReport): void {
    if (this.#inbound !== undefined)
      this.#options.there.report(report, this.#inbound, this.#onReset);
  }

  /** Called when the peer is removed or changes its address. */
  close(): void {
    this.#isClosed = true;
    this.#inbound = undefined;
    this.#connection?.hangUp();
  }

  /** Called when the remote process does not know this connection. */
  readonly #onReset = (inbound: InboundHandler): void => {
    if (this.#inbound === inbound) this.#connection?.reset();
  };

  #watchPeer(inbound: InboundHandler): void {
    const { there, back, detections, from, handlers } = this.#options;
    const { life } = from.process;
    this.#stopWatching?.();
    this.#stopWatching = there.to.peerSide?.onDown(() => {
      if (!detections.percent(CLOSED_PERCENT)) return;
      this.#onReset(inbound);
      back.carry(() => {
        if (from.process.life === life) from.process.deliver(() => handlers.onDown?.(there.to.id));
      });
    });
  }

  #redialLater(): void {
    this.#inbound = undefined;
    const { draws, from } = this.#options;
    const waitMs = Math.max(REDIAL_FLOOR_MS, draws.between(0, this.#boundMs));
    this.#boundMs = Math.min(REDIAL_CAP_MS, 2 * this.#boundMs);
    from.process.after(waitMs, () => {
      this.dial();
    });
  }
}
