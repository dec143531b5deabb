import { Duplex } from 'node:stream';
import { connect, type TLSSocket } from 'node:tls';
import type { LoadedCertificates } from './certificates.js';
import { TlsDialer } from './tls-dialer.js';
import { createTlsServer } from './tls-server.js';

/** A handshake in memory takes milliseconds. The limit only prevents a hang. */
const TIMEOUT_MS = 30_000;

/** Which side failed, and the code from OpenSSL or Node.js. */
export interface HandshakeFailure {
  /** `server` if the server's certificate was rejected or the handshake broke off. */
  readonly certificateOf: 'server' | 'client';
  readonly code: string;
}

/**
 * Connects a client to a server in memory, with the TLS options that a node's port and its dialer
 * use. The client expects the certificate of node `id`, and presents its own. Resolves with
 * undefined if each side accepts the other.
 */
export function trialHandshake(
  server: LoadedCertificates,
  client: LoadedCertificates,
  id: string,
): Promise<HandshakeFailure | undefined> {
  const [serverEnd, clientEnd] = streamPair();
  return new Promise<HandshakeFailure | undefined>((resolve) => {
    const fail = ({ code, message }: NodeJS.ErrnoException): void =>
      resolve({ certificateOf: 'server', code: code ?? message });
    let verdict: HandshakeFailure | undefined;
    const onSecure = (socket: TLSSocket): void => {
      if (!socket.authorized)
        verdict = { certificateOf: 'client', code: String(socket.authorizationError) };
      // The client gets this byte only if it has accepted the server.
      socket.on('error', fail).write('.');
    };
    createTlsServer(server.normalized, TIMEOUT_MS)
      .on('secureConnection', onSecure)
      .on('tlsClientError', fail)
      .emit('connection', serverEnd);
    const options = new TlsDialer({ context: () => client.context }).optionsFor('', id);
    const socket = connect({ ...options, socket: clientEnd });
    socket.on('error', fail).on('data', () => resolve(verdict));
  }).finally(() => {
    serverEnd.destroy();
    clientEnd.destroy();
  });
}

/** Two streams. What is written to one can be read from the other. */
function streamPair(): readonly [Duplex, Duplex] {
  const end = (other: () => Duplex): Duplex =>
    new Duplex({
      read: () => undefined,
      write: (chunk: Buffer, _, done) =>
        void setImmediate(() => {
          other().push(chunk);
          done();
        }),
    });
  const one: Duplex = end(() => two);
  const two: Duplex = end(() => one);
  return [one, two];
}
