import { errorBody, type ErrorBody, type MemberAddress, type PeerHello } from '@raftd/protocol';
import {
  type ClusterIdentity,
  type ConfigurationMember,
  isLater,
  type LogIndex,
  type LogPosition,
  type Member,
  type Membership,
  type NodeId,
  type Role,
  type Term,
} from '@raftd/raft';
import { NodeFault } from '../faults.js';
import type { PeerTransport } from '../ports.js';
import type { PeerAnnouncements } from './peer-announcements.js';
import { PeersAhead } from './peers-ahead.js';

/** The membership according to this node's log. */
export interface KnownMembership {
  /** The latest configuration, which may be uncommitted. */
  readonly membership: Membership;
  /** The latest committed configuration. */
  readonly settledMembership: Membership;
  readonly role: Role;
  /** The index and term of the log entry that holds this configuration. */
  logPositionOf(membership: Membership): LogPosition;
}

export interface MembersParts {
  /** Where clients reach this node. */
  readonly address: string;
  /** The members listed in `--peers`. */
  readonly listed: readonly MemberAddress[];
  readonly peers: PeerTransport;
  readonly announcements: PeerAnnouncements;
  readonly onRemoved: (fault: NodeFault) => void;
}

/**
 * Decides from the log which peers to dial and admit, and which addresses clients get. Also detects
 * this node's removal, from its log or from a peer's rejection.
 */
export class Members {
  readonly #self: Member;
  readonly #identity: ClusterIdentity;
  readonly #parts: MembersParts;
  readonly #ahead = new PeersAhead();
  /** The latest configuration, which may not be committed. */
  #latest: Membership;
  /** The latest committed configuration. */
  #settled: Membership;
  /** The log positions of the latest and the committed configuration. */
  #configuredAt: LogPosition;
  #settledAt: LogPosition;
  /** Addresses from members' handshakes, which may be newer than those in the log. */
  readonly #announced = new Map<NodeId, string>();
  /**
   * Whether this node has ever appeared in a configuration with its current data directory. Until
   * then, a configuration that lacks this node just predates its joining.
   */
  #wasMember = false;
  #isRemoved = false;
  #leads = false;
  /** Whether the transport needs an updated peer list. */
  #isDirty = true;

  constructor(
    self: Member,
    identity: ClusterIdentity,
    known: KnownMembership,
    parts: MembersParts,
  ) {
    this.#self = self;
    this.#identity = identity;
    this.#parts = parts;
    this.#latest = known.membership;
    this.#settled = known.settledMembership;
    this.#configuredAt = known.logPositionOf(known.membership);
    this.#settledAt = known.logPositionOf(known.settledMembership);
  }

  /** The members, with the addresses that clients should dial. */
  get addresses(): readonly MemberAddress[] {
    return this.#latest.configuration.members.flatMap(({ id }) => {
      const address = this.clientAddressOf(id);
      return address === undefined ? [] : [{ id, address }];
    });
  }

  /** The member's `--advertise` address, or its peer address until it has announced one. */
  clientAddressOf(id: NodeId): string | undefined {
    return this.#parts.announcements.of(id)?.clientAddress ?? this.addressOf(id);
  }

  /**
   * A member's peer address, from the log or from the member's handshake. For this node itself, its
   * client address. Undefined for a member that left before this node joined.
   */
  addressOf(id: NodeId): string | undefined {
    if (id === this.#self.id) return this.#parts.address;
    const member = this.#relevantMembers.find((one) => one.id === id);
    if (member === undefined) return this.#ahead.addressOf(id);
    return this.#ahead.addressOf(id) ?? (member.address || this.#announced.get(id));
  }

  /** A list with just the node's id and address, or an empty list if the address is unknown. */
  #named(id: NodeId): readonly MemberAddress[] {
    const address = this.addressOf(id);
    return address === undefined ? [] : [{ id, address }];
  }

  /**
   * The current members, plus those whose removal is uncommitted, because one of those may still be
   * the leader.
   */
  get #relevantMembers(): readonly ConfigurationMember[] {
    const { members } = this.#latest.configuration;
    const leaving = this.#settled.configuration.members.filter(
      (one) => !members.some(({ id }) => id === one.id),
    );
    return [...members, ...leaving];
  }

  /** The log position of the latest configuration. */
  get configuredAt(): LogPosition {
    return this.#configuredAt;
  }

  /**
   * Updates the transport's peers after a configuration or role change, and detects this node's
   * removal. Called in every loop iteration.
   */
  observe(known: KnownMembership): void {
    const { membership, settledMembership } = known;
    if (membership !== this.#latest || settledMembership !== this.#settled) {
      this.#latest = membership;
      this.#settled = settledMembership;
      this.#configuredAt = known.logPositionOf(membership);
      this.#settledAt = known.logPositionOf(settledMembership);
      this.#ahead.forgetUpTo(this.#configuredAt, this.#settledAt.index);
      this.#isDirty = true;
    }
    const leads = known.role === 'leader';
    if (leads !== this.#leads) this.#isDirty = true;
    this.#leads = leads;
    if (!this.#isDirty) return;
    this.#updatePeers();
    if (!this.#includes(this.#self)) this.#leave(settledMembership.index);
  }

  /** Returns an error if the peer must not connect. */
  refuse({ from, cluster, configuredAt, address }: PeerHello): ErrorBody | undefined {
    const { clusterId } = this.#identity;
    if (cluster !== undefined && cluster.clusterId !== clusterId) {
      const message =
        `${from.id} belongs to cluster ${cluster.clusterId}, not to ${clusterId}: ` +
        'correct --peers, or, if one cluster replaced the other, start the old nodes with ' +
        'raftd --rejoin';
      return errorBody('WRONG_CLUSTER', message, { clusterId });
    }
    // Compare the peer's configuration with this node's committed one by index only, because any
    // configuration that is newer than a committed one has a higher index, whatever its term.
    const mayBeAhead = cluster !== undefined && configuredAt.index > this.#settledAt.index;
    if (mayBeAhead && isLater(configuredAt, this.#configuredAt)) {
      // The peer has a newer configuration and may be the leader, so admit it.
      const before = this.addressOf(from.id);
      this.#ahead.meet(from.id, address, configuredAt);
      if (this.addressOf(from.id) !== before) this.#isDirty = true;
      return undefined;
    }
    const current = this.#latest.configuration.members.find(({ id }) => id === from.id);
    if (this.#includes(from)) {
      // An uncommitted configuration may have assigned the peer's id to a node with a new data
      // directory. A leader then rejects the old peer, so that its acks do not count for the new
      // node. A follower accepts it, because it may become leader and overwrite that
      // configuration.
      const isReplaced = current !== undefined && current.incarnation !== from.incarnation;
      if (isReplaced && this.#leads) return REPLACED;
      if (address !== '' && this.#announced.get(from.id) !== address) {
        this.#announced.set(from.id, address);
        this.#isDirty = true;
      }
      return undefined;
    }
    if (cluster === undefined && current !== undefined) {
      const message =
        `the data directory of ${from.id} is not the one it joined cluster ${clusterId} with: ` +
        'a node that lost its data must not vote under its old identity; start it with --rejoin';
      return errorBody('WRONG_NODE', message, { id: from.id });
    }
    const { index, term } = this.#settledAt;
    const message = `${from.id} is not a member of cluster ${clusterId} as of log index ${index}`;
    return errorBody('REMOVED', message, { configurationIndex: index, configurationTerm: term });
  }

  /**
   * Handles a REMOVED rejection. It is trusted only if the peer's configuration is at least as new
   * as ours, because a lagging peer may not know about a new member.
   */
  onRefused(error: ErrorBody): void {
    const { configurationIndex: index, configurationTerm: term } = error.details;
    if (error.code !== 'REMOVED' || typeof index !== 'number' || typeof term !== 'number') return;
    const theirs = { index: index as LogIndex, term: term as Term };
    const isNewer = isLater(theirs, this.#configuredAt);
    const isSame = !isNewer && !isLater(this.#configuredAt, theirs);
    if (isNewer || (isSame && !isIn(this.#latest, this.#self))) this.#leave(index);
  }

  /** Whether the node is a member. It remains one until its removal is committed. */
  #includes(member: Member): boolean {
    return isIn(this.#latest, member) || isIn(this.#settled, member);
  }

  #updatePeers(): void {
    this.#isDirty = false;
    this.#wasMember ||= this.#includes(this.#self);
    const members = this.#relevantMembers;
    const unknownPeers = this.#ahead.peers.filter(
      (peer) => !members.some(({ id }) => id === peer.id),
    );
    const { peers, announcements } = this.#parts;
    const named = members
      .flatMap(({ id }) => this.#named(id))
      .map((peer) => ({ ...peer, also: this.#alternativeAddresses(peer) }));
    peers.setPeers([...named, ...unknownPeers]);
    announcements.setMembers(this.#latest.configuration.members.map(({ id }) => id));
  }

  /**
   * Other addresses to try for a member: those from its handshake and from `--peers`. If all nodes
   * changed address at once, only `--peers` has the new ones.
   */
  #alternativeAddresses({ id, address }: MemberAddress): readonly string[] {
    const listed = this.#parts.listed.find((one) => one.id === id)?.address;
    const others = [this.#announced.get(id), listed].filter((one) => one !== undefined);
    return [...new Set(others)].filter((one) => one !== address);
  }

  /** Reports this node's removal at log index `index`, once, and only if it has been a member. */
  #leave(index: number): void {
    if (!this.#wasMember || this.#isRemoved) return;
    this.#isRemoved = true;
    const message =
      `${this.#self.id} was removed from cluster ${this.#identity.clusterId} ` +
      `at log index ${index}; to make it a member again, start it with --rejoin`;
    this.#parts.onRemoved(new NodeFault('REMOVED', message));
  }
}

/**
 * The error for a peer that an uncommitted configuration replaces. It is retryable, because that
 * configuration may be overwritten.
 */
const REPLACED = errorBody(
  'UNAVAILABLE',
  'this member is being replaced by a node with a new data directory',
);

function isIn({ configuration }: Membership, { id, incarnation }: Member): boolean {
  return configuration.members.some((one) => one.id === id && one.incarnation === incarnation);
}
