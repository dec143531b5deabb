import { DEFAULT_WIRE_LIMITS, type LeaseId } from '@raftd/protocol';
import { QueueMap } from '@raftd/queues';
import { backOffMs } from '../calls/back-off.js';
import { SentRenewal } from '../calls/sent-command.js';
import type { CallBody } from '../calls/call-body.js';
import type { Answer, Call, StartOptions } from '../calls/call.js';
import type { Connection } from '../calls/connection.js';
import { RaftdError } from '../base/errors.js';
import type { Metrics } from '../telemetry/metrics.js';
import {
  timeoutAfterReading,
  type Cancel,
  type ClientPorts,
  TIMER_MAX_MS,
  timerDelayMs,
} from '../base/ports.js';
import { GracePings } from './grace-pings.js';
import type { HeldLease, LeaseListener } from './held-lease.js';
import { forLeases } from './instances.js';
import type { LeaseLoad } from './lease-load.js';

/** The parts of the client that `KeepAlive` uses to send and measure renewals. */
interface RenewalPath {
  start(body: CallBody, options: StartOptions): Call;
  /** Tries another node if the current one has not answered for `silenceMs`. */
  suspect(silenceMs: number): void;
  /** The connection that the next renewal would use. Opens it if that is useful. */
  connection(): Connection | undefined;
  readonly metrics: Pick<Metrics, 'renewed' | 'missed'>;
  readonly load: LeaseLoad;
}

/** Renews a client's leases. */
export interface Renewals {
  /** Renews the lease until it is lost. `granted` describes the request that created the lease. */
  add(lease: HeldLease, granted: Granted): void;
  /**
   * Marks the lease as lost if this client holds it. Call this before sending a request that
   * revokes the lease by its id or withdraws its campaign.
   */
  loseBefore(id: LeaseId): void;
  /**
   * Marks all leases as lost. Called when a different cluster, such as one restored from a backup,
   * has replaced the client's cluster.
   */
  loseAll(cause: RaftdError): void;
  /** Called when a connection closes or stops answering. */
  connectionFailed(connection: Connection): void;
  /**
   * Makes the keep-alive thread end the process `exitAfterMs` after the lease may have expired, as
   * `onStuck: 'exit'` requires. Returns a function that cancels this.
   */
  guard(lease: HeldLease, exitAfterMs: number): Cancel;
  /** Calls back once renewals can be sent. */
  whenReady(then: () => void): void;
  close(): void;
}

/** Which connection answered the request that created a lease, and when it was first sent. */
export type Granted = Pick<Call, 'answeredBy' | 'firstSentAt'>;

/**
 * One attempt to renew a set of leases. It takes several commands if the set is too large for one.
 */
interface Round {
  readonly calls: Call[];
  /** The number of the round's calls that have neither succeeded nor failed yet. */
  unanswered: number;
  failed: boolean;
  /** Leases whose renewal was ignored because another client had used a higher attempt number. */
  readonly superseded: HeldLease[];
}

const JITTER = 0.1;

/** With fewer leases than this, an unanswered renewal is repeated sooner, as it costs little. */
const FEW_LEASES = 64;

/**
 * The minimum wait for a reply before trying another node. It is long enough that a leader with a
 * slow disk is not abandoned.
 */
const SILENCE_MIN_MS = 300;

/**
 * Renews all leases of a client in one loop, every quarter of the shortest TTL with 10% jitter. An
 * attempt that gets no reply within a sixth of the TTL (a quarter for many leases) is followed by a
 * new one.
 */
export class KeepAlive implements Renewals {
  readonly #ports: ClientPorts;
  readonly #path: RenewalPath;
  readonly #leases = new QueueMap<LeaseId, HeldLease>();
  readonly #ttls = new TtlCounts();
  readonly #listener: LeaseListener = { onLost: (_reason, _cause, lease) => this.remove(lease) };
  readonly #pings: GracePings;
  /** The latest round of renewals. */
  #latest: Round | undefined;
  /** The number of consecutive failures, which sets the back-off. */
  #failures = 0;
  /**
   * How many consecutive renewal rounds had to be repeated because another client had renewed one
   * of the leases with a higher attempt number.
   */
  #conflicts = 0;
  /** The connection that answered the last renewal or, before that, the request for a lease. */
  #renewalConnection: Connection | undefined;
  /**
   * A connection that timed out although its node still answered pings. Cleared when a renewal is
   * answered or that node fails.
   */
  #slowConnection: Connection | undefined;
  /** The monotonic time at which the renewal timer fires. Infinity if it is not set. */
  #dueAtMs = Number.POSITIVE_INFINITY;
  #cancelTimer: Cancel | undefined;

  constructor(ports: ClientPorts, path: RenewalPath) {
    this.#ports = ports;
    this.#path = path;
    this.#pings = new GracePings(ports, {
      renew: () => this.#renewElsewhere(),
      connection: () => path.connection(),
      suspect: (silenceMs) => path.suspect(Math.max(silenceMs, SILENCE_MIN_MS)),
    });
  }

  /** Infinity if no lease is being renewed. */
  get shortestTtlMs(): number {
    return this.#ttls.shortestMs;
  }

  /** Whether a lease with a grace period needs this connection to stay open. */
  hasGrace(connection: Connection): boolean {
    return [...this.#leases.values()].some(({ grace }) => grace?.connections.has(connection));
  }

  add(lease: HeldLease, granted: Granted): void {
    // The cluster has granted this id again, so any earlier lease with it has ended.
    this.loseBefore(lease.id);
    this.#leases.set(lease.id, lease);
    this.#ttls.change(lease.ttlMs, 1);
    this.#path.load.change(lease.ttlMs, 1);
    if (this.#leases.size === 1) this.#path.connection();
    lease.listen(this.#listener);
    this.#renewalConnection ??= granted.answeredBy;
    const sentAtMs = granted.firstSentAt?.monotonicMs ?? this.#nowMs();
    const dueAtMs = sentAtMs + this.#jittered(lease.ttlMs / 4);
    // Only ever move the next renewal earlier, or a stream of new leases could postpone it forever.
    if (dueAtMs < this.#dueAtMs) this.#scheduleAt(dueAtMs);
    if (lease.grace !== undefined) this.#pings.add(lease);
  }

  /** Marks an earlier lease with this id as lost. */
  loseBefore(id: LeaseId): void {
    this.#leases.get(id)?.lose('revoked');
  }

  loseAll(cause: RaftdError): void {
    for (const lease of [...this.#leases.values()]) lease.lose('revoked', cause);
  }

  /** Stops renewing the lease, without marking it as lost. */
  remove(lease: HeldLease): void {
    if (this.#leases.get(lease.id) !== lease) return;
    this.#leases.delete(lease.id);
    this.#ttls.change(lease.ttlMs, -1);
    this.#path.load.change(lease.ttlMs, -1);
    if (this.#leases.size === 0) this.#rest();
  }

  /**
   * If the last renewal used the failed connection, renews the leases now. The leases become
   * `suspect` unless the node still answers pings, as a node with a slow disk does.
   */
  connectionFailed(connection: Connection): void {
    const wasUsed = connection === this.#renewalConnection;
    if (!wasUsed && !isSameNode(connection, this.#slowConnection)) return;
    if (wasUsed) this.#renewalConnection = undefined;
    this.#slowConnection = connection.isOnlySlow ? connection : undefined;
    if (!connection.isOnlySlow) for (const lease of [...this.#leases.values()]) lease.shake();
    if (!wasUsed || this.#leases.size === 0) return;
    const latest = this.#latest;
    // Start a new round of renewals, unless a round is already queued or in flight on another
    // connection.
    const carried = latest?.calls.some((call) => !call.settled && call.at === connection) ?? true;
    if (carried || latest?.unanswered === 0) this.#startRound();
  }

  /**
   * Does nothing, because this class renews leases on the main thread, which enforces `onStuck:
   * 'exit'` itself. Only the implementation for the keep-alive thread needs this method.
   */
  guard(): Cancel {
    return () => undefined;
  }

  /**
   * Calls back immediately, because the main thread renews leases over the client's existing
   * connections.
   */
  whenReady(then: () => void): void {
    then();
  }

  close(): void {
    for (const lease of this.#leases.values()) this.remove(lease);
    this.#pings.close();
    this.#rest();
  }

  /** Stops the timer, and resets the state of the renewals. */
  #rest(): void {
    this.#cancelTimer?.();
    this.#cancelTimer = undefined;
    this.#dueAtMs = Number.POSITIVE_INFINITY;
    this.#latest = undefined;
    this.#failures = 0;
    this.#conflicts = 0;
    this.#renewalConnection = undefined;
    this.#slowConnection = undefined;
  }

  /** Renews all leases, unless a renewal is already queued or in flight on the right connection. */
  #renewElsewhere(): void {
    const best = this.#path.connection();
    const isOpen = ({ settled, at }: Call): boolean =>
      !settled && at?.closed !== true && (at === undefined || at === best || !best?.isForRenewals);
    if (this.#latest?.calls.some(isOpen) !== true) this.#startRound();
  }

  #startRound(): void {
    this.#send([...this.#leases.values()]);
  }

  /**
   * Returns the leases to renew now. Omits a lease that can wait until the next scheduled renewal.
   */
  #due(): readonly HeldLease[] {
    const nextAtMs = this.#nowMs() + (this.#ttls.shortestMs / 4) * (1 + JITTER);
    return [...this.#leases.values()].filter(
      (lease) => lease.acknowledgedAtMs + lease.ttlMs / 4 <= nextAtMs || lease.suspect,
    );
  }

  #send(wanted: readonly HeldLease[]): void {
    const leases = wanted.filter((lease) => lease.check() && lease.renewable);
    if (this.#leases.size === 0) return;
    const shortestMs = this.#ttls.shortestMs;
    if (leases.length === 0) return this.#scheduleAt(this.#nowMs() + shortestMs / 20);
    const timeoutMs = Math.min(shortestMs, TIMER_MAX_MS);
    const { renewalsMax } = DEFAULT_WIRE_LIMITS;
    const unanswered = Math.ceil(leases.length / renewalsMax);
    const round: Round = { calls: [], unanswered, failed: false, superseded: [] };
    this.#latest = round;
    // Repeating many renewals sooner than usual would add load when there is too much already.
    this.#scheduleAt(this.#nowMs() + shortestMs / (leases.length < FEW_LEASES ? 6 : 4));
    for (let start = 0; start < leases.length; start += renewalsMax) {
      const part = leases.slice(start, start + renewalsMax);
      this.#path.load.timed(part.length, () => this.#sendPart(round, part, timeoutMs));
    }
  }

  #sendPart(round: Round, leases: readonly HeldLease[], timeoutMs: number): void {
    const renewals = leases.map((lease) => new SentRenewal(lease.id, lease.nextAttempt()));
    const command = forLeases({ type: 'lease-renew', renewals }, leases);
    const body = { type: 'command', lane: 'control', command } as const;
    const call = this.#path.start(body, {
      single: true,
      urgent: true,
      timeoutMs,
      resolve: (answer) =>
        this.#path.load.timed(leases.length, () => this.#onAnswer(round, leases, call, answer)),
      reject: (error) => this.#onFailure(round, error),
    });
    round.calls.push(call);
    for (const [at, lease] of leases.entries()) lease.sent(renewals[at]?.attempt ?? 0, call);
  }

  #onAnswer(round: Round, leases: readonly HeldLease[], call: Call, answer: Answer): void {
    const { answeredBy, firstSentAt } = call;
    round.unanswered -= 1;
    if (answer.type !== 'lease-renew' || firstSentAt === undefined) return;
    this.#failures = 0;
    this.#path.metrics.renewed(this.#nowMs() - firstSentAt.monotonicMs);
    this.#renewalConnection = answeredBy;
    this.#slowConnection = undefined;
    answeredBy?.answered(firstSentAt);
    // Match the results by position, because an id may belong to a later lease by now.
    for (const [at, result] of answer.renewals.entries()) {
      const lease = leases[at];
      if (lease?.id !== result.lease) continue;
      if (lease.renewed(result, firstSentAt)) round.superseded.push(lease);
    }
    if (round !== this.#latest || round.unanswered > 0 || round.failed) return;
    if (this.#leases.size === 0) return;
    if (round.superseded.length > 0) return this.#renewAgain(round.superseded);
    this.#conflicts = 0;
    this.#scheduleAt(firstSentAt.monotonicMs + this.#jittered(this.#ttls.shortestMs / 4));
  }

  /**
   * Renews leases again after another client used a higher attempt number for them. The first retry
   * is immediate, and later ones back off.
   */
  #renewAgain(superseded: readonly HeldLease[]): void {
    this.#conflicts += 1;
    if (this.#conflicts === 1) return this.#send(superseded);
    const delayMs = backOffMs(this.#conflicts, this.#ports.random);
    this.#scheduleAt(this.#nowMs() + Math.min(delayMs, this.#ttls.shortestMs / 6));
  }

  /** Schedules a retry. A failed renewal never ends a lease; only the deadline does (K-064). */
  #onFailure(round: Round, error: unknown): void {
    round.unanswered -= 1;
    round.failed = true;
    if (round !== this.#latest || this.#leases.size === 0) return;
    const code = error instanceof RaftdError ? error.code : undefined;
    if (code === 'CLIENT_CLOSED') return;
    this.#path.metrics.missed();
    // Retry without a delay if the request must go to another node, because the client's search for
    // the leader has its own backoff.
    const elsewhere = code === 'NOT_LEADER' || code === 'UNAVAILABLE';
    const delayMs = elsewhere ? 0 : backOffMs(this.#failures, this.#ports.random);
    this.#failures += 1;
    const latestMs = this.#ttls.shortestMs / 6;
    this.#scheduleAt(this.#nowMs() + Math.min(delayMs, latestMs));
  }

  #onTimer(): void {
    this.#cancelTimer = undefined;
    this.#dueAtMs = Number.POSITIVE_INFINITY;
    for (const lease of [...this.#leases.values()]) lease.check();
    if (this.#leases.size === 0) return;
    const latest = this.#latest;
    if (latest !== undefined && latest.unanswered > 0) {
      const timeoutMs = this.#ttls.shortestMs / 6;
      this.#path.suspect(Math.max(timeoutMs, SILENCE_MIN_MS));
      // If the previous renewal has not been sent yet, wait: a new one would only queue behind it.
      if (latest.calls.some(({ firstSentAt }) => firstSentAt === undefined)) {
        this.#scheduleAt(this.#nowMs() + timeoutMs);
        return;
      }
      this.#path.metrics.missed();
    }
    this.#send(this.#due());
  }

  #scheduleAt(atMs: number): void {
    this.#cancelTimer?.();
    this.#dueAtMs = atMs;
    const delayMs = timerDelayMs(atMs - this.#nowMs());
    const onTimer = (): void => this.#onTimer();
    this.#cancelTimer = timeoutAfterReading(this.#ports.timers, delayMs, onTimer, { ref: true });
  }

  #jittered(periodMs: number): number {
    return periodMs * (1 + JITTER * (2 * this.#ports.random() - 1));
  }

  #nowMs(): number {
    return this.#ports.clock.monotonicMs();
  }
}

function isSameNode({ address, welcome }: Connection, other: Connection | undefined): boolean {
  return welcome ? welcome.nodeId === other?.welcome?.nodeId : address === other?.address;
}

/** Finds the shortest TTL of many leases without visiting each of them. */
export class TtlCounts {
  readonly #counts = new Map<number, number>();

  /** Infinity if there is no lease. */
  get shortestMs(): number {
    let shortestMs = Number.POSITIVE_INFINITY;
    for (const ttlMs of this.#counts.keys()) shortestMs = Math.min(shortestMs, ttlMs);
    return shortestMs;
  }

  /** Counts one more or one fewer lease with this TTL. */
  change(ttlMs: number, by: 1 | -1): void {
    const count = (this.#counts.get(ttlMs) ?? 0) + by;
    if (count === 0) this.#counts.delete(ttlMs);
    else this.#counts.set(ttlMs, count);
  }
}
