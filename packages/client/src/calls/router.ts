import type { ErrorBody, LeaderHint, NodeStatus, ReplyBody, Welcome } from '@raftd/protocol';
import type { CoreOptions } from '../core/core-options.js';
import type { Instant } from '../time/instant.js';
import { timeoutAfterReading, type Cancel } from '../base/ports.js';
import type { CorePorts } from '../time/timekeeper.js';
import { backOffMs, type BackOffOptions, DEFAULT_BACK_OFF } from './back-off.js';
import { ConnectionPool } from './connection-pool.js';
import { Connection, type ConnectionEvents } from './connection.js';
import type { Endpoints, NodeId } from './endpoints.js';
import { LeaderCheck, type LeaderCheckHost } from './leader-check.js';
import { OwnCluster } from './own-cluster.js';
import { Referrals } from './relay-choice.js';
import { RenewalConnections } from './renewal-connections.js';
import { SecondClusterCheck } from './second-cluster.js';

export interface RouterOptions extends CoreOptions {
  readonly nextRequestId: () => number;
  readonly idle: Idle;
}

/** Whether idle connections and watches keep the process alive. Calls and leases always do. */
export interface Idle {
  readonly ref: boolean;
}

export interface RouterEvents {
  onWelcome(welcome: Welcome, at: Instant): void;
  /** Called when a connection becomes ready or the leader is found. */
  onReady(): void;
  /** Called when a connection closes unexpectedly or stops answering. */
  onConnectionError(connection: Connection, error: ErrorBody): void;
  /** Called when a node answers, but names no leader that the client can use. */
  onLeaderless(connection: Connection): void;
  /** Called when another cluster has permanently replaced the client's cluster. */
  onReplaced(error: ErrorBody): void;
  /** Called when the endpoints turn out to name two clusters. */
  onSecondCluster(error: ErrorBody): void;
  /** The shortest TTL of the leases that this thread renews, or infinity if there is none. */
  shortestTtlMs(): number;
  /** Whether closing this connection could start the grace period of a lease. */
  hasGrace(connection: Connection): boolean;
  /** Whether any call or watch needs a connection, so that the leader search should continue. */
  wanted(): boolean;
}

/** The short backoff for the first attempts to find a leader. Raft elections end quickly. */
const FAST_SEARCH_BACK_OFF: BackOffOptions = { floorMs: 10, baseMs: 25, capMs: 100 };
const FAST_SEARCH_ATTEMPTS = 16;

/** Consecutive redirects that are followed before backing off. */
const REDIRECTS_MAX = 4;

/** How often an active client refreshes the member list. */
const MEMBERS_EVERY_MS = 10_000;

/**
 * How long the leader search waits for an address that has never answered or last failed to
 * connect. After that, the search moves on. The connection attempt continues in the background, and
 * is used if it reaches the leader.
 */
const UNVERIFIED_WAIT_MS = 100;
const UNVERIFIED_WAIT_MIN_MS = 20;

/**
 * While no leader is found, the client reconnects to a load balancer this often, so that the
 * balancer can pick another node.
 */
const REDIAL_EVERY_MS = 500;

type Phase = 'idle' | 'seeking' | 'leader' | 'backing-off';

/**
 * Finds the leader, and leaves a node that stops answering. If a follower names a leader that the
 * client cannot reach, the client asks that follower to relay a connection to the leader, and keeps
 * trying to connect directly.
 */
export class Router {
  readonly #ports: CorePorts;
  readonly #endpoints: Endpoints;
  readonly #options: RouterOptions;
  readonly #events: RouterEvents;
  readonly #pool = new ConnectionPool();
  readonly #cluster: OwnCluster;
  readonly #secondCluster: SecondClusterCheck;
  readonly #referrals: Referrals;
  readonly #renewals: RenewalConnections;
  /** The connection to the leader, or to the node that is being tried as the leader. */
  #target: Connection | undefined;
  #phase: Phase = 'idle';
  /** The number of back-offs since a leader was last found. */
  #failures = 0;
  /** The number of redirects since the last back-off, or since a leader was found. */
  #redirects = 0;
  #cancelBackOff: Cancel | undefined;
  #membersAtMs = 0;
  /** The latest check of whether a leader whose reply is late has been replaced. */
  #check: LeaderCheck | undefined;
  #closed = false;

  constructor(
    ports: CorePorts,
    endpoints: Endpoints,
    options: RouterOptions,
    events: RouterEvents,
  ) {
    this.#ports = ports;
    this.#endpoints = endpoints;
    this.#options = options;
    this.#events = events;
    this.#cluster = new OwnCluster(ports.clock, endpoints, this.#pool);
    const seeds = options.allowsOtherClusters ? [] : endpoints.seeds;
    this.#secondCluster = new SecondClusterCheck(ports, seeds, options.connectTimeoutMs, {
      onPassed: () => events.onReady(),
      onFound: (error) => events.onSecondCluster(error),
    });
    this.#referrals = new Referrals(ports.clock, endpoints);
    this.#renewals = new RenewalConnections(
      ports.clock,
      (address, id) => this.#open(address, id, 'renewals'),
      (connection) => events.hasGrace(connection),
    );
  }

  get clusterId(): string | undefined {
    return this.#cluster.id;
  }

  /**
   * The connection to the leader, or undefined if there is none. Call `ensureConnected()` to search
   * for the leader.
   */
  leader(): Connection | undefined {
    if (this.#secondCluster.isWaiting) return undefined;
    return this.#phase === 'leader' && this.#target?.ready ? this.#target : undefined;
  }

  /** The connection to use for lease renewals, if any. Opens a separate one when that is needed. */
  forRenewals(): Connection | undefined {
    const main = this.leader();
    return this.#closed ? undefined : (this.#renewals.to(this.#endpoints.leader?.id, main) ?? main);
  }

  /** Any ready connection, preferably the leader's. Used for watches and stale reads. */
  any(): Connection | undefined {
    if (this.#secondCluster.isWaiting) return undefined;
    if (this.#target?.ready) return this.#target;
    return this.#pool.anyReady();
  }

  ensureConnected(): void {
    if (this.#phase === 'idle' && !this.#closed) this.#findLeader();
  }

  /**
   * Like `ensureConnected`, but not while a connection is being opened. That keeps the process
   * alive, so overlapping attempts would do so for ever. Returns false if the router is closed.
   */
  tryOnce(): boolean {
    if (this.#pool.all.every(({ welcome }) => welcome !== undefined)) this.ensureConnected();
    return !this.#closed;
  }

  /** Refreshes the member list if a refresh is due. The client calls this for every request. */
  refreshMembersIfDue(nowMs: number): void {
    const leader = nowMs - this.#membersAtMs < MEMBERS_EVERY_MS ? undefined : this.leader();
    if (leader === undefined) return;
    this.#membersAtMs = nowMs;
    this.#askStatus(leader, () => undefined);
  }

  /** Returns a connection to this address, opening one if necessary. */
  connectionTo(address: string): Connection {
    return this.#pool.at(address) ?? this.#open(address);
  }

  /**
   * Opens a connection to a member, relayed by any connected node. The caller must call `retire()`
   * on the connection when it is no longer needed.
   */
  relayTo(id: NodeId): Connection | undefined {
    const via = this.any();
    return via && this.#open(via.address, id);
  }

  /** Handles a NOT_LEADER reply. */
  notLeader(sender: Connection, hint: LeaderHint | undefined): void {
    this.#renewals.refusedBy(sender);
    const from = this.#mainOf(sender);
    const news = hint !== undefined && this.#endpoints.noteLeader(hint, from.welcome?.nodeId);
    this.#referrals.note(from, hint);
    if (from !== this.#target) return;
    const address = news ? this.#endpoints.leaderAddress() : undefined;
    const isElsewhere = address !== from.address || from.relayTo !== undefined;
    if (address !== undefined && isElsewhere) return this.#redirect(address);
    if (this.#phase !== 'leader') return;
    this.#endpoints.failed(from.address);
    this.#backOff();
  }

  /** Tries another node after a delay, because `sender` cannot serve requests. */
  unavailable(sender: Connection): void {
    this.#renewals.refusedBy(sender);
    const from = this.#mainOf(sender);
    if (from !== this.#target || this.#phase !== 'leader') return;
    this.#endpoints.failed(from.address);
    this.#backOff();
  }

  /** For a renewal connection, the main connection to the same node if there is one. */
  #mainOf(connection: Connection): Connection {
    const target = this.#target;
    const isPair = connection.isForRenewals && target?.welcome?.nodeId === connection.relayTo;
    return isPair && target !== undefined ? target : connection;
  }

  /** Tries another node if the one that gets the renewals is silent for `silenceMs` (K-065). */
  leaveIfSilent(silenceMs: number): void {
    const target = this.forRenewals() ?? this.#target;
    if (target === undefined || this.#phase === 'backing-off') return;
    if (target.silentMs(this.#ports.clock.monotonicMs()) < silenceMs) return;
    this.#abandon(target, `the node sent no answer for ${Math.round(silenceMs)} ms`);
  }

  /** Stops using this connection, so that the next request goes to another node. */
  leave(connection: Connection): void {
    if (!this.#pool.unlist(connection) && connection !== this.#target) return;
    this.#endpoints.failed(connection.address);
    const wasTarget = this.#target === connection;
    if (wasTarget) this.#target = undefined;
    connection.retire();
    if (wasTarget && this.#phase !== 'backing-off') this.#retarget();
  }

  /**
   * Reconnects to a node to learn the cluster time, which only the handshake reports. `rotation`
   * selects the node in round-robin order. The current node comes first, unless its last handshake
   * did not include the time.
   */
  repeatHandshake(rotation: number): void {
    if (this.#closed) return;
    const target = this.#target?.ready ? this.#target : undefined;
    const first = target === undefined ? [] : [target.address];
    const others = this.#endpoints.addresses.filter((address) => address !== target?.address);
    const reported = target?.welcome?.clusterTimeMs !== undefined;
    const order = reported ? [...first, ...others] : [...others, ...first];
    const address = order[rotation % order.length];
    if (address === undefined) return;
    const known = this.#pool.at(address);
    if (known === undefined) this.#open(address);
    else if (known.ready) this.#replaceConnection(known);
  }

  /** Replaces a connection with a new one. The old one closes after its last reply. */
  #replaceConnection(connection: Connection): void {
    this.#pool.unlist(connection);
    if (this.#target === connection) this.#tryAddress(connection.address);
    else this.#open(connection.address);
    connection.retire();
  }

  /**
   * Stops the open connections from keeping the process alive. For connections opened later,
   * `options.idle.ref` decides whether they do.
   */
  unref(): void {
    for (const connection of this.#pool.all) connection.unref();
  }

  close(error: ErrorBody): void {
    this.#closed = true;
    this.#cancelBackOff?.();
    this.#secondCluster.stop();
    this.#pool.close(error);
  }

  #findLeader(): void {
    this.#tryAddress(this.#endpoints.leaderAddress() ?? this.#endpoints.next());
  }

  #tryAddress(address: string): void {
    this.#phase = 'seeking';
    const known = this.#pool.at(address);
    const target = known ?? this.#open(address);
    this.#setTarget(target);
    const ageMs = this.#ports.clock.monotonicMs() - target.startedAtMs;
    if (!target.ready) {
      if (this.#endpoints.isUnverified(address))
        this.#skipAfter(target, UNVERIFIED_WAIT_MS - ageMs);
    } else if (this.#isToLeader(target)) this.#onLeaderFound();
    else if (ageMs < REDIAL_EVERY_MS || this.#endpoints.belongsToOneMember(address))
      this.#ask(target);
    else this.#replaceConnection(target);
  }

  /**
   * Selects the connection for new requests. If the previous connection was relayed through another
   * node, it closes after its last reply.
   */
  #setTarget(connection: Connection): void {
    const previous = this.#target;
    this.#target = connection;
    if (previous?.relayTo !== undefined) previous.retire();
  }

  #isToLeader({ welcome }: Connection): boolean {
    return welcome !== undefined && this.#endpoints.isLeader(welcome.nodeId);
  }

  /** Moves on to another node if the target connection is still not ready after the delay. */
  #skipAfter(connection: Connection, delayMs: number): void {
    const skip = (): void => {
      if (connection !== this.#target || connection.ready || this.#closed) return;
      this.#endpoints.failed(connection.address);
      this.#target = undefined;
      this.#tryRelay();
      this.#retarget();
    };
    timeoutAfterReading(this.#ports.timers, Math.max(delayMs, UNVERIFIED_WAIT_MIN_MS), skip, {
      ref: false,
    });
  }

  #tryRelay(): void {
    const referral = this.#referrals.take();
    if (referral !== undefined) this.#open(referral.address, referral.leader.id, 'leader');
  }

  /**
   * Switches to a connection that reached the leader in the background, if the client has no
   * connection to the leader, or a relayed one while this is direct.
   */
  #adopt(connection: Connection): void {
    const isRelay = connection.relayTo !== undefined;
    const current = this.leader();
    const isBetter = current === undefined || (current.relayTo !== undefined && !isRelay);
    if (isBetter && connection.ready && this.#isToLeader(connection)) {
      this.#cancelBackOff?.();
      this.#setTarget(connection);
      this.#onLeaderFound();
    } else if (isRelay) connection.retire();
  }

  #open(address: string, relayTo?: NodeId, purpose?: 'leader' | 'renewals'): Connection {
    const events: ConnectionEvents = {
      onWelcome: (connection, welcome) => {
        this.#onWelcome(connection, welcome);
        if (purpose === 'leader') this.#adopt(connection);
      },
      onClosed: (connection, error) => this.#onClosed(connection, error),
      onStatus: ({ members, role }) => this.#endpoints.learned(members, role === 'leader'),
      onLate: (connection) => this.#onLate(connection),
      onSilent: (connection) => this.#onSilent(connection),
      onLateCommit: (connection) => this.#onLateCommit(connection),
      onValues: () => void (this.#events.shortestTtlMs() < Infinity && this.forRenewals()),
    };
    const { connectTimeoutMs } = this.#options;
    const clusterId = this.#cluster.requiredId;
    const isForRenewals = purpose === 'renewals';
    const options = { ...this.#options, address, clusterId, relayTo, isForRenewals };
    const connection = new Connection(this.#ports, options, events);
    if (!this.#options.idle.ref) connection.unref();
    this.#pool.add(connection);
    const giveUp = (): void => connection.timeOut(connectTimeoutMs);
    timeoutAfterReading(this.#ports.timers, connectTimeoutMs, giveUp, { ref: false });
    return connection;
  }

  #onWelcome(connection: Connection, welcome: Welcome): void {
    const isNew = welcome.clusterId !== this.#cluster.id;
    if (!this.#cluster.accept(connection, welcome)) return;
    if (isNew) this.#secondCluster.start(connection, welcome);
    this.#membersAtMs = this.#ports.clock.monotonicMs();
    const hasLeader = welcome.leader !== undefined;
    const isDirect = connection.relayTo === undefined;
    const wasUnverified = this.#endpoints.isUnverified(connection.address);
    if (isDirect) this.#endpoints.welcomed(connection.address, welcome);
    else if (hasLeader) this.#endpoints.noteLeader(welcome.leader, welcome.nodeId);
    this.#referrals.note(connection, welcome.leader);
    this.#events.onWelcome(welcome, connection.welcomedAt ?? this.#ports.time.now());
    if (connection === this.#target) this.#useOrRedirect(connection);
    else if (isDirect && wasUnverified) this.#adopt(connection);
    this.#events.onReady();
  }

  /** Uses the node if it is the leader. Otherwise follows its leader hint, or backs off. */
  #useOrRedirect(connection: Connection): void {
    if (this.#isToLeader(connection)) return this.#onLeaderFound();
    const address = this.#endpoints.leaderAddress();
    if (address !== undefined && address !== connection.address) return this.#redirect(address);
    this.#events.onLeaderless(connection);
    this.#backOff();
  }

  #onLeaderFound(): void {
    this.#phase = 'leader';
    this.#referrals.clear();
    this.#failures = 0;
    this.#redirects = 0;
    this.#events.onReady();
  }

  /** Follows a leader hint immediately, up to REDIRECTS_MAX times in a row. */
  #redirect(address: string): void {
    this.#redirects += 1;
    if (this.#redirects > REDIRECTS_MAX) return this.#backOff();
    this.#cancelBackOff?.();
    this.#cancelBackOff = undefined;
    this.#tryAddress(address);
  }

  /** Asks a connected node for the current leader. */
  #ask(connection: Connection): void {
    this.#askStatus(connection, (status) => {
      if (connection !== this.#target || this.#phase !== 'seeking') return;
      if (status?.leader !== undefined) this.#endpoints.noteLeader(status.leader, status.id);
      this.#referrals.note(connection, status?.leader);
      this.#useOrRedirect(connection);
    });
  }

  #askStatus(connection: Connection, done: (status: NodeStatus | undefined) => void): void {
    const onReply = (body: ReplyBody): void => {
      done(body.type === 'status' ? body.status : undefined);
    };
    const sink = { onReply, onLost: () => undefined };
    connection.send({ type: 'status', requestId: this.#options.nextRequestId() }, sink);
  }

  #backOff(): void {
    this.#tryRelay();
    this.#phase = 'backing-off';
    this.#redirects = 0;
    const often = this.#failures < FAST_SEARCH_ATTEMPTS;
    const options = often ? FAST_SEARCH_BACK_OFF : DEFAULT_BACK_OFF;
    // After an outage of half its TTL, a lease has less than a tenth of the TTL left.
    const capMs = Math.min(options.capMs, this.#events.shortestTtlMs() / 20);
    const delayMs = backOffMs(this.#failures, this.#ports.random, { ...options, capMs });
    this.#failures += 1;
    this.#cancelBackOff?.();
    const again = (): void => this.#onBackedOff();
    this.#cancelBackOff = this.#ports.timers.after(delayMs, again, this.#options.idle);
  }

  #onBackedOff(): void {
    this.#cancelBackOff = undefined;
    this.#phase = 'idle';
    if (!this.#closed && this.#events.wanted()) this.#findLeader();
  }

  #onLate(connection: Connection): void {
    const { welcome, abandoned } = connection;
    if (abandoned || welcome === undefined) return;
    const leads = welcome.nodeId === this.#endpoints.leader?.id;
    if (!leads && connection.isForRenewals)
      return this.#abandon(connection, 'the node no longer leads');
    if (!leads || this.#check?.isOver === false) return;
    // Ping the main connection. If it stayed idle, it would be abandoned together with this one.
    if (this.#mainOf(connection) !== connection) this.#target?.ping();
    const host: LeaderCheckHost = {
      nextRequestId: this.#options.nextRequestId,
      isConnected: (address) => this.#pool.at(address)?.ready === true,
      connectionTo: (address) => this.connectionTo(address),
      abandon: (late, message) => this.#abandon(late, message),
    };
    this.#check = new LeaderCheck(this.#ports, this.#endpoints, host, connection);
  }

  #onSilent(connection: Connection): void {
    // Abandon the connection even if it takes no new requests, because it may still carry watches.
    if (connection.abandoned) return;
    const hint = connection.isOnlySlow
      ? ', except to pings; on slow disks, raise silenceMs and ttlMs'
      : '';
    this.#abandon(connection, `the node sent no answer for ${this.#options.silenceMs} ms${hint}`);
  }

  /** Stops sending on a connection, but still accepts late replies. */
  #abandon(connection: Connection, message: string): void {
    const main = this.#mainOf(connection);
    const nowMs = this.#ports.clock.monotonicMs();
    const isSilentToo =
      main !== connection && nowMs - main.receivedAtMs >= connection.silentMs(nowMs);
    if (isSilentToo && connection.isOnlySlow) main.noteOnlySlow();
    if (isSilentToo) this.#abandon(main, message);
    else this.#ports.log.warn({ event: 'node_silent', address: connection.address }, message);
    this.#pool.unlist(connection);
    if (!connection.isForRenewals) this.#endpoints.failed(connection.address);
    const wasTarget = this.#target === connection;
    if (wasTarget) this.#target = undefined;
    const error: ErrorBody = { code: 'UNAVAILABLE', message, details: {} };
    // The error triggers a lease renewal. Retire the connection first, so that another one is used.
    if (connection.isForRenewals) connection.retire();
    if (!connection.ready) connection.close(error);
    else this.#events.onConnectionError(connection, error);
    connection.abandon(error);
    if (wasTarget) this.#retarget();
  }

  /**
   * Returns to an abandoned connection whose leader was only slow, unless another connection to the
   * leader is in use. A new connection would be abandoned too, because its handshake takes several
   * of the slow leader's event loop iterations.
   */
  #onLateCommit(connection: Connection): void {
    if (connection.isForRenewals) {
      this.#renewals.committedLate(connection);
      for (const one of this.#pool.all)
        if (one.abandoned && !one.isForRenewals) this.#onLateCommit(one);
      return;
    }
    const { address, welcome, ready, relayTo } = connection;
    const { leader } = this.#endpoints;
    if (!ready || this.leader() !== undefined) return;
    if (leader === undefined || leader.id !== welcome?.nodeId) return;
    const newer = relayTo === undefined ? this.#pool.at(address) : undefined;
    this.#endpoints.noteLeader(leader, leader.id);
    connection.reinstate();
    this.#pool.add(connection);
    this.#adopt(connection);
    newer?.retire();
  }

  #onClosed(connection: Connection, error: ErrorBody): void {
    this.#pool.delete(connection);
    if (connection.isForRenewals && connection.welcome === undefined) return;
    const isFailedDial = connection.welcome === undefined && connection.relayTo === undefined;
    if (isFailedDial && !connection.retired) this.#endpoints.dialFailed(connection.address);
    if (!connection.retired) this.#events.onConnectionError(connection, error);
    if (this.#closed) return;
    if (error.code === 'WRONG_CLUSTER') {
      const replaced = this.#cluster.refusedBy(connection, this.any(), this.leader() !== undefined);
      if (replaced !== undefined) return this.#events.onReplaced(replaced);
    }
    if (connection !== this.#target) return;
    this.#endpoints.failed(connection.address);
    this.#target = undefined;
    if (this.#phase !== 'backing-off') this.#backOff();
  }

  /** Continues the leader search immediately, without a backoff. */
  #retarget(): void {
    this.#phase = 'idle';
    if (this.#events.wanted() && !this.#closed) this.#findLeader();
  }
}
