import { isQuorum, type Membership, type NodeId } from '@raftd/raft';
import type { PeerTransport } from '../ports.js';

const PROBE_EVERY_MS = 500;

/**
 * Remembers that this node's entries reached no quorum, until large messages reach one again. If
 * all links drop large messages, each leader would otherwise step down for the one before it.
 */
export class OwnLinks {
  readonly #self: NodeId;
  readonly #peers: Pick<PeerTransport, 'probe'>;
  /** The voters that a probe has reached since the stall. Undefined if there is no stall. */
  #reached: Set<NodeId> | undefined;
  #probeAtMs = 0;

  constructor(self: NodeId, peers: Pick<PeerTransport, 'probe'>) {
    this.#self = self;
    this.#peers = peers;
  }

  get areStalled(): boolean {
    return this.#reached !== undefined;
  }

  onStall(): void {
    this.#reached = new Set([this.#self]);
  }

  observe(membership: Membership, nowMs: number): void {
    const reached = this.#reached;
    if (reached === undefined) return;
    if (isQuorum(membership, [...reached])) this.#reached = undefined;
    else if (nowMs >= this.#probeAtMs) {
      this.#probeAtMs = nowMs + PROBE_EVERY_MS;
      for (const id of membership.voters)
        if (!reached.has(id)) this.#peers.probe(id, () => reached.add(id));
    }
  }
}
