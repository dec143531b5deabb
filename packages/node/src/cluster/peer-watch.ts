import { randomBytes } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Logger } from '@raftd/server';
import type { HttpRoute, TlsDialer } from '@raftd/transport';
import { peerAddress, type RaftdSettings } from '../settings/settings.js';
import { readKnown } from './known.js';
import { type Markers, writeMarker, writeMarkerInBackground } from './markers.js';
import {
  afterRecovery,
  asRemoved,
  isWorthSaving,
  type Known,
  knownAmong,
  meet,
  merged,
  NOTHING_KNOWN,
  nextStart,
  type Peer,
  rollbackOf,
  type Standing,
  type Starts,
  type Stop,
  stopOf,
  withFormerPeers,
  withMembers,
  withoutRemoved,
  withStarts,
} from './recovery-rules.js';
import { exchange, standingRoute } from './standing-exchange.js';
import { describeRolledBackPeer, faultOf, joinFault } from './stop-messages.js';

const TICK_MS = 250;
const SAVE_RETRY_MS = 10_000;
const ASK_EVERY_MS = 1_000;
/** A member that changes its cluster restarts, and then asks by itself. */
const ASK_MEMBER_EVERY_MS = 10_000;
/** A peer that connects this soon after an exchange has not been rolled back in between. */
const FRESH_MS = 3_000;

/** The state of a running server. */
export interface Live {
  /** Undefined until the cluster has formed. */
  readonly cluster: string | undefined;
  readonly hasLeader: boolean;
  readonly members: readonly Peer[];
  /** Undefined until the node has applied the cluster's first command. */
  readonly counters: { readonly token: number; readonly revision: number } | undefined;
}

/** What the steps before the start of the server need. */
export interface Entrance {
  readonly log: Logger;
  readonly watch: PeerWatch;
}

export interface WatchContext {
  readonly log: Logger;
  readonly dialer: TlsDialer | undefined;
  readonly fatal: (error: Error) => void;
}

/**
 * Exchanges standings with the present and former peers for as long as the node runs, and stops the
 * node when `recovery-rules.ts` says so.
 */
export class PeerWatch {
  readonly #settings: RaftdSettings;
  readonly #context: WatchContext;
  #known: Known = NOTHING_KNOWN;
  #saved: Known = NOTHING_KNOWN;
  #saving: Promise<void> | undefined;
  #saveAfterMs = 0;
  #cluster: string | undefined;
  #incarnation: string | undefined;
  #pendingBase: number | undefined;
  #start: 'leaderless' | 'unsaved' | 'saved' = 'leaderless';
  #live: (() => Live) | undefined;
  /** By node id. */
  readonly #heard = new Map<string, Standing | 'older'>();
  /** By address, when it may be asked again. */
  readonly #dueMs = new Map<string, number>();
  /** By node id, the time of the last answer or question. */
  readonly #heardMs = new Map<string, number>();
  /** The ids of the peers that have connected and are being asked. */
  readonly #unchecked = new Set<string>();
  /** The ids of the peers whose data does not continue the history that this node knows. */
  readonly #rolledBack = new Set<string>();
  readonly #loggedSplits = new Set<string | undefined>();
  #stop: Stop | undefined;
  #timer: NodeJS.Timeout | undefined;
  #isClosed = false;

  constructor(settings: RaftdSettings, context: WatchContext) {
    this.#settings = settings;
    this.#context = context;
  }

  get known(): Known {
    return this.#known;
  }

  /** The peers that run a release without this check. */
  get olderPeers(): readonly Peer[] {
    return this.#peers().filter(({ id }) => this.#heard.get(id) === 'older');
  }

  /** Answers the peers. `isMember` must be the one that the listener uses for `/peer`. */
  route(isMember: (id: string) => boolean): HttpRoute {
    return standingRoute(isMember, (theirs) => {
      const own = this.#standing();
      this.#meet(own, theirs);
      return [own, () => this.#enforce()];
    });
  }

  /** Whether Raft may receive the messages of this peer. */
  mayHear(id: string): boolean {
    return !this.#unchecked.has(id) && !this.#rolledBack.has(id);
  }

  /** Asks a peer that has connected. It is heard once it has answered, or has failed to. */
  onConnected(id: string): void {
    const peer = this.#peers().find((one) => one.id === id);
    const isFresh = performance.now() - (this.#heardMs.get(id) ?? -FRESH_MS) < FRESH_MS;
    if (peer === undefined || isFresh || !this.#known.starts?.length || this.#unchecked.has(id))
      return;
    this.#unchecked.add(id);
    void this.#ask(peer).then(() => {
      this.#enforce();
      this.#unchecked.delete(id);
    });
  }

  /** Records this start as soon as a message has made a leader known, without awaiting a tick. */
  onMessages(): void {
    if (this.#start !== 'leaderless') return;
    this.#standing();
    this.#saveIfDue();
  }

  /** Continues from what the directory knows. Without `cluster`, the node has no data. */
  load(known: Known, data: Pick<Standing, 'cluster' | 'incarnation' | 'pendingBase'> = {}): void {
    this.#known = known;
    this.#saved = readKnown(this.#settings.dataDirectory, true);
    this.#cluster = data.cluster;
    this.#incarnation = data.incarnation;
    this.#pendingBase = data.pendingBase;
  }

  /** Writes `known.json` now. */
  save(): void {
    this.#saved = this.#known;
    writeMarker(this.#settings.dataDirectory, 'known', this.#known);
  }

  /** Exchanges standings with every peer once. */
  async askAll(): Promise<void> {
    await Promise.all(this.#peers().map((peer) => this.#ask(peer)));
  }

  /** Throws if this node knows higher tokens than the cluster that it is about to join. */
  async assertMayJoin({
    cluster,
    members,
  }: {
    readonly cluster: string;
    readonly members: readonly Peer[];
  }): Promise<void> {
    this.#known = knownAmong(this.#known, this.#settings.id, members);
    await this.askAll();
    const stop = stopOf({ cluster, clusters: this.#known.clusters });
    if (stop !== undefined) throw joinFault(stop, cluster, this.#settings);
  }

  /**
   * Resolves when the node may serve. It must be listening, so that of two nodes that start at the
   * same time at least one hears the other. A recovered cluster first waits up to `waitMs` for its
   * peers to answer without data, and is refused if `checkOlder` throws.
   */
  async admit(waitMs: number, checkOlder: () => Promise<void>): Promise<void> {
    const [cluster, token] = [this.#cluster, this.#pendingBase];
    if (cluster === undefined) return;
    if (token !== undefined) {
      const deadlineMs = performance.now() + waitMs;
      await this.#askOrThrow();
      while (performance.now() < deadlineMs && !this.#areAllEmpty()) {
        await sleep(TICK_MS);
        await this.#askOrThrow();
      }
      await checkOlder();
      this.#throwIfStopped();
      this.#pendingBase = undefined;
      const peers = afterRecovery(this.#known.peers, this.#settings.peers);
      this.#known = { ...this.#known, peers };
      this.#record(cluster, { token, revision: token });
      this.save();
    }
    await this.#askOrThrow();
  }

  /** Keeps asking. `live` is given once the server runs. */
  start(live?: () => Live): void {
    this.#live = live;
    this.#timer ??= setInterval(() => this.#tick(), TICK_MS).unref();
  }

  /** Records that this node was removed, so that its directory can serve another cluster. */
  markRemoved(): void {
    this.#known = { ...this.#known, peers: this.#known.peers.map(asRemoved) };
    this.#saveLast();
  }

  async close(): Promise<void> {
    clearInterval(this.#timer);
    this.#live = undefined;
    await this.#saving;
    this.#isClosed = true;
  }

  #tick(): void {
    const stop = stopOf(this.#standing());
    if (this.#live !== undefined) this.#stop ??= stop;
    this.#enforce();
    if (this.#isClosed) return;
    const nowMs = performance.now();
    for (const peer of this.#peers()) {
      if (nowMs >= (this.#dueMs.get(peer.address) ?? 0))
        void this.#ask(peer).then(() => this.#enforce());
    }
    this.#saveIfDue();
  }

  #saveIfDue(): void {
    // The directory of a node that waits for its cluster is not written: a restore may be using it.
    if (this.#live === undefined || this.#cluster === undefined || this.#isClosed) return;
    const isDue = this.#start === 'unsaved' || isWorthSaving(this.#saved, this.#known);
    if (isDue && performance.now() >= this.#saveAfterMs) this.#saving ??= this.#saveInBackground();
  }

  async #saveInBackground(): Promise<void> {
    const start = this.#unsavedStart();
    const known = start === undefined ? this.#known : this.#knownWith(start);
    const { dataDirectory } = this.#settings;
    try {
      await writeMarkerInBackground(dataDirectory, 'known', known, () => !this.#isClosed);
      this.#saved = known;
      if (start !== undefined && !this.#isClosed) this.#announce(start);
    } catch (error) {
      this.#warnUnsaved(error as Error);
      this.#saveAfterMs = performance.now() + SAVE_RETRY_MS;
    }
    this.#saving = undefined;
    this.#saveIfDue();
  }

  #unsavedStart(): Starts | undefined {
    const [cluster, incarnation] = [this.#cluster, this.#incarnation];
    if (this.#start !== 'unsaved' || cluster === undefined || incarnation === undefined)
      return undefined;
    const self = { ...this.#known, id: this.#settings.id, cluster, incarnation };
    return nextStart(self, randomBytes(4).toString('hex'), Date.now());
  }

  #knownWith(start: Starts): Known {
    const { cluster, incarnation } = start;
    return {
      ...this.#known,
      starts: withStarts({ ...this.#known, cluster, incarnation }, [start]),
    };
  }

  #announce(start: Starts): void {
    this.#start = 'saved';
    this.#known = this.#knownWith(start);
    void this.askAll().then(() => this.#enforce());
  }

  #peers(): readonly Peer[] {
    const { id, peers } = this.#settings;
    const all = [...peers, ...withoutRemoved(this.#known.peers)];
    return withFormerPeers(all, []).filter((one) => one.id !== id);
  }

  #areAllEmpty(): boolean {
    return this.#peers().every(({ id }) => {
      const standing = this.#heard.get(id);
      return typeof standing === 'object' && standing.cluster === undefined;
    });
  }

  async #askOrThrow(): Promise<void> {
    await this.askAll();
    this.#stop ??= stopOf(this.#standing());
    this.#throwIfStopped();
  }

  async #ask(peer: Peer): Promise<void> {
    this.#dueMs.set(peer.address, Number.POSITIVE_INFINITY);
    const theirs = await exchange(peer, this.#standing(), this.#context.dialer);
    const atMs = performance.now();
    const isMember =
      typeof theirs === 'object' &&
      theirs.cluster !== undefined &&
      theirs.cluster === this.#cluster;
    this.#dueMs.set(peer.address, atMs + (isMember ? ASK_MEMBER_EVERY_MS : ASK_EVERY_MS));
    if (theirs === 'older') {
      this.#heard.set(peer.id, theirs);
      this.#heardMs.set(peer.id, atMs);
      this.#rolledBack.delete(peer.id);
    } else if (theirs !== undefined) this.#meet(this.#standing(), theirs);
  }

  #meet(own: Standing, theirs: Standing): void {
    const { clusters, starts, isSplit, stop } = meet(own, theirs);
    this.#known = { ...this.#known, clusters, starts };
    this.#stop ??= stop;
    if (this.#peers().some(({ id }) => id === theirs.id)) {
      this.#heard.set(theirs.id, theirs);
      this.#heardMs.set(theirs.id, performance.now());
      this.#noteRollback(own, theirs);
    }
    if (this.#stop === undefined) this.#saveIfDue();
    // A recovery that waits for the old cluster has decided nothing yet.
    const other = meet(theirs, own).stop;
    if (!isSplit || (stop ?? other) === undefined || this.#loggedSplits.has(theirs.cluster)) return;
    this.#loggedSplits.add(theirs.cluster);
    const stopping = [stop && own.id, other && theirs.id].filter(Boolean);
    this.#context.log.error(
      {
        event: 'split_cluster',
        clusterId: own.cluster,
        peer: theirs.id,
        peerClusterId: theirs.cluster,
        stopping,
      },
      `${own.id} and ${theirs.id} belong to two clusters; stopping ${stopping.join(' and ')}`,
    );
  }

  #noteRollback(own: Standing, theirs: Standing): void {
    const { id: peer } = theirs;
    const rollback = rollbackOf(theirs, own);
    if (rollback === undefined) return void this.#rolledBack.delete(peer);
    if (rollback.type === 'rolled-back' && !this.#rolledBack.has(peer)) {
      const message = describeRolledBackPeer(peer, this.#settings);
      this.#context.log.error({ event: 'peer_rolled_back', peer }, message);
    }
    this.#rolledBack.add(peer);
  }

  #standing(): Standing {
    const live = this.#live?.();
    if (live?.cluster !== undefined) this.#observe(live.cluster, live);
    const { id, clusterName: name, peers: listed } = this.#settings;
    const address = peerAddress(this.#settings);
    const state = { cluster: this.#cluster, pendingBase: this.#pendingBase };
    return {
      ...this.#known,
      id,
      address,
      name,
      listed,
      ...state,
      incarnation: this.#incarnation,
      hasLeader: live?.hasLeader === true,
    };
  }

  /** Only a node with a leader records the members. Without one, they may come from `--peers`. */
  #observe(cluster: string, { counters, hasLeader, members }: Live): void {
    this.#cluster = cluster;
    if (counters !== undefined) this.#record(cluster, counters);
    if (!hasLeader) return;
    if (this.#start === 'leaderless') this.#start = 'unsaved';
    // A peer's address for itself may differ from the one that this node dials.
    const named = [...this.#heard.values()].flatMap((standing) =>
      standing !== 'older' &&
      standing.cluster === cluster &&
      members.some(({ id }) => id === standing.id)
        ? [standing]
        : [],
    );
    const peers = withMembers(this.#known.peers, cluster, [...members, ...named]);
    this.#known = { ...this.#known, peers };
  }

  #record(cluster: string, counters: NonNullable<Live['counters']>): void {
    const clusters = merged(this.#known.clusters, [{ cluster, ...counters, atMs: Date.now() }]);
    this.#known = { ...this.#known, clusters };
  }

  /** A stopped node saves what it has learned, so that it stays stopped when it is alone. */
  #throwIfStopped(): void {
    if (this.#stop === undefined) return;
    const fault = faultOf(this.#stop, this.#cluster, this.#settings);
    const [{ code, message }, incarnation] = [fault, this.#incarnation];
    const isUnfit = code === 'DATA_ROLLED_BACK' && incarnation !== undefined;
    this.#saveLast(isUnfit ? { incarnation, code, message } : undefined);
    throw fault;
  }

  #saveLast(unfit?: Markers['unfit']): void {
    this.#isClosed = true;
    try {
      if (unfit !== undefined) writeMarker(this.#settings.dataDirectory, 'unfit', unfit);
      this.save();
    } catch (error) {
      this.#warnUnsaved(error as Error);
    }
  }

  #warnUnsaved({ message: reason }: Error): void {
    this.#context.log.warn({ event: 'known_write_failed', reason }, 'could not write known.json');
  }

  /** Before the server runs, `admit` throws instead. */
  #enforce(): void {
    if (this.#live === undefined || this.#isClosed) return;
    try {
      this.#throwIfStopped();
    } catch (error) {
      this.#context.fatal(error as Error);
    }
  }
}
