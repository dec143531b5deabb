import type { PeerHello } from '@raftd/protocol';
import type { NodeId } from '@raftd/raft';

type Announced = Pick<PeerHello, 'featureLevel' | 'clientAddress' | 'stateQuotaBytes'>;

/**
 * The feature level, client address and state quota from each member's last handshake. They are
 * kept while the member is down.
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

  heard(id: NodeId, announced: Announced): void {
    this.#announced.set(id, announced);
  }

  of(id: NodeId): Announced | undefined {
    return this.#announced.get(id);
  }

  /** The members that have not sent a handshake since this process started. */
  unheard(): readonly NodeId[] {
    return this.#members.filter((id) => !this.#announced.has(id));
  }

  /** Whether every member has announced the same feature level. */
  haveSameLevel(): boolean {
    const levels = new Set(this.#members.map((id) => this.of(id)?.featureLevel));
    return levels.size === 1 && !levels.has(undefined);
  }

  /** The lowest feature level of all members, or undefined until each has sent a handshake. */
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
