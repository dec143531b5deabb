import { constants } from 'node:crypto';
import { createServer, type Server } from 'node:tls';
import type { Pems } from './certificates.js';

/** Creates the TLS server of a node's port. It does not listen: pass it sockets as `connection`. */
export function createTlsServer(pems: Pems, handshakeTimeoutMs: number): Server {
  return createServer({
    ...pems,
    // Client certificates are optional. The TLS handshake accepts an invalid certificate, so that
    // an HTTP/1.1 client can be told the reason when it is refused later.
    requestCert: true,
    rejectUnauthorized: false,
    // No session resumption: a resumed session skips verification, so it would outlive the client's
    // certificate.
    secureOptions: constants.SSL_OP_NO_TICKET,
    // HTTP/1.1 is listed first so that browsers, which offer both, get it. gRPC clients offer only
    // HTTP/2.
    ALPNProtocols: ['http/1.1', 'h2'],
    handshakeTimeout: handshakeTimeoutMs,
  });
}
