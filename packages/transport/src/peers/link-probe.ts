import type { MemberAddress } from '@raftd/protocol';
import type { PeerContext } from '../ports.js';
import { dial } from '../sockets/web-socket.js';

/** More than a jumbo Ethernet frame, and less than a node's limit on headers. */
const PADDING = 'x'.repeat(10_000);

/**
 * Tests whether large messages reach a peer, with a request that every release answers with 404.
 * It has its own connection, because a message that does not pass blocks all that follow it.
 * Returns a function that cancels the probe.
 */
export function probeLink(
  { id, address }: MemberAddress,
  { tls, timers, settings }: PeerContext,
  done: (hasArrived: boolean) => void,
): () => void {
  const options = { headers: { 'raftd-padding': PADDING } };
  const socket = dial(address, '/peer/probe', options, { tls, node: id });
  if (socket === undefined) return timers.after(0, () => done(false));
  const end = (): void => socket.terminate();
  const cancelTimer = timers.after(settings.handshakeTimeoutMs, end);
  let hasArrived = false;
  socket.on('unexpected-response', (_request, { statusCode }) => {
    // A proxy in front of the peer may refuse the path or the header's size itself.
    hasArrived = statusCode !== undefined && statusCode < 500;
    end();
  });
  // The close event follows every error.
  socket.on('error', () => undefined);
  socket.on('close', () => {
    cancelTimer();
    done(hasArrived);
  });
  return end;
}
