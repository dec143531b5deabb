import type { Entry, HardState, LogIndex, LogStart, NodeId } from '@raftd/raft';
import type { CoreView } from './core-view.js';
import type { LogMirror } from './log-mirror.js';

/** A node's durable state. It can be read while the node is down. */
export interface DiskProbe {
  readonly hardState: HardState;
  /** Where the log starts after compaction, or undefined if it was never compacted. */
  readonly start: LogStart | undefined;
  readonly lastIndex: number;
  entryAt(index: LogIndex): Entry | undefined;
}

/** The state of one node that checkers can read. */
export interface NodeProbe {
  readonly id: NodeId;
  readonly disk: DiskProbe;
  /**
   * Returns the disk that the node had in `incarnation`, even if it was wiped since. Returns the
   * current disk for an unknown incarnation.
   */
  diskOf(incarnation: string): DiskProbe;
  /** The node's live Raft state, or undefined while it is down. A frozen node still has a view. */
  readonly view: CoreView | undefined;
  /** The last observed in-memory log. It is kept while the node is down. */
  readonly log: LogMirror;
  /** The time since the simulation started, on the node's clock. Reboots do not reset it. */
  readonly elapsedMs: number;
  /** Whether this node would serve a lease read right now, by its own clock. */
  leaseHeld(): boolean;
}

/** A global view of the cluster for checkers. */
export interface ClusterProbe {
  /** The simulator's global time, which no clock drift affects. */
  readonly trueMs: number;
  readonly nodes: readonly NodeProbe[];
  node(id: NodeId): NodeProbe;
}

/** The node with the highest term among those that believe that they lead. */
export function leaderAmong<Node extends NodeProbe>(nodes: readonly Node[]): Node | undefined {
  let best: Node | undefined;
  for (const node of nodes) {
    if (node.view?.role !== 'leader') continue;
    if (best === undefined || node.view.term > (best.view?.term ?? 0)) best = node;
  }
  return best;
}
