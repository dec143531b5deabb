import type { Socket } from 'node:net';
import type { ErrorBody, Logger, NodeStatus } from '@raftd/protocol';
import type { Gateway } from '@raftd/transport';

/** What the HTTP and etcd APIs need from the node that serves them. */
export interface GatewayOptions extends Gateway {
  readonly log: Logger;
  /** If false, only `/v1` is served. */
  readonly etcdApi: boolean;
  /** The etcd version to report, such as 3.5.24. */
  readonly etcdVersion: string;
  /** The scheme of the members' URLs. */
  readonly scheme: 'http' | 'https';
  readonly electionTimeoutMs: number;
  /** The memory limit for all open calls, requests and unsent responses. */
  readonly memoryBytesMax: number;
  status(): NodeStatus;
  /** The members for which this node reports an alarm, because they lack disk space or quota. */
  shortOfSpace(): readonly string[];
  /**
   * Called when the leader refuses a write for lack of space, so that this node lists the alarm
   * too.
   */
  onQuotaRefusal(error: ErrorBody): void;
  /** Counts the socket as a connection of `user`, or returns an error if a limit is reached. */
  admit(socket: Socket, user: string | undefined): ErrorBody | undefined;
}
