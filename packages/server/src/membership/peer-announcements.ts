import type { PeerHello } from '@raftd/protocol';
import type { NodeId } from '@raftd/raft';

type Announced = Pick<PeerHello, 'featureLevel' | 'clientAddress' | 'stateQuotaBytes'>;

/**
 * What each member announced in its last handshake: its highest supported state machine version
 * (`featureLevel`), client address and state quota. The values are kept while the member is down.
 */
export class PeerAnnouncements {
  #members: readonly NodeId[];
  readonly #announced = new Map<NodeId, Announced>();

  constructor(members: readonly NodeId[], self: NodeId, own: Announced) {
    this.#members = members;
    this.#announced.set(self, own);
  }

  setMembers(members: readonly NodeId[]): void {
    this.#members = members;
  }

  /** Records what the node `id` announced in a handshake. */
  heard(id: NodeId, announced: Announced): void {
    this.#announced.set(id, announced);
  }

  /** What the node `id` last announced, or undefined if it has sent no handshake. */
  of(id: NodeId): Announced | undefined {
    return this.#announced.get(id);
  }

  /** The members that have not sent a handshake since this process started. */
  unheard(): readonly NodeId[] {
    return this.#members.filter((id) => !this.#announced.has(id));
  }

  /**
   * Whether every member has announced the same feature level (the newest state machine version
   * that it supports).
   */
  haveSameLevel(): boolean {
    const levels = new Set(this.#members.map((id) => this.of(id)?.featureLevel));
    return levels.size === 1 && !levels.has(undefined);
  }

  /**
   * The highest feature level (state machine version) that all members support. Undefined until
   * every member has sent a handshake.
   */
  supportedByAll(): number | undefined {
    let lowest = Number.POSITIVE_INFINITY;
    for (const id of this.#members) {
      const level = this.of(id)?.featureLevel;
      if (level === undefined) return undefined;
      lowest = Math.min(lowest, level);
    }
    return lowest;
  }
}
