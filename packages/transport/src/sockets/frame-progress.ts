import type { Duplex } from 'node:stream';
import type { WebSocket } from 'ws';

/**
 * Calls `onProgress` for each read that continues a frame without completing it. A frame's first
 * read does not count, because a link that blocks large messages may pass one after every redial.
 * The socket must be open, so that `ws` parses each read before this sees it.
 */
export function watchFrameProgress(
  socket: WebSocket,
  stream: Duplex,
  onProgress: () => void,
): void {
  let partialReads = 0;
  const onComplete = (): void => {
    partialReads = -1;
  };
  socket.on('message', onComplete).on('ping', onComplete).on('pong', onComplete);
  stream.on('data', () => {
    partialReads += 1;
    if (partialReads > 1) onProgress();
  });
}
