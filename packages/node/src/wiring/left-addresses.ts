// The log keeps the addresses that the members had when they were added. In a copy of a cluster,
// those addresses lead to the original cluster, so they are neither dialed nor given to clients.

import type {
  ClientConnection,
  MemberAddress,
  PeerAddress,
  Reply,
  ServerToClientFrame,
} from '@raftd/protocol';
import type { PeerTransport } from '@raftd/server';
import type { PeerNetwork } from '@raftd/transport';
import { includesPeer } from '../cluster/known-peers.js';
import type { PeerWatch } from '../cluster/peer-watch.js';

/** A placeholder address. Connecting to it fails at once. */
const NO_ADDRESS = 'an unknown address';

/**
 * Returns the transport through which the server reaches its peers at their present addresses.
 * `onPeers` is called after the peers have changed.
 */
export function peerTransport(
  watch: PeerWatch,
  network: () => PeerNetwork,
  onPeers: () => void,
): PeerTransport {
  const atPresentAddress = (peer: MemberAddress): MemberAddress =>
    presentAddresses([peer], watch)[0] ?? { id: peer.id, address: NO_ADDRESS };
  return {
    send: (message) => network().send(message),
    report: (report) => network().report(report),
    setPeers: (members) => {
      watch.setMembers(members, (present) => network().setPeers(present));
      onPeers();
    },
    fetchSnapshot: (options) =>
      network().fetchSnapshot({ ...options, from: atPresentAddress(options.from) }),
    dialClient: (to, hello, handlers) =>
      network().dialClient(atPresentAddress(to), hello, handlers),
  };
}

/**
 * Replaces each member's address from before the data directory was moved or copied with its
 * present address. Omits a member whose present address is unknown.
 */
export function presentAddresses(
  members: readonly PeerAddress[],
  watch: PeerWatch,
): readonly MemberAddress[] {
  return members.flatMap((member) => {
    if (!includesPeer(watch.known.left ?? [], member)) return [member];
    const address = watch.members.find(({ id }) => id === member.id)?.address;
    return address === undefined ? [] : [{ id: member.id, address }];
  });
}

/** Gives a client only the present addresses of the members. */
export function withPresentAddresses(client: ClientConnection, watch: PeerWatch): ClientConnection {
  if (!watch.known.left?.length) return client;
  const inReply = ({ requestId, body }: Reply): Reply => {
    if (body.type !== 'status') return { requestId, body };
    const members = presentAddresses(body.status.members, watch);
    return { requestId, body: { ...body, status: { ...body.status, members } } };
  };
  const inFrame = (frame: ServerToClientFrame): ServerToClientFrame => {
    if (frame.type === 'replies') return { ...frame, replies: frame.replies.map(inReply) };
    if (frame.type !== 'welcome') return frame;
    return { ...frame, members: presentAddresses(frame.members, watch) };
  };
  return {
    remote: client.remote,
    admit: (...login) => client.admit?.(...login),
    send: (frame) => client.send(inFrame(frame)),
    bufferedBytes: () => client.bufferedBytes(),
    setPaused: (isPaused) => client.setPaused?.(isPaused),
    close: (error) => client.close(error),
  };
}
