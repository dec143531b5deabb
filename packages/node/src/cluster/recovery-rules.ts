// The decisions that keep a recovery from leaving two clusters or lowering tokens. No IO.
//
// Each data directory remembers its peers, and how far the tokens of every cluster among them got.
// Peers exchange that knowledge. A node serves only while its cluster has the highest tokens that
// it knows of. A recovery starts above all of them, and counts only from when it begins to serve.
//
// Only membership, joins and recoveries change a directory's peers. The `--peers` of an ordinary
// start do not, because they may be outdated or belong to another directory.
//
// Within one cluster, tokens cannot show that a directory was replaced by an older copy, because
// the copy issues the same ones again. So each directory records its starts, and the members
// remember each other's. A directory that lacks one of its own starts was rolled back.

/**
 * A cluster's record may be this far behind its tokens. Of two clusters whose records are closer,
 * neither is certain to be ahead, so both stop.
 */
export const MARGIN: number = 2 ** 20;

/** A revision above this leaves no room for tokens, so it does not decide where they start. */
const REVISION_MAX = 2 ** 52;
const CLUSTERS_KEPT = 16;
const PEERS_KEPT = 64;
const DIRECTORIES_KEPT = 24;
const STARTS_KEPT = 32;
const CLOCK_SKEW_MS = 60_000;

export interface Peer {
  readonly id: string;
  readonly address: string;
}

export interface KnownPeer extends Peer {
  /** The cluster in which it was last seen as a member. */
  readonly memberOf?: string | undefined;
  /** It was removed from the directory's cluster, or the directory's own node was. */
  readonly isRemoved?: boolean | undefined;
}

/** A token and a revision that a cluster has reached. */
export interface Reached {
  readonly cluster: string;
  readonly token: number;
  readonly revision: number;
  /** When the cluster was first recorded, in Unix ms. */
  readonly atMs: number;
}

/** The starts of one member's data in which it had a leader. Only that member adds to them. */
export interface Starts {
  readonly cluster: string;
  readonly id: string;
  readonly incarnation: string;
  readonly count: number;
  /** A random id for each of the last starts, newest first. */
  readonly recent: readonly string[];
  /** The time of the last one, in Unix ms. It only decides which records are dropped first. */
  readonly atMs: number;
}

/** What a data directory remembers through restores, forced recoveries and rejoins. */
export interface Known {
  readonly peers: readonly KnownPeer[];
  /** Highest token first. */
  readonly clusters: readonly Reached[];
  /** Only those of the directory's present cluster count. */
  readonly starts?: readonly Starts[] | undefined;
}

export const NOTHING_KNOWN: Known = { peers: [], clusters: [] };

/** What a node tells its peers about itself. */
export interface Standing extends Known, Peer {
  /** The `--cluster` name. */
  readonly name: string;
  /** The nodes in `--peers`. */
  readonly listed: readonly Peer[];
  /** Undefined for a node without data. */
  readonly cluster?: string | undefined;
  /** Tells the node's data from its earlier data. A copy of the directory has the same one. */
  readonly incarnation?: string | undefined;
  /** Where the tokens of a recovered cluster start, until that cluster begins to serve. */
  readonly pendingBase?: number | undefined;
  readonly hasLeader: boolean;
}

/** Why a node must not serve. */
export type Stop = Rivalry | Rollback;

/** A reason that lies in another cluster. `above` is a sufficient value for `--fence-above`. */
export type Rivalry =
  /** `other` has higher tokens. */
  | { readonly type: 'replaced'; readonly other: string; readonly above: number }
  /** The tokens of `other` are too close to tell. Its nodes stop too. */
  | { readonly type: 'tied'; readonly other: string; readonly above: number }
  /** A recovery starts below the tokens of `other`. */
  | { readonly type: 'too-low'; readonly other: string; readonly above: number }
  /** This cluster has not served yet, and `other` does or is about to. */
  | { readonly type: 'late'; readonly other: string }
  /** The directory never had these peers, which belong to `other`. */
  | { readonly type: 'misplaced'; readonly other: string };

/** Why a member must not serve with its data. `peer` is the id of the member that it met. */
export type Rollback =
  /** `peer` remembers a start that this directory lacks. */
  | { readonly type: 'rolled-back'; readonly peer: string }
  /** The two served with different copies of the directory of `copied`. `peer` stops too. */
  | { readonly type: 'forked'; readonly peer: string; readonly copied: string };

export interface Meeting {
  readonly clusters: readonly Reached[];
  readonly starts: Known['starts'];
  /** Whether the two nodes were configured as one cluster, but belong to two. */
  readonly isSplit: boolean;
  readonly stop: Stop | undefined;
}

/** What `self` learns from `other`, and whether it must stop. Both sides call this. */
export function meet(self: Standing, other: Standing): Meeting {
  const { starts } = self;
  const unchanged = { clusters: self.clusters, starts, isSplit: false, stop: undefined };
  if (!arePeers(self, other)) return unchanged;
  const rival =
    self.cluster === undefined || self.cluster === other.cluster ? undefined : other.cluster;
  const isSplit = rival !== undefined;
  if (isMisplaced(other, self)) return { ...unchanged, isSplit };
  if (isMisplaced(self, other))
    return {
      ...unchanged,
      isSplit,
      stop: isSplit ? { type: 'misplaced', other: rival } : undefined,
    };
  const clusters = merged(self.clusters, other.clusters);
  const isLate = isSplit && givesWay(self, other, clusters);
  const stop: Stop | undefined = isLate
    ? { type: 'late', other: rival }
    : stopOf({ cluster: self.cluster, pendingBase: self.pendingBase, clusters });
  if (self.cluster === undefined || self.cluster !== other.cluster)
    return { clusters, starts, isSplit, stop };
  const rollback = rollbackOf(self, other);
  const isAgreed = rollback === undefined && rollbackOf(other, self) === undefined;
  const learned = isAgreed ? withStarts(self, startsOf(other)) : starts;
  return { clusters, starts: learned, isSplit, stop: stop ?? rollback };
}

/** Why `self` must stop after it met `other`. If there is a reason, `other` must not follow it. */
export function rollbackOf(self: Standing, other: Standing): Rollback | undefined {
  if (self.cluster !== other.cluster) return undefined;
  if (lacksOwnStart(self, other)) return { type: 'rolled-back', peer: other.id };
  if (lacksOwnStart(other, self)) return undefined;
  const fork = startsOf(self).find((own) => {
    const theirs = startsOf(other).find(({ incarnation }) => incarnation === own.incarnation);
    return theirs !== undefined && !continues(own, theirs) && !continues(theirs, own);
  });
  return fork && { type: 'forked', peer: other.id, copied: fork.id };
}

function lacksOwnStart(node: Standing, witness: Standing): boolean {
  const [own, seen] = [node, witness].map((one) =>
    startsOf(one).find(({ incarnation }) => incarnation === node.incarnation),
  );
  return seen !== undefined && (own === undefined || !continues(own, seen));
}

/** Whether `later` includes the last start of `earlier`, or no longer has an id for that start. */
function continues(later: Starts, earlier: Starts): boolean {
  const age = later.count - earlier.count;
  return age >= later.recent.length || (age >= 0 && later.recent[age] === earlier.recent[0]);
}

type Member = Pick<Standing, 'cluster' | 'incarnation' | 'starts'>;

function startsOf({ cluster, starts = [] }: Member): readonly Starts[] {
  return starts.filter((one) => one.cluster === cluster);
}

/** The records of `self` and `others`, with the latest one of each directory. */
export function withStarts(self: Member, others: readonly Starts[]): readonly Starts[] {
  const all = [...startsOf(self), ...others].sort((a, b) => b.count - a.count);
  const isOwn = (one: Starts): number => Number(one.incarnation === self.incarnation);
  return all
    .filter((one, at) => all.findIndex(({ incarnation }) => incarnation === one.incarnation) === at)
    .sort(
      (a, b) => isOwn(b) - isOwn(a) || b.atMs - a.atMs || (a.incarnation < b.incarnation ? -1 : 1),
    )
    .slice(0, DIRECTORIES_KEPT);
}

/**
 * The record of a member that has a leader for the first time since it started. It must be on disk
 * before a peer hears of it. Otherwise a crash would look like a rollback.
 */
export function nextStart(
  self: Member & Pick<Starts, 'cluster' | 'id' | 'incarnation'>,
  startId: string,
  atMs: number,
): Starts {
  const { cluster, id, incarnation } = self;
  const last = startsOf(self).find((one) => one.incarnation === incarnation);
  const recent = [startId, ...(last?.recent ?? [])].slice(0, STARTS_KEPT);
  return { cluster, id, incarnation, count: (last?.count ?? 0) + 1, recent, atMs };
}

/** Why a node with this knowledge must not serve, or join, `cluster`. */
export function stopOf(
  self: Pick<Standing, 'cluster' | 'clusters' | 'pendingBase'>,
): Rivalry | undefined {
  const { cluster, clusters, pendingBase } = self;
  const others = clusters.filter((one) => one.cluster !== cluster);
  const [highest] = others;
  if (highest === undefined) return undefined;
  const found = { other: highest.cluster, above: advisedBase(clusters) };
  if (pendingBase !== undefined)
    return pendingBase < lowestBase(others) ? { type: 'too-low', ...found } : undefined;
  const own = clusters.find((one) => one.cluster === cluster);
  if (own === undefined || own.token >= highest.token + MARGIN) return undefined;
  return { type: highest.token >= own.token + MARGIN ? 'replaced' : 'tied', ...found };
}

/**
 * Two nodes are peers if both remember the other, or if both are configured with the other now.
 * A cluster that reuses the address or directory of a removed node meets neither condition.
 */
function arePeers(one: Standing, other: Standing): boolean {
  if (one.cluster !== undefined && one.cluster === other.cluster) return true;
  const isMutual = (test: typeof remembers): boolean => test(one, other) && test(other, one);
  return one.name === other.name && (isMutual(remembers) || isMutual(isConfiguredWith));
}

/** An empty directory, or one of an older release, may have recorded no peers. */
function remembers({ peers, listed }: Standing, node: Peer): boolean {
  return has(peers.length > 0 ? withoutRemoved(peers) : listed, node);
}

function isConfiguredWith({ peers, listed, cluster }: Standing, node: Peer): boolean {
  const members = peers.filter(({ memberOf }) => memberOf !== undefined && memberOf === cluster);
  return has(listed, node) || has(members, node);
}

/** A directory that was copied from an unrelated cluster must not stop the nodes around it. */
function isMisplaced(node: Standing, among: Standing): boolean {
  if (node.cluster === among.cluster || !isSettled(among)) return false;
  return evidenceOf(node, among) < evidenceOf(among, node);
}

/** Ranks the evidence that the directory of `node` belongs with its `--peers` and with `other`. */
function evidenceOf({ id, peers, listed, hasLeader }: Standing, other: Peer): number {
  if (has(peers, other)) return 3;
  if (listed.some((one) => one.id !== id && has(peers, one))) return 2;
  return hasLeader ? 1 : 0;
}

function isSettled({ cluster, pendingBase }: Standing): boolean {
  return cluster !== undefined && pendingBase === undefined;
}

/** A cluster that has issued no tokens loses nothing by stopping, so it goes first. */
function givesWay(self: Standing, other: Standing, clusters: readonly Reached[]): boolean {
  if (stopOf({ cluster: other.cluster, pendingBase: other.pendingBase, clusters })) return false;
  const hasTokens = clusters.some(({ cluster }) => cluster === self.cluster);
  if (self.pendingBase === undefined) return !hasTokens && isSettled(other);
  if (other.pendingBase === undefined) return other.hasLeader;
  if (self.pendingBase !== other.pendingBase) return self.pendingBase < other.pendingBase;
  return String(self.cluster) < String(other.cluster);
}

function has(peers: readonly Peer[], node: Peer): boolean {
  return peers.some(({ id, address }) => id === node.id && address === node.address);
}

/** Combines two lists of records, keeping the highest values of each cluster. */
export function merged(one: readonly Reached[], other: readonly Reached[]): readonly Reached[] {
  const all = [...one];
  for (const next of other) {
    const at = all.findIndex(({ cluster }) => cluster === next.cluster);
    const { token, revision, atMs } = all[at] ?? next;
    all[at < 0 ? all.length : at] = {
      cluster: next.cluster,
      token: Math.max(token, next.token),
      revision: Math.max(revision, next.revision),
      atMs: Math.min(atMs, next.atMs),
    };
  }
  all.sort((a, b) => b.token - a.token || (a.cluster < b.cluster ? -1 : 1));
  return all.slice(0, CLUSTERS_KEPT);
}

/** `current`, followed by the `former` peers whose ids it does not have. */
export function withFormerPeers(
  current: readonly KnownPeer[],
  former: readonly KnownPeer[],
): readonly KnownPeer[] {
  const all = [...current, ...former.filter((one) => !current.some(({ id }) => id === one.id))];
  return all.filter((one, at) => !has(all.slice(0, at), one)).slice(0, PEERS_KEPT);
}

export function asMembers(cluster: string, members: readonly Peer[]): readonly KnownPeer[] {
  return members.map(({ id, address }) => ({ id, address, memberOf: cluster }));
}

export function asRemoved({ id, address }: Peer): KnownPeer {
  return { id, address, isRemoved: true };
}

export function withoutRemoved(peers: readonly KnownPeer[]): readonly KnownPeer[] {
  return peers.filter(({ isRemoved }) => !isRemoved);
}

/** The peers of a directory whose `cluster` has these `members` now. */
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
    ({ id, address }) => peers.find((one) => has([one], { id, address })) ?? { id, address },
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

/**
 * What a node keeps when it joins the cluster of `members`. The records of a directory that never
 * had one of them as a peer are about unrelated clusters.
 */
export function knownAmong(known: Known, self: string, members: readonly Peer[]): Known {
  const isRelated = members.some((one) => one.id !== self && has(known.peers, one));
  return isRelated ? known : NOTHING_KNOWN;
}

/** Whether `now` has moved so far from `saved` that it must be written to disk. */
export function isWorthSaving(saved: Known, now: Known): boolean {
  const isBehind = (one: Reached): boolean => {
    const before = saved.clusters.find(({ cluster }) => cluster === one.cluster);
    if (before === undefined) return true;
    return Math.max(one.token - before.token, one.revision - before.revision) >= MARGIN / 2;
  };
  const textOf = ({ peers, starts = [] }: Known): string => JSON.stringify([peers, starts]);
  return textOf(saved) !== textOf(now) || now.clusters.some(isBehind);
}

export interface BaseInputs {
  readonly clusters: readonly Reached[];
  /** The last token in the state that is recovered. */
  readonly lastToken: number;
  /** The value of `--fence-above`. */
  readonly above: number | undefined;
  readonly nowMs: number;
  /** The token base that a wall time gives. */
  readonly baseAt: (wallMs: number) => number;
}

/**
 * Where the tokens and revisions of a recovered cluster start, or the `--fence-above` it needs.
 * A recorded cluster may have run on without this directory, but not faster than `baseAt` grows.
 * That bound is unknown for a record from the future.
 */
export function chooseBase(inputs: BaseInputs): { base: number } | { needsAbove: number } {
  const { clusters, lastToken, above = 0, nowMs, baseAt } = inputs;
  const bounds = clusters
    .filter(({ atMs }) => atMs <= nowMs + CLOCK_SKEW_MS)
    .map((one) => highestOf(one) + Math.max(2 * MARGIN, baseAt(nowMs) - baseAt(one.atMs)));
  const base = Math.max(baseAt(nowMs), above, ...bounds);
  if (base > lastToken && base >= lowestBase(clusters)) return { base };
  return { needsAbove: Math.max(advisedBase(clusters), lastToken + 2 * MARGIN) };
}

/**
 * Whether a restore may start below the tokens in the directory of a node that is not restored
 * itself. `assured` is the base that the clock and `--fence-above` give. If the restored node was a
 * fellow member, its own directory has probably raised the base, and the nodes check that at start.
 */
export function followerRisk(
  clusters: readonly Reached[],
  assured: number,
  wasFellowMember: boolean,
): { readonly isRefused: boolean; readonly above: number } | undefined {
  if (assured >= lowestBase(clusters)) return undefined;
  return { isRefused: !wasFellowMember, above: advisedBase(clusters) };
}

function highestOf({ token, revision }: Reached): number {
  return Math.max(token, revision > REVISION_MAX ? 0 : revision);
}

/** The lowest token base that is above everything that these clusters may have issued. */
function lowestBase(clusters: readonly Reached[]): number {
  return Math.max(0, ...clusters.map((one) => highestOf(one) + MARGIN));
}

/** Leaves room for records that are ahead of these, on other nodes. */
function advisedBase(clusters: readonly Reached[]): number {
  return lowestBase(clusters) + MARGIN;
}
