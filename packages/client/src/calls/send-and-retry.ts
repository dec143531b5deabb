import {
  type ByteString,
  encodeClientCommand,
  type ErrorBody,
  refusalBody,
  type ReplyBody,
  TransientMap,
} from '@raftd/protocol';
import type { QueueSet } from '@raftd/queues';
import type { CoreOptions } from '../core/core-options.js';
import { isCongestion, isRetried } from '../base/error-classes.js';
import { type Attempt, RaftdError } from '../base/errors.js';
import type { ByteRange } from '../keys/keys.js';
import type { LeaseLoad } from '../leases/lease-load.js';
import type { CorePorts } from '../time/timekeeper.js';
import { serverOf, traced, type TracedOperation } from '../telemetry/tracing.js';
import type { OutageWarning } from '../warnings/outage.js';
import { backOffMs } from './back-off.js';
import { type CallBody, operationOf } from './call-body.js';
import {
  type Answer,
  Call,
  type CallOwner,
  type StartOptions,
  type SubmitOptions,
} from './call.js';
import type { CallSender } from './typed-calls.js';
import type { ClusterTime } from './cluster-time.js';
import { ConnectionErrors } from './connection-errors.js';
import type { Connection } from './connection.js';
import { DeadlineSweep } from './deadline-sweep.js';
import { LeaseThrottle } from './lease-throttle.js';
import {
  argumentError,
  attemptError,
  cursorLost,
  finalError,
  leaderHintOf,
  sizeError,
  timeoutError,
  tooMany,
} from './call-errors.js';
import { pendingReleases } from './pending-releases.js';
import type { Router } from './router.js';
import { SeenRevision } from './seen-revision.js';
import { SentCommand, SentPlace, SentRequest, SentStamp } from './sent-command.js';
import { Sessions } from './sessions.js';
import { WaitingCalls } from './waiting-calls.js';
import { WriteQueue } from './write-queue.js';
import { withJoinedDeletes } from '../namespace/inward.js';
import { fullCommand } from '../namespace/outward.js';
import { explainCall, explainDenial, type Uses } from './denials.js';

export interface RequestsOptions extends CoreOptions {
  readonly nextRequestId: () => number;
  readonly clusterTime: ClusterTime;
  /** Decides whether this thread has the time to renew another lease. */
  readonly load: LeaseLoad;
  readonly outage: OutageWarning;
  /** The error for calls that are interrupted by, or made after, client shutdown. */
  readonly ended: (inDoubt: boolean) => RaftdError;
  /** Called if the cluster's revision has gone down. It must close the client. */
  readonly onRolledBack: (error: ErrorBody) => void;
}

/** Renewals and session closes, which no session deduplicates, are numbered from this value. */
const FIRST_UNORDERED_SEQUENCE = 2 ** 52;

/** Sends calls, retries them until their deadline, and settles each exactly once. */
export class Requests implements CallOwner, CallSender {
  readonly #ports: CorePorts;
  readonly #router: Router;
  readonly #options: RequestsOptions;
  readonly #sessions: Sessions;
  readonly #sweep: DeadlineSweep<Call>;
  /** Like `#sweep`, for the calls that do not keep the process alive. */
  readonly #idleSweep: DeadlineSweep<Call>;
  /** The calls that have not settled, by request id. */
  readonly #live = new TransientMap<Call>();
  #liveBytes = 0;
  readonly #waiting = new WaitingCalls();
  readonly #writes: WriteQueue;
  /** Set during the back-off after a leader has refused a write. */
  #areWritesPaused = false;
  /** Delays the calls that create a lease while there is no capacity for more renewals. */
  readonly #throttle: LeaseThrottle;
  readonly #whenClusterIsBack: (send: () => void) => void;
  readonly #connectionErrors: ConnectionErrors;
  readonly #revision = new SeenRevision();
  #pumpScheduled = false;
  #isScheduledPump = false;
  /** The connection that must write to its socket at the end of the scheduled pump. */
  #flushAfterPump: Connection | undefined;
  /** Set while the sessions are being closed. New calls are then refused. */
  #ending = false;
  #closed = false;

  constructor(ports: CorePorts, router: Router, options: RequestsOptions) {
    this.#ports = ports;
    this.#router = router;
    this.#options = options;
    this.#connectionErrors = new ConnectionErrors(ports.clock);
    this.#sessions = new Sessions(ports, options.clusterTime, (lane, command, timeoutMs) =>
      this.submit({ type: 'command', lane, command }, { timeoutMs, urgent: true }),
    );
    const expire = (call: Call): void =>
      this.#giveUp(call, () =>
        timeoutError(call, this.connectionErrors, !!router.leader(), this.connectionLimit),
      );
    this.#whenClusterIsBack = pendingReleases(ports.timers, router);
    this.#throttle = new LeaseThrottle(ports, (call) => this.#enqueue(call));
    this.#writes = new WriteQueue(options.unansweredBytesMax, {
      prepare: (call, leader) => this.#prepare(call, leader),
      send: (call, leader, after) => this.#sendCommand(call, leader, after),
    });
    const sweep = (ref: boolean): DeadlineSweep<Call> => {
      const live = (): Call[] => [...this.#live.values()].filter((call) => call.keepsAlive === ref);
      return new DeadlineSweep(ports, { live, expire, ref });
    };
    this.#sweep = sweep(true);
    this.#idleSweep = sweep(false);
  }

  /** Whether any call is waiting to be sent. */
  get waiting(): boolean {
    return this.#writes.hasUnsent || this.#waiting.size > 0;
  }

  /** Whether any call is waiting for its answer. */
  get hasCalls(): boolean {
    return this.#live.size > 0;
  }

  get connectionErrors(): readonly Attempt[] {
    return this.#connectionErrors.latest;
  }

  /** Names the node and its limit, if a limit on connections keeps this client from the leader. */
  get connectionLimit(): string | undefined {
    return this.#router.leader() === undefined ? this.#connectionErrors.limit : undefined;
  }

  /**
   * Why new leases have had to wait since `sinceMs`. Undefined if none has, or without a leader.
   */
  overload(sinceMs: number): string | undefined {
    return this.#router.leader() && this.#throttle.reasonSince(sinceMs);
  }

  /** The clock for a time limit that spans several calls. See `DeadlineSweep`. */
  runningMs(): number {
    return this.#sweep.runningMs();
  }

  /** See `KeyOrder.follow`. */
  followKey(key: ByteString): () => boolean {
    return this.#writes.keys.follow(key);
  }

  /** Sends the writes that have waited for a range delete. */
  endRangeDelete(range: ByteRange): void {
    this.#writes.keys.deleting.delete(range);
    if (this.#writes.hasUnsent) this.#schedulePump();
  }

  submit(body: CallBody, options: SubmitOptions): Promise<Answer> {
    const answered = (): Promise<Answer> =>
      new Promise((resolve, reject) => {
        this.start(body, { ...options, resolve, reject });
      });
    return traced('command', () => this.#describe(body), answered);
  }

  /** Like `submit`, but also returns the connection that answered. */
  submitTraced(
    body: CallBody,
    options: SubmitOptions,
  ): Promise<{ readonly answer: Answer; readonly from: Connection | undefined }> {
    return new Promise((resolve, reject) => {
      const call = this.start(body, {
        ...options,
        resolve: (answer) => resolve({ answer, from: call.answeredBy }),
        reject,
      });
    });
  }

  /** The callback form of `submit`, for callers that need the send time. */
  start(body: CallBody, options: StartOptions): Call {
    const startedAtMs = this.#ports.clock.monotonicMs();
    this.#router.refreshMembersIfDue(startedAtMs);
    const { signal, timeoutMs = this.#options.timeoutMs } = options;
    const requestId = this.#options.nextRequestId();
    const seenRevision = this.#revision.highest;
    const call = new Call(this, requestId, body, options, { startedAtMs, timeoutMs, seenRevision });
    const refusal = this.#refusal(call, signal, timeoutMs);
    if (refusal !== undefined) {
      call.settle();
      call.reject(refusal.reason);
      return call;
    }
    this.#live.set(call.requestId, call);
    this.#liveBytes += call.bytes;
    if (signal !== undefined) call.onAbort(signal, () => this.#giveUp(call, () => signal.reason));
    this.#sweepOf(call).watch(call);
    if (call.createsLease && this.#throttle.delayed.size > 0) this.#throttle.add(call);
    else this.#enqueue(call);
    if (options.untilSent !== undefined && call.request === undefined)
      this.#dropIfUnsent(call, options.untilSent());
    return call;
  }

  #dropIfUnsent(call: Call, signal: AbortSignal): void {
    const drop = (): void => {
      if (call.request === undefined) this.#fail(call, signal.reason);
    };
    if (signal.aborted) drop();
    call.onAbort(signal, drop);
  }

  /** Sends waiting calls. Called when a connection is ready or a session can take more commands. */
  pump(): void {
    if (this.#closed) return;
    this.#drain(this.#waiting.renewal);
    this.#flushWrites();
    this.#drain(this.#waiting.leader);
    this.#drain(this.#waiting.any);
    if (this.waiting && this.#router.leader() === undefined) this.#router.ensureConnected();
  }

  /**
   * Records a connection failure. If the connection has stopped answering but is still open,
   * retries its calls on another connection.
   */
  connectionFailed(connection: Connection, error: ErrorBody): void {
    this.#connectionErrors.add(connection, error);
    this.#options.outage.failed(connection.address, error.message);
    if (error.code === 'UNAUTHENTICATED' && this.#router.leader() === undefined) {
      // Every node would refuse these credentials, so waiting for the deadline cannot help.
      for (const call of [...this.#live.values()]) this.#fail(call, attemptError(call, error));
    }
    if (connection.closed) return;
    for (const call of this.#live.values()) {
      if (call.at !== connection || call.single || call.via !== undefined) continue;
      call.awaitLateReply();
      this.#tryAgain(call, error, connection);
    }
  }

  onReply(call: Call, body: ReplyBody, from: Connection): void {
    if (body.type === 'error' && isRetried(body.error.code) && !isCongestion(body.error.code))
      this.#options.outage.failed(from.address, body.error.message);
    else if (!call.stale) this.#options.outage.end();
    switch (body.type) {
      case 'command':
        return this.#onResult(call, body, from);
      case 'query':
        return this.#succeed(call, body.result);
      case 'error':
        return this.#onError(call, body.error, from);
      case 'members':
      case 'transferred':
      case 'state-checks':
        if (call.body.type === 'administration') return this.#succeed(call, body);
        break;
      case 'watching':
      case 'unwatched':
      case 'status':
      case 'backup-part':
        break;
      default:
        return body satisfies never;
    }
    const message = `${from.address} answered a ${call.body.type} with ${body.type}`;
    this.#fail(call, new RaftdError('MALFORMED_FRAME', message));
  }

  onLost(call: Call, error: ErrorBody, from: Connection): void {
    if (call.via !== undefined) return this.#fail(call, cursorLost(from));
    this.#tryAgain(call, error, from);
  }

  /**
   * Closes the client's sessions in the cluster. Skips this if the client has no connection to the
   * leader.
   */
  async closeSessions(timeoutMs: number): Promise<void> {
    this.#ending = true;
    this.pump();
    if (this.#router.leader() !== undefined) await this.#sessions.closeAll(timeoutMs);
  }

  close(): void {
    this.#closed = true;
    this.#sessions.end();
    for (const call of [...this.#live.values()]) {
      this.#fail(call, this.#options.ended(call.mayBeApplied));
    }
  }

  #sweepOf(call: Call): DeadlineSweep<Call> {
    return call.keepsAlive ? this.#sweep : this.#idleSweep;
  }

  #describe(body: CallBody): TracedOperation {
    return { operation: operationOf(body), ...serverOf(this.#router.leader()?.address) };
  }

  /** Why a new call must fail without being sent, if it must. */
  #refusal(
    call: Call,
    signal: AbortSignal | undefined,
    timeoutMs: number,
  ): { readonly reason: unknown } | undefined {
    if (this.#closed || (this.#ending && !call.endsSession)) {
      return { reason: this.#options.ended(false) };
    }
    if (signal?.aborted) return { reason: signal.reason };
    const invalid = argumentError(call, timeoutMs);
    if (invalid !== undefined) return { reason: invalid };
    // Renewals and releases are exempt from the queue limits.
    if (call.urgent) return undefined;
    const { waitingMax, pendingBytesMax } = this.#options;
    const delayed = call.createsLease ? this.#throttle.delayed.size : 0;
    if (this.#waiting.size + this.#writes.waitingCount + delayed >= waitingMax)
      return { reason: tooMany('waiting calls', waitingMax) };
    if (this.#liveBytes + call.bytes > pendingBytesMax) {
      return { reason: tooMany('pending bytes', pendingBytesMax) };
    }
    return undefined;
  }

  #enqueue(call: Call): void {
    if (call.isOrdered) {
      this.#writes.add(call);
      this.#flushWrites();
    } else if (this.#sendUnordered(call)) return;
    else this.#waiting.queueOf(call).add(call);
    if (this.#router.leader() === undefined) this.#router.ensureConnected();
  }

  /** Sends the calls of a queue in order, until one cannot be sent. */
  #drain(line: QueueSet<Call>): void {
    for (const call of line) {
      if (!this.#sendUnordered(call)) return;
      line.delete(call);
    }
  }

  #flushWrites(): void {
    const leader = this.#router.leader();
    if (leader !== undefined && !this.#areWritesPaused) this.#writes.flush(leader, this.#ending);
  }

  /** Returns false if the call must wait. */
  #sendUnordered(call: Call): boolean {
    if (call.via !== undefined) return this.#send(call, call.via);
    const usual = call.stale ? this.#router.any() : this.#router.leader();
    const connection = call.renews ? this.#router.forRenewals() : usual;
    if (connection === undefined) return false;
    if (call.body.type !== 'command') return this.#send(call, connection);
    if (!this.#prepare(call, connection)) return false;
    call.takeSequence(FIRST_UNORDERED_SEQUENCE + call.requestId);
    this.#sendCommand(call, connection);
    return true;
  }

  /** Gives a command its session. Returns false if it must wait. */
  #prepare(call: Call, connection: Connection): boolean {
    const { body } = call;
    if (body.type !== 'command') return false;
    if (call.sendByMs !== undefined && !this.#isInTime(call, call.sendByMs, connection))
      return false;
    if (call.createsLease && this.#options.load.mustWait(call.requestId)) return false;
    if (call.createsLease && !this.#options.load.reserve(call.requestId, body.command)) {
      this.#delayLease(call);
      return false;
    }
    const session = call.session ?? call.inSession ?? this.#sessions.acquire(body.lane);
    // `acquire` may reconnect to get the cluster's current time from a new handshake. This call or
    // an earlier one may have triggered that, so check `connection.ready` again.
    if (session === undefined || !connection.ready) return false;
    call.joinSession(session);
    return true;
  }

  /**
   * Fails a call that is too late. The check counts only directly before the write to the socket,
   * because the caller may still block the event loop.
   */
  #isInTime(call: Call, sendByMs: number, connection: Connection): boolean {
    if (this.#ports.clock.monotonicMs() > sendByMs) {
      const message = 'not written: this process was blocked beyond ttlMs';
      this.#fail(call, new RaftdError('UNAVAILABLE', message));
      return false;
    }
    if (!this.#isScheduledPump && !this.#ending) {
      this.#schedulePump();
      return false;
    }
    this.#flushAfterPump = connection;
    return true;
  }

  /**
   * Moves a call that creates a lease from the write queue to the throttle. The caller must be sure
   * that none of its attempts was applied.
   */
  #delayLease(call: Call, message?: string): void {
    this.#writes.delete(call);
    this.#options.load.unreserve(call.requestId);
    call.leaveSession();
    this.#throttle.refused(call, message);
  }

  /** `after` is given for a write: the sequence number of the write that must be applied first. */
  #sendCommand(call: Call, connection: Connection, after?: number): void {
    const { body, session, sequence, requestId } = call;
    if (body.type !== 'command' || session === undefined) return;
    const { lane } = body;
    const otherSession = this.#sessions.ids[lane === 'data' ? 'control' : 'data'];
    const place = after === undefined ? undefined : new SentPlace(after, otherSession);
    if (call.repeatCommand(place)) return void this.#send(call, connection);
    const stamp = new SentStamp(session, sequence, this.#writes.lowestUnanswered);
    try {
      const { prefix } = this.#options;
      const command = prefix ? fullCommand(prefix, body.command) : body.command;
      const payload = encodeClientCommand(stamp, command);
      const tooLarge = sizeError(payload.length);
      if (tooLarge !== undefined) throw tooLarge;
      const logged = new SentCommand(stamp, command);
      // The clock is read before sending, so that a lease deadline that uses it is not too late.
      const now = this.#ports.time.now();
      call.encode(new SentRequest(requestId, payload, logged, place), connection, now);
    } catch (error) {
      // An encoding error must not affect the other calls in this batch.
      return this.#fail(call, error);
    }
    this.#send(call, connection);
  }

  #send(call: Call, connection: Connection): boolean {
    if (!connection.ready) {
      if (call.via === undefined) return false;
      this.#fail(call, cursorLost(connection));
      return true;
    }
    call.sendOver(connection);
    return true;
  }

  #onResult(call: Call, body: ReplyBody & { readonly type: 'command' }, from: Connection): void {
    const { result } = body;
    if (result.type !== 'refused') {
      this.#noteApplied(call);
      if (this.#options.prefix && call.body.type === 'command')
        return this.#succeed(call, withJoinedDeletes(call.body.command, result));
      return this.#succeed(call, result);
    }
    if (result.refusal.code === 'SESSION_EXPIRED' && call.session !== undefined) {
      this.#sessions.expired(call.session);
    }
    this.#onError(call, refusalBody(result.refusal), from);
  }

  /**
   * Records that the cluster applied a command of the call's session. The cluster creates a session
   * when it applies that session's first command other than a lease renewal.
   */
  #noteApplied({ renews, session, firstSentAt }: Call): void {
    if (session === undefined || firstSentAt === undefined) return;
    if (!renews || session.opened) session.applied(firstSentAt);
    this.#sessions.arm();
  }

  #onError(call: Call, error: ErrorBody, from: Connection): void {
    const { code } = error;
    if (code === 'NOT_LEADER') this.#router.notLeader(from, leaderHintOf(error));
    else if (isRetried(code) && !isCongestion(code)) this.#router.unavailable(from);
    call.refuse(error);
    if (!isRetried(code)) {
      const final = finalError(call, error);
      const isOwnEnd = this.#ending && code === 'SESSION_EXPIRED';
      return this.#fail(
        call,
        isOwnEnd ? this.#options.ended(final.class === 'indeterminate') : final,
      );
    }
    if (call.at === from) this.#tryAgain(call, error, from);
  }

  #tryAgain(call: Call, error: ErrorBody, from: Connection): void {
    const durationMs = this.#ports.clock.monotonicMs() - call.startedAtMs;
    const { code, message } = error;
    call.failAttempt({ address: from.address, durationMs, code, message });
    if (call.single) return this.#fail(call, attemptError(call, error));
    if (call.createsLease && code === 'OVERLOADED') {
      // A new lease must not hold up the writes behind it, which may be releases.
      if (!call.mayBeApplied) this.#delayLease(call, message);
      else this.#fail(call, attemptError(call, error));
      return this.#schedulePump();
    }
    if (call.isOrdered) this.#writes.failed();
    if ((from.ready && call.stale) || isCongestion(code)) return this.#pauseThenWait(call);
    if (!call.isOrdered) this.#waiting.queueOf(call).add(call);
    this.#schedulePump();
  }

  /** Sends the waiting calls after this event-loop turn, so that retries are batched. */
  #schedulePump(): void {
    if (this.#pumpScheduled) return;
    this.#pumpScheduled = true;
    this.#ports.timers.defer(() => {
      this.#pumpScheduled = false;
      this.#isScheduledPump = true;
      this.pump();
      this.#isScheduledPump = false;
      this.#flushAfterPump?.flush();
      this.#flushAfterPump = undefined;
    });
  }

  #pauseThenWait(call: Call): void {
    if (call.isOrdered && this.#areWritesPaused) return;
    this.#areWritesPaused ||= call.isOrdered;
    // Retry sooner if the leader has accepted earlier writes.
    const stepsMax = call.isOrdered && call.sequence > this.#writes.lowestUnanswered ? 3 : 6;
    const delayMs = backOffMs(Math.min(call.attempts.length, stepsMax), this.#ports.random);
    const again = (): void => {
      if (call.isOrdered) this.#areWritesPaused = false;
      else if (!call.settled) this.#waiting.queueOf(call).add(call);
      this.pump();
    };
    // This timer need not keep the process alive, because the call's deadline does.
    this.#ports.timers.after(delayMs, again, { ref: false });
  }

  /**
   * Rejects a call. A release that waits behind earlier writes is rejected but stays queued,
   * because its lock would otherwise stay taken until the lease expires.
   */
  #giveUp(call: Call, reason: () => unknown): void {
    // The writes before this call may just have ended, so try to send it first.
    if (call.urgent) this.#flushWrites();
    // Only the lease's own session hands over at once, and a long outage would replace it.
    if (call.persists) call.joinSession(call.inSession ?? this.#sessions.control);
    if (!call.urgent || !this.#writes.isBehindAnother(call)) {
      const again = { inSession: call.session, urgent: true, persists: true, keepsAlive: false };
      if (call.persists)
        this.#whenClusterIsBack(() => void this.submit(call.body, again).catch(() => undefined));
      return this.#fail(call, reason());
    }
    call.outliveCaller(reason, this.#ports.clock.monotonicMs(), this.#options.timeoutMs);
  }

  #succeed(call: Call, answer: Answer): void {
    const rollback = this.#revision.check(call, answer);
    if (rollback !== undefined) return this.#options.onRolledBack(rollback);
    this.#settle(call);
    call.resolve(answer);
  }

  #fail(call: Call, error: unknown): void {
    if (call.settled) return;
    this.#settle(call);
    if (Object(error).code !== 'PERMISSION_DENIED') call.reject(error);
    else explainCall(this, this.#options, error, call).catch(call.reject);
  }

  /** See `explainDenial`. */
  explain(error: unknown, uses: Uses): Promise<never> {
    return explainDenial(this, this.#options, error, uses);
  }

  /** Marks the call as settled, and removes it from all queues and connections. */
  #settle(call: Call): void {
    if (this.#live.delete(call.requestId)) {
      this.#liveBytes -= call.bytes;
      this.#sweepOf(call).settled();
    }
    this.#waiting.queueOf(call).delete(call);
    this.#writes.delete(call);
    this.#throttle.delayed.delete(call);
    if (call.createsLease) this.#options.load.unreserve(call.requestId);
    call.settle();
    if (this.#writes.hasUnsent) this.#schedulePump();
  }
}
