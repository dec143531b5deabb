import type { Duplex } from 'node:stream';
import type { WebSocket } from 'ws';

/**
 * Calls `onProgress` for each read that completes no frame, with the bytes of such reads since the
 * last frame. The socket must be open, so that `ws` parses each read before this function's `data`
 * listener runs.
 */
export function watchFrameProgress(
  socket: WebSocket,
  stream: Duplex,
  onProgress: (bytes: number) => void,
): void {
  let bytes = 0;
  let isComplete = false;
  const onComplete = (): void => {
    isComplete = true;
  };
  socket.on('message', onComplete).on('ping', onComplete).on('pong', onComplete);
  stream.on('data', ({ length }: Buffer) => {
    bytes = isComplete ? 0 : bytes + length;
    isComplete = false;
    if (bytes > 0) onProgress(bytes);
  });
}
