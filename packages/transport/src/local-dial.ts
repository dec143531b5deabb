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
import type { ClientDial } from './client-dial.js';
import type { ClientConnection, ClientHandlers } from './ports.js';

export interface LocalDialOptions {
  readonly accept: (connection: ClientConnection) => ClientHandlers;
  readonly remote: Remote;
  /** True if the server forwards the requests to another member, which then validates them. */
  readonly isRelayed?: boolean;
  readonly hello: ClientHello;
  readonly handlers: ClientDialHandlers;
}

/** Connects to the server in this process. Requests are validated like those from a socket. */
export function dialLocal(options: LocalDialOptions): Pick<ClientDial, 'send' | 'close'> {
  const { accept, remote, hello, handlers, isRelayed } = options;
  let isOpen = true;
  const later = (action: () => void): void => queueMicrotask(() => isOpen && action());
  const close = (error: ErrorBody): void =>
    later(() => {
      isOpen = false;
      server.onClose();
      handlers.onClose(error);
    });
  const send = (frame: ServerToClientFrame): void => later(() => deliver(frame, handlers));
  // Always report an empty send buffer. Frames are delivered before the next event loop iteration,
  // and the receiver has its own memory limit.
  const server = accept({ remote, send, close, bufferedBytes: () => 0 });
  later(() => server.onHello(hello));
  return {
    send: (requests) =>
      later(() => {
        if (isRelayed) return server.onRequests(requests);
        const bytes = encodeClientFrame({ type: 'requests', requests });
        const decoded = decodeClientFrame(bytes, DEFAULT_WIRE_LIMITS);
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
