import type { DialOptions, Wire } from '@raftd/client';
import {
  type ClientToServerFrame,
  decodeClientFrame,
  decodeServerFrame,
  DEFAULT_WIRE_LIMITS,
  encodeClientFrame,
  encodeServerFrame,
  type ErrorBody,
  errorBody,
  type ServerToClientFrame,
} from '@raftd/protocol';
import type { ClientConnection, ClientHandlers } from '@raftd/server';
import type { VirtualProcess } from './runtime/process.js';
import type { Network } from './runtime/network.js';

/** The client endpoint of a running node. */
export interface Listener {
  readonly process: VirtualProcess;
  accept(connection: ClientConnection): ClientHandlers;
}

export interface VirtualConnectionOptions {
  /** The client's name on the virtual network. */
  readonly client: string;
  /** The client's process. */
  readonly process: VirtualProcess;
  /** The node's name on the virtual network. */
  readonly node: string;
  /** Returns the node's client endpoint, or undefined while the node is down. */
  readonly listener: () => Listener | undefined;
  readonly network: Network;
  readonly dial: DialOptions;
  /** Whether to drop this frame and break the connection. */
  readonly shouldDrop: (frame: ServerToClientFrame) => boolean;
}

/** A simulated WebSocket for a client. Frames pass through the real codec and arrive in order. */
export class VirtualConnection implements Wire {
  readonly #options: VirtualConnectionOptions;
  #listener: Listener | undefined;
  #handlers: ClientHandlers | undefined;
  /** Set once a frame is lost. As with TCP, no later frame arrives. */
  #isBroken = false;
  #closedAtClient = false;
  #closedAtNode = false;

  constructor(options: VirtualConnectionOptions) {
    this.#options = options;
    this.#sendToNode(options.dial.hello);
    options.process.onExit(() => this.#toNode(() => this.#closeAtNode()));
  }

  send(requests: Parameters<Wire['send']>[0]): void {
    this.#sendToNode({ type: 'requests', requests });
  }

  close(): void {
    const error = errorBody('CLIENT_CLOSED', 'the connection was closed by the client');
    this.#options.process.run(() => this.#toNode(() => this.#closeAtNode()));
    this.#options.process.defer(() => this.#closeAtClient(error));
  }

  #toNode(arrive: () => void): void {
    const { client, node } = this.#options;
    this.#transmit(client, node, arrive);
  }

  #toClient(arrive: () => void): void {
    const { client, node } = this.#options;
    this.#transmit(node, client, arrive);
  }

  /**
   * Sends over the virtual network. A partition breaks the connection without notifying either
   * side.
   */
  #transmit(from: string, to: string, arrive: () => void): void {
    const lose = (): void => {
      this.#isBroken = true;
    };
    this.#options.network.send(from, to, () => (this.#isBroken ? undefined : arrive()), lose);
  }

  #unavailable(reason: string): ErrorBody {
    const { address } = this.#options.dial;
    return errorBody('UNAVAILABLE', `${address} ${reason}`, { address });
  }

  #sendToNode(frame: ClientToServerFrame): void {
    const bytes = encodeClientFrame(frame);
    const arrive = (): void => {
      const listener = this.#resolveListener();
      if (listener === undefined)
        this.#toClient(() => this.#closeAtClient(this.#unavailable('is down')));
      else listener.process.run(() => this.#readAtNode(listener, bytes));
    };
    // A test can call a client's methods while its process is frozen. Sending through the process
    // delays the frame until the process resumes.
    this.#options.process.run(() => this.#toNode(arrive));
  }

  #resolveListener(): Listener | undefined {
    if (this.#listener !== undefined) return this.#listener;
    this.#listener = this.#options.listener();
    this.#listener?.process.onExit(() => {
      this.#toClient(() => this.#closeAtClient(this.#unavailable('went down')));
    });
    return this.#listener;
  }

  #readAtNode(listener: Listener, bytes: Uint8Array): void {
    if (this.#closedAtNode) return;
    const decoded = decodeClientFrame(bytes, DEFAULT_WIRE_LIMITS);
    if (!decoded.ok) {
      this.#closeByNode(decoded.error);
    } else if (decoded.value.type === 'client-hello') {
      this.#handlers = listener.accept({
        send: (frame) => this.#sendToClient(frame),
        bufferedBytes: () => 0,
        close: (error) => this.#closeByNode(error),
      });
      this.#handlers.onHello(decoded.value);
    } else {
      const { requests, refused } = decoded.value;
      if (refused.length > 0) this.#handlers?.onRefused(refused);
      if (requests.length > 0) this.#handlers?.onRequests(requests);
    }
  }

  #closeByNode(error: ErrorBody): void {
    this.#toClient(() => this.#closeAtClient(error));
    this.#listener?.process.defer(() => this.#closeAtNode());
  }

  #closeAtNode(): void {
    this.#listener?.process.run(() => {
      if (this.#closedAtNode) return;
      this.#closedAtNode = true;
      this.#handlers?.onClose();
    });
  }

  #sendToClient(frame: ServerToClientFrame): void {
    if (this.#closedAtNode || this.#isBroken) return;
    if (this.#options.shouldDrop(frame)) {
      this.#isBroken = true;
      this.#listener?.process.defer(() => this.#closeAtNode());
      this.#options.process.defer(() =>
        this.#closeAtClient(this.#unavailable('reset the connection')),
      );
      return;
    }
    const bytes = encodeServerFrame(frame);
    this.#toClient(() => this.#options.process.run(() => this.#readAtClient(bytes)));
  }

  #readAtClient(bytes: Uint8Array): void {
    if (this.#closedAtClient) return;
    const decoded = decodeServerFrame(bytes, DEFAULT_WIRE_LIMITS);
    if (!decoded.ok) throw new Error(`a node sent an invalid frame: ${decoded.error.message}`);
    const { handlers } = this.#options.dial;
    const frame = decoded.value;
    if (frame.type === 'welcome') handlers.onWelcome(frame);
    else if (frame.type === 'replies') handlers.onReplies(frame.replies);
    else if (frame.type === 'events') handlers.onEvents(frame);
    else if (frame.type === 'watch-ended') handlers.onWatchEnded(frame);
  }

  #closeAtClient(error: ErrorBody): void {
    this.#options.process.run(() => {
      if (this.#closedAtClient) return;
      this.#closedAtClient = true;
      this.#options.dial.handlers.onClose(error);
    });
  }
}
