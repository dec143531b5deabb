import { readFileSync, watchFile } from 'node:fs';
import type { RaftdSettings } from '@raftd/node/internal';
import type { ClientDial, PeerNetwork } from '@raftd/transport';

/**
 * Closes a node's outgoing connections to the peers that `NodeFaults` lists for it, and keeps them
 * closed. That needs no firewall or root access, and works with TLS.
 */
export function partitioned(network: PeerNetwork, { id, peers }: RaftdSettings): PeerNetwork {
  const file = process.env['PLAYGROUND_PARTITIONS'] ?? '';
  let members: Parameters<PeerNetwork['setPeers']>[0] = peers;
  let blocked: readonly string[] = [];
  /** The open connections that forward clients' requests, each with its peer. */
  const relays = new Map<ClientDial, string>();
  const closeBlocked = (): void => {
    network.setPeers(members.filter((member) => !blocked.includes(member.id)));
    for (const [relay, to] of relays) if (blocked.includes(to)) relay.close();
  };
  const reload = (): void => {
    blocked = (JSON.parse(readFileSync(file, 'utf8')) as Record<string, string[]>)[id] ?? [];
    closeBlocked();
  };
  reload();
  watchFile(file, { interval: 100, persistent: false }, (stats) => stats.isFile() && reload());
  return {
    start: () => network.start(),
    send: (message) => network.send(message),
    report: (report) => network.report(report),
    // A download starts only after a message from the peer, which is blocked in the same way.
    fetchSnapshot: (options) => network.fetchSnapshot(options),
    connected: () => network.connected(),
    dropped: () => network.dropped(),
    close: (done) => network.close(done),
    setPeers: (current) => {
      members = current;
      closeBlocked();
    },
    dialClient: (to, hello, handlers) => {
      const relay: ClientDial = network.dialClient(to, hello, {
        ...handlers,
        onClose: (error) => {
          relays.delete(relay);
          handlers.onClose(error);
        },
      });
      relays.set(relay, to.id);
      queueMicrotask(closeBlocked);
      return relay;
    },
  };
}
