import type { CommandCodec } from '@raftd/protocol';
import type {
  Configuration,
  ConfigurationMember,
  LoadedState,
  LogIndex,
  Raft,
  RaftOptions,
} from '@raftd/raft';
import type { ServerOptions } from '@raftd/server';
import type { CommittedLog } from '../../../kernel/committed-log.js';
import type { DriverFault } from '../../../kernel/driver-fault.js';
import type { EventQueue } from '../../../kernel/event-queue.js';
import type { Administrators } from '../../workload/operator/console.js';
import type { StormEvent } from '../events.js';
import type { FaultKind } from '../fault-kind.js';
import type { PeerNetwork } from '../net/peer-network.js';
import type { StormProfile } from '../profile.js';

/** Creates a node's Raft instance. Tests supply faulty ones. */
export type CreateCore = (options: RaftOptions, loaded: LoadedState, nowMs: number) => Raft;

/**
 * I13: a node with corrupt acknowledged data neither votes nor acknowledges.
 * I16: a node exits as removed only after its removal commits.
 * I17: a node's snapshot can be restored unless the disk corrupted it.
 */
export type NodeRule = 'I13' | 'I16' | 'I17';

/** Changes a node's options for its n-th start, counted from 1. */
export type ChangeOptions = (options: ServerOptions, life: number) => ServerOptions;

export interface NodeDependencies {
  readonly eventQueue: EventQueue;
  readonly seed: number;
  readonly profile: StormProfile;
  /** The initial members, by position. */
  readonly founding: Configuration;
  readonly driverFaults: ReadonlySet<DriverFault>;
  readonly createCore: CreateCore;
  readonly nodeOptions: ChangeOptions | undefined;
  readonly codec: CommandCodec;
  /** The committed entries of all nodes, including compacted ones. */
  readonly committed: CommittedLog;
  readonly network: () => PeerNetwork;
  readonly administrators: Administrators;
  /** Whether the last committed configuration includes the node's current incarnation. */
  isMember(node: Pick<ConfigurationMember, 'id' | 'incarnation'>): boolean;
  /** The highest commit index that any node ever reached. */
  highestCommit(): LogIndex;
  observe(event: StormEvent): void;
  onFault(kind: FaultKind): void;
  /** Reports a failure that no injected fault explains. */
  onDefect(sentence: string): void;
  /** Reports a violation of a single-node invariant. */
  onBroken(rule: NodeRule, sentence: string): void;
}
