import type { ErrorBody, PeerHello } from '@raftd/protocol';
import type { PeerHandlers } from '@raftd/server';

/** The accepting side of a peer connection. It stays open until either side closes it. */
export interface InboundHandler {
  readonly hello: PeerHello;
  /** The number of the process run that accepted the connection. */
  readonly life: number;
  isOpen: boolean;
  /** Tells the dialing side that the connection closed, with an error if it was rejected. */
  readonly onClosed: (error: ErrorBody | undefined) => void;
}

/** The inbound connections of one process. The newest connection per peer and lane wins. */
export class InboundHandlers {
  readonly #handlers: PeerHandlers;
  readonly #byPeer = new Map<string, InboundHandler>();

  constructor(handlers: PeerHandlers) {
    this.#handlers = handlers;
  }

  admit(inbound: InboundHandler): void {
    const { from, lane } = inbound.hello;
    const name = `${from.id} ${lane === 'snapshot' ? lane : 'messages'}`;
    const former = this.#byPeer.get(name);
    this.#byPeer.set(name, inbound);
    if (former !== undefined) close(former, undefined);
  }

  /** Rechecks whether each connected peer would still be admitted. */
  review(): void {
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
