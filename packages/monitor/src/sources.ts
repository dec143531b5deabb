import type { Coordinator } from '@raftd/coordinator';
import type { Server } from '@raftd/server';
import type { CoordinatorObserver } from './metrics/coordinator-observer.js';
import type { Instruments } from './metrics/instruments.js';
import type { Latency } from './metrics/latency.js';
import type { RaftObserver } from './metrics/raft-observer.js';

/** The state of a node's scheduled backups. */
export interface BackupStatus {
  /** Whether the backups would be lost with the data, as they are without `--backup-dir`. */
  readonly isInDataDirectory: boolean;
  readonly intervalMs: number;
  /** The age of the newest backup. If there is none, the time since the node started. */
  readonly ageMs: number;
  /** The path of the newest backup. Null if there is none. */
  readonly file: string | null;
  readonly sizeBytes: number | null;
  /** Failed attempts since the node started. */
  readonly failures: number;
  /** Why the last attempt failed, if it did. */
  readonly error: string | null;
}

/** What the daemon tells the monitor about its node. */
export interface NodeSources {
  readonly server: Pick<
    Server,
    | 'status'
    | 'notReady'
    | 'health'
    | 'hasState'
    | 'renewalLoadRatio'
    | 'queuedCommands'
    | 'unloggedMs'
  >;
  readonly clusterName: string;
  readonly process: Pick<NodeJS.Process, 'cpuUsage' | 'memoryUsage'>;
  readonly tlsMode: 'off' | 'optional' | 'required';
  /** Undefined with `--backup-dir off`. */
  readonly backups?: { status(): BackupStatus } | undefined;
  /** Unix time at which the node's certificate expires. Undefined without TLS. */
  certificateExpiryMs(): number | undefined;
  /** Unix time from which the certificate should have been replaced. */
  certificateWarningMs?(): number | undefined;
  /** Why the certificate files on disk cannot be loaded. */
  certificateProblem(): string | undefined;
  /** Undefined for a node without a secret. */
  secret?(): SecretStatus | undefined;
  /** The HOST:PORT that the node is bound to. */
  readonly listen?: string;
  /** Why the event history cannot be written. */
  historyProblem?(): string | undefined;
  /** Settings that are risky or have no effect. */
  settingWarnings?(): readonly string[];
  /** One message for each process of another cluster or copy whose traffic the node refuses. */
  conflicts?(): readonly string[];
  /** The connections that count as clients, and their limit. */
  clients?(): { readonly count: number; readonly limit: number };
  /**
   * `offered` is the highest feature level that this node offers. `previousRelease` is the highest
   * level of the previous release.
   */
  readonly featureLevels?: { readonly offered: number; readonly previousRelease: number };
}

/** The data sources that the monitoring HTTP routes read. */
export interface Sources extends NodeSources {
  /** The metrics that are recorded as events happen, not computed for each scrape. */
  readonly recorded: Instruments;
  readonly machine: Coordinator;
  readonly commands: CoordinatorObserver;
  readonly consensus: RaftObserver;
  /** The time to write and sync a log batch. */
  readonly fsync: Latency;
  /** How late the server's timers run. */
  readonly loopDelay: Latency;
}

export interface SecretStatus {
  /** The ids of the secrets that the node trusts. It uses the first. */
  readonly ids: readonly string[];
  /** Whether every user of the node's host may read the file. */
  readonly isReadableByAll: boolean;
}
