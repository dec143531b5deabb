import { crc32 } from 'node:zlib';
import { Coordinator, FEATURE_LEVEL } from '@raftd/coordinator';
import { commandCodec, DEFAULT_WIRE_LIMITS, snapshotCodec } from '@raftd/protocol';
import {
  createServer,
  DEFAULT_SERVER_LIMITS,
  type Logger,
  NodeFault,
  type PeerTransport,
  type Server,
  type ServerLimits,
} from '@raftd/server';
import { type LoadedStore, StorageError } from '@raftd/storage';
import {
  createListener,
  createPeerNetwork,
  DEFAULT_TRANSPORT_SETTINGS,
  type Listener,
  type PeerNetwork,
} from '@raftd/transport';
import { supersededBy, writeNote } from '../notes.js';
import { type EnteredCluster, enterCluster } from './enter-cluster.js';
import { ListenFailure } from './listen-failure.js';
import type { RaftdSettings } from './settings.js';
import { closeStorage } from './storage.js';
import { clusterHash, systemClock, systemRandom, systemTimers } from '../surroundings.js';

/** The log may grow to so many times `--snapshot-log` before a larger state is written down. */
const LARGEST_LOG = 4;

export interface NodeContext {
  readonly log: Logger;
  readonly version: string;
  /** A fault no node survives: ends the process. */
  readonly fatal: (error: Error) => void;
}

/** A node that listens. */
export interface RunningNode {
  /** Settles what waits, closes connections and the data directory. */
  stop(): Promise<void>;
}

/**
 * The composition root: the only place where real storage, sockets, clocks and randomness meet
 * the replica. Resolves once the node listens; it may still wait for its peers then.
 */
export async function startNode(
  settings: RaftdSettings,
  context: NodeContext,
): Promise<RunningNode> {
  const entered = await enterCluster(settings, context.log);
  try {
    return await assemble(settings, context, entered);
  } catch (error) {
    await closeStorage(entered.store);
    throw error;
  }
}

async function assemble(
  settings: RaftdSettings,
  context: NodeContext,
  entered: EnteredCluster,
): Promise<RunningNode> {
  // Each needs the others; nothing is sent before all have started.
  const server = makeServer(settings, context, entered, {
    send: (message) => network.send(message),
    report: (report) => network.report(report),
    setPeers: (members) => {
      network.setPeers(members);
      listener.reviewPeers();
    },
    fetchSnapshot: (options) => network.fetchSnapshot(options),
    dialClient: (to, hello, handlers) => network.dialClient(to, hello, handlers),
  });
  const network = makeNetwork(settings, context, server, entered);
  const listener = makeListener(settings, context, server);
  await listening(listener);
  server.start();
  network.start();
  return {
    stop: async () => {
      await closed((done) => server.stop(done));
      await Promise.all([
        closed((done) => listener.close(done)),
        closed((done) => network.close(done)),
      ]);
      await closeStorage(entered.store);
    },
  };
}

function makeServer(
  settings: RaftdSettings,
  context: NodeContext,
  entered: EnteredCluster,
  peers: PeerTransport,
): Server {
  const { store, loaded, identity, members } = entered;
  return createServer(
    {
      id: settings.id,
      clusterName: settings.clusterName,
      address: settings.advertise,
      members,
      incarnation: loaded.incarnation,
      identity,
      superseded: supersededBy(settings.dataDirectory, identity?.clusterId),
      loaded: {
        hardState: loaded.hardState,
        start: loaded.start,
        entries: loaded.entries,
      },
      reads: settings.reads,
      heartbeatMs: settings.heartbeatMs,
      electionTimeoutMs: settings.electionTimeoutMs,
      featureLevel: FEATURE_LEVEL,
      version: context.version,
      hash: clusterHash,
      limits: limitsOf(settings),
    },
    {
      clock: systemClock,
      timers: systemTimers,
      random: systemRandom,
      storage: store,
      peers,
      machine: new Coordinator({ codec: commandCodec, snapshotCodec }),
      log: context.log,
      checksum: crc32,
      fatal: (error) => {
        try {
          rememberUnfit(settings, loaded, error);
        } finally {
          context.fatal(error);
        }
      },
    },
  );
}

/** However large a state is, its log is closed at twice the upper bound. */
function limitsOf({ snapshotLogBytes }: RaftdSettings): ServerLimits {
  const snapshotLogBytesMax = LARGEST_LOG * snapshotLogBytes;
  return {
    ...DEFAULT_SERVER_LIMITS,
    snapshotLogBytesMin: snapshotLogBytes,
    snapshotLogBytesMax,
  };
}

/** Faults of the data, not of the moment: the next start has to know of them. */
function rememberUnfit(settings: RaftdSettings, { incarnation }: LoadedStore, error: Error): void {
  if (!(error instanceof NodeFault) || !isOfTheData(error)) return;
  const { code, message } = error;
  writeNote(settings.dataDirectory, 'unfit', { incarnation, code, message });
}

/** A disk that did not read this time may read the next. */
function isOfTheData({ code, cause }: NodeFault): boolean {
  if (code !== 'SNAPSHOT_UNUSABLE') return code === 'STATE_DIVERGED';
  return !(cause instanceof StorageError) || cause.code === 'DATA_DAMAGED';
}

function makeNetwork(
  settings: RaftdSettings,
  context: NodeContext,
  server: Server,
  { members }: EnteredCluster,
): PeerNetwork {
  return createPeerNetwork({
    self: settings.id,
    peers: members,
    handlers: server.peerHandlers,
    timers: systemTimers,
    random: systemRandom,
    limits: DEFAULT_WIRE_LIMITS,
    settings: DEFAULT_TRANSPORT_SETTINGS,
    log: context.log,
  });
}

function makeListener(settings: RaftdSettings, context: NodeContext, server: Server): Listener {
  return createListener({
    host: settings.listen.host,
    port: settings.listen.port,
    limits: DEFAULT_WIRE_LIMITS,
    settings: DEFAULT_TRANSPORT_SETTINGS,
    peer: server.peerHandlers,
    client: (connection) => server.acceptClient(connection),
    notReady: () => server.notReady(),
    timers: systemTimers,
    clock: systemClock,
    log: context.log,
  });
}

function listening(listener: Listener): Promise<void> {
  return new Promise((resolve, reject) => {
    listener.listen((error) => {
      if (error === undefined) resolve();
      else reject(new ListenFailure(error));
    });
  });
}

/** One callback-style close as a promise. */
function closed(close: (done: () => void) => void): Promise<void> {
  return new Promise((resolve) => close(resolve));
}
