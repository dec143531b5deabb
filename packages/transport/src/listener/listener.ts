import type { IncomingMessage, Server, ServerResponse } from 'node:http';
import type { Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import {
  describeError,
  errorBody,
  type ErrorBody,
  type Remote,
  type WireLimits,
  RELEASE,
  SUBPROTOCOL,
} from '@raftd/protocol';
import { type Server as UpgradeServer, WebSocketServer } from 'ws';
import { ClientScheduler } from '../clients/client-scheduler.js';
import type { HttpRoute } from './gateway.js';
import { InboundClient } from '../clients/inbound-client.js';
import { InboundLog } from './inbound-log.js';
import { InboundPeer } from '../peers/inbound-peer.js';
import {
  type ClientConnection,
  type ClientHandlers,
  type Clock,
  type Logger,
  type PeerHandlers,
  RUN_HEADER,
  type Timers,
} from '../ports.js';
import type { TransportSettings } from '../settings.js';
import { ExpiringUsers } from '../tls/expiring-users.js';
import {
  certificateRefusal,
  isEncrypted,
  NODE_UNIT,
  remoteOf,
  verifiedCertificate,
} from '../tls/identity.js';
import { TLS_REQUIRED_HEADER } from '../tls/problems.js';
import { LargeReads } from '../sockets/large-reads.js';
import { UnfinishedFrames } from '../sockets/unfinished-frames.js';
import { NamedCloseSocket, socketLimits, RELEASE_HEADER } from '../sockets/web-socket.js';
import { Admission } from './admission.js';
import { ConnectionLimits } from './connection-limits.js';
import { answerHttp, endWith, pathOf, PROBES, upgradeRefusal } from './http-routes.js';
import { createHttpServer } from './http-server.js';
import { type ListenerTls, PortMultiplexer } from './port-multiplexer.js';

export interface ListenerOptions {
  /** The name or address to bind, or undefined for all interfaces. */
  readonly host: string | undefined;
  /** With 0, any free port is used. `address()` returns the chosen port. */
  readonly port: number;
  readonly limits: WireLimits;
  readonly settings: TransportSettings;
  readonly peer: PeerHandlers;
  /** Called with the connection once a client's hello frame arrives. */
  readonly client: (connection: ClientConnection) => ClientHandlers;
  /**
   * Returns why the node cannot serve clients, or undefined if it can. `/livez`, `/readyz` and
   * `/health` are served only if this option is set.
   */
  readonly notReady?: () => string | undefined;
  /** While this returns true, upgrades are answered with 503, and both peers and clients retry. */
  readonly isStarting?: () => boolean;
  /** Tried in order for each HTTP/1 request that is not a WebSocket upgrade. */
  readonly routes?: readonly HttpRoute[];
  /**
   * Receives each HTTP/2 socket with all its data unread. `Listener.close` destroys the sockets
   * that are still open.
   */
  readonly http2?: ((socket: Socket) => void) | undefined;
  readonly tls?: ListenerTls | undefined;
  readonly timers: Timers;
  readonly clock: Clock;
  readonly log: Logger;
}

export interface ListenError {
  readonly code: 'ADDRESS_IN_USE' | 'ADDRESS_NOT_AVAILABLE' | 'NOT_PERMITTED' | 'LISTEN_FAILED';
  readonly message: string;
}

export interface BoundAddress {
  readonly host: string;
  readonly port: number;
}

/** A node's single TCP port, shared by peers, clients and health probes. */
export interface Listener {
  listen(done: (error: ListenError | undefined) => void): void;
  /** Undefined before `listen` is done and after `close`. */
  address(): BoundAddress | undefined;
  /** Rechecks all connected peers with `onHello` and disconnects those that it now rejects. */
  reviewPeers(): void;
  /**
   * Counts an HTTP or gRPC socket as a client of `user`, or returns an error if a limit is reached.
   * All callers without a login count as one user.
   */
  admit(socket: Socket, user: string | undefined): ErrorBody | undefined;
  /** The connections that count as clients, and their limit. */
  clients(): { readonly count: number; readonly limit: number };
  /** Ends every connection with SHUTTING_DOWN. */
  close(done: () => void): void;
}

export function createListener(options: ListenerOptions): Listener {
  return new NodeListener(options);
}

const NOT_A_NODE = errorBody(
  'TLS_FAILED',
  `/peer requires a node certificate: extended key usage serverAuth and OU=${NODE_UNIT}`,
);

const NO_CERTIFICATE = errorBody('TLS_FAILED', 'this node requires a client certificate');

/** An accepted WebSocket connection of a client or a peer. */
interface Inbound {
  refuse(error: ErrorBody): void;
}

class NodeListener implements Listener {
  readonly #options: ListenerOptions;
  readonly #http: Server;
  readonly #multiplexer: PortMultiplexer;
  readonly #upgrades: UpgradeServer<typeof NamedCloseSocket>;
  readonly #admission: Admission;
  readonly #limits: ConnectionLimits;
  /** Counts the bytes of incomplete and queued frames against `unfinishedBytesMax`. */
  readonly #unfinished: UnfinishedFrames;
  readonly #largeReads: LargeReads;
  readonly #inboundLog: InboundLog;
  readonly #expiringUsers: ExpiringUsers;
  readonly #scheduler: ClientScheduler;
  readonly #connections = new Set<Inbound>();
  /** Peer connections by kind of traffic and peer id. A new one replaces the old one. */
  readonly #lanes = new Map<string, InboundPeer>();
  #closing = false;

  constructor(options: ListenerOptions) {
    this.#options = options;
    this.#admission = new Admission(options.settings, options.clock);
    this.#unfinished = new UnfinishedFrames(options.settings.unfinishedBytesMax);
    const { clock, timers, settings, log, http2 } = options;
    this.#largeReads = new LargeReads(timers);
    this.#inboundLog = new InboundLog(settings, clock, log);
    this.#expiringUsers = new ExpiringUsers(log);
    this.#limits = new ConnectionLimits(settings, new InboundLog(settings, clock, log));
    this.#scheduler = new ClientScheduler(settings.clientTurnMs, clock, timers);
    const { closeTimeoutMs, handshakeTimeoutMs } = settings;
    this.#upgrades = new WebSocketServer({
      ...socketLimits(options.limits.frameBytesMax, closeTimeoutMs),
      noServer: true,
      clientTracking: false,
      WebSocket: NamedCloseSocket,
      handleProtocols: (offered) => offered.has(SUBPROTOCOL) && SUBPROTOCOL,
    });
    this.#upgrades.on('headers', (headers, request) => {
      headers.push(`${RELEASE_HEADER}: ${RELEASE}`);
      const { run } = options.peer;
      if (run !== undefined && pathOf(request) === '/peer') headers.push(`${RUN_HEADER}: ${run}`);
    });
    this.#http = createHttpServer(settings, (request, response) =>
      this.#serveOrClose(request, () => this.#onRequest(request, response)),
    );
    // The HTTP server accepts all sockets. The multiplexer detects each one's protocol
    // and hands only HTTP/1 sockets back to the server's own connection handler.
    const [http1] = this.#http.listeners('connection') as [(socket: Socket) => void];
    this.#multiplexer = new PortMultiplexer({
      tls: options.tls,
      timeoutMs: handshakeTimeoutMs,
      lingerMs: settings.bodyStallMs,
      onSecured: (socket) => this.#limits.secured(socket),
      http1: http1.bind(this.#http),
      http2:
        http2 && ((socket) => (this.#checkCertificate(socket) ? socket.destroy() : http2(socket))),
    });
    this.#http.off('connection', http1);
    this.#http.on('connection', (socket: Socket) => {
      if (this.#limits.open(socket)) this.#multiplexer.accept(socket);
    });
    this.#http.on('upgrade', (request, socket, head) =>
      this.#serveOrClose(request, () => this.#onUpgrade(request, socket, head)),
    );
  }

  listen(done: (error: ListenError | undefined) => void): void {
    const onError = (error: Error): void => {
      this.#http.off('listening', onListening);
      done(listenError(error, this.#options));
    };
    const onListening = (): void => {
      this.#http.off('error', onError);
      this.#http.on('error', (error) => {
        this.#options.log.error(
          { event: 'listener_error', error: error.message },
          'listener error',
        );
      });
      done(undefined);
    };
    this.#http.once('error', onError);
    const { host, port } = this.#options;
    this.#http.listen({ port, ...(host === undefined ? {} : { host }) }, onListening);
  }

  address(): BoundAddress | undefined {
    const address = this.#http.address();
    if (address === null || typeof address === 'string') return undefined;
    return { host: address.address, port: address.port };
  }

  reviewPeers(): void {
    for (const inbound of this.#lanes.values()) inbound.review();
  }

  admit(socket: Socket, user: string | undefined): ErrorBody | undefined {
    return this.#limits.admitClient(socket, user ?? '', false);
  }

  clients(): ReturnType<Listener['clients']> {
    return { count: this.#limits.clients, limit: this.#options.settings.clientConnectionsMax };
  }

  close(done: () => void): void {
    this.#closing = true;
    const error = errorBody('SHUTTING_DOWN', 'this node is shutting down');
    for (const inbound of this.#connections) inbound.refuse(error);
    this.#http.close(() => done());
    this.#http.closeAllConnections();
    this.#multiplexer.close();
  }

  /** An exception in `serve` closes the request's connection instead of stopping the node. */
  #serveOrClose(request: IncomingMessage, serve: () => void): void {
    try {
      serve();
    } catch (err) {
      const details = { event: 'http_failed', path: pathOf(request), err };
      this.#options.log.error(details, 'an HTTP request failed');
      request.socket.destroy();
    }
  }

  #onRequest(request: IncomingMessage, response: ServerResponse): void {
    const { socket } = request;
    if (this.#refusePlain(socket)) return;
    const invalid = this.#checkCertificate(socket, PROBES.includes(pathOf(request)));
    if (invalid !== undefined) return endWith(socket, 403, invalid.message);
    const { routes = [], notReady } = this.#options;
    if (!routes.some((route) => route(request, response))) answerHttp(request, response, notReady);
  }

  /** Closes an unencrypted connection if TLS is required. Returns true if it did. */
  #refusePlain(socket: Socket): boolean {
    if (this.#options.tls?.optional !== false || isEncrypted(socket)) return false;
    endWith(socket, 400, 'this port requires TLS: use https:// or wss://', [
      `${TLS_REQUIRED_HEADER}: 1`,
    ]);
    return true;
  }

  /** Closes a TLS connection that has no valid node certificate. Returns true if it did. */
  #refusePeer(socket: Socket): boolean {
    if (!isEncrypted(socket) || this.#remoteOf(socket).node !== undefined) return false;
    const error = certificateRefusal(socket) ?? NOT_A_NODE;
    this.#inboundLog.refused(undefined, error);
    endWith(socket, 403, error.message, [`raftd-reason: ${error.message.replace(/[^ -~]/g, '?')}`]);
    return true;
  }

  /** Logs and returns an error if the client's certificate is invalid, or required but missing. */
  #checkCertificate(socket: Socket, isProbe = false): ErrorBody | undefined {
    const isRequired = this.#options.tls?.requiresCertificate === true && !isProbe;
    const isMissing = isRequired && !(isEncrypted(socket) && socket.authorized);
    const error = certificateRefusal(socket) ?? (isMissing ? NO_CERTIFICATE : undefined);
    if (error !== undefined) this.#inboundLog.loginRefused(socket.remoteAddress, error);
    const certificate = verifiedCertificate(socket);
    const user = certificate && this.#remoteOf(socket).user;
    if (certificate && user) this.#expiringUsers.observe(user, certificate, Date.now());
    return error;
  }

  #remoteOf(socket: Socket): Remote {
    const isMember = (id: string): boolean => this.#options.tls?.isMember(id) === true;
    return remoteOf(socket.remoteAddress ?? '', verifiedCertificate(socket), isMember);
  }

  #onUpgrade(request: IncomingMessage, socket: Duplex, head: Buffer): void {
    socket.on('error', () => socket.destroy());
    if (this.#refusePlain(request.socket)) return;
    const path = pathOf(request);
    const refusal = upgradeRefusal(request, path);
    if (refusal !== undefined) {
      endWith(socket, refusal.status, refusal.text);
      return;
    }
    const isPeer = path === '/peer';
    if (isPeer && this.#refusePeer(request.socket)) return;
    const full =
      this.#unavailable() ??
      (isPeer
        ? this.#admission.enterPeer()
        : (this.#limits.refusal(request.socket) ?? this.#admission.enterClient()));
    if (full !== undefined) {
      this.#options.log.debug(
        { event: 'connection_rejected', path, error: describeError(full) },
        'rejected a connection',
      );
      endWith(socket, 503, describeError(full));
      return;
    }
    this.#upgrade(request, socket, head, isPeer);
  }

  /** Returns an error while the node is starting or shutting down. */
  #unavailable(): ErrorBody | undefined {
    if (this.#closing) return errorBody('SHUTTING_DOWN', 'this node is shutting down');
    return this.#options.isStarting?.()
      ? errorBody('UNAVAILABLE', 'this node is starting')
      : undefined;
  }

  #upgrade(request: IncomingMessage, socket: Duplex, head: Buffer, isPeer: boolean): void {
    let upgraded = false;
    // `ws` rejects a malformed upgrade without calling back. In that case, the handshake ends when
    // the socket closes.
    socket.once('close', () => upgraded || this.#admission.handshakeDone());
    this.#upgrades.handleUpgrade(request, socket, head, (webSocket) => {
      upgraded = true;
      if (isPeer) this.#openPeer(webSocket, request);
      else this.#openClient(webSocket, request.socket);
    });
  }

  #openClient(socket: NamedCloseSocket, stream: Socket): void {
    const { limits, settings, timers, client } = this.#options;
    const inbound = new InboundClient({
      socket,
      stream,
      unfinished: this.#unfinished,
      largeReads: this.#largeReads,
      scheduler: this.#scheduler,
      remote: this.#remoteOf(stream),
      limits,
      settings,
      timers,
      client,
      onHandshakeDone: () => this.#admission.handshakeDone(),
      admit: (user, isAdmin, isForRenewals) =>
        isForRenewals
          ? this.#limits.admitRenewals(stream)
          : this.#limits.admitClient(stream, user, isAdmin),
      onClosed: () => this.#connections.delete(entry),
    });
    const entry: Inbound = { refuse: (error) => inbound.close(error) };
    this.#connections.add(entry);
    const invalid = this.#checkCertificate(stream);
    if (invalid !== undefined) inbound.close(invalid);
  }

  #openPeer(socket: NamedCloseSocket, { socket: stream, headers }: IncomingMessage): void {
    const { limits, settings, timers, peer } = this.#options;
    let lane: string | undefined;
    const inbound = new InboundPeer({
      socket,
      stream,
      unfinished: this.#unfinished,
      limits,
      settings,
      timers,
      log: this.#inboundLog,
      handlers: peer,
      run: headers[RUN_HEADER]?.toString(),
      certified: this.#remoteOf(stream).node,
      onHandshakeDone: () => this.#admission.handshakeDone(),
      onAdmitted: (hello) => {
        this.#limits.admitPeer(stream);
        lane = `${hello.lane}/${hello.from.id}`;
        const older = this.#lanes.get(lane);
        this.#lanes.set(lane, inbound);
        older?.terminate(errorBody('UNAVAILABLE', 'replaced by a newer connection from this peer'));
      },
      onClosed: () => {
        this.#connections.delete(inbound);
        if (lane !== undefined && this.#lanes.get(lane) === inbound) this.#lanes.delete(lane);
      },
    });
    this.#connections.add(inbound);
  }
}

function listenError(error: Error, options: ListenerOptions): ListenError {
  const where = `${options.host ?? '*'}:${options.port}`;
  const code = 'code' in error ? error.code : undefined;
  switch (code) {
    case 'EADDRINUSE':
      return { code: 'ADDRESS_IN_USE', message: `${where} is in use by another process` };
    case 'ENOTFOUND':
    case 'EAI_AGAIN':
      return { code: 'ADDRESS_NOT_AVAILABLE', message: `the host of ${where} cannot be resolved` };
    case 'EADDRNOTAVAIL':
      return {
        code: 'ADDRESS_NOT_AVAILABLE',
        message: `${where} is not an address of this machine`,
      };
    case 'EACCES':
      return { code: 'NOT_PERMITTED', message: `this user is not permitted to listen on ${where}` };
    default:
      return { code: 'LISTEN_FAILED', message: `${where}: ${error.message}` };
  }
}
