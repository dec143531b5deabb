import { InvalidOption } from './config.js';
import type { Member, NodeId } from './types.js';

/** Which cluster a node belongs to; stored once, before its first vote. */
export interface ClusterIdentity {
  /**
   * A hash of the initial members' node ids and data directory ids (incarnations), in sorted order.
   */
  readonly clusterId: string;
  readonly members: readonly Member[];
}

/** A peer's identity and, once it has bootstrapped, its cluster. */
export interface PeerIntroduction {
  readonly member: Member;
  readonly cluster: ClusterIdentity | undefined;
}

export type BootstrapOutcome =
  /** Some listed nodes have not replied yet. */
  | { readonly type: 'waiting' }
  /**
   * All listed nodes replied, so the cluster is formed. The caller must persist `identity` before
   * this node votes.
   */
  | { readonly type: 'formed'; readonly identity: ClusterIdentity }
  /** The cluster already exists and includes this node. Persist the identity before voting. */
  | { readonly type: 'adopted'; readonly identity: ClusterIdentity }
  /** This node must exit with code 13. `reason` explains how to fix it. */
  | { readonly type: 'refused'; readonly reason: string };

export interface BootstrapOptions {
  /**
   * This node. Its data directory id (`incarnation`) must be on disk before it replies to peers.
   */
  readonly self: Member;
  /** The nodes of `--peers`, this one included. */
  readonly listed: readonly NodeId[];
  /** Derives the cluster id. Must be collision-resistant and the same on every node. */
  readonly hash: (text: string) => string;
}

/**
 * Determines which cluster a node with an empty data directory belongs to. No node votes until all
 * nodes in `--peers` have replied, so two subsets of that list cannot form separate clusters. A
 * node that lost its disk has a new data directory id (incarnation), which an existing cluster
 * rejects, so it cannot vote twice.
 */
export class Bootstrap {
  readonly #self: Member;
  readonly #listed: readonly NodeId[];
  readonly #hash: (text: string) => string;
  readonly #heard = new Map<NodeId, Member>();
  #outcome: BootstrapOutcome = { type: 'waiting' };

  /** @throws {InvalidOption} */
  constructor(options: BootstrapOptions) {
    const { self, listed, hash } = options;
    if (!listed.includes(self.id))
      throw new InvalidOption('listed', `does not include this node (${self.id})`);
    if (new Set(listed).size !== listed.length)
      throw new InvalidOption('listed', 'contains a duplicate id');
    this.#self = self;
    this.#listed = listed;
    this.#hash = hash;
    this.#heard.set(self.id, self);
    this.#outcome = this.#formIfComplete();
  }

  /** The outcome so far. For a single-node cluster, it is `formed` from the start. */
  get outcome(): BootstrapOutcome {
    return this.#outcome;
  }

  /**
   * Handles a peer's introduction and returns the bootstrap outcome. Once the outcome is no longer
   * `waiting`, it never changes.
   */
  hear(peer: PeerIntroduction): BootstrapOutcome {
    if (this.#outcome.type === 'waiting') this.#outcome = this.#consider(peer);
    return this.#outcome;
  }

  #consider(peer: PeerIntroduction): BootstrapOutcome {
    const { member, cluster } = peer;
    if (!this.#listed.includes(member.id) || member.id === this.#self.id) {
      return { type: 'waiting' };
    }
    if (cluster !== undefined) return join(this.#self, cluster);
    // Replace any earlier record of this peer, because a peer that lost its disk before the cluster
    // formed has a new data directory id.
    this.#heard.set(member.id, member);
    return this.#formIfComplete();
  }

  #formIfComplete(): BootstrapOutcome {
    if (this.#heard.size < this.#listed.length) return { type: 'waiting' };
    const members = [...this.#heard.values()].sort(compareMembers);
    const text = members.map(({ id, incarnation }) => `${id}=${incarnation}`).join('\n');
    return { type: 'formed', identity: { clusterId: this.#hash(text), members } };
  }
}

/** Adopts an existing cluster if it lists this node with its current data directory id. */
function join(self: Member, cluster: ClusterIdentity): BootstrapOutcome {
  const known = cluster.members.find(({ id }) => id === self.id);
  if (known === undefined) {
    const reason =
      `cluster ${cluster.clusterId} was formed without ${self.id}: correct --peers, or ` +
      'use --join to add this node; if it is a member that lost its data directory, start ' +
      'it with --rejoin';
    return { type: 'refused', reason };
  }
  if (known.incarnation !== self.incarnation) {
    const reason =
      `cluster ${cluster.clusterId} knows ${self.id} with a different data directory. The ` +
      'directory was emptied or replaced, so the node may have forgotten a vote. Restore ' +
      'the original directory, or start the node with --rejoin to add it as a new member';
    return { type: 'refused', reason };
  }
  return { type: 'adopted', identity: cluster };
}

/** Compares by code unit, so the order does not depend on the locale. Ids are unique. */
function compareMembers(a: Member, b: Member): number {
  return a.id < b.id ? -1 : 1;
}
