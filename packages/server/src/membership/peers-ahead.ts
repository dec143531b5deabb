import type { MemberAddress } from '@raftd/protocol';
import { isLater, type LogIndex, type LogPosition, type NodeId } from '@raftd/raft';

/** The maximum number of tracked peers. It bounds memory use and exceeds any real cluster size. */
const PEERS_MAX = 64;

interface Peer extends MemberAddress {
  readonly configuredAt: LogPosition;
}

/**
 * Tracks peers whose configuration is newer than this node's. One may be the leader, and this node
 * needs its address to reply and catch up.
 */
export class PeersAhead {
  readonly #peers = new Map<NodeId, Peer>();

  get peers(): readonly MemberAddress[] {
    return [...this.#peers.values()].map(({ id, address }) => ({ id, address }));
  }

  addressOf(id: NodeId): string | undefined {
    return this.#peers.get(id)?.address;
  }

  /**
   * Records a peer's address. If two processes use the same id, keeps the one with the newer
   * configuration, or the first on a tie.
   */
  meet(id: NodeId, address: string, configuredAt: LogPosition): void {
    const known = this.#peers.get(id);
    if (known === undefined && this.#peers.size >= PEERS_MAX) return;
    if (known !== undefined && !isLater(configuredAt, known.configuredAt)) return;
    if (address !== '') this.#peers.set(id, { id, address, configuredAt });
  }

  /** Stops tracking the peers whose configuration is no longer newer than this node's. */
  forgetUpTo(position: LogPosition, settledIndex: LogIndex): void {
    for (const [id, { configuredAt }] of this.#peers) {
      const isSettled = configuredAt.index <= settledIndex;
      if (isSettled || !isLater(configuredAt, position)) this.#peers.delete(id);
    }
  }
}
