import { type ErrorBody, errorBody, type MemberAddress, type PeerHello } from '@raftd/protocol';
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
import { NodeFault } from './faults.js';
import type { PeerAnnouncements } from './peer-announcements.js';
import { PeersAhead } from './peers-ahead.js';
import type { PeerTransport } from './ports.js';

/** What this node's log says of the members at one moment. */
export interface KnownMembership {
  /** In force: of the last configuration in the log. */
  readonly membership: Membership;
  /** The last one that is known to be committed. */
  readonly settledMembership: Membership;
  readonly role: Role;
  /** Where in the log one of them comes from. */
  placeOf(membership: Membership): LogPosition;
}

export interface MembersParts {
  /** Where clients reach this node. */
  readonly address: string;
  /** By `--peers`. */
  readonly listed: readonly MemberAddress[];
  readonly peers: PeerTransport;
  readonly announcements: PeerAnnouncements;
  readonly onRemoved: (fault: NodeFault) => void;
}

/**
 * Who is in the cluster, as this node's log says it: whom to dial, whom to let in, where clients
 * find them. A node that was removed finds out here, from its log or from whoever refuses it.
 */
export class Members {
  readonly #self: Member;
  readonly #identity: ClusterIdentity;
  readonly #parts: MembersParts;
  readonly #ahead = new PeersAhead();
  #inForce: Membership;
  #settled: Membership;
  /** Where they come from. */
  #configuredAt: LogPosition;
  #settledAt: LogPosition;
  /** Where members say that they are: they may have moved since the log named an address. */
  readonly #told = new Map<NodeId, string>();
  /** This very node, on this disk, was in a configuration once: only then can it be removed. */
  #wasMember = false;
  #isRemoved = false;
  #leads = false;
  /** The transport has yet to be told of the members as they are now. */
  #isNews = true;

  constructor(
    self: Member,
    identity: ClusterIdentity,
    known: KnownMembership,
    parts: MembersParts,
  ) {
    this.#self = self;
    this.#identity = identity;
    this.#parts = parts;
    this.#inForce = known.membership;
    this.#settled = known.settledMembership;
    this.#configuredAt = known.placeOf(known.membership);
    this.#settledAt = known.placeOf(known.settledMembership);
  }

  /** The members, with the addresses that clients should dial. */
  get addresses(): readonly MemberAddress[] {
    return this.#inForce.configuration.members.flatMap(({ id }) => {
      const address = this.clientAddressOf(id);
      return address === undefined ? [] : [{ id, address }];
    });
  }

  /** The member's `--advertise` address, or its peer address until it has announced one. */
  clientAddressOf(id: NodeId): string | undefined {
    return this.#parts.announcements.of(id)?.clientAddress ?? this.addressOf(id);
  }

  /**
   * Undefined also of a member that was gone before this node came: only the log names it. Who was
   * there before that, and whom a new node's log does not place yet, says it in his hello.
   */
  addressOf(id: NodeId): string | undefined {
    if (id === this.#self.id) return this.#parts.address;
    const member = this.#concerned.find((one) => one.id === id);
    if (member === undefined) return this.#ahead.addressOf(id);
    return this.#ahead.addressOf(id) ?? (member.address || this.#told.get(id));
  }

  #named(id: NodeId): readonly MemberAddress[] {
    const address = this.addressOf(id);
    return address === undefined ? [] : [{ id, address }];
  }

  /** Also whom an uncommitted configuration removes: it may lead, and must be answered. */
  get #concerned(): readonly ConfigurationMember[] {
    const { members } = this.#inForce.configuration;
    const leaving = this.#settled.configuration.members.filter(
      (one) => !members.some(({ id }) => id === one.id),
    );
    return [...members, ...leaving];
  }

  get configuredAt(): LogPosition {
    return this.#configuredAt;
  }

  /** Once a turn. */
  observe(known: KnownMembership): void {
    const { membership, settledMembership } = known;
    if (membership !== this.#inForce || settledMembership !== this.#settled) {
      this.#inForce = membership;
      this.#settled = settledMembership;
      this.#configuredAt = known.placeOf(membership);
      this.#settledAt = known.placeOf(settledMembership);
      this.#ahead.forgetUpTo(this.#configuredAt, this.#settledAt.index);
      this.#isNews = true;
    }
    const leads = known.role === 'leader';
    if (leads !== this.#leads) this.#isNews = true;
    this.#leads = leads;
    if (!this.#isNews) return;
    this.#tell();
    if (!this.#includes(this.#self)) this.#leave(settledMembership.index);
  }

  /** Why this peer is not let in; undefined: it is. */
  refuse({ from, cluster, configuredAt, address }: PeerHello): ErrorBody | undefined {
    const { clusterId } = this.#identity;
    if (cluster !== undefined && cluster.clusterId !== clusterId) {
      const message =
        `${from.id} belongs to cluster ${cluster.clusterId}, this is ${clusterId}: correct ` +
        '--peers; or where one of the two was given up, start its nodes with raftd --rejoin';
      return errorBody('WRONG_CLUSTER', message, { clusterId });
    }
    // Every configuration after a committed one has a higher index, whatever term stands for it.
    const mayBeAhead = cluster !== undefined && configuredAt.index > this.#settledAt.index;
    if (mayBeAhead && isLater(configuredAt, this.#configuredAt)) {
      // It knows of members of which this node has not heard yet, and may well lead them.
      const before = this.addressOf(from.id);
      this.#ahead.meet(from.id, address, configuredAt);
      if (this.addressOf(from.id) !== before) this.#isNews = true;
      return undefined;
    }
    const heir = this.#inForce.configuration.members.find(({ id }) => id === from.id);
    if (this.#includes(from)) {
      // A leader would take what it still says for what the other one has. To others it may
      // be the leader that undoes its replacement.
      const isReplaced = heir !== undefined && heir.incarnation !== from.incarnation;
      if (isReplaced && this.#leads) return REPLACED;
      if (address !== '' && this.#told.get(from.id) !== address) {
        this.#told.set(from.id, address);
        this.#isNews = true;
      }
      return undefined;
    }
    if (cluster === undefined && heir !== undefined) {
      const message =
        `the data directory of ${from.id} is not the one it joined cluster ${clusterId} with: ` +
        'a node that lost its data must not vote under its old identity; start it with --rejoin';
      return errorBody('WRONG_NODE', message, { id: from.id });
    }
    const { index, term } = this.#settledAt;
    const message = `${from.id} is no member of cluster ${clusterId} as of entry ${index}`;
    return errorBody('REMOVED', message, { configurationIndex: index, configurationTerm: term });
  }

  /**
   * A peer says that this node is no member. One that has not caught up may say so of a newcomer:
   * only whoever knows at least as much as this node does is right.
   */
  onRefused(error: ErrorBody): void {
    const { configurationIndex: index, configurationTerm: term } = error.details;
    if (error.code !== 'REMOVED' || typeof index !== 'number' || typeof term !== 'number') return;
    const theirs = { index: index as LogIndex, term: term as Term };
    const isNewer = isLater(theirs, this.#configuredAt);
    const isSame = !isNewer && !isLater(this.#configuredAt, theirs);
    if (isNewer || (isSame && !isIn(this.#inForce, this.#self))) this.#leave(index);
  }

  /** What an uncommitted configuration removes may still be needed: it counts until it is gone. */
  #includes(member: Member): boolean {
    return isIn(this.#inForce, member) || isIn(this.#settled, member);
  }

  #tell(): void {
    this.#isNews = false;
    this.#wasMember ||= this.#includes(this.#self);
    const members = this.#concerned;
    const strangers = this.#ahead.peers.filter((peer) => !members.some(({ id }) => id === peer.id));
    const { peers, announcements } = this.#parts;
    const named = members
      .flatMap(({ id }) => this.#named(id))
      .map((peer) => ({ ...peer, also: this.#elsewhere(peer) }));
    peers.setPeers([...named, ...strangers]);
    announcements.setMembers(this.#inForce.configuration.members.map(({ id }) => id));
  }

  /** All may have moved at once: then only the command lines know where to. */
  #elsewhere({ id, address }: MemberAddress): readonly string[] {
    const listed = this.#parts.listed.find((one) => one.id === id)?.address;
    const others = [this.#told.get(id), listed].filter((one) => one !== undefined);
    return [...new Set(others)].filter((one) => one !== address);
  }

  #leave(index: number): void {
    if (!this.#wasMember || this.#isRemoved) return;
    this.#isRemoved = true;
    const message =
      `${this.#self.id} was removed from cluster ${this.#identity.clusterId} by entry ${index}; ` +
      'to make it a member again, start it with --rejoin';
    this.#parts.onRemoved(new NodeFault('REMOVED', message));
  }
}

/** Should that be undone, it is let in again. */
const REPLACED = errorBody(
  'UNAVAILABLE',
  'another data directory is about to become the member of this name',
);

function isIn({ configuration }: Membership, { id, incarnation }: Member): boolean {
  return configuration.members.some((one) => one.id === id && one.incarnation === incarnation);
}
