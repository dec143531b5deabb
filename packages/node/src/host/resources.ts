import { totalmem } from 'node:os';
import { getHeapStatistics } from 'node:v8';
import { DEFAULT_SERVER_LIMITS, type ServerLimits } from '@raftd/server';
import { DEFAULT_TRANSPORT_SETTINGS, type TransportSettings } from '@raftd/transport';
import type { RaftdSettings } from '../settings/settings.js';

const MIB = 1024 * 1024;

/** The resident memory and heap use of an empty node. */
const IDLE_MEMORY_BYTES = 96 * MIB;
const IDLE_HEAP_BYTES = 32 * MIB;

/**
 * The log size that triggers a snapshot grows with the state, up to this multiple of
 * `--snapshot-log`.
 */
const LARGEST_LOG = 4;

/** The limits that the operating system and V8 put on this process. */
export interface Resources {
  /** The limit on V8's heap: `--max-old-space-size` if it is set. */
  readonly heapBytes: number;
  /** The cgroup's memory limit, or the machine's memory. */
  readonly memoryBytes: number;
  /** The soft limit on open files. Infinity if it is unknown or unlimited. */
  readonly openFiles: number;
}

/** The limits of a node's server, transport and gateway, as `limitsFor` derives them. */
export interface NodeLimits {
  readonly server: ServerLimits;
  readonly transport: TransportSettings;
  /** The memory limit for calls in progress on the etcd and HTTP APIs. */
  readonly gatewayBytesMax: number;
}

/** Reads this process's limits on heap, memory and open files. */
export function readResources(): Resources {
  // Prefer --max-old-space-size to `heap_size_limit`. The latter includes the young generation,
  // which cannot hold long-lived state.
  const flags = [process.env['NODE_OPTIONS'], ...process.execArgv].join(' ');
  const oldSpace = [...flags.matchAll(/--max[-_]old[-_]space[-_]size=([1-9]\d*)/g)].at(-1)?.[1];
  const report = process.report.getReport() as { userLimits?: { open_files?: { soft: unknown } } };
  const openFiles = report.userLimits?.open_files?.soft;
  return {
    heapBytes: oldSpace ? Number(oldSpace) * MIB : getHeapStatistics().heap_size_limit,
    memoryBytes: memoryLimit(),
    openFiles: typeof openFiles === 'number' ? openFiles : Number.POSITIVE_INFINITY,
  };
}

function memoryLimit(): number {
  // Without a limit, Node.js returns undefined, 0 or 2^64, depending on its version.
  return Math.min(totalmem(), process.constrainedMemory() || Number.POSITIVE_INFINITY);
}

/**
 * The size of a LevelDB write buffer. LevelDB keeps up to two buffers in memory, so the size
 * shrinks with the memory limit. The cost of a smaller buffer is more frequent compaction.
 */
export function writeBufferBytes(): number {
  return least(16 * MIB, memoryLimit() / 128);
}

/** Lowers the default limits to fit the process's heap, memory and open file limits. */
export function limitsFor(
  settings: Pick<
    RaftdSettings,
    'snapshotLogBytes' | 'stateQuotaBytes' | 'historyEvents' | 'historyBytes'
  >,
  { heapBytes, memoryBytes, openFiles }: Resources,
): NodeLimits {
  const defaults = DEFAULT_SERVER_LIMITS;
  const transport = DEFAULT_TRANSPORT_SETTINGS;
  const budget = Math.max(48 * MIB, Math.min(heapBytes, (memoryBytes - IDLE_MEMORY_BYTES) / 2));
  // Reserve some file descriptors for LevelDB, snapshots, outgoing peer connections and Node.js
  // itself.
  const sockets = openFiles - Math.min(openFiles / 2, 1_280);
  const { snapshotLogBytes } = settings;
  const isLogRaised = snapshotLogBytes > defaults.snapshotLogBytesMin;
  const logBudget = isLogRaised ? Number.POSITIVE_INFINITY : budget / 16;
  return {
    server: {
      ...defaults,
      // The default is about a quarter of the memory budget, because installing a snapshot keeps
      // both the old and the new state in memory, and garbage collection needs free space too.
      stateQuotaBytes: settings.stateQuotaBytes ?? Math.floor((budget - IDLE_HEAP_BYTES) / 4),
      snapshotLogBytesMin: least(snapshotLogBytes, logBudget),
      snapshotLogBytesMax: least(LARGEST_LOG * snapshotLogBytes, logBudget),
      earlySnapshotLogBytes:
        snapshotLogBytes !== defaults.snapshotLogBytesMin ? undefined : 8 * MIB,
      windowEventsMax: least(defaults.windowEventsMax, budget / 8_192),
      windowBytesMax: least(defaults.windowBytesMax, budget / 16),
      historyEventsMax: settings.historyEvents ?? defaults.historyEventsMax,
      historyBytesMax: settings.historyBytes ?? defaults.historyBytesMax,
      heldBytesMax: least(defaults.heldBytesMax, budget / 8),
      queryBytesMax: least(defaults.queryBytesMax, budget / 16),
      bufferedBytesMax: least(defaults.bufferedBytesMax, memoryBytes / 8),
      relaysMax: least(defaults.relaysMax, sockets / 4),
    },
    gatewayBytesMax: least(512 * MIB, budget / 4),
    transport: {
      ...transport,
      clientConnectionsMax: least(transport.clientConnectionsMax, (sockets * 5) / 8),
      // One user may take 80% of the client connections, so that others can still connect.
      connectionsPerUserMax: least(transport.connectionsPerUserMax, sockets / 2),
      spareSockets: least(transport.spareSockets, sockets / 8),
      adminConnections: least(transport.adminConnections, sockets / 32),
      unfinishedBytesMax: least(transport.unfinishedBytesMax, memoryBytes / 16),
    },
  };
}

function least(wanted: number, available: number): number {
  return Math.floor(Math.min(wanted, available));
}
