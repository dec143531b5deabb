import type { NodeId } from '@raftd/raft';
import type { ClusterProbe } from '../../kernel/cluster-probe.js';
import type { CoreView } from '../../kernel/core-view.js';
import type { Stepped } from '../../kernel/events.js';
import { halvesOf, isQuorumOf } from '../../kernel/quorums.js';
import type { Invariant } from './invariant.js';
import { becameLeader, InvariantBroken } from './invariant.js';
import { RoundsSent } from './rounds-sent.js';

/**
 * The reads that one leader received in one term. The times in these fields are step numbers, which
 * count the inputs that all nodes have handled.
 */
interface Reads {
  lastReadId: number;
  /** The step at which each read was registered, by read id. */
  readonly registeredAt: Map<number, number>;
  /** For each voter, the send time of the latest round that it answered. */
  readonly answeredFrom: Map<NodeId, number>;
}

/**
 * S23: a read is confirmed only by a quorum of replies to rounds sent in this term after the read
 * was registered. Only current voters count, in both halves of a joint configuration
 * (R-058).
 */
export function readConfirmed(): Invariant {
  const rounds = new RoundsSent();
  const byLeader = new Map<NodeId, Reads>();
  let steps = 0;
  return {
    id: 'S23',
    onSent: ({ message }) => {
      if (message.type === 'heartbeat') rounds.note(message, steps);
    },
    onStepped: (event, cluster) => {
      steps += 1;
      const { node, after, cause, view } = event;
      if (after.role !== 'leader') {
        byLeader.delete(node);
        return;
      }
      const reads = readsOf(byLeader, event);
      if (cause.type === 'read' && view.lastReadId !== reads.lastReadId) {
        reads.lastReadId = view.lastReadId;
        reads.registeredAt.set(view.lastReadId, steps);
      }
      if (cause.type === 'message' && cause.message.type === 'heartbeat-response') {
        const { message } = cause;
        const from = message.term === after.term ? rounds.answered(message) : undefined;
        const known = reads.answeredFrom.get(message.from) ?? Number.NEGATIVE_INFINITY;
        if (from !== undefined && from > known) reads.answeredFrom.set(message.from, from);
      }
      if (view.confirmedReads.length > 0) assertConfirmed(event, reads, cluster);
    },
  };
}

function readsOf(byLeader: Map<NodeId, Reads>, event: Stepped): Reads {
  const known = becameLeader(event) ? undefined : byLeader.get(event.node);
  if (known !== undefined) return known;
  const { lastReadId }: CoreView = event.view;
  const reads: Reads = { lastReadId, registeredAt: new Map(), answeredFrom: new Map() };
  byLeader.set(event.node, reads);
  return reads;
}

function assertConfirmed(
  { node, after, view }: Stepped,
  reads: Reads,
  cluster: ClusterProbe,
): void {
  const { configuration } = cluster.node(node).log.configuration;
  for (const { readId } of view.confirmedReads) {
    const registeredAt = reads.registeredAt.get(readId);
    // This read was already checked and is waiting for the next `Ready`.
    if (registeredAt === undefined) continue;
    reads.registeredAt.delete(readId);
    const hasAnswered = (voter: NodeId): boolean =>
      voter === node || (reads.answeredFrom.get(voter) ?? Number.NEGATIVE_INFINITY) >= registeredAt;
    if (isQuorumOf(configuration, hasAnswered)) continue;
    const all = [...new Set(halvesOf(configuration).flat())];
    const count = all.filter(hasAnswered).length;
    const voters = `${count} of ${all.length} voters, itself included`;
    throw new InvariantBroken(
      'S23',
      `${node} confirmed read ${readId} in term ${after.term}, but only ${voters}, answered a ` +
        `round sent after the read began`,
    );
  }
}
