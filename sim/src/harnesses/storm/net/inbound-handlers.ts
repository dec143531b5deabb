import type { ErrorBody, PeerHello } from '@raftd/protocol';
import type { PeerHandlers } from '@raftd/server';

/** The listening side of one connection between nodes: open until either side lets go of it. */
export interface InboundHandler {
  readonly hello: PeerHello;
  /** Of the process that it belongs to. */
  readonly life: number;
  isOpen: boolean;
  /** Tells whoever dialled that it is over; with a reason where he was shown the door. */
  readonly onClosed: (error: ErrorBody | undefined) => void;
}

/** The inbound connections of one process. The newest connection per peer and lane wins. */
export class InboundHandlers {
  readonly #handlers: PeerHandlers;
  readonly #doors = new Map<string, InboundHandler>();

  constructor(handlers: PeerHandlers) {
    this.#handlers = handlers;
  }

  admit(door: InboundHandler): void {
    const { from, lane } = door.hello;
    const name = `${from.id} ${lane === 'snapshot' ? lane : 'messages'}`;
    const former = this.#doors.get(name);
    this.#doors.set(name, door);
    if (former !== undefined) close(former, undefined);
  }

  /** Everybody was let in once: would they be now? */
  review(): void {
    for (const [name, door] of this.#doors) {
      if (!door.isOpen) continue;
      const error = this.#handlers.onHello(door.hello);
      if (error === undefined) continue;
      this.#doors.delete(name);
      close(door, error);
    }
  }
}

function close(door: InboundHandler, error: ErrorBody | undefined): void {
  if (!door.isOpen) return;
  door.isOpen = false;
  door.onClosed(error);
}
