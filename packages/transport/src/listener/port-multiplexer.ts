import type { Socket } from 'node:net';
import type { Server, TLSSocket } from 'node:tls';
import type { Pems } from '../tls/certificates.js';
import { certificateRefusal } from '../tls/identity.js';
import { createTlsServer } from '../tls/tls-server.js';
import { idOf } from './connection-limits.js';
import { TrustedSockets } from './trusted-sockets.js';

export interface ListenerTls {
  /** Returns the current certificates. Return a new object to change them for new connections. */
  pems(): Pems;
  /** Whether unencrypted connections are accepted too. */
  readonly optional: boolean;
  /** Whether a client without a certificate is refused, except for health probes. */
  readonly requiresCertificate?: boolean;
  /** Whether `id`, the common name of a certificate, is the id of a cluster member. */
  isMember(id: string): boolean;
}

interface MultiplexerOptions {
  readonly tls: ListenerTls | undefined;
  /** The time limit for the first bytes to arrive, and again for the TLS handshake. */
  readonly timeoutMs: number;
  /** How long pending writes may take after the remote side has half-closed the connection. */
  readonly lingerMs: number;
  /** Called after a TLS handshake. Returns false if the connection must be closed. */
  readonly onSecured: (socket: Socket) => boolean;
  /** Receives each socket that carries HTTP/1, including WebSocket upgrades. */
  readonly http1: (socket: Socket) => void;
  /** Receives each socket that carries HTTP/2. Undefined if the node does not serve HTTP/2. */
  readonly http2: ((socket: Socket) => void) | undefined;
}

const TLS_HANDSHAKE = 0x16;
const HTTP2_PREFACE = 'PRI';

/**
 * TLS handshakes started per event loop iteration. Each blocks the loop for milliseconds and could
 * delay heartbeats.
 */
const HANDSHAKES_PER_TURN = 2;

/** Tells TLS, HTTP/1 and HTTP/2 apart by their first bytes, so that they share one port. */
export class PortMultiplexer {
  readonly #options: MultiplexerOptions;
  /** The sockets that this class must close: all except those handed to the HTTP/1 server. */
  readonly #own = new Map<string, Socket>();
  readonly #waitingForTls: Socket[] = [];
  readonly #trusted: TrustedSockets | undefined;
  #tls: { readonly pems: Pems; readonly server: Server } | undefined;

  constructor(options: MultiplexerOptions) {
    this.#options = options;
    const { tls } = options;
    this.#trusted = tls && new TrustedSockets(() => tls.pems());
  }

  /** Reads the first bytes of a new socket, and passes the socket on according to its protocol. */
  accept(socket: Socket): void {
    const id = idOf(socket);
    const drop = (): void => void socket.destroy();
    const timer = setTimeout(drop, this.#options.timeoutMs);
    this.#own.set(id, socket);
    socket.on('error', drop).on('end', drop);
    socket.once('close', () => {
      clearTimeout(timer);
      if (this.#own.get(id) === socket) this.#own.delete(id);
    });
    let head = Buffer.alloc(0);
    const onData = (bytes: Buffer): void => {
      head = Buffer.concat([head, bytes]);
      if (head.length < HTTP2_PREFACE.length) return;
      clearTimeout(timer);
      socket.off('data', onData).off('end', drop).pause().unshift(head);
      this.#route(socket, head);
      head = Buffer.alloc(0);
    };
    socket.on('data', onData);
  }

  close(): void {
    this.#trusted?.close();
    for (const socket of this.#own.values()) socket.destroy();
  }

  #route(socket: Socket, head: Buffer): void {
    const { tls, http2 } = this.#options;
    const isHttp2 = head.toString('latin1', 0, HTTP2_PREFACE.length) === HTTP2_PREFACE;
    if (tls !== undefined && head[0] === TLS_HANDSHAKE) {
      if (this.#waitingForTls.push(socket) === 1) setImmediate(() => this.#startHandshakes(tls));
    } else if (isHttp2 && http2 !== undefined && tls?.optional !== false) http2(socket);
    else this.#toHttp1(socket);
  }

  #toHttp1(socket: Socket): void {
    this.#own.delete(idOf(socket));
    // Both HTTP/1 and WebSocket answer the end of the input with `end()`, which waits for pending
    // writes. These never finish if the client does not read, or if a reset made a write of the TLS
    // layer itself fail, which Node.js does not report.
    socket.once('end', () => {
      const timer = setTimeout(() => socket.destroy(), this.#options.lingerMs).unref();
      socket.once('close', () => clearTimeout(timer));
    });
    this.#options.http1(socket);
    socket.resume();
  }

  #startHandshakes(tls: ListenerTls): void {
    const pems = tls.pems();
    if (this.#tls?.pems !== pems) this.#tls = { pems, server: this.#createTlsServer(pems) };
    for (const socket of this.#waitingForTls.splice(0, HANDSHAKES_PER_TURN)) {
      if (!socket.destroyed) this.#tls.server.emit('connection', socket);
    }
    if (this.#waitingForTls.length > 0) setImmediate(() => this.#startHandshakes(tls));
  }

  #createTlsServer(pems: Pems): Server {
    const { http2, timeoutMs, onSecured } = this.#options;
    const onSecure = (socket: TLSSocket): void => {
      socket.on('error', () => socket.destroy());
      // Renegotiation would let the client replace its certificate after it was verified.
      socket.disableRenegotiation();
      this.#trusted?.add(socket, pems);
      if (!onSecured(socket)) socket.destroy();
      else if (socket.alpnProtocol !== 'h2') this.#toHttp1(socket);
      else if (http2 === undefined || certificateRefusal(socket)) socket.destroy();
      else http2(socket);
    };
    return createTlsServer(pems, timeoutMs)
      .on('secureConnection', onSecure)
      .on('tlsClientError', (_, socket) => socket.destroy());
  }
}
