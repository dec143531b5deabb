import {
  type ClientConnection,
  type ClientHandlers,
  errorBody,
  type PeerHandlers,
} from '@raftd/protocol';

const ignore = (): undefined => undefined;

/** Closes a client's connection with an error that makes it try again, or try another node. */
export function refuseClient(connection: ClientConnection, reason: string): ClientHandlers {
  return {
    onHello: () => connection.close(errorBody('UNAVAILABLE', reason)),
    onRequests: ignore,
    onRefused: ignore,
    onClose: ignore,
  };
}

/** Refuses every peer's handshake. */
export function refusePeers(reason: string): PeerHandlers {
  return {
    onHello: () => errorBody('UNAVAILABLE', reason),
    hello: () => {
      throw new Error('a refused handshake gets no hello');
    },
    onRefused: ignore,
    onMessages: ignore,
    onReport: ignore,
    onSnapshotRequest: ignore,
  };
}
