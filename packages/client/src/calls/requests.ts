import {
  encodeClientCommand,
  type ErrorBody,
  refusalBody,
  type ReplyBody,
  TransientMap,
} from '@raftd/protocol';
import { type Attempt, invalidArgument, RaftdError } from '../errors.js';
import type { Instant } from '../instant.js';
import { TIMER_MAX_MS } from '../ports.js';
import type { CorePorts } from '../timekeeper.js';
import { serverOf, traced, type TracedOperation } from '../tracing.js';
import { whenAborted } from '../waiting.js';
import { backOffMs } from './back-off.js';
import {
  type Answer,
  Call,
  type CallBody,
  type CallOwner,
  foreignField,
  operationOf,
  type StartOptions,
  type SubmitOptions,
} from './call.js';
import type { Caller } from './caller.js';
import type { ClusterTime } from './cluster-time.js';
import type { Connection } from './connection.js';
import { DeadlineSweep } from './deadline-sweep.js';
import { LeaseThrottle, type RenewalLoad } from './lease-throttle.js';
import {
  attemptError,
  finalError,
  isCongestion,
  isRetried,
  leaderHintOf,
  timeoutError,
  unansweredError,
} from './outcome.js';
import type { Router } from './router.js';
import { Sessions } from './sessions.js';
import { WaitingCalls } from './waiting-calls.js';

export interface RequestsOptions {
  /** The default timeout of a call. */
  readonly timeoutMs: number;
  /** The limit on calls that wait for a connection, or for earlier commands to be answered. */
  readonly waitingMax: number;
  readonly pendingBytesMax: number;
  readonly nextRequestId: () => number;
  readonly clusterTime: ClusterTime;
  readonly renewals: () => RenewalLoad;
  /** The error for calls that are interrupted by, or made after, client shutdown. */
  readonly ended: (inDoubt: boolean) => RaftdError;
}

const CONNECTION_ERRORS_KEPT = 8;

/** Sends calls, retries them unchanged until their deadline, and settles each exactly once. */
export class Requests implements CallOwner, Caller {
  readonly #ports: CorePorts;
  readonly #router: Router;
  readonly #options: RequestsOptions;
  readonly #sessions: Sessions;
  readonly #sweep: DeadlineSweep<Call>;
  readonly #idleSweep: DeadlineSweep<Call>;
  readonly #live = new TransientMap<Call>();
  #liveBytes = 0;
  readonly #waiting = new WaitingCalls();
  readonly #throttle: LeaseThrottle;
  #connectionErrors: readonly Attempt[] = [];
  #pumpScheduled = false;
  /** Set while the sessions are being closed. New calls are then refused. */
  #ending = false;
  #closed = false;

  constructor(ports: CorePorts, router: Router, options: RequestsOptions) {
    this.#ports = ports;
    this.#router = router;
    this.#options = options;
    this.#sessions = new Sessions(ports, options.clusterTime, (lane, command, timeoutMs) =>
      this.submit({ type: 'command', lane, command }, { timeoutMs, urgent: true }),
    );
    const expire = (call: Call): void => {
      if (this.#outlastWrites(call, () => unansweredError(call, call.attempts))) return;
      const overload = this.#throttle.isDelayed(call) ? this.overload(call.startedAtMs) : undefined;
      const hasLeader = this.#router.leader() !== undefined;
      this.#fail(call, overload ?? timeoutError(call, this.#connectionErrors, hasLeader));
    };
    const send = (call: Call): void => this.#sendOrWait(call);
    this.#throttle = new LeaseThrottle(ports, { renewals: options.renewals, send, expire });
    const sweep = (ref: boolean): DeadlineSweep<Call> => {
      const live = (): Call[] => [...this.#live.values()].filter((call) => call.keepsAlive === ref);
      return new DeadlineSweep(ports, { live, expire, ref });
    };
    this.#sweep = sweep(true);
    this.#idleSweep = sweep(false);
  }

  get waiting(): boolean {
    return this.#waiting.size > 0;
  }

  /** Whether any command is waiting for a leader or a session. */
  get commandsWait(): boolean {
    return this.#waiting.unsent;
  }

  get connectionErrors(): readonly Attempt[] {
    return this.#connectionErrors;
  }

  /**
   * The error for a new lease that was requested at `sinceMs` and did not arrive in time, if new
   * leases had to wait. Returns undefined during an outage, which makes them wait too.
   */
  overload(sinceMs: number): RaftdError | undefined {
    const nowMs = this.#ports.clock.monotonicMs();
    const silentMs = this.#router.leader()?.silentMs(nowMs) ?? Number.POSITIVE_INFINITY;
    if (silentMs > (nowMs - sinceMs) / 2) return undefined;
    const reason = this.#throttle.reasonSince(sinceMs);
    return reason === undefined ? undefined : new RaftdError('OVERLOADED', reason);
  }

  submit(body: CallBody, options: SubmitOptions): Promise<Answer> {
    const answered = (): Promise<Answer> =>
      new Promise((resolve, reject) => {
        // Use `Object.assign`, because object spread is slow on Node.js 20, where it builds a new
        // hidden class on every call.
        this.start(body, Object.assign({}, options, { resolve, reject }));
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
    this.#router.used(startedAtMs);
    const { timeoutMs = this.#options.timeoutMs } = options;
    const requestId = this.#options.nextRequestId();
    const call = new Call(this, requestId, body, options, { startedAtMs, timeoutMs });
    const refusal = this.#refusal(call, options.signal, timeoutMs);
    if (refusal !== undefined) {
      call.settled = true;
      call.reject(refusal.reason);
      return call;
    }
    this.#live.set(call.requestId, call);
    this.#liveBytes += call.bytes;
    if (options.signal !== undefined) this.#listen(call, options.signal);
    this.#sweepOf(call).watch(call);
    if (this.#throttle.admit(call)) this.#sendOrWait(call);
    return call;
  }

  /** Cancels the call without invoking its callbacks. */
  abandon(call: Call): void {
    if (!call.settled) this.#settle(call);
  }

  /** Sends waiting calls. Called when a connection is ready or a session can take more commands. */
  pump(): void {
    if (this.#waiting.size === 0 || this.#closed) return;
    const leader = this.#router.leader();
    if (leader !== undefined) {
      const sendStamped = (call: Call): boolean => this.#sendStamped(call, leader);
      this.#waiting.drain('windowless', sendStamped);
      this.#waiting.drain('again', (call) => this.#send(call, leader));
      if (this.#waiting.held > 0 && !this.#hasCommandsBeside(leader)) {
        this.#waiting.drain('held', (call) => this.#sendFirst(call, leader));
      }
      this.#waiting.drain('query', (call) => this.#send(call, leader));
      this.#waiting.drain('urgent', sendStamped);
      this.#waiting.drain('control', sendStamped);
      this.#waiting.drain('data', sendStamped);
    }
    const any = this.#router.any();
    if (any !== undefined) this.#waiting.drain('stale', (call) => this.#send(call, any));
    if (this.#waiting.size > 0 && this.#router.leader() === undefined) this.#router.need();
  }

  /**
   * Records a connection failure. If the connection has stopped answering but is still open,
   * retries its calls on another connection.
   */
  connectionFailed(connection: Connection, error: ErrorBody): void {
    const durationMs = this.#ports.clock.monotonicMs() - connection.startedAtMs;
    const { code, message } = error;
    const attempt = { address: connection.address, durationMs, code, message };
    this.#connectionErrors = [...this.#connectionErrors.slice(1 - CONNECTION_ERRORS_KEPT), attempt];
    if (code === 'UNAUTHENTICATED' && this.#router.leader() === undefined) {
      // Every node would refuse these credentials, so waiting for the deadline cannot help.
      for (const call of [...this.#live.values()]) this.#fail(call, attemptError(call, error));
    }
    if (connection.closed) return;
    for (const call of this.#live.values()) {
      if (call.at !== connection || call.single || call.via !== undefined) continue;
      call.earlier = [...(call.earlier ?? []), connection];
      this.#tryAgain(call, error, connection);
    }
  }

  onReply(call: Call, body: ReplyBody, from: Connection): void {
    // A large command keeps others waiting until its reply, even if its call has ended.
    if (call.settled) return this.#schedulePump();
    call.answeredBy = from;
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
        return this.#onMismatch(call, body, from);
      case 'watching':
      case 'unwatched':
      case 'status':
      case 'backup-part':
        return this.#onMismatch(call, body, from);
      default:
        return body satisfies never;
    }
  }

  onLost(call: Call, error: ErrorBody, from: Connection): void {
    if (call.settled) return;
    if (call.at !== from) {
      call.earlier = call.earlier?.filter((connection) => connection !== from);
      return;
    }
    if (call.via !== undefined) {
      const message = `lost the connection to ${from.address} during a range read; repeat the read`;
      return this.#fail(call, new RaftdError('CURSOR_EXPIRED', message));
    }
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
      this.#fail(call, this.#options.ended(call.changes && call.uncertainAttempts > 0));
    }
  }

  #sweepOf(call: Call): DeadlineSweep<Call> {
    return call.keepsAlive ? this.#sweep : this.#idleSweep;
  }

  #describe(body: CallBody): TracedOperation {
    return { operation: operationOf(body), ...serverOf(this.#router.leader()?.address) };
  }

  #refusal(
    call: Call,
    signal: AbortSignal | undefined,
    timeoutMs: number,
  ): { readonly reason: unknown } | undefined {
    if (this.#closed || (this.#ending && !call.endsSession)) {
      return { reason: this.#options.ended(false) };
    }
    if (signal?.aborted) return { reason: signal.reason };
    if (!(typeof timeoutMs === 'number' && timeoutMs > 0 && timeoutMs <= TIMER_MAX_MS)) {
      return { reason: invalidArgument('timeoutMs', `must be from 1 to ${TIMER_MAX_MS}`) };
    }
    const foreign = foreignField(call.body);
    if (foreign !== undefined) {
      return { reason: invalidArgument(foreign, 'must be a string, number or boolean') };
    }
    // Renewals and releases are exempt from the queue limits.
    if (call.urgent) return undefined;
    const { waitingMax, pendingBytesMax } = this.#options;
    const waiting = this.#waiting.size - this.#waiting.held + this.#throttle.delayedBefore(call);
    if (waiting >= waitingMax) return { reason: tooMany('waiting calls', waitingMax) };
    if (this.#liveBytes + call.bytes > pendingBytesMax) {
      return { reason: tooMany('pending bytes', pendingBytesMax) };
    }
    return undefined;
  }

  #listen(call: Call, signal: AbortSignal): void {
    const onAbort = (): void => {
      if (!this.#outlastWrites(call, () => signal.reason)) this.#fail(call, signal.reason);
    };
    call.unlisten = whenAborted(signal, onAbort);
  }

  /** Sends the call immediately if no call is queued ahead of it. Returns false if it must wait. */
  #sendNow(call: Call): boolean {
    if (call.via !== undefined) return this.#send(call, call.via);
    const { body, stale } = call;
    if (body.type !== 'command') {
      const connection = stale ? this.#router.any() : this.#router.leader();
      return connection !== undefined && this.#send(call, connection);
    }
    const leader = this.#router.leader();
    if (leader === undefined || this.#waiting.hasBefore(call)) return false;
    return this.#sendStamped(call, leader);
  }

  #sendOrWait(call: Call): void {
    if (this.#sendNow(call)) return;
    this.#waiting.add(call);
    if (this.#router.leader() === undefined) this.#router.need();
  }

  /**
   * Numbers a command and sends it, or holds it until the connection has room. Only renewals
   * overtake held commands, so a release or a close still follows the writes before it.
   */
  #sendStamped(call: Call, leader: Connection): boolean {
    const { body, windowShare } = call;
    if (body.type !== 'command') return false;
    const now = this.#ports.time.now();
    const session = call.inSession ?? this.#sessions.acquire(body.lane, now);
    // `acquire` may reconnect to get the cluster's current time from a new handshake. This call or
    // an earlier one may have triggered that, so check `leader.ready` again.
    if (session === undefined || !session.hasRoom(windowShare) || !leader.ready) return false;
    call.session = session;
    call.stamp = session.stamp(windowShare);
    const isNext = this.#waiting.held === 0 || body.command.type === 'lease-renew';
    if (!isNext || !this.#sendFirst(call, leader, now)) this.#waiting.add(call);
    return true;
  }

  /** Whether a command awaits its reply on another connection, and so may be sent again. */
  #hasCommandsBeside(leader: Connection): boolean {
    for (const { at, request, single } of this.#live.values()) {
      if (at !== undefined && at !== leader && request?.type === 'command' && !single) return true;
    }
    return false;
  }

  /**
   * Keeps a release behind held writes when its caller stops waiting, as if it had been sent.
   * Otherwise the lock would stay taken until its lease expires. Returns false for other calls.
   */
  #outlastWrites(call: Call, reason: () => unknown): boolean {
    if (!call.urgent || this.#waiting.held === 0) return false;
    // The writes before it may just have ended.
    this.pump();
    const writes = this.#waiting.heldBefore(call).filter(({ urgent }) => !urgent);
    if (writes.length === 0) return false;
    call.reject(reason());
    const timeoutMs = call.deadlineMs - call.startedAtMs;
    call.deadlineMs = Math.max(...writes.map(({ deadlineMs }) => deadlineMs)) + timeoutMs;
    this.#sweepOf(call).postponed(call);
    return true;
  }

  /** Sends the first attempt of a numbered command. Returns false if it must wait. */
  #sendFirst(call: Call, leader: Connection, now: Instant = this.#ports.time.now()): boolean {
    const { body, stamp } = call;
    if (body.type !== 'command' || stamp === undefined) return false;
    // The limit protects renewals, which a closing client no longer needs.
    if (!leader.ready || !(this.#ending || leader.hasRoomFor(call.bytes))) return false;
    // The clock is read before sending, so that a lease deadline computed from it is not too late.
    call.firstSentAt = now;
    call.sentOver = leader;
    const { command } = body;
    try {
      const payload = encodeClientCommand(stamp, command);
      const { requestId } = call;
      call.request = { type: 'command', requestId, payload, logged: { stamp, command } };
    } catch (error) {
      // An encoding error must not affect the other calls in this batch.
      this.#fail(call, error);
      return true;
    }
    return this.#send(call, leader);
  }

  #send(call: Call, connection: Connection): boolean {
    if (!connection.ready) {
      if (call.via === undefined) return false;
      this.#fail(
        call,
        new RaftdError(
          'CURSOR_EXPIRED',
          'the connection was lost between two pages of this range read',
        ),
      );
      return true;
    }
    call.request ??= call.plainRequest();
    call.at = connection;
    // A connection that is used again after a timeout may still answer the earlier attempt.
    if (call.earlier?.includes(connection) === true) {
      call.earlier = call.earlier.filter((other) => other !== connection);
      return true;
    }
    call.uncertainAttempts += 1;
    connection.send(call.request, call);
    return true;
  }

  #onResult(call: Call, body: ReplyBody & { readonly type: 'command' }, from: Connection): void {
    const { result } = body;
    if (result.type !== 'refused') {
      this.#noteApplied(call);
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
  #noteApplied({ body, session, firstSentAt }: Call): void {
    if (session === undefined || firstSentAt === undefined) return;
    const opens = body.type === 'command' && body.command.type !== 'lease-renew';
    if (opens || session.opened) session.applied(firstSentAt);
    this.#sessions.arm();
  }

  #onMismatch(call: Call, body: ReplyBody, from: Connection): void {
    const message = `${from.address} answered a ${call.body.type} with ${body.type}`;
    this.#fail(call, new RaftdError('MALFORMED_FRAME', message));
  }

  #onError(call: Call, error: ErrorBody, from: Connection): void {
    const { code } = error;
    if (code === 'NOT_LEADER') this.#router.notLeader(from, leaderHintOf(error));
    else if (isRetried(code) && !isCongestion(code)) this.#router.unavailable(from);
    if (!isRetried(code)) {
      const final = finalError(call, error);
      const isOwnEnd = this.#ending && code === 'SESSION_EXPIRED';
      return this.#fail(
        call,
        isOwnEnd ? this.#options.ended(final.class === 'indeterminate') : final,
      );
    }
    const inDoubt = code === 'OUTCOME_UNKNOWN' || code === 'TIMEOUT';
    if (!inDoubt) call.uncertainAttempts -= 1;
    if (call.at === from) this.#tryAgain(call, error, from);
    else call.earlier = call.earlier?.filter((connection) => connection !== from);
  }

  #tryAgain(call: Call, error: ErrorBody, from: Connection): void {
    const durationMs = this.#ports.clock.monotonicMs() - call.startedAtMs;
    const { code, message } = error;
    call.note({ address: from.address, durationMs, code, message });
    call.at = undefined;
    if (call.single) return this.#fail(call, attemptError(call, error));
    call.sentOver = undefined;
    // Release the call's sequence number while it waits to retry. A session may send only a limited
    // range of numbers beyond its oldest unanswered one, so keeping it would hold up other
    // commands.
    if (isCongestion(code) && call.uncertainAttempts === 0) call.unstamp();
    const refused = from.ready && call.stale;
    if (refused || isCongestion(code)) return this.#pauseThenWait(call);
    this.#waiting.add(call);
    this.#schedulePump();
  }

  /** Sends the waiting calls after this event-loop turn, so that retries are batched. */
  #schedulePump(): void {
    if (this.#pumpScheduled) return;
    this.#pumpScheduled = true;
    this.#ports.timers.defer(() => {
      this.#pumpScheduled = false;
      this.pump();
    });
  }

  #pauseThenWait(call: Call): void {
    const delayMs = backOffMs(Math.min(call.attempts.length, 6), this.#ports.random);
    const again = (): void => {
      if (call.settled) return;
      // A call that may have been applied keeps its place, because its lease is already running.
      if (call.request === undefined && !this.#throttle.readmit(call)) return;
      this.#waiting.add(call);
      this.pump();
    };
    this.#ports.timers.after(delayMs, again, { ref: call.keepsAlive });
  }

  #succeed(call: Call, answer: Answer): void {
    this.#settle(call);
    call.resolve(answer);
  }

  #fail(call: Call, error: unknown): void {
    if (call.settled) return;
    this.#settle(call);
    call.reject(error);
  }

  #settle(call: Call): void {
    call.settled = true;
    call.unlisten?.();
    if (this.#live.delete(call.requestId)) {
      this.#liveBytes -= call.bytes;
      this.#sweepOf(call).settled();
    }
    this.#waiting.delete(call);
    this.#throttle.settled(call);
    call.at?.forget(call.requestId);
    if (call.earlier !== undefined) {
      for (const connection of call.earlier) connection.forget(call.requestId);
    }
    if (call.session !== undefined) call.session.settled(call.sequence);
    if (this.#live.size > 0 && this.commandsWait) this.#schedulePump();
  }
}

function tooMany(what: string, limit: number): RaftdError {
  const message = `the client has reached its limit of ${limit} ${what}`;
  return new RaftdError('TOO_MANY_REQUESTS', message, { details: { limit } });
}
