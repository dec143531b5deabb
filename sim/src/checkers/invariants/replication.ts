import type { Entry, LogIndex, NodeId } from '@raftd/raft';
import type { ClusterProbe } from '../../kernel/cluster-probe.js';
import type { ChainHash } from '../../kernel/log-mirror.js';
import type { CoreView, ProgressView } from '../../kernel/core-view.js';
import type { Stepped } from '../../kernel/events.js';
import { durableTermAt } from './durability.js';
import {
  becameLeader,
  type CreateInvariant,
  type History,
  type Invariant,
  InvariantBroken,
} from './invariant.js';

/**
 * S11: if two log entries have the same index and term, they have the same payload, and all entries
 * before them are equal too (§3.5).
 */
export function logMatching(): Invariant {
  const chains = new Map<number, Map<number, ChainHash>>();
  return {
    id: 'S11',
    onStepped: ({ node, log }, cluster) => {
      const mirror = cluster.node(node).log;
      for (let index: number = log.appendedFrom; index <= mirror.lastIndex; index += 1) {
        const term = mirror.termAt(index as LogIndex) ?? 0;
        const chain = mirror.chainAt(index as LogIndex) ?? 0;
        const ofTerm = chains.get(term) ?? new Map<number, ChainHash>();
        chains.set(term, ofTerm);
        const known = ofTerm.get(index);
        if (known === undefined) ofTerm.set(index, chain);
        else if (known !== chain) {
          throw new InvariantBroken(
            'S11',
            `${node} has entry ${index}/${term}, but its log up to there differs from another log`,
          );
        }
      }
    },
  };
}

/**
 * S6: each node's log is well formed. The snapshot covers all compacted entries, and applied index
 * ≤ commit index ≤ last index. Neither the log nor a disk write skips an index (R-018). The
 * entries' terms and timestamps never decrease, and no entry's term exceeds the node's term.
 */
export function logOrdered(): Invariant {
  /** The last index on disk once all pending writes complete. */
  const ends = new Map<NodeId, number>();
  return {
    id: 'S6',
    onCrashed: ({ node }) => {
      ends.delete(node);
    },
    onStepped: ({ node, after, view, log }) => {
      if (after.appliedIndex > after.commitIndex) {
        throw new InvariantBroken(
          'S6',
          `${node} applied ${after.appliedIndex} but committed only ${after.commitIndex}`,
        );
      }
      const { base, snapshot } = view;
      if (base.index > (snapshot?.index ?? 0)) {
        const held = snapshot?.index ?? 0;
        throw new InvariantBroken(
          'S6',
          `${node} compacted its log to ${base.index}, but its snapshot ends at ${held}`,
        );
      }
      const from = Math.max(log.appendedFrom, base.index + 1);
      let previous: Before | undefined = beforeIn(view, (from - 1) as LogIndex);
      for (let index = from; index <= after.lastIndex; index += 1) {
        const entry = view.entryAt(index as LogIndex);
        if (entry?.index !== index) {
          throw new InvariantBroken('S6', `${node} has ${entry?.index ?? 'nothing'} at ${index}`);
        }
        assertFollows(node, previous, entry);
        previous = entry;
      }
      if ((previous?.term ?? 0) > after.term) {
        throw new InvariantBroken(
          'S6',
          `${node} is in term ${after.term}, but its last entry has term ${previous?.term ?? 0}`,
        );
      }
    },
    onWriteStarted: ({ node, write }, cluster) => {
      const before = ends.get(node) ?? cluster.node(node).disk.lastIndex;
      const kept = Math.min(before, (write.truncateFrom ?? Number.POSITIVE_INFINITY) - 1);
      const last = Math.max(kept, write.start?.base.index ?? 0);
      const [first] = write.entries;
      if (first !== undefined && first.index !== last + 1) {
        throw new InvariantBroken(
          'S6',
          `${node} writes ${first.index} but its last index is ${last}`,
        );
      }
      const end = last + write.entries.length;
      ends.set(node, end);
      if (end === write.lastIndex) return;
      const claim = `says that its log ends at ${write.lastIndex}`;
      throw new InvariantBroken('S6', `${node} ${claim}, but the written entries end at ${end}`);
    },
  };
}

/** The previous entry. Only the term is known if it was compacted. */
type Before = Pick<Entry, 'term'> & Partial<Pick<Entry, 'clusterTimeMs'>>;

function beforeIn(view: CoreView, index: LogIndex): Before | undefined {
  const { base, snapshot } = view;
  if (index !== base.index) return view.entryAt(index);
  return index === snapshot?.index ? snapshot : base;
}

function assertFollows(node: string, previous: Before | undefined, entry: Entry): void {
  if (previous === undefined) return;
  if (entry.term < previous.term) {
    throw new InvariantBroken(
      'S6',
      `terms of ${node} decrease from ${previous.term} to ${entry.term} at ${entry.index}`,
    );
  }
  if (entry.clusterTimeMs < (previous.clusterTimeMs ?? 0)) {
    throw new InvariantBroken('S6', `cluster time of ${node} decreases at index ${entry.index}`);
  }
}

/** S8: within its term a leader only appends (Leader Append-Only, §3.5). */
export function leaderAppendOnly(): Invariant {
  return {
    id: 'S8',
    onStepped: ({ node, before, after, log }) => {
      if (before?.role !== 'leader' || after.role !== 'leader') return;
      if (before.term !== after.term || log.truncatedFrom === undefined) return;
      throw new InvariantBroken(
        'S8',
        `${node} leads term ${after.term} and removed its entries from ${log.truncatedFrom}`,
      );
    },
  };
}

/**
 * S9: a node removes an entry only if it is uncommitted and conflicts with the leader's entry or
 * snapshot, or if a new snapshot covers it. The node must truncate its log at the
 * same index on disk as in memory, so that it never rewrites matching entries.
 */
export function truncationJustified(): Invariant {
  /** For each node, the lowest index removed from memory since its last write began. */
  const lowest = new Map<string, number>();
  return {
    id: 'S9',
    onCrashed: ({ node }) => {
      lowest.delete(node);
    },
    onStepped: ({ node, before, after, cause, log }) => {
      if (before === undefined || log.truncatedFrom === undefined) return;
      if (log.truncatedFrom <= before.commitIndex) {
        throw new InvariantBroken(
          'S9',
          `${node} removed ${log.truncatedFrom}, but its commit index is ${before.commitIndex}`,
        );
      }
      if (cause.type === 'install' && log.isReplaced) return;
      if (cause.type !== 'message' || cause.message.type !== 'append-request') {
        throw new InvariantBroken(
          'S9',
          `${node} removed entries on ${cause.type}, which must not truncate the log`,
        );
      }
      if (after.lastIndex < log.truncatedFrom) {
        throw new InvariantBroken('S9', `${node} removed ${log.truncatedFrom} without a conflict`);
      }
      lowest.set(node, Math.min(lowest.get(node) ?? Infinity, log.truncatedFrom));
    },
    onWriteStarted: ({ node, write }) => {
      const from = write.truncateFrom;
      const justified = lowest.get(node);
      lowest.delete(node);
      if (from === undefined || from === justified) return;
      if (write.start !== undefined && from <= write.start.base.index) return;
      throw new InvariantBroken(
        'S9',
        `${node} truncates its stored log from ${from}; expected ${justified ?? 'no truncation'}`,
      );
    },
  };
}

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
export const progressAccurate: CreateInvariant = (history) => {
  const byLeader = new Map<NodeId, Known>();
  /** The highest index that each node has acknowledged in each term. */
  const acknowledged = new Map<string, number>();
  return {
    id: 'S18',
    onSent: ({ message }) => {
      if (message.type !== 'append-accepted') return;
      const key = `${message.from} ${message.term}`;
      acknowledged.set(key, Math.max(acknowledged.get(key) ?? 0, message.matchIndex));
    },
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
        const acked = acknowledged.get(`${peer.id} ${event.after.term}`) ?? 0;
        assertDurable(event, cluster, { id: peer.id, incarnation, progress, acked, history });
        known.matches.set(peer.id, progress.match);
      }
    },
  };
};

/**
 * Forgets the match index of each peer that has a new incarnation. An incarnation changes only with
 * a new configuration.
 */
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
  /** The highest index that the peer has acknowledged in the leader's term. */
  readonly acked: number;
  readonly history: History;
}

function assertDurable(event: Stepped, cluster: ClusterProbe, peer: Peer): void {
  const { match } = peer.progress;
  const disk = cluster.node(peer.id).diskOf(peer.incarnation);
  // A later leader may overwrite entries while their acknowledgement is in flight. S7 checked the
  // acknowledgement when it was sent.
  if (match <= peer.acked && disk.hardState.term > event.after.term) return;
  const durable = durableTermAt(disk, match, peer.history);
  const own = cluster.node(event.node).log.termAt(match);
  if (durable !== undefined && durable === own) return;
  throw broken(event, peer.id, `is ${match}/${own ?? 0}, but its disk has term ${durable ?? 0}`);
}

function broken(event: Stepped, peer: NodeId, fact: string): InvariantBroken {
  return new InvariantBroken('S18', `match index of ${peer} at leader ${event.node} ${fact}`);
}

/** S19: a new leader has no follower progress, pending reads or leadership transfer. */
export function leaderStartsClean(): Invariant {
  return {
    id: 'S19',
    onStepped: (event, cluster) => {
      if (!becameLeader(event)) return;
      const { node, view } = event;
      if (view.pendingReads > 0) {
        throw new InvariantBroken('S19', `${node} became leader with pending reads`);
      }
      if (view.transferTo !== undefined) {
        throw new InvariantBroken('S19', `${node} became leader with a transfer in progress`);
      }
      for (const peer of cluster.nodes) {
        const progress = view.progressOf(peer.id);
        if (progress === undefined || progress.match === 0) continue;
        throw new InvariantBroken(
          'S19',
          `${node} became leader with match index ${progress.match} for ${peer.id}`,
        );
      }
    },
  };
}
