import {
  type ClientHello,
  type ClientRequest,
  errorBody,
  type ErrorBody,
  type NodeStatus,
} from '@raftd/protocol';
import { QueueSet } from '@raftd/queues';
import { type ClusterIdentity, NO_TERM, type NodeId } from '@raftd/raft';
import { type Login, Logins } from './auth/logins.js';
import { ClusterNode } from './cluster-node.js';
import type { Health } from './health/node-health.js';
import { BootstrapPhase } from './membership/bootstrap-phase.js';
import { PeerAnnouncements } from './membership/peer-announcements.js';
import type { ServerOptions } from './options.js';
import type { ClientConnection, ClientHandlers, DialClient, PeerHandlers, Ports } from './ports.js';
import { type Connection, Connections } from './requests/connections.js';
import { limitReached, SHUTTING_DOWN } from './requests/error-bodies.js';
import { Relay } from './requests/relay.js';
import type { FrozenState } from './snapshots/frozen-state.js';

/** A raftd node. It bootstraps a new data directory, then runs the replica. */
export class Server {
  readonly peerHandlers: PeerHandlers;
  readonly logins: Logins;
  readonly #options: ServerOptions;
  readonly #ports: Ports;
  readonly #bootstrap: BootstrapPhase;
  readonly #announcements: PeerAnnouncements;
  readonly #connections: Connections;
  /** The running replica and its services. Undefined until the cluster identity is durable. */
  #node: ClusterNode | undefined;
  readonly #relays = new Map<Connection, Relay>();
  /** The relayed connections that carry only renewals, oldest first. */
  readonly #renewalRelays = new QueueSet<Connection>();
  #stopping = false;

  constructor(options: ServerOptions, ports: Ports) {
    this.#options = options;
    this.#ports = ports;
    this.logins = new Logins(ports, () => this.#node?.clusterTimeMs() !== undefined);
    this.#connections = new Connections(
      options.limits,
      () => this.#node?.wake(),
      (error) => this.noteRefusal(error),
    );
    const members = options.members.map((member) => member.id);
    this.#announcements = new PeerAnnouncements(members, options.id, {
      featureLevel: options.featureLevel,
      clientAddress: options.address,
      stateQuotaBytes: options.limits.stateQuotaBytes,
    });
    this.#bootstrap = new BootstrapPhase(options, ports, {
      onMember: (identity) => this.#join(identity),
      members: () => this.#node?.members,
    });
    this.peerHandlers = {
      hello: (to, lane) => this.#bootstrap.hello(to, lane),
      onHello: (hello) => {
        const refusal = this.#bootstrap.onHello(hello);
        if (refusal === undefined) this.#announcements.heard(hello.from.id, hello);
        return refusal;
      },
      onRefused: (_by, error) => {
        this.#bootstrap.onRefused(error);
        this.#node?.members.onRefused(error);
      },
      onMessages: (_from, messages) => this.#node?.onMessages(messages),
      onDown: (peer) => this.#node?.onPeerDown(peer),
      onReceiving: (from, bytes) => this.#node?.health.onReceiving(from, bytes),
      onReport: (from, report) => this.#node?.onReport(from, report),
      onSnapshotRequest: (_from, request, stream) => {
        if (this.#node !== undefined) this.#node.onSnapshotRequest(request, stream);
        else stream.fail(errorBody('SNAPSHOT_GONE', BOOTSTRAPPING));
      },
    };
  }

  /** Starts the replica, bootstrapping first if necessary. */
  start(): void {
    this.#bootstrap.start();
  }

  /**
   * Transfers leadership, fails pending requests and closes client connections. Calls `done` once
   * no write is in flight.
   */
  stop(done: () => void): void {
    this.#stopping = true;
    this.#bootstrap.stop();
    const node = this.#node;
    const finish = (): void => {
      this.#connections.closeAll(SHUTTING_DOWN);
      done();
    };
    if (node === undefined) finish();
    else node.leave(finish);
  }

  /** Registers a client connection and returns the handlers for its frames. */
  acceptClient(client: ClientConnection): ClientHandlers {
    const connection = this.#connections.open(client);
    return {
      onHello: (hello) => this.#onClientHello(connection, hello),
      onRequests: (requests) => {
        if (takesRequests(connection)) this.#route(connection, connection.keepAtClose(requests));
      },
      onRefused: (refused) => {
        if (takesRequests(connection)) connection.refuse(refused);
      },
      onClose: (isByClient) => {
        // Run the commands that wait for the close only if the client closed the connection.
        // Otherwise its process may still be working.
        if (isByClient && connection.open)
          for (const requests of connection.atClose) this.#route(connection, requests);
        this.#connections.remove(connection);
        this.#endRelay(connection);
        this.#node?.forget(connection);
      },
    };
  }

  /** Why this node cannot serve clients now, or undefined if it can. */
  notReady(): string | undefined {
    if (this.#stopping) return SHUTTING_DOWN.message;
    if (this.#node === undefined) return this.#notFormed().message;
    const stalled = this.#node.health.notReady();
    if (stalled !== undefined) return stalled;
    if (this.#node.leaderHint() === undefined) return 'the node knows no leader';
    const keepsUp = this.#node.health.keepsUp(this.#ports.clock.monotonicMs());
    return keepsUp ? undefined : 'the node is catching up';
  }

  /**
   * Whether the node has caught up since it started and is not restoring a snapshot. While this is
   * false, the node's copy of the users and roles may be outdated.
   */
  hasState(): boolean {
    return this.#node?.hasState() === true;
  }

  health(): Health {
    const unformed = {
      problems: [],
      impaired: [],
      spaceAlarms: [],
      pendingWriteMs: 0,
      uncommittedMs: 0,
    };
    return this.#node?.health.summary() ?? unformed;
  }

  /** Records that a client was refused. If a shared limit is the reason, `health` shows it. */
  noteRefusal(error: ErrorBody): void {
    this.#node?.health.onRefusal(error);
  }

  /** The load from lease renewals. Above 1, the leader refuses new leases. */
  renewalLoadRatio(): number {
    return this.#node?.admission.loadRatio(this.#ports.clock.monotonicMs()) ?? 0;
  }

  /** An estimate of the cluster time that has passed since the last applied entry. */
  unloggedMs(): number {
    return this.#node?.unlogged.ms ?? 0;
  }

  /** How many commands wait to be proposed. */
  queuedCommands(): number {
    return this.#node?.queuedCommands ?? 0;
  }

  /** The current state, for a backup. Undefined while this node is behind or has no leader. */
  freeze(): FrozenState | undefined {
    return this.#node?.freeze();
  }

  status(): NodeStatus {
    if (this.#node !== undefined) return this.#node.status();
    const { id, address, members, version } = this.#options;
    return {
      clusterId: '',
      id,
      address,
      role: 'follower',
      term: NO_TERM,
      leader: undefined,
      commitIndex: 0,
      appliedIndex: 0,
      revision: 0 as NodeStatus['revision'],
      version,
      members,
      snapshotIndex: undefined,
      logBytes: undefined,
      stateBytes: undefined,
      freeBytes: undefined,
    };
  }

  #route(connection: Connection, requests: readonly ClientRequest[]): void {
    const relay = this.#relays.get(connection);
    if (relay !== undefined) relay.forward(requests);
    else this.#node?.onRequests(connection, requests);
  }

  /** Starts the `ClusterNode` once the cluster identity is known. */
  #join(identity: ClusterIdentity): void {
    this.#ports.log.info(
      { event: 'member_started', clusterId: identity.clusterId },
      'started as a cluster member',
    );
    const node = new ClusterNode(
      this.#options,
      this.#ports,
      identity,
      this.#connections,
      this.#announcements,
    );
    this.#node = node;
    node.start();
  }

  #onClientHello(connection: Connection, hello: ClientHello): void {
    const refusal = this.#refuseClient(hello);
    const node = this.#node;
    if (refusal !== undefined) return connection.close(refusal);
    if (node === undefined) return connection.close(this.#notFormed());
    if (connection.remote?.node !== undefined && hello.forwarded)
      connection.remote = hello.forwarded;
    connection.isForRenewals = hello.isForRenewals === true;
    this.logins.login(connection.remote, hello.credentials, (login) => {
      if ('code' in login) connection.close(login);
      else if (connection.open) this.#onLogin(connection, node, hello, login);
    });
  }

  #onLogin(connection: Connection, node: ClusterNode, hello: ClientHello, login: Login): void {
    const refusal = connection.admit(login.principal, this.logins.isAdmin(login));
    if (hello.credentials?.password !== undefined) connection.issuedToken = login.token;
    const { target = this.#options.id } = hello;
    if (refusal !== undefined) connection.close(refusal);
    else if (target !== this.#options.id) {
      this.#relay(connection, node, target, login);
    } else {
      connection.sendWelcome({
        type: 'welcome',
        clusterId: node.identity.clusterId,
        nodeId: this.#options.id,
        leader: node.leaderHint(),
        members: node.members.addresses,
        clusterTimeMs: node.clusterTimeMs(),
        featureLevel: this.#ports.machine.featureLevel,
      });
    }
  }

  /**
   * Forwards the connection to another member. The client gives a member id, never an address, so
   * it cannot reach hosts outside the cluster.
   */
  #relay(connection: Connection, node: ClusterNode, id: NodeId, login: Login): void {
    const { token } = login;
    const { relaysMax } = this.#options.limits;
    const address = node.members.addressOf(id);
    if (this.#relays.size >= relaysMax && !connection.isForRenewals) this.#dropRenewalRelay();
    if (address === undefined) {
      connection.close(errorBody('UNAVAILABLE', `cannot relay to ${id}: unknown member`, { id }));
    } else if (this.#relays.size >= relaysMax + (this.logins.isAdmin(login) ? ADMIN_RELAYS : 0)) {
      connection.close(limitReached('TOO_MANY_CONNECTIONS', 'relays', relaysMax));
    } else {
      const { clusterId } = node.identity;
      const { timers, peers } = this.#ports;
      const { featureLevel } = this.#ports.machine;
      const dial: DialClient = (to, hello, handlers) => peers.dialClient(to, hello, handlers);
      const target = { id, address };
      if (connection.isForRenewals) this.#renewalRelays.add(connection);
      this.#relays.set(
        connection,
        new Relay({ connection, target, clusterId, featureLevel, dial, timers, token }),
      );
    }
  }

  /** Closes a relay that carries only renewals. Its client falls back on its other connection. */
  #dropRenewalRelay(): void {
    const [connection] = this.#renewalRelays;
    if (connection === undefined) return;
    this.#endRelay(connection);
    const { relaysMax } = this.#options.limits;
    connection.close(limitReached('TOO_MANY_CONNECTIONS', 'relays', relaysMax));
  }

  #endRelay(connection: Connection): void {
    this.#relays.get(connection)?.close();
    this.#relays.delete(connection);
    this.#renewalRelays.delete(connection);
  }

  #notFormed(): ErrorBody {
    const waitingFor = this.#announcements.unheard().join(', ');
    if (waitingFor === '') return errorBody('UNAVAILABLE', BOOTSTRAPPING);
    return errorBody('UNAVAILABLE', `${BOOTSTRAPPING}: waiting for ${waitingFor}`, { waitingFor });
  }

  #refuseClient(hello: ClientHello): ErrorBody | undefined {
    if (this.#stopping) return SHUTTING_DOWN;
    const clusterId = this.#node?.identity.clusterId;
    if (clusterId === undefined || hello.clusterId === undefined) return undefined;
    if (hello.clusterId === clusterId) return undefined;
    const message = `this is cluster ${clusterId}, not ${hello.clusterId}`;
    return errorBody('WRONG_CLUSTER', message, { clusterId });
  }
}

/** Whether the connection is open. Closes it first if its handshake has not been accepted. */
function takesRequests(connection: Connection): boolean {
  if (!connection.welcomed) {
    connection.close(errorBody('MALFORMED_FRAME', 'received requests before the handshake'));
  }
  return connection.open;
}

/** The relays that administrators may open beyond `relaysMax`. */
const ADMIN_RELAYS = 16;

const BOOTSTRAPPING = 'the cluster has not formed yet';

export function createServer(options: ServerOptions, ports: Ports): Server {
  return new Server(options, ports);
}
