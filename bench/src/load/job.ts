import type { ConnectOptions } from '@raftd/client';

/** What a client needs to connect. It must survive JSON encoding. */
export interface Target {
  readonly protocol: 'raftd' | 'etcd' | 'zookeeper' | 'floor' | 'redis' | 'postgres';
  /** The endpoints, with the leader's first. */
  readonly addresses: readonly string[];
  readonly clientOptions?: ConnectOptions | undefined;
  /** The URL of another checkout's `@raftd/client`. */
  readonly clientModule?: string | undefined;
}

export interface Workload {
  readonly operation:
    | 'put'
    | 'get'
    | 'get-local'
    | 'lock'
    | 'lock-run'
    | 'lock-new-names'
    | 'handover'
    | 'handover-on-lease'
    | 'renew'
    | 'watch';
  readonly connections: number;
  /**
   * The number of concurrent workers. Each has one request in flight, and they are spread over the
   * connections.
   */
  readonly inFlight: number;
  /** The number of keys that are written before the warm-up. */
  readonly keys: number;
  /** Only for the Go generator: creates the keys, does this many puts, and measures nothing. */
  readonly overwrites?: number;
}

export interface Timing {
  readonly warmupMs: number;
  readonly measureMs: number;
  /** Divides the measured time into equal parts. Only for the Node.js generator. Default: 1. */
  readonly parts?: number;
}

/**
 * A load generator reads one job per line of stdin, as JSON. It prints a line at the start of the
 * measured time and at the end of each part, and then a `JobResult`.
 */
export interface Job extends Target, Workload, Timing {
  readonly valueBytes: number;
}

export interface JobResult {
  readonly operations: number;
  readonly operationsByPart?: readonly number[];
  readonly p50Ms: number;
  readonly p99Ms: number;
}
