import { createHash } from 'node:crypto';
import { crc32 } from 'node:zlib';
import { Coordinator, FEATURE_LEVEL } from '@raftd/coordinator';
import { commandCodec, type MemberAddress, snapshotCodec } from '@raftd/protocol';
import type { NodeId } from '@raftd/raft';
import {
  createServer,
  DEFAULT_SERVER_LIMITS,
  newRaft,
  type NodeFault,
  type PeerTransport,
  type Ports,
  type Server,
  type ServerOptions,
  type Storage,
} from '@raftd/server';
import { MemoryStore } from '@raftd/storage';
import type { Listener } from './client-connection.js';
import { volatileHistory } from './runtime/history.js';
import { VirtualProcess } from './runtime/process.js';
import type { Network } from './runtime/network.js';
import { VirtualPeers } from './runtime/peers.js';
import { clockOf, NO_SECRETS, SILENT } from './ports.js';
import type { AutoClock } from './auto-clock.js';

export interface NodeDependencies {
  readonly time: AutoClock;
  /** The wall time at virtual time 0. */
  readonly originMs: () => number;
  readonly network: Network;
  readonly members: readonly MemberAddress[];
  /** Returns the seeded random number generator with this name. */
  readonly random: (name: string) => () => number;
  /** Looks up a node of the same cluster. */
  readonly find: (id: NodeId) => TestNode | undefined;
}

/** A snapshot threshold that is never reached, so the whole log stays in memory. */
const NEVER_BYTES = 2 ** 40;
const REDIAL_MS = 100;

/** A server with an in-memory disk that survives restarts. */
export class TestNode {
  readonly id: NodeId;
  readonly #dependencies: NodeDependencies;
  readonly #address: string;
  #store: MemoryStore;
  /** How often the node has been started. */
  #starts = 0;
  #running: { readonly server: Server; readonly peers: VirtualPeers } | undefined;

  constructor({ id, address }: MemberAddress, dependencies: NodeDependencies) {
    this.id = id;
    this.#address = address;
    this.#dependencies = dependencies;
    this.#store = new MemoryStore(`${id}-disk`);
  }

  /** The node's virtual process, or undefined while the node is down. */
  get process(): VirtualProcess | undefined {
    return this.peers?.process;
  }

  get peers(): VirtualPeers | undefined {
    return this.#running?.peers;
  }

  get server(): Server | undefined {
    return this.#running?.server;
  }

  /** The endpoint to which clients connect, or undefined while the node is down. */
  get listener(): Listener | undefined {
    const running = this.#running;
    if (running === undefined) return undefined;
    const { server, peers } = running;
    return { process: peers.process, accept: (connection) => server.acceptClient(connection) };
  }

  /** Starts the node from its stored data, unless it is already running. */
  start(): void {
    if (this.#running !== undefined) return;
    this.#starts += 1;
    this.#store = new MemoryStore(`${this.id}-disk`, this.#store);
    const process = new VirtualProcess(this.#dependencies.time);
    const peers = this.#transport(process, () => server);
    const server: Server = createServer(this.#options(), this.#ports(process, peers));
    this.#running = { server, peers };
    // Start the server before any peer can connect. A server that has not started answers
    // handshakes as if it had not joined a cluster.
    server.start();
    peers.setPeers(this.#dependencies.members);
  }

  stop(): void {
    const process = this.process;
    this.#running = undefined;
    process?.kill();
  }

  #options(): ServerOptions {
    const { members } = this.#dependencies;
    const { incarnation, cluster, hardState, start, entries } = this.#store.loaded();
    return {
      id: this.id,
      clusterName: 'test',
      address: this.#address,
      members,
      incarnation,
      identity: cluster,
      loaded: { hardState, start, entries },
      reads: 'quorum',
      heartbeatMs: 50,
      electionTimeoutMs: 300,
      featureLevel: FEATURE_LEVEL,
      version: 'test',
      hash: (text) => createHash('sha256').update(text).digest('hex').slice(0, 32),
      limits: {
        ...DEFAULT_SERVER_LIMITS,
        historyEventsMax: DEFAULT_SERVER_LIMITS.windowEventsMax,
        snapshotLogBytesMin: NEVER_BYTES,
        snapshotLogBytesMax: NEVER_BYTES,
      },
    };
  }

  #ports(process: VirtualProcess, peers: PeerTransport): Ports {
    const { time, random, originMs } = this.#dependencies;
    const machine = new Coordinator({ codec: commandCodec, snapshotCodec });
    return {
      clock: clockOf(time, originMs),
      timers: process,
      random: random(`${this.id}/${this.#starts}`),
      storage: this.#storage(process),
      peers,
      machine,
      storedAuth: machine,
      hashes: NO_SECRETS,
      createRaft: newRaft,
      log: SILENT,
      checksum: crc32,
      fatal: (error) => this.#onFatal(error),
    };
  }

  /**
   * Creates in-memory storage. Writes apply immediately, but their callbacks wait while the process
   * is frozen.
   */
  #storage(process: VirtualProcess): Storage {
    const store = this.#store;
    return {
      append: (write, done) => store.append(write, (error) => process.run(() => done(error))),
      saveIdentity: (identity, done) => {
        store.saveIdentity(identity, (error) => process.run(() => done(error)));
      },
      read: (load, done) => store.read(load, (...read) => process.run(() => done(...read))),
      snapshots: store.snapshots,
      history: volatileHistory(process),
      freeBytes: (done) => process.defer(() => done(undefined)),
    };
  }

  #transport(process: VirtualProcess, server: () => Server): VirtualPeers {
    const { network, find } = this.#dependencies;
    return new VirtualPeers({
      self: { id: this.id, address: this.#address },
      process,
      network,
      redialMs: REDIAL_MS,
      handlers: () => server().peerHandlers,
      find: ({ id }) => find(id)?.peers,
      fetchSnapshot: () => {
        throw new Error('assertion failed: a test node tried to fetch a snapshot, but none exists');
      },
    });
  }

  /**
   * Stops the node. The error also fails the test, unless it only reports that the node was removed
   * from the cluster.
   */
  #onFatal(error: Error | NodeFault): void {
    this.stop();
    if (!('code' in error) || error.code !== 'REMOVED') this.#dependencies.time.fail(error);
  }
}
