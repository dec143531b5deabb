import type { PeerReport } from '@raftd/protocol';
import type { Message } from '@raftd/raft';
import type { PeerHandlers } from '@raftd/server';
import type { RandomStream } from '../../../kernel/random.js';
import type { InboundHandler } from './inbound-handlers.js';
import { PeerConnection } from './peer-connection.js';
import type { PeerEnd } from './peer-end.js';
import type { Wire } from './wire.js';

/** As the transport redials: full jitter over a bound that doubles up to the cap. */
const REDIAL_FLOOR_MS = 50;
const REDIAL_CAP_MS = 1_000;

export interface DialOptions {
  readonly from: PeerEnd;
  readonly handlers: PeerHandlers;
  readonly there: Wire;
  readonly back: Wire;
  readonly draws: RandomStream;
  readonly encoded: boolean;
}

/**
 * An outbound peer connection that handshakes, sends and reconnects. It models both transport
 * lanes, whose handshakes are equal.
 */
export class Dial {
  readonly #options: DialOptions;
  #connection: PeerConnection | undefined;
  /** Open: what it leads to. */
  #door: InboundHandler | undefined;
  #boundMs = REDIAL_FLOOR_MS;
  #isClosed = false;

  constructor(options: DialOptions) {
    this.#options = options;
  }

  /** Runs inside the dialling process. */
  dial(): void {
    if (this.#isClosed) return;
    this.#connection = new PeerConnection({
      ...this.#options,
      lane: 'control',
      onOpen: (door) => {
        this.#door = door;
        this.#boundMs = REDIAL_FLOOR_MS;
      },
      onClosed: () => {
        this.#redialLater();
      },
    });
  }

  send(message: Message): void {
    const { there } = this.#options;
    if (this.#door !== undefined) there.send(message, this.#door, this.#onReset);
    else there.lose(message, 'not-connected');
  }

  report(report: PeerReport): void {
    if (this.#door !== undefined) this.#options.there.report(report, this.#door, this.#onReset);
  }

  /** It is no peer any more, or not at this address. */
  close(): void {
    this.#isClosed = true;
    this.#door = undefined;
    this.#connection?.hangUp();
  }

  /** What was sent met a process that knows nothing of this connection. */
  readonly #onReset = (door: InboundHandler): void => {
    if (this.#door === door) this.#connection?.reset();
  };

  #redialLater(): void {
    this.#door = undefined;
    const { draws, from } = this.#options;
    const waitMs = Math.max(REDIAL_FLOOR_MS, draws.between(0, this.#boundMs));
    this.#boundMs = Math.min(REDIAL_CAP_MS, 2 * this.#boundMs);
    from.process.after(waitMs, () => {
      this.dial();
    });
  }
}
