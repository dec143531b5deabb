import type { ClientOperation } from '../workload/operation.js';

/**
 * The node that a command targets: an index (modulo the number of nodes) or a role. `leader` is the
 * leader with the highest term. `old-leader` still acts as leader although a later term has begun.
 */
export type NodeTarget = number | 'leader' | 'old-leader' | 'follower';

/** The client that a command targets: a position, or a client that considers itself a holder. */
export type ClientTarget = number | 'holder';

/** How much of the write in flight had reached the disk at the time of a crash. */
export type Landed = 'nothing' | 'torn' | 'whole';

/** One step of a plan: a fault, a repair, an operator request or a client operation. */
export type StormCommand =
  | { readonly type: 'operate'; readonly client: ClientTarget; readonly operation: ClientOperation }
  | { readonly type: 'crash'; readonly node: NodeTarget; readonly landed: Landed }
  | { readonly type: 'crash-all'; readonly landed: Landed }
  /**
   * Crashes the next leader that starts a joint change, `afterMs` later. Joint consensus is too
   * short to hit with a crash at a fixed time.
   */
  | { readonly type: 'crash-mid-change'; readonly landed: Landed; readonly afterMs: number }
  /** Starts a node that is down, unless it can no longer start with its data. */
  | { readonly type: 'restart'; readonly node: NodeTarget }
  | { readonly type: 'restart-all' }
  | { readonly type: 'freeze'; readonly node: NodeTarget }
  | { readonly type: 'thaw'; readonly node: NodeTarget; readonly timersFirst: boolean }
  /** Fails the write in flight, or else the next one, with EIO. The process must exit. */
  | { readonly type: 'fail-write'; readonly node: NodeTarget }
  /** Adds `extraMs` to every later write. 0 ends the stall. */
  | { readonly type: 'stall-disk'; readonly node: NodeTarget; readonly extraMs: number }
  /** Every write fails with ENOSPC until `free-disk`. */
  | { readonly type: 'fill-disk'; readonly node: NodeTarget }
  /** Makes the disk nearly full until `free-disk`. The cluster rejects writes that need space. */
  | { readonly type: 'crowd-disk'; readonly node: NodeTarget }
  | { readonly type: 'free-disk'; readonly node: NodeTarget }
  /**
   * Crashes the node and corrupts a durable record, so the next start must fail. The planner
   * targets only nodes that it chose for permanent damage.
   */
  | { readonly type: 'corrupt'; readonly node: number; readonly fraction: number }
  /**
   * Crashes the node and erases its disk. After the next start, the node must refuse to vote. The
   * planner targets only nodes that it chose for permanent damage.
   */
  | { readonly type: 'wipe'; readonly node: number }
  /** Corrupts one part of the node's current snapshot. With `crash`, also crashes the node. */
  | {
      readonly type: 'corrupt-snapshot';
      readonly node: number;
      readonly part: number;
      readonly crash: boolean;
    }
  /** Simulates SIGTERM: the node transfers leadership, settles pending requests and exits. */
  | { readonly type: 'stop'; readonly node: NodeTarget }
  /**
   * Joins the node as a new incarnation with an empty disk. Once it has caught up, it replaces
   * `replaces`. Its old data is lost, so the command is ignored if the other nodes need it.
   */
  | {
      readonly type: 'join';
      readonly node: NodeTarget;
      readonly replaces: NodeTarget | undefined;
    }
  /** An operator asks the leader to remove a member. */
  | { readonly type: 'remove-member'; readonly node: NodeTarget }
  /** An operator requests a leadership transfer. Without `to`, the leader picks the target. */
  | { readonly type: 'transfer'; readonly to: NodeTarget | undefined }
  /** All members compute the checksum of their state at the same index and compare the results. */
  | { readonly type: 'check-states' }
  /** Partitions the nodes whose bit is set in `mask` from the others, in both directions. */
  | { readonly type: 'split'; readonly mask: number }
  | { readonly type: 'isolate'; readonly node: NodeTarget }
  | { readonly type: 'cut-one-way'; readonly from: NodeTarget; readonly to: NodeTarget }
  /** `mute` drops the node's messages to its peers, and `deafen` drops their messages to it. */
  | { readonly type: 'mute'; readonly node: NodeTarget }
  | { readonly type: 'deafen'; readonly node: NodeTarget }
  | { readonly type: 'mend'; readonly from: NodeTarget; readonly to: NodeTarget }
  | { readonly type: 'heal' }
  /** Cuts a client's link to one node or to all. Connections stay open until they time out. */
  | {
      readonly type: 'cut-client';
      readonly client: ClientTarget;
      readonly node: NodeTarget | 'all';
    }
  | { readonly type: 'mend-client'; readonly client: ClientTarget }
  /** Resets all connections of the client. Replies in flight are lost. */
  | { readonly type: 'reset-client'; readonly client: ClientTarget }
  | { readonly type: 'freeze-client'; readonly client: ClientTarget }
  | { readonly type: 'thaw-client'; readonly client: ClientTarget; readonly timersFirst: boolean }
  /** Simulates `kill -9`. A later `start-client` starts a new process with the same name. */
  | { readonly type: 'kill-client'; readonly client: ClientTarget }
  | { readonly type: 'start-client'; readonly client: ClientTarget }
  | { readonly type: 'jump-node-clock'; readonly node: NodeTarget; readonly byMs: number }
  | { readonly type: 'jump-client-clock'; readonly client: ClientTarget; readonly byMs: number };

export interface TimedCommand {
  /** The simulated true time at which the command runs. */
  readonly atMs: number;
  readonly command: StormCommand;
}
