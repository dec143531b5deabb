import { type ErrorBody, errorBody, type PeerHello } from '@raftd/protocol';
import type { PeerHandlers } from '@raftd/server';
import type { InboundHandler } from './inbound-handlers.js';
import { helloAcross } from './peer-codec.js';
import type { PeerEnd } from './peer-end.js';
import type { Wire } from './wire.js';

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
