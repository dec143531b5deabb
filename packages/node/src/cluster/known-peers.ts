// The peers that a data directory remembers. No IO.
//
// Only membership, joins and recoveries add peers. The `--peers` of an ordinary start do not,
// because they may be outdated or belong to another directory.

const PEERS_KEPT = 64;

export interface Peer {
  readonly id: string;
  readonly address: string;
}

export interface KnownPeer extends Peer {
  /** The cluster in which this peer was last seen as a member. */
  readonly memberOf?: string | undefined;
  /** Set if this peer, or this node itself, was removed from the cluster. */
  readonly isRemoved?: boolean | undefined;
}

export function includesPeer(peers: readonly Peer[], node: Peer): boolean {
  return peers.some(({ id, address }) => id === node.id && address === node.address);
}

/** Returns `current`, followed by the `former` peers whose ids are not in `current`. */
export function withFormerPeers(
  current: readonly KnownPeer[],
  former: readonly KnownPeer[],
): readonly KnownPeer[] {
  const all = [...current, ...former.filter((one) => !current.some(({ id }) => id === one.id))];
  return all.filter((one, at) => !includesPeer(all.slice(0, at), one)).slice(0, PEERS_KEPT);
}

/** Marks these peers as members of `cluster`. */
export function asMembers(cluster: string, members: readonly Peer[]): readonly KnownPeer[] {
  return members.map(({ id, address }) => ({ id, address, memberOf: cluster }));
}

export function asRemoved({ id, address }: Peer): KnownPeer {
  return { id, address, isRemoved: true };
}

export function withoutRemoved(peers: readonly KnownPeer[]): readonly KnownPeer[] {
  return peers.filter(({ isRemoved }) => !isRemoved);
}

/** Updates `peers` to the present `members` of `cluster`. Former members are marked as removed. */
export function withMembers(
  peers: readonly KnownPeer[],
  cluster: string,
  members: readonly Peer[],
): readonly KnownPeer[] {
  const former = peers.map((one) => (one.memberOf === cluster ? asRemoved(one) : one));
  return withFormerPeers(asMembers(cluster, members), former);
}

/**
 * The peers of a directory after a recovery with `listed` as `--peers`. A removed node stays
 * removed until it is a member again, and is forgotten if it is not listed.
 */
export function afterRecovery(
  peers: readonly KnownPeer[],
  listed: readonly Peer[],
): readonly KnownPeer[] {
  const current = listed.map(
    ({ id, address }) =>
      peers.find((one) => includesPeer([one], { id, address })) ?? { id, address },
  );
  return withFormerPeers(current, withoutRemoved(peers));
}

/**
 * The peers of a directory that has joined a cluster. They include the `listed` ones, because a
 * recovered cluster may not have all of its former members back yet.
 */
export function afterJoin(
  peers: readonly KnownPeer[],
  listed: readonly Peer[],
  joined: { readonly cluster: string; readonly members: readonly Peer[] },
): readonly KnownPeer[] {
  return withMembers(afterRecovery(peers, listed), joined.cluster, joined.members);
}

/** The addresses that a data directory remembers for its peers. */
export interface KnownAddresses {
  readonly peers: readonly KnownPeer[];
  /** The members' addresses before this directory was moved or copied. They are never dialed. */
  readonly left?: readonly Peer[] | undefined;
}

/** Whether the directory remembers node `id` only at addresses that are not in `addresses`. */
export function hasMoved(
  { peers }: KnownAddresses,
  id: string,
  addresses: readonly string[],
): boolean {
  const own = peers.filter((one) => one.id === id);
  return own.length > 0 && !own.some(({ address }) => addresses.includes(address));
}

/**
 * The peers that a directory remembers once it runs at a new address. It may be a copy whose
 * original cluster still runs at the old addresses, so it keeps only the `listed` peers.
 */
export function afterMove(
  { peers, left = [] }: KnownAddresses,
  listed: readonly Peer[],
): KnownAddresses {
  const former = peers.map(({ id, address }) => ({ id, address }));
  return {
    peers: peers.filter((one) => includesPeer(listed, one)),
    left: withoutPeers(withFormerPeers([...former, ...left], []), listed),
  };
}

export function withoutPeers<T extends Peer>(peers: readonly T[], others: readonly Peer[]): T[] {
  return peers.filter((one) => !includesPeer(others, one));
}
