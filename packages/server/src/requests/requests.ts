import {
  type ClientRequest,
  errorBody,
  type ErrorBody,
  type LeaderHint,
  type NodeStatus,
  refusalBody,
  withPrincipal,
} from '@raftd/protocol';
import { entryBytes } from '@raftd/raft';
import type { AccessControl } from '../auth/access-control.js';
import type { UserBacklog } from '../auth/user-backlog.js';
import type { ServerLimits } from '../options.js';
import type { Clock, StateMachine } from '../ports.js';
import type { Leadership } from '../replica/leadership.js';
import type { Replica } from '../replica/replica.js';
import type { Watches } from '../watches/watches.js';
import type { Administration } from './administration.js';
import { isUrgent, needsDiskSpace } from './command-policy.js';
import type { Connection } from './connections.js';
import { limitReached, notLeader, SHUTTING_DOWN } from './error-bodies.js';
import { type CommandRequest, type HeldCommand, HeldCommands, isRenewal } from './held-commands.js';
import type { LeaseAdmission } from './lease-admission.js';
import type { Proposals } from './proposals.js';
import type { Reads } from './reads.js';
import type { StateQuota } from './state-quota.js';

type QueryRequest = Extract<ClientRequest, { readonly type: 'query' }>;
type WatchRequest = Extract<ClientRequest, { readonly type: 'watch' }>;

export interface RequestParts {
  readonly limits: ServerLimits;
  readonly clock: Clock;
  readonly machine: StateMachine;
  readonly replica: Replica;
  readonly leadership: Leadership;
  readonly proposals: Proposals;
  readonly reads: Reads;
  readonly watches: Watches;
  readonly administration: Administration;
  readonly quota: StateQuota;
  readonly access: AccessControl;
  readonly backlog: UserBacklog;
  readonly admission: LeaseAdmission;
  /** A voter whose disk is nearly full, if any. */
  readonly shortOfSpace: () => string | undefined;
  readonly leaderHint: () => LeaderHint | undefined;
  /** Whether this node's applied state has been out of date for at least two election timeouts. */
  readonly isLeftBehind: () => boolean;
  /** Whether the applied state lags by no more than normal replication delay. */
  readonly isUpToDate: () => boolean;
  /**
   * Whether the node has caught up since it started and is not restoring a snapshot. Only then can
   * it serve stale reads.
   */
  readonly hasState: () => boolean;
  readonly status: () => NodeStatus;
}

const NO_STATE: ErrorBody = errorBody(
  'UNAVAILABLE',
  'this node is catching up and cannot serve reads yet',
);

const CATCHING_UP: ErrorBody = errorBody(
  'WATCH_INTERRUPTED',
  'this node has not caught up yet; watch on another node or try again later',
);

const SESSION_ONLY = { type: 'session-touch' } as const;

const FULL = {
  uncommittedBytesMax: 'too many writes are waiting to be committed; try again later',
  logBytesMax: 'the log is full until a snapshot is written; try again later',
} as const;

const WAITED_TOO_LONG: ErrorBody = errorBody('OVERLOADED', FULL.uncommittedBytesMax);

/** How many queued commands are proposed or rejected before other work gets a turn. */
const HELD_STEP = 1_024;

/**
 * Urgent commands, such as lease renewals, may exceed the queue and pipelining limits by this
 * factor.
 */
const URGENT_HEADROOM = 1.25;

function headroomOf(request: ClientRequest): number {
  if (request.type !== 'command' || request.logged.stamp === undefined) return 1;
  return isUrgent(request.logged.command) ? URGENT_HEADROOM : 1;
}

function reject(commands: Iterable<HeldCommand>, error: ErrorBody): void {
  for (const { connection, request } of commands) connection.replyError(request.requestId, error);
}

/** Applies request limits and routes each request to its handler. */
export class Requests {
  readonly #parts: RequestParts;
  /** Commands queued while the leader starts, transfers leadership or has enough to replicate. */
  readonly #held: HeldCommands;
  #stopping = false;

  constructor(parts: RequestParts) {
    this.#parts = parts;
    this.#held = new HeldCommands(parts.backlog);
  }

  get heldCount(): number {
    return this.#held.size;
  }

  onRequests(connection: Connection, requests: readonly ClientRequest[]): void {
    const { pipelinedRequestsMax } = this.#parts.limits;
    for (const request of requests) {
      // Replies to earlier requests may have closed a slow client's connection.
      if (!connection.open) return;
      connection.pending += 1;
      if (connection.pending > pipelinedRequestsMax * headroomOf(request)) {
        const error = limitReached('TOO_MANY_REQUESTS', 'pipelinedRequests', pipelinedRequestsMax);
        connection.replyError(request.requestId, error);
      } else if (this.#stopping) connection.replyError(request.requestId, SHUTTING_DOWN);
      else this.#onRequest(connection, request);
    }
  }

  #onRequest(connection: Connection, request: ClientRequest): void {
    if (!this.#parts.access.admit(connection, request)) return;
    switch (request.type) {
      case 'command':
        this.#onCommand(connection, request);
        return;
      case 'query':
        this.#onQuery(connection, request);
        return;
      case 'watch':
        this.#onWatch(connection, request);
        return;
      case 'unwatch': {
        const watch = connection.watches.get(request.watchId);
        if (watch !== undefined) this.#parts.watches.unsubscribe(watch);
        connection.reply(request.requestId, { type: 'unwatched' });
        return;
      }
      case 'status':
        connection.reply(request.requestId, { type: 'status', status: this.#parts.status() });
        return;
      case 'member-list':
      case 'member-change':
      case 'transfer':
      case 'backup':
      case 'state-check':
        this.#parts.administration.onRequest(connection, request);
        return;
    }
  }

  #onCommand(connection: Connection, request: CommandRequest): void {
    const { leadership, leaderHint } = this.#parts;
    const isNext = this.#held.size === 0 || isRenewal(request);
    if (leadership.serving && isNext && this.#hasRoom(request)) this.#propose(connection, request);
    else if (!this.#leads()) connection.replyError(request.requestId, notLeader(leaderHint()));
    else this.#hold(connection, request);
  }

  /** A renewal cannot overtake the entries in the log, so other commands wait outside it. */
  #hasRoom(request: CommandRequest): boolean {
    return isRenewal(request) || !this.#parts.replica.isBacklogged;
  }

  #hold(connection: Connection, request: CommandRequest): void {
    const { clock, machine } = this.#parts;
    const user = machine.auth && connection.principal?.user;
    const arrivedAtMs = clock.monotonicMs() - connection.waitedMs;
    const held = { connection, request, user, arrivedAtMs };
    if (this.#joinProposal(connection, request) || this.#held.join(held)) return;
    const refusal = this.#refusalToHold(request, user);
    if (refusal === undefined) this.#held.add(held);
    else connection.replyError(request.requestId, refusal);
  }

  /**
   * Makes a retry wait for the entry that is already pending. Each lease renewal attempt gets its
   * own entry, because the client counts the TTL from when it sent that attempt.
   */
  #joinProposal(connection: Connection, request: CommandRequest): boolean {
    const { stamp } = request.logged;
    if (stamp === undefined || isRenewal(request)) return false;
    return this.#parts.proposals.join(stamp, connection, request.requestId);
  }

  #refusalToHold(request: CommandRequest, user: string | undefined): ErrorBody | undefined {
    const { backlog, leadership, limits, replica } = this.#parts;
    const { heldCommandsMax, heldBytesMax } = limits;
    const headroom = headroomOf(request);
    const isChanging = !leadership.serving || replica.isTransferring;
    if (isChanging && !isRenewal(request) && this.#held.size >= heldCommandsMax * headroom) {
      return limitReached('OVERLOADED', 'heldCommands', heldCommandsMax);
    }
    if (this.#held.bytes + entryBytes(request.payload) > heldBytesMax * headroom) {
      return limitReached('OVERLOADED', 'heldBytes', heldBytesMax);
    }
    return user === undefined ? undefined : backlog.refusal(user, headroom);
  }

  /** `heldSinceMs` is when the command arrived, if it was queued. */
  #propose(connection: Connection, request: CommandRequest, heldSinceMs?: number): void {
    const { clock, leadership, proposals, replica, leaderHint, quota, backlog } = this.#parts;
    const { requestId, logged } = request;
    if (logged.stamp === undefined) {
      const error = errorBody('UNKNOWN_REQUEST', `${logged.command.type} is not a client command`);
      connection.replyError(requestId, error);
      return;
    }
    const { stamp, command } = logged;
    if (this.#joinProposal(connection, request)) return;
    const unavailable = this.#parts.machine.unavailable(command);
    if (unavailable !== undefined) {
      connection.replyError(requestId, refusalBody(unavailable));
      return;
    }
    const full = needsDiskSpace(command) ? this.#parts.shortOfSpace() : undefined;
    if (full !== undefined) {
      const message = `the disk of ${full} is nearly full; writes resume once space is freed`;
      connection.replyError(requestId, errorBody('QUOTA_EXCEEDED', message, { id: full }));
      return;
    }
    const principal = this.#parts.machine.auth && connection.principal;
    // A command that will be denied adds at most a session, and is charged as that. Otherwise the
    // quota error would tell a user without permission which keys exist.
    const isDenied = this.#parts.machine.commandRefusal(command, principal) !== undefined;
    const charged = isDenied ? SESSION_ONLY : command;
    const growth = this.#parts.machine.growthOf(stamp, charged);
    const nowMs = clock.monotonicMs();
    const waitedMs = heldSinceMs === undefined ? connection.waitedMs : nowMs - heldSinceMs;
    // A queued command has passed its user's limit, and must not fail because of later ones.
    const limited = heldSinceMs === undefined ? principal : undefined;
    const overQuota =
      (limited && backlog.refusal(limited.user, headroomOf(request))) ??
      quota.refusal(connection, charged, growth) ??
      this.#parts.admission.refusal(charged, waitedMs, nowMs);
    if (overQuota !== undefined) {
      connection.replyError(requestId, overQuota);
      return;
    }
    const payload = principal ? withPrincipal(request.payload, principal) : request.payload;
    const proposed = replica.propose(payload, 'command', nowMs, { urgent: isUrgent(command) });
    if (proposed.type === 'accepted') {
      proposals.add(proposed.index, proposed.term, stamp, connection, requestId, nowMs);
      quota.proposed(connection, charged, growth, proposed.index);
      if (principal !== undefined) backlog.add(principal.user, proposed.index, payload.length);
      this.#parts.admission.proposed(charged, proposed.index, nowMs - waitedMs);
      leadership.onProposed(nowMs);
    } else if (proposed.code === 'TRANSFERRING') {
      // Queue the command until the leadership transfer succeeds or fails.
      this.#hold(connection, request);
    } else if (proposed.code === 'NOT_LEADER') {
      connection.replyError(requestId, notLeader(leaderHint()));
    } else {
      connection.replyError(requestId, errorBody('OVERLOADED', FULL[proposed.limit]));
    }
  }

  #onQuery(connection: Connection, request: QueryRequest): void {
    const { reads, replica, leaderHint, clock } = this.#parts;
    const { requestId, query } = request;
    if (query.type === 'etcd-status' && query.progress) {
      this.#parts.watches.sendProgressTo(connection.watches);
    }
    if (request.consistency === 'stale') {
      // Refuse the read if the node has just restarted, because its state is still empty.
      if (!this.#parts.hasState()) connection.replyError(requestId, NO_STATE);
      else if (!reads.addStale({ connection, requestId, query })) replica.wake();
    } else if (!this.#leads()) connection.replyError(requestId, notLeader(leaderHint()));
    else {
      reads.add({ connection, requestId, query }, clock.monotonicMs());
      replica.wake();
    }
  }

  #onWatch(connection: Connection, request: WatchRequest): void {
    const { requestId, fromRevision } = request;
    // A watch without a start revision needs a node that has caught up, because a node that is
    // still replaying its log would deliver old events as new ones.
    const isFromNow = fromRevision === undefined;
    if (this.#parts.isLeftBehind() || (isFromNow && !this.#parts.isUpToDate())) {
      connection.replyError(requestId, CATCHING_UP);
      return;
    }
    // Reject the watch until this node has replayed its log, because the permissions that it knows
    // until then may be outdated.
    if (!this.#parts.hasState()) {
      connection.replyError(requestId, CATCHING_UP);
      return;
    }
    const subscribed = this.#parts.watches.subscribe(connection, request);
    if ('code' in subscribed) connection.replyError(requestId, subscribed);
    else connection.reply(requestId, { type: 'watching', revision: subscribed.revision });
  }

  /** Proposes the queued commands for which the log has room. */
  proposeHeld(): void {
    if (this.#parts.replica.isTransferring) return;
    for (const held of this.#takeStep(({ request }) => this.#hasRoom(request))) {
      this.#propose(held.connection, held.request, held.arrivedAtMs);
    }
  }

  /** Rejects a step of the queued commands, which were never proposed. */
  rejectHeld(error: ErrorBody): void {
    const step = this.#takeStep(() => true);
    reject(step, error);
  }

  /** Rejects the queued commands that have waited for `proposalTimeoutMs`. */
  sweep(nowMs: number): void {
    if (this.#held.size === 0) return;
    const latestMs = nowMs - this.#parts.limits.proposalTimeoutMs;
    const late = this.#takeStep(({ arrivedAtMs }) => arrivedAtMs <= latestMs);
    reject(late, WAITED_TOO_LONG);
  }

  stop(): void {
    this.#stopping = true;
    const all = this.#held.take(() => true);
    reject(all, SHUTTING_DOWN);
  }

  /** Takes up to `HELD_STEP` queued commands, and asks for another turn if more are wanted. */
  *#takeStep(isWanted: (held: HeldCommand) => boolean): Generator<HeldCommand, void> {
    let count = 0;
    yield* this.#held.take((held) => isWanted(held) && (count += 1) <= HELD_STEP);
    if (count > HELD_STEP) this.#parts.replica.wake();
  }

  #leads(): boolean {
    return this.#parts.replica.role === 'leader';
  }
}
