import type { IncomingMessage, ServerResponse } from 'node:http';
import type { PeerCertificate } from 'node:tls';
import type {
  ClientDialHandlers,
  ClientHello,
  ClientRequest,
  Credentials,
  Query,
} from '@raftd/protocol';
import { verifiedCertificate } from '../tls/identity.js';

// The interface between a node and the APIs that it serves over HTTP and gRPC.

/** Handles an HTTP request, or returns false to leave it to the next route. */
export type HttpRoute = (request: IncomingMessage, response: ServerResponse) => boolean;

/** The address and credentials that identify the sender of a request. */
export interface Presented {
  /** The IP address, without the port. */
  readonly address: string;
  /** `Bearer TOKEN`, `Basic …` or a bare token. */
  readonly authorization?: string | undefined;
  /**
   * The client's TLS certificate, which must already be verified. The listener closes HTTP/2
   * connections that present an invalid one.
   */
  readonly certificate?: PeerCertificate | undefined;
}

/** The sender of a request. */
export interface Caller {
  /** Undefined if anonymous, which is possible only while authentication is off. */
  readonly user: string | undefined;
  /** Identifies the login, without any secret. Callers with the same key may share a connection. */
  readonly key: string;
  /** The API token that the caller presented, or the one derived from the caller's password. */
  readonly token: string | undefined;
  /** Whether the caller has the `monitor` permission. Checks the current roles on each call. */
  mayMonitor(): boolean;
  /** Whether the caller's roles allow this query. False until this node has caught up. */
  may(query: Query): boolean;
  /**
   * Opens a raftd protocol connection as this caller, to the member that advertises `address`, or
   * to this node if none does. Handlers are never called synchronously.
   */
  readonly dial: (options: {
    readonly address: string;
    readonly hello: ClientHello;
    readonly handlers: ClientDialHandlers;
  }) => { send(requests: readonly ClientRequest[]): void; close(): void };
}

/** The node's authentication, as the HTTP and gRPC APIs use it. */
export interface Gateway {
  /**
   * Whether authentication is enabled. While the node has not loaded its users and roles yet, this
   * returns true.
   */
  isAuthEnabled(): boolean;
  /** Whether this node has stored a password with this salt (`id`) and hash (`digest`). */
  hasSecret(secret: { readonly id: string; readonly digest: string }): boolean;
  /**
   * Authenticates the sender of a request. Rejects with a `RaftdError`: UNAUTHENTICATED,
   * TOO_MANY_REQUESTS or UNAVAILABLE.
   */
  identify(presented: Presented): Promise<Caller>;
  /**
   * Whether the sender presents a certificate that may act as a node of this cluster, and no other
   * credentials. Such a certificate is not a login for `identify`.
   */
  isNode(presented: Presented): boolean;
}

/** Collects the address, `Authorization` header and verified certificate of an HTTP request. */
export function presentedBy({ socket, headers }: IncomingMessage): Presented {
  const { authorization } = headers;
  return {
    address: socket.remoteAddress ?? '',
    authorization,
    certificate: verifiedCertificate(socket),
  };
}

/** The longest `Authorization` header. It fits the longest user name and password in Base64. */
const AUTHORIZATION_CHARS_MAX = 8_192;

/**
 * Parses an `Authorization` header. Browsers can send only Basic credentials, so the password is
 * also tried as an API token.
 */
export function parseAuthorization(header: string): Credentials {
  if (header.length > AUTHORIZATION_CHARS_MAX) return { token: '' };
  const basic = /^basic +(\S+)/i.exec(header)?.[1];
  if (basic === undefined) return { token: header.replace(/^bearer +/i, '').trim() };
  const [user = '', ...rest] = Buffer.from(basic, 'base64').toString().split(':');
  const password = rest.join(':');
  // Without a password, the user field may hold a token. Treat it as one, so that it is never
  // logged as a user name.
  return password === '' ? { token: user } : { user, password, token: password };
}
