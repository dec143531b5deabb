import {
  type ClientCommand,
  type ClientRequest,
  type CommandResult,
  type Consistency,
  createsLease,
  type ErrorBody,
  etcdBytes,
  type Operation,
  type Query,
  type QueryResult,
  type ReplyBody,
} from '@raftd/protocol';
import type { Attempt } from '../base/errors.js';
import type { Instant } from '../time/instant.js';
import type { Connection, ReplySink } from './connection.js';
import type { LaneSession } from './session.js';

/**
 * The two client sessions that a command can use: `data` for key writes, and `control` for lease
 * and election commands. Only the `control` session counts as the holder of the client's leases.
 */
export type Lane = 'data' | 'control';

export type CallBody =
  | { readonly type: 'command'; readonly lane: Lane; readonly command: ClientCommand }
  | { readonly type: 'query'; readonly consistency: Consistency; readonly query: Query }
  | { readonly type: 'administration'; readonly request: AdministrationRequest };

/** A request without its `requestId`. */
export type Unnumbered<T extends ClientRequest> = T extends unknown ? Omit<T, 'requestId'> : never;

/** An administrative request. It has no session, so retries are not deduplicated. */
export type AdministrationRequest = Unnumbered<
  Extract<
    ClientRequest,
    { readonly type: 'member-list' | 'member-change' | 'transfer' | 'state-check' }
  >
>;

export type AdministrationAnswer = Extract<
  ReplyBody,
  { readonly type: 'members' | 'transferred' | 'state-checks' }
>;

export type Answer = CommandResult | QueryResult | AdministrationAnswer;

export interface CallOptions {
  /** Cancels the call. A write that was already sent may still be applied. */
  readonly signal?: AbortSignal | undefined;
  /** The time limit of the call, including retries. Default: the client's `callTimeoutMs`. */
  readonly timeoutMs?: number | undefined;
}

export interface SubmitOptions extends CallOptions {
  /**
   * If set, the call must use this connection. Set for the later pages of a range read, because the
   * cursor exists only on the node that served the first page.
   */
  readonly via?: Connection;
  /** If set, the command must use this session, even if the client has replaced it. */
  readonly inSession?: LaneSession | undefined;
  /** Exempts the call from queue limits. Set for lease renewals, releases and session upkeep. */
  readonly urgent?: boolean;
  /** Set for a release that is sent again in the background if it gets no answer in time. */
  readonly persists?: boolean;
  /** If true, the call gets one attempt only, and the caller decides whether to retry. */
  readonly single?: boolean;
  /**
   * An alternative to `signal`: returns a signal that cancels the call only until it is sent. It is
   * called only if the call has to wait, because a signal is slow to create.
   */
  readonly untilSent?: (() => AbortSignal) | undefined;
  /** Whether the pending call keeps the process alive. */
  readonly keepsAlive?: boolean;
}

export interface StartOptions extends SubmitOptions {
  readonly resolve: (answer: Answer) => void;
  readonly reject: (error: unknown) => void;
}

/** Handles the reply to each attempt of a call, or the loss of the attempt's connection. */
export interface CallOwner {
  onReply(call: Call, body: ReplyBody, from: Connection): void;
  onLost(call: Call, error: ErrorBody, from: Connection): void;
}

const ATTEMPTS_KEPT = 16;

/** The state of one call across all of its attempts. */
export class Call implements ReplySink {
  readonly requestId: number;
  readonly body: CallBody;
  /** Total size of the keys and values. */
  readonly bytes: number;
  /** Whether the call is a lease renewal. */
  readonly renews: boolean;
  readonly createsLease: boolean;
  readonly endsSession: boolean;
  /** Whether the call keeps its place among the client's writes. */
  readonly isOrdered: boolean;
  readonly startedAtMs: number;
  readonly timeoutMs: number;
  deadlineMs: number;
  /** Whether the call gets only one attempt. */
  readonly single: boolean;
  /** If set, the only connection that the call may use. */
  readonly via: Connection | undefined;
  /** If set, the only session that the command may use. */
  readonly inSession: LaneSession | undefined;
  /** Whether the call is exempt from queue limits. */
  readonly urgent: boolean;
  /** See `SubmitOptions.persists`. */
  readonly persists: boolean;
  /** Whether the pending call keeps the process alive. */
  readonly keepsAlive: boolean;
  readonly resolve: (answer: Answer) => void;
  readonly reject: (error: unknown) => void;
  readonly #owner: CallOwner;

  /** Built for the first attempt, and reused while an attempt may have been applied. */
  request: ClientRequest | undefined;
  session: LaneSession | undefined;
  /** A command's number in its session, or 0 until it has one. */
  sequence = 0;
  /** When the earliest attempt that the cluster has not rejected was about to be sent. */
  firstSentAt: Instant | undefined;
  /**
   * The connection of the attempt that `firstSentAt` refers to. Cleared when another attempt
   * follows.
   */
  sentOver: Connection | undefined;
  /** The connection of the latest attempt, or undefined while the call is queued. */
  at: Connection | undefined;
  answeredBy: Connection | undefined;
  /** The connections of earlier attempts, on which a reply may still arrive. */
  earlier: Connection[] | undefined;
  /** The number of attempts that may have been applied. */
  uncertainAttempts = 0;
  attempts: readonly Attempt[] = [];
  /** Why the lease that this call creates is being delayed, if it is. */
  delayedFor: string | undefined;
  /** Whether the call has succeeded or failed. */
  settled = false;
  /** Removes the call's abort listener. */
  unlisten: (() => void) | undefined;

  constructor(
    owner: CallOwner,
    requestId: number,
    body: CallBody,
    options: StartOptions,
    { startedAtMs, timeoutMs }: { readonly startedAtMs: number; readonly timeoutMs: number },
  ) {
    this.#owner = owner;
    this.requestId = requestId;
    this.body = body;
    this.bytes = bytesOfBody(body);
    const command = body.type === 'command' ? body.command : undefined;
    this.renews = command?.type === 'lease-renew';
    this.createsLease = command !== undefined && createsLease(command);
    this.endsSession = command?.type === 'session-close';
    this.isOrdered = command !== undefined && !this.renews && !this.endsSession;
    this.startedAtMs = startedAtMs;
    this.timeoutMs = timeoutMs;
    this.deadlineMs = startedAtMs + timeoutMs;
    this.single = options.single ?? false;
    this.via = options.via;
    this.inSession = options.inSession;
    this.persists = options.persists === true;
    this.urgent = options.urgent ?? false;
    this.keepsAlive = options.keepsAlive ?? true;
    this.resolve = options.resolve;
    this.reject = options.reject;
  }

  onReply(body: ReplyBody, from: Connection): void {
    this.#owner.onReply(this, body, from);
  }

  onLost(error: ErrorBody, from: Connection): void {
    this.#owner.onLost(this, error, from);
  }

  /** Whether the call is a stale read, which any node may answer. */
  get stale(): boolean {
    return this.body.type === 'query' && this.body.consistency === 'stale';
  }

  /** Whether the call changes state, so that a lost reply leaves its outcome unknown. */
  get changes(): boolean {
    const { body } = this;
    if (body.type !== 'administration') return body.type === 'command';
    return body.request.type === 'member-change' || body.request.type === 'transfer';
  }

  /** Builds a request that needs no session. */
  plainRequest(): ClientRequest {
    const { requestId, body } = this;
    if (body.type === 'command') throw new Error('assertion failed: a command needs a session');
    if (body.type === 'administration') return { ...body.request, requestId };
    return { type: 'query', requestId, consistency: body.consistency, query: body.query };
  }

  /** Adds an attempt to `attempts`, which keeps only the latest ones. */
  note(attempt: Attempt): void {
    this.attempts = [...this.attempts.slice(1 - ATTEMPTS_KEPT), attempt];
  }
}

/** The wire name of the operation. */
export function operationOf(body: CallBody): string {
  switch (body.type) {
    case 'command':
      return body.command.type;
    case 'query':
      return body.query.type;
    case 'administration':
      return body.request.type;
    default:
      return body satisfies never;
  }
}

function bytesOfBody(body: CallBody): number {
  if (body.type !== 'command') return 0;
  const { command } = body;
  if (command.type === 'put') return bytesOf(command);
  if (command.type === 'campaign' || command.type === 'acquire') return command.metadata.length;
  if (command.type === 'etcd-txn') return etcdBytes(command.txn);
  if (command.type !== 'txn') return 0;
  let bytes = 0;
  for (const { key, operand } of command.compares) {
    bytes += key.length + (typeof operand === 'number' ? 0 : operand.length);
  }
  for (const operation of [...command.success, ...command.failure]) bytes += bytesOf(operation);
  return bytes;
}

function bytesOf(operation: Operation): number {
  if (operation.type === 'delete-range') {
    return operation.start.length + (operation.end?.length ?? 0);
  }
  return operation.key.length + (operation.type === 'put' ? operation.value.length : 0);
}

/**
 * Returns the name of the first field of a query or administration request that cannot be encoded
 * because it is not a string, number, boolean or undefined. Returns undefined if there is none.
 */
export function foreignField(body: CallBody): string | undefined {
  if (body.type === 'command') return undefined;
  const asked = body.type === 'query' ? body.query : body.request;
  // An `etcd-read` query needs no check, because only the etcd gateway builds it, from a validated
  // request.
  if (asked.type === 'etcd-read') return undefined;
  const fields = asked.type === 'member-change' ? asked.change : asked;
  const values = fields as unknown as Readonly<Record<string, unknown>>;
  for (const field in values) if (!ENCODABLE_TYPES.has(typeof values[field])) return field;
  return undefined;
}

const ENCODABLE_TYPES: ReadonlySet<string> = new Set(['string', 'number', 'boolean', 'undefined']);
