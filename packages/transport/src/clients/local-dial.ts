import {
  type ClientDialHandlers,
  type ClientHello,
  decodeClientFrame,
  DEFAULT_WIRE_LIMITS,
  encodeClientFrame,
  errorBody,
  type ErrorBody,
  type Remote,
  type ServerToClientFrame,
} from '@raftd/protocol';
import type { ClientConnection, ClientHandlers } from '../ports.js';
import type { ClientDial } from './client-dial.js';

interface LocalDialOptions {
  /** Registers a connection with the server, and returns the handlers for its frames. */
  readonly accept: (connection: ClientConnection) => ClientHandlers;
  readonly remote: Remote;
  /** True if the server forwards the requests to another member, which then validates them. */
  readonly isRelayed?: boolean;
  readonly hello: ClientHello;
  readonly handlers: ClientDialHandlers;
  /**
   * Receives an exception from `handlers` or from encoding a request, which also closes the
   * connection. An exception from the server is not caught, because it must stop the node.
   */
  readonly onError: (error: unknown) => void;
}

/** Connects to the server in this process. Requests are validated like those from a socket. */
export function dialLocal(options: LocalDialOptions): Pick<ClientDial, 'send' | 'close'> {
  const { accept, remote, hello, handlers, isRelayed, onError } = options;
  let isOpen = true;
  const later = (action: () => void): void => queueMicrotask(() => isOpen && action());
  const close = (error: ErrorBody): void =>
    later(() => {
      isOpen = false;
      server.onClose();
      guarded(() => handlers.onClose(error));
    });
  const guarded = <T>(action: () => T): T | undefined => {
    try {
      return action();
    } catch (error) {
      onError(error);
      close(errorBody('UNAVAILABLE', 'the connection failed on this node'));
      return undefined;
    }
  };
  const send = (frame: ServerToClientFrame): void =>
    later(() => guarded(() => deliver(frame, handlers)));
  // Always report an empty send buffer. Frames are delivered before the next event loop iteration,
  // and the receiver has its own memory limit.
  const server = accept({ remote, send, close, bufferedBytes: () => 0 });
  later(() => server.onHello(hello));
  return {
    send: (requests) =>
      later(() => {
        if (isRelayed) return server.onRequests(requests);
        const decoded = guarded(() =>
          decodeClientFrame(encodeClientFrame({ type: 'requests', requests }), DEFAULT_WIRE_LIMITS),
        );
        if (decoded === undefined) return;
        if (!decoded.ok) close(decoded.error);
        else if (decoded.value.type === 'requests') {
          server.onRefused(decoded.value.refused);
          server.onRequests(decoded.value.requests);
        }
      }),
    close: () => close(errorBody('CLIENT_CLOSED', 'the client closed the connection')),
  };
}

function deliver(frame: ServerToClientFrame, handlers: ClientDialHandlers): void {
  if (frame.type === 'replies') handlers.onReplies(frame.replies);
  else if (frame.type === 'events') handlers.onEvents(frame);
  else if (frame.type === 'watch-ended') handlers.onWatchEnded(frame);
  else if (frame.type === 'welcome') handlers.onWelcome(frame);
}
