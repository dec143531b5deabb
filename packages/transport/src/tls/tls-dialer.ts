import type { EventEmitter } from 'node:events';
import { isIP } from 'node:net';
import {
  checkServerIdentity,
  type ConnectionOptions,
  type PeerCertificate,
  type SecureContext,
} from 'node:tls';
import { commonName, isServerCertificate } from './identity.js';
import { isPlainAnswer } from './problems.js';

export interface TlsDialerOptions {
  /** Called for each connection, so that it uses the latest certificates. */
  readonly context: () => SecureContext;
  /** The name that a server's certificate must have. Default: the dialed host. */
  readonly servername?: string | undefined;
  /** Falls back to plain text at addresses that do not use TLS. For use while migrating to TLS. */
  readonly optional?: boolean | undefined;
}

/** Chooses the TLS options of outbound connections. */
export class TlsDialer {
  /** Whether a connection falls back to plain text at an address that does not use TLS. */
  readonly isOptional: boolean;
  readonly #options: TlsDialerOptions;
  /** The addresses that answered without TLS, and are dialled without it next. */
  readonly #plain = new Set<string>();

  constructor(options: TlsDialerOptions) {
    this.#options = options;
    this.isOptional = options.optional === true;
  }

  /**
   * The TLS options for `address`, or undefined to connect without TLS. With `node`, the
   * certificate must name that id instead of the host, because a node's addresses may change.
   */
  optionsFor(address: string, node: string | undefined): ConnectionOptions | undefined {
    if (this.#plain.has(address)) return undefined;
    const { context, servername } = this.#options;
    return {
      secureContext: context(),
      // Also send the name in the TLS hello (SNI), where an IP address is not allowed.
      ...(servername && isIP(servername) === 0 && { servername }),
      // Explicit, so that NODE_TLS_REJECT_UNAUTHORIZED cannot turn verification off.
      rejectUnauthorized: true,
      checkServerIdentity: (host, certificate) =>
        node === undefined
          ? checkHost(servername ?? host, certificate)
          : checkNode(node, certificate),
    };
  }

  /**
   * If TLS is optional, watches a new connection to decide how to dial this address next. If the
   * server replies to the TLS handshake in plain text, the next connection uses plain text. When a
   * plain-text connection closes, TLS is tried again.
   */
  observe(address: string, socket: EventEmitter): void {
    if (!this.isOptional) return;
    if (this.#plain.has(address)) socket.once('close', () => this.#plain.delete(address));
    else socket.once('error', (error: Error) => isPlainAnswer(error) && this.#plain.add(address));
  }
}

/**
 * Checks a server's host name. Unlike the default check of Node.js, it also requires a certificate
 * that is issued for server use. Otherwise, a user's certificate would pass if its common name
 * equals the host.
 */
function checkHost(host: string, certificate: PeerCertificate): Error | undefined {
  if (isServerCertificate(certificate)) return checkServerIdentity(host, certificate);
  return wrongName(`It has no subject alternative name for ${host}`);
}

function checkNode(id: string, certificate: PeerCertificate): Error | undefined {
  const name = commonName(certificate);
  if (name === id && isServerCertificate(certificate)) return undefined;
  return wrongName(`Expected a server certificate for node ${id}, found CN=${name}`);
}

function wrongName(message: string): Error {
  return Object.assign(new Error(message), { code: 'ERR_TLS_CERT_ALTNAME_INVALID' });
}
