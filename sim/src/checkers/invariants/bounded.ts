import type { NodeId } from '@raftd/raft';
import type { ClusterProbe } from '../../kernel/cluster-probe.js';
import type { CoreView, ProgressView } from '../../kernel/core-view.js';
import { type Invariant, InvariantBroken } from './invariant.js';

/** The limits that the nodes were configured with, which the invariant checkers need. */
export interface Bounds {
  readonly inflightMessagesMax: number;
  readonly inflightBytesMax: number;
  /**
   * The size limit of one append. In-flight bytes may exceed their limit by one such message, or
   * else a large entry could never be sent.
   */
  readonly appendBytesMax: number;
  readonly pendingReadsMax: number;
  readonly logTailBytesMax: number;
  /** The clock drift bound ρ for S24. Default: the production value. */
  readonly clockRateBound?: number;
}

/** The number of message types that may wait for a write, each at most once per peer. */
const HELD_KINDS = 9;

/** The fraction of the maximum log that a leader may keep for peers that fetch a snapshot. */
const FETCHED_TAIL = 0.5;

/**
 * S32: windows and queues stay within their limits, and acknowledged appends leave the window.
 * Compaction keeps only the configured tail, or half the maximum log while a peer fetches a
 * snapshot. Old configurations are kept only while a truncation could restore them.
 */
export function bounded(bounds: Bounds): Invariant {
  /** Snapshots after which a node kept extra entries for a peer, until its next snapshot. */
  const keptForPeers = new Set<string>();

  const checkTail = (node: NodeId, view: CoreView, cluster: ClusterProbe): void => {
    const { snapshot, tailBytes, logBytesMax } = view;
    if (snapshot === undefined || tailBytes <= bounds.logTailBytesMax) return;
    const name = `${node} ${snapshot.index}`;
    if (keptForPeers.has(name)) return;
    const isWanted = cluster.nodes.some(({ id }) => view.progressOf(id)?.isFetching === true);
    const wantedBytesMax = isWanted ? logBytesMax * FETCHED_TAIL : 0;
    const bytesMax = Math.max(bounds.logTailBytesMax, wantedBytesMax);
    assertWithin(node, 'retains too many log bytes', tailBytes, bytesMax);
    keptForPeers.add(name);
  };

  return {
    id: 'S32',
    onStepped: ({ node, after, view }, cluster) => {
      const { nodes } = cluster;
      assertWithin(node, 'defers too many messages', view.heldMessages, HELD_KINDS * nodes.length);
      assertWithin(node, 'has too many pending reads', view.pendingReads, bounds.pendingReadsMax);
      checkTail(node, view, cluster);
      const { log } = cluster.node(node);
      const later = log.configurationsFrom(view.snapshot?.index ?? 0).length - 1;
      assertWithin(node, 'retains too many old configurations', view.formerConfigurations, later);
      if (after.role !== 'leader') return;
      for (const peer of nodes) {
        const progress = view.progressOf(peer.id);
        if (progress === undefined) continue;
        const { inflightMessages, inflightBytes } = progress;
        assertWithin(
          node,
          'has too many messages in flight',
          inflightMessages,
          bounds.inflightMessagesMax,
        );
        const bytesMax = bounds.inflightBytesMax + bounds.appendBytesMax;
        assertWithin(node, 'has too many bytes in flight', inflightBytes, bytesMax);
        assertUnacknowledged(node, peer.id, progress);
      }
    },
  };
}

function assertWithin(node: NodeId, what: string, count: number, max: number): void {
  if (count > max) throw new InvariantBroken('S32', `${node} ${what}: ${count}, at most ${max}`);
}

function assertUnacknowledged(node: NodeId, peer: NodeId, progress: ProgressView): void {
  const { oldestInflight, match } = progress;
  if (oldestInflight === undefined || oldestInflight > match) return;
  const kept = `an append up to ${oldestInflight} in flight to ${peer}`;
  throw new InvariantBroken('S32', `${node} has ${kept}, which acknowledged ${match}`);
}
