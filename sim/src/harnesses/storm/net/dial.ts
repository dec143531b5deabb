import type { PeerReport } from '@raftd/protocol';
import type { Message } from '@raftd/raft';
import type { PeerHandlers } from '@raftd/server';
import type { RandomStream } from '../../../kernel/random.js';
import type { InboundHandler } from './inbound-handlers.js';
import { PeerConnection } from './peer-connection.js';
import type { PeerEnd } from './peer-end.js';
import type { Wire } from './wire.js';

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

export interface DialOptions {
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
