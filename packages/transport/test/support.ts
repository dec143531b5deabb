import { connect, createServer, type Server, type Socket } from 'node:net';
import {
  type ClientHello,
  DEFAULT_WIRE_LIMITS,
  type ErrorBody,
  encodePeerFrame,
  type EventsFrame,
  type PeerHello,
  type PeerReport,
  type Reply,
  type SnapshotRequest,
  SUBPROTOCOL,
  type WatchEndedFrame,
  type Welcome,
} from '@raftd/protocol';
import { expect, onTestFinished } from 'vitest';
import { WebSocket, WebSocketServer } from 'ws';
import {
  type ClientConnection,
  type ClientDial,
  type ClientHandlers,
  createListener,
  createPeerNetwork,
  DEFAULT_TRANSPORT_SETTINGS,
  dialClient,
  type Listener,
  type ListenerOptions,
  type Logger,
  type PeerHandlers,
  type PeerNetwork,
  type PeerNetworkOptions,
  type SnapshotStream,
  type Timers,
  type TransportSettings,
} from '../src/index.js';

export type NodeId = PeerHello['to'];
export type Message = Parameters<PeerHandlers['onMessages']>[1][number];

export const n1 = 'n1' as NodeId;
export const n2 = 'n2' as NodeId;

export const timers: Timers = {
  after(delayMs, callback) {
    const timer = setTimeout(callback, delayMs);
    return () => clearTimeout(timer);
  },
  defer: (callback) => {
    setImmediate(callback);
  },
};

export const clock = { monotonicMs: (): number => performance.now() };

const ignore = (): void => undefined;
export const silent: Logger = { debug: ignore, info: ignore, warn: ignore, error: ignore };

/** A logger that lets a test wait for its lines. */
export function listening(): Logger & {
  readonly warnings: Arrivals<object>;
  readonly infos: Arrivals<object>;
  readonly debugs: Arrivals<object>;
} {
  const warnings = new Arrivals<object>();
  const infos = new Arrivals<object>();
  const debugs = new Arrivals<object>();
  const lines = { warn: warnings.push, info: infos.push, debug: debugs.push };
  return { ...silent, warnings, infos, debugs, ...lines };
}

export const settings: TransportSettings = DEFAULT_TRANSPORT_SETTINGS;

/** A queue of received values. `next` waits for the next unread one. */
export class Arrivals<T> {
  readonly all: T[] = [];
  #read = 0;
  readonly #waiting: ((value: T) => void)[] = [];

  readonly push = (value: T): void => {
    this.all.push(value);
    const waiting = this.#waiting.shift();
    if (waiting === undefined) return;
    this.#read += 1;
    waiting(value);
  };

  next(): Promise<T> {
    const value = this.all[this.#read];
    if (value === undefined) return new Promise((resolve) => this.#waiting.push(resolve));
    this.#read += 1;
    return Promise.resolve(value);
  }

  async until(wanted: (value: T) => boolean): Promise<T> {
    while (true) {
      const value = await this.next();
      if (wanted(value)) return value;
    }
  }
}

/** Peer handlers that admit any node of cluster `c` that addresses this node. */
export class PeerSide implements PeerHandlers {
  readonly hellos = new Arrivals<PeerHello>();
  readonly messages = new Arrivals<readonly Message[]>();
  readonly refusals = new Arrivals<{ readonly by: NodeId; readonly error: ErrorBody }>();
  readonly reports = new Arrivals<{ readonly from: NodeId; readonly report: PeerReport }>();
  readonly requests = new Arrivals<Requested>();
  readonly id: NodeId;
  clusterName = 'c';
  /** Peers to reject from now on. */
  readonly removed = new Set<NodeId>();

  constructor(id: NodeId) {
    this.id = id;
  }

  hello(to: NodeId, lane: PeerHello['lane']): PeerHello {
    return {
      type: 'peer-hello',
      clusterName: this.clusterName,
      from: { id: this.id, incarnation: `life-of-${this.id}` },
      to,
      cluster: undefined,
      lane,
      featureLevel: 1,
      configuredAt: { index: 0, term: 0 } as PeerHello['configuredAt'],
      address: `${this.id}.test:7400`,
    };
  }

  onHello(hello: PeerHello): ErrorBody | undefined {
    if (hello.clusterName !== this.clusterName) return refusal('WRONG_CLUSTER');
    if (hello.to !== this.id) return refusal('WRONG_NODE');
    if (this.removed.has(hello.from.id)) return refusal('REMOVED');
    this.hellos.push(hello);
    return undefined;
  }

  onMessages(_from: NodeId, messages: readonly Message[]): void {
    this.messages.push(messages);
  }

  onRefused(by: NodeId, error: ErrorBody): void {
    this.refusals.push({ by, error });
  }

  onReport(from: NodeId, report: PeerReport): void {
    this.reports.push({ from, report });
  }

  onSnapshotRequest(from: NodeId, request: SnapshotRequest, stream: SnapshotStream): void {
    this.requests.push({ from, request, stream });
  }
}

export interface Requested {
  readonly from: NodeId;
  readonly request: SnapshotRequest;
  readonly stream: SnapshotStream;
}

function refusal(code: 'WRONG_CLUSTER' | 'WRONG_NODE' | 'REMOVED'): ErrorBody {
  return { code, message: 'refused by the test', details: {} };
}

/** Client handlers that welcome every client and record its requests. */
export class ClientSide {
  readonly connections = new Arrivals<ClientConnection>();
  readonly requests = new Arrivals<Parameters<ClientHandlers['onRequests']>[0]>();
  readonly refused = new Arrivals<Parameters<ClientHandlers['onRefused']>[0]>();
  readonly closes = new Arrivals<ClientConnection>();

  readonly accept = (connection: ClientConnection): ClientHandlers => {
    return {
      onHello: (hello) => {
        const refusal = connection.admit(
          hello.credentials?.user,
          hello.credentials?.user === 'admin',
          hello.isForRenewals,
        );
        if (refusal !== undefined) return connection.close(refusal);
        this.connections.push(connection);
        connection.send(welcome);
      },
      onRequests: this.requests.push,
      onRefused: this.refused.push,
      onClose: () => this.closes.push(connection),
    };
  };
}

export const welcome: Welcome = {
  type: 'welcome',
  clusterId: 'cluster',
  nodeId: n1,
  leader: undefined,
  members: [],
  clusterTimeMs: 17,
  featureLevel: 1,
};

export const clientHello: ClientHello = {
  type: 'client-hello',
  clusterId: undefined,
};

export interface Node {
  readonly listener: Listener;
  readonly peer: PeerSide;
  readonly client: ClientSide;
  readonly port: number;
  readonly address: string;
}

/** Starts a listener on a free port and closes it after the test. */
export async function startNode(id: NodeId, options: Partial<ListenerOptions> = {}): Promise<Node> {
  const peer = new PeerSide(id);
  const client = new ClientSide();
  const listener = createListener({
    host: '127.0.0.1',
    port: 0,
    limits: DEFAULT_WIRE_LIMITS,
    settings,
    peer,
    client: client.accept,
    timers,
    clock,
    log: silent,
    ...options,
  });
  const error = await new Promise((resolve) => listener.listen(resolve));
  if (error !== undefined) throw new Error(JSON.stringify(error));
  onTestFinished(() => closed(listener));
  const port = listener.address()?.port ?? 0;
  return { listener, peer, client, port, address: `127.0.0.1:${port}` };
}

export function closed(closable: { close(done: () => void): void }): Promise<void> {
  return new Promise((resolve) => closable.close(resolve));
}

/** Starts a peer network that dials one peer, and closes it after the test. */
export function startNetwork(
  side: PeerSide,
  peer: NodeId,
  address: string,
  options: Partial<PeerNetworkOptions> = {},
): PeerNetwork {
  const network = createPeerNetwork({
    self: side.id,
    peers: [
      { id: side.id, address: '127.0.0.1:1' },
      { id: peer, address },
    ],
    handlers: side,
    timers,
    random: () => 0,
    limits: DEFAULT_WIRE_LIMITS,
    settings,
    log: silent,
    ...options,
  });
  network.start();
  onTestFinished(() => closed(network));
  return network;
}

export interface Dialled {
  readonly dial: ClientDial;
  readonly welcomes: Arrivals<Welcome>;
  readonly replies: Arrivals<readonly Reply[]>;
  readonly events: Arrivals<EventsFrame>;
  readonly ended: Arrivals<WatchEndedFrame>;
  readonly closes: Arrivals<ErrorBody>;
}

export function dialNode(
  address: string,
  hello: ClientHello = clientHello,
  node?: string,
): Dialled {
  const welcomes = new Arrivals<Welcome>();
  const replies = new Arrivals<readonly Reply[]>();
  const events = new Arrivals<EventsFrame>();
  const ended = new Arrivals<WatchEndedFrame>();
  const closes = new Arrivals<ErrorBody>();
  const dial = dialClient({
    address,
    hello,
    node,
    handlers: {
      onWelcome: welcomes.push,
      onReplies: replies.push,
      onEvents: events.push,
      onWatchEnded: ended.push,
      onClose: closes.push,
    },
    limits: DEFAULT_WIRE_LIMITS,
    settings,
    timers,
  });
  onTestFinished(() => dial.close());
  return { dial, welcomes, replies, events, ended, closes };
}

export interface RawEnd {
  readonly code: number;
  readonly reason: string;
}

/** Opens a raw WebSocket that records the messages it receives and its close code and reason. */
export async function rawSocket(
  address: string,
  path: string,
  subprotocols = [SUBPROTOCOL],
): Promise<{
  readonly socket: WebSocket;
  readonly frames: Arrivals<Uint8Array>;
  readonly end: Promise<RawEnd>;
}> {
  const socket = new WebSocket(`ws://${address}${path}`, [...subprotocols], {
    perMessageDeflate: false,
  });
  const frames = new Arrivals<Uint8Array>();
  socket.on('message', (data) => {
    if (data instanceof Buffer) frames.push(data);
  });
  const end = new Promise<RawEnd>((resolve) => {
    socket.on('close', (code, reason) => resolve({ code, reason: reason.toString() }));
  });
  await new Promise((resolve, reject) => {
    socket.on('open', resolve);
    socket.on('error', reject);
  });
  onTestFinished(() => socket.terminate());
  return { socket, frames, end };
}

/** A TCP server that accepts connections and never responds. */
export async function silentServer(): Promise<{
  readonly server: Server;
  readonly port: number;
  readonly sockets: Arrivals<Socket>;
}> {
  const sockets = new Arrivals<Socket>();
  const server = createServer(sockets.push);
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  onTestFinished(() => {
    for (const socket of sockets.all) socket.destroy();
    server.close();
  });
  const address = server.address();
  if (address === null || typeof address === 'string') throw new Error('no port');
  return { server, port: address.port, sockets };
}

/** A proxy to `port` that passes `packetBytes` every 10 ms in each direction. */
export async function slowLink(port: number, packetBytes: number): Promise<string> {
  const proxy = await silentServer();
  const drip = (from: Socket, to: Socket): void => {
    const timer = setInterval(() => {
      const packet = from.read(Math.min(packetBytes, from.readableLength));
      if (packet !== null) to.write(packet);
    }, 10);
    from.on('error', ignore).on('close', () => {
      clearInterval(timer);
      to.destroy();
    });
  };
  proxy.server.on('connection', (near) => {
    const far = connect(port, '127.0.0.1');
    drip(near.setNoDelay(), far.setNoDelay());
    drip(far, near);
  });
  return `127.0.0.1:${proxy.port}`;
}

/** Waits until both peer connections (control and bulk) are open on both sides. */
export async function connected(network: PeerNetwork, self: PeerSide, peer = n2): Promise<void> {
  await self.hellos.next();
  await self.hellos.next();
  expect(network.connected()).toContain(peer);
}

/** A peer that answers the hello and then reads nothing more. */
export async function muteNode(side: PeerSide): Promise<{
  readonly address: string;
  readonly sockets: Arrivals<WebSocket>;
}> {
  const server = new WebSocketServer({ host: '127.0.0.1', port: 0, perMessageDeflate: false });
  const sockets = new Arrivals<WebSocket>();
  server.on('connection', (socket) => {
    sockets.push(socket);
    socket.once('message', () => {
      socket.send(encodePeerFrame(side.hello(n1, 'control')));
      socket.pause();
    });
  });
  await new Promise((resolve) => server.on('listening', resolve));
  onTestFinished(() => {
    for (const socket of sockets.all) socket.terminate();
    server.close();
  });
  const address = server.address();
  if (address === null || typeof address === 'string') throw new Error('no port');
  return { address: `127.0.0.1:${address.port}`, sockets };
}
