import {
  type Audited,
  type AuthTable,
  type ChangeHistory,
  type ClientRequest,
  type CommandResult,
  errorBody,
  type ErrorBody,
  type Query,
  type QueryResult,
  type Refusal,
  refusalBody,
  type Rights,
} from '@raftd/protocol';
import type { ServerOptions } from '../options.js';
import type { Ports } from '../ports.js';
import type { Connection, Connections } from '../requests/connections.js';
import type { Watches } from '../watches/watches.js';
import { withKeysAsText } from './audit-text.js';
import { RefusalLog } from './refusal-log.js';
import { checkRequest, checkWatch } from './request-rules.js';

/** What a node's certificate may send. `raftctl doctor` tests connections with `unwatch`. */
const NODE_REQUESTS: readonly ClientRequest['type'][] = ['status', 'member-list', 'unwatch'];

/** Checks requests on arrival, ends what has lost its permission, and writes the audit log. */
export class AccessControl {
  readonly #options: ServerOptions;
  readonly #ports: Ports;
  readonly #watches: Watches;
  readonly #connections: Connections;
  readonly #refusals: RefusalLog;
  /** The users and roles as they were when watch permissions were last checked. */
  #reviewed: AuthTable | undefined;

  constructor(options: ServerOptions, ports: Ports, watches: Watches, connections: Connections) {
    this.#options = options;
    this.#ports = ports;
    this.#watches = watches;
    this.#connections = connections;
    this.#refusals = new RefusalLog(ports.log, ports.timers);
  }

  /** Returns true if the request is allowed. Otherwise replies with an error and returns false. */
  admit(connection: Connection, request: ClientRequest): boolean {
    const error = this.#refusal(connection, request);
    if (error !== undefined) {
      this.#denied(connection, error);
      connection.replyError(request.requestId, error);
      return false;
    }
    const act = auditedRequest(request);
    if (act === undefined) return true;
    const { principal, remote } = connection;
    this.#audit({ ...act, user: principal?.user, address: remote?.address, outcome: 'requested' });
    return true;
  }

  /**
   * Runs a query if the user is allowed to. The permission check and the read use the same state,
   * so that a user never sees a write made after its access was revoked.
   */
  *query(
    connection: Connection,
    query: Query,
    history: ChangeHistory = this.#watches.history,
  ): Generator<void, QueryResult, void> {
    const { machine } = this.#ports;
    const { principal } = connection;
    const refusal = machine.queryRefusal(query, principal);
    if (refusal === undefined) return yield* machine.queryInSteps(query, history, principal);
    this.#denied(connection, refusalBody(refusal));
    return { type: 'refused', refusal };
  }

  /** Whether the connection's user may run the query. A denial is not logged. */
  mayQuery({ principal }: Connection, query: Query): boolean {
    return this.#ports.machine.queryRefusal(query, principal) === undefined;
  }

  /**
   * Writes an applied command to the audit log if it is administrative or was denied, and rechecks
   * watch permissions. Call it before applying the next entry. `from` is the connection that sent
   * the command.
   */
  applied(
    index: number,
    result: CommandResult,
    act: Audited | undefined,
    from: Connection | undefined,
  ): void {
    const refusal = result.type === 'refused' ? result.refusal : undefined;
    if (refusal?.code === 'PERMISSION_DENIED') {
      if (from !== undefined) this.#denied(from, refusalBody(refusal));
    } else if (act !== undefined) {
      this.#audit({
        ...act,
        index,
        address: from?.remote?.address,
        outcome: refusal?.code ?? 'ok',
      });
    }
    this.review();
  }

  /**
   * If the users or roles have changed, ends the watches that are no longer permitted, and the
   * connections of removed users.
   */
  review(): void {
    const { auth } = this.#ports.machine;
    if (auth === this.#reviewed) return;
    this.#reviewed = auth;
    this.#watches.review(({ owner, target }) => {
      const connection = owner as Connection;
      const error = this.#check(connection, checkWatch, target);
      // Flush replies first, because the one that confirms the watch may still be queued.
      if (error !== undefined) connection.flush();
      return error;
    });
    const newest = this.#ports.storedAuth.auth ?? auth;
    if (newest?.record.enabled !== true) return;
    for (const connection of this.#connections.all) {
      if (!newest.isRemoved(connection.principal, connection.remote?.issuedMs)) continue;
      connection.flush();
      connection.close(refusalBody({ code: 'UNAUTHENTICATED' }));
    }
  }

  #denied({ principal, remote }: Connection, { message: reason }: ErrorBody): void {
    this.#refusals.add({
      event: 'request_denied',
      user: principal?.user,
      address: remote?.address,
      reason,
    });
  }

  #refusal(connection: Connection, request: ClientRequest): ErrorBody | undefined {
    const node = connection.remote?.node;
    if (request.type === 'member-change' && request.change.type === 'join') {
      const { id } = request.change;
      if (node === id) return undefined;
      const hasCertificate = (node ?? connection.remote?.user) !== undefined;
      if (hasCertificate || this.#options.requiresTls === true) {
        const message = `joining requires a node certificate with CN=${id} and OU=raftd-node`;
        return errorBody('PERMISSION_DENIED', message, { id });
      }
    }
    if (node !== undefined && NODE_REQUESTS.includes(request.type)) return undefined;
    return this.#check(connection, checkRequest, request);
  }

  #check<T>(
    { principal, remote }: Connection,
    rule: (rights: Rights, subject: T) => Refusal | undefined,
    subject: T,
  ): ErrorBody | undefined {
    const auth = this.#ports.storedAuth.auth ?? this.#ports.machine.auth;
    if (auth?.record.enabled !== true) return undefined;
    const isRemoved = auth.isRemoved(principal, remote?.issuedMs);
    const rights = isRemoved ? undefined : auth.rightsOf(principal);
    const refusal = rights ? rule(rights, subject) : ({ code: 'UNAUTHENTICATED' } as const);
    return refusal && refusalBody(refusal);
  }

  /** Writes an audit record at level `warn`, so that it is kept when `info` logging is off. */
  #audit(act: Audited): void {
    this.#ports.log.warn(
      { event: 'audit', ...withKeysAsText(act), user: act['user'] ?? null },
      'administrative action',
    );
  }
}

function auditedRequest(request: ClientRequest): Audited | undefined {
  if (request.type === 'member-change') {
    const { type, ...member } = request.change;
    return { action: `member-${type}`, member };
  }
  if (request.type === 'transfer') return { action: 'leader-transfer', to: request.to };
  if (request.type === 'backup' && request.id === undefined) return { action: 'snapshot-save' };
  return request.type === 'state-check' && request.begin ? { action: 'state-check' } : undefined;
}
