import type { NodeId } from '@raftd/raft';
import type { ClusterProbe } from '../../kernel/cluster-probe.js';
import type { ProgressView } from '../../kernel/core-view.js';
import type { Stepped } from '../../kernel/events.js';
import { durableTermAt } from './durable-entry.js';
import type { CreateInvariant, History } from './invariant.js';
import { becameLeader, InvariantBroken } from './invariant.js';

/** The replication progress of a leader's followers, as this checker last saw it. */
interface Known {
  /** The index of the leader's configuration at that time. */
  configurationIndex: number;
  /** Each peer's incarnation. */
  readonly incarnations: Map<NodeId, string>;
  readonly matches: Map<NodeId, number>;
}

/**
 * S18: 0 ≤ match < next ≤ last + 1, and in-flight counts are not negative. Within a term, match
 * only grows and never exceeds the peer's durable matching prefix. A member that returns after
 * removal or disk loss starts without progress.
 */
export const progressTrue: CreateInvariant = (history) => {
  const byLeader = new Map<NodeId, Known>();
  return {
    id: 'S18',
    onStepped: (event, cluster) => {
      if (event.after.role !== 'leader') return;
      let known = becameLeader(event) ? undefined : byLeader.get(event.node);
      known ??= { configurationIndex: -1, incarnations: new Map(), matches: new Map() };
      byLeader.set(event.node, known);
      forgetStrangers(known, event, cluster);
      for (const peer of cluster.nodes) {
        const progress = event.view.progressOf(peer.id);
        if (progress === undefined) continue;
        assertInRange(event, peer.id, progress);
        const earlier = known.matches.get(peer.id) ?? 0;
        if (progress.match === earlier) continue;
        if (progress.match < earlier) {
          throw broken(event, peer.id, `fell from ${earlier} to ${progress.match}`);
        }
        const incarnation = known.incarnations.get(peer.id) ?? '';
        assertDurable(event, cluster, { id: peer.id, incarnation, progress, history });
        known.matches.set(peer.id, progress.match);
      }
    },
  };
};

/** Resets the progress of peers with a new incarnation, which requires a new configuration. */
function forgetStrangers(known: Known, { node }: Stepped, cluster: ClusterProbe): void {
  const { index, configuration } = cluster.node(node).log.configuration;
  if (known.configurationIndex === index) return;
  known.configurationIndex = index;
  const former = new Map(known.incarnations);
  known.incarnations.clear();
  for (const { id, incarnation } of configuration.members) {
    known.incarnations.set(id, incarnation);
    if (former.get(id) !== incarnation) known.matches.delete(id);
  }
}

function assertInRange(event: Stepped, peer: NodeId, progress: ProgressView): void {
  const { match, next, inflightBytes, inflightMessages } = progress;
  if (match < 0 || match >= next || next > event.after.lastIndex + 1) {
    throw broken(event, peer, `is ${match}, next ${next}, last ${event.after.lastIndex}`);
  }
  if (inflightBytes < 0 || inflightMessages < 0)
    throw broken(event, peer, 'has a negative in-flight count');
  if (inflightMessages === 0 && inflightBytes !== 0) {
    throw broken(event, peer, `has ${inflightBytes} bytes but no messages in flight`);
  }
}

interface Peer {
  readonly id: NodeId;
  readonly incarnation: string;
  readonly progress: ProgressView;
  readonly history: History;
}

function assertDurable(event: Stepped, cluster: ClusterProbe, peer: Peer): void {
  const { match } = peer.progress;
  const disk = cluster.node(peer.id).diskOf(peer.incarnation);
  const durable = durableTermAt(disk, match, peer.history);
  const own = cluster.node(event.node).log.termAt(match);
  if (durable !== undefined && durable === own) return;
  throw broken(event, peer.id, `is ${match}/${own ?? 0}, but its disk has term ${durable ?? 0}`);
}

function broken(event: Stepped, peer: NodeId, fact: string): InvariantBroken {
  return new InvariantBroken('S18', `match index of ${peer} at leader ${event.node} ${fact}`);
}
