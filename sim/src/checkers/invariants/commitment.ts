import {
  type Configuration,
  encodeConfiguration,
  type Entry,
  type LogIndex,
  type NodeId,
  type Snapshot,
  type Term,
} from '@raftd/raft';
import type { ClusterProbe } from '../../kernel/cluster-probe.js';
import { type ChainHash, EMPTY_CHAIN, extendChain } from '../../kernel/log-mirror.js';
import {
  becameLeader,
  type CreateInvariant,
  type Invariant,
  InvariantBroken,
} from './invariant.js';

/** S12: the leader of a term holds every entry committed in an earlier term (§3.6.3). */
export const leaderCompleteness: CreateInvariant = ({ committed }) => ({
  id: 'S12',
  onStepped: (event, cluster) => {
    if (!becameLeader(event)) return;
    const { log } = cluster.node(event.node);
    for (const entry of committed) {
      if (entry.committedIn >= event.after.term) continue;
      if (log.chainAt(entry.index) === entry.chain) continue;
      const lost = `${entry.index}/${entry.term}, committed in term ${entry.committedIn}`;
      throw new InvariantBroken(
        'S12',
        `${event.node} leads term ${event.after.term} without entry ${lost}`,
      );
    }
  },
});

/** S14: a committed entry never changes, on any node. */
export const committedImmutable: CreateInvariant = ({ committed }) => ({
  id: 'S14',
  onStepped: ({ node, before, after }, cluster) => {
    const { log } = cluster.node(node);
    for (let index = (before?.commitIndex ?? 0) + 1; index <= after.commitIndex; index += 1) {
      const term = (log.termAt(index as LogIndex) ?? 0) as Term;
      const chain = log.chainAt(index as LogIndex) ?? 0;
      const known = committed[index - 1];
      if (known === undefined) {
        committed.push({ index: index as LogIndex, term, chain, committedIn: after.term });
      } else if (known.chain !== chain) {
        throw new InvariantBroken(
          'S14',
          `${node} committed ${index}/${term}, but ${index}/${known.term} was already committed`,
        );
      }
    }
  },
});

/**
 * S4: the commit index never decreases in a running node, and never exceeds the last log index.
 * After a restart, it is at least the snapshot's index.
 */
export function commitMonotonic(): Invariant {
  return {
    id: 'S4',
    onStepped: ({ node, before, after, view }) => {
      const floor = before?.commitIndex ?? view.snapshot?.index ?? 0;
      if (after.commitIndex < floor) {
        throw new InvariantBroken(
          'S4',
          `the commit index of ${node} fell from ${floor} to ${after.commitIndex}`,
        );
      }
      if (after.commitIndex > after.lastIndex) {
        throw new InvariantBroken(
          'S4',
          `${node} committed ${after.commitIndex} past its last entry ${after.lastIndex}`,
        );
      }
    },
  };
}

/**
 * S34: a leader advances its commit index only to an entry of its own term (§3.6.2, Figure 3.7).
 */
export function commitOwnTerm(): Invariant {
  return {
    id: 'S34',
    onStepped: ({ node, before, after }, cluster) => {
      if (after.role !== 'leader' || after.commitIndex === (before?.commitIndex ?? 0)) return;
      const term = cluster.node(node).log.termAt(after.commitIndex);
      if (term === after.term) return;
      throw new InvariantBroken(
        'S34',
        `${node} leads term ${after.term} and committed ${after.commitIndex} of term ${term ?? 0}`,
      );
    },
  };
}

/**
 * S5: each process applies only committed entries, once and in order. A snapshot replaces the
 * entries that it covers and never moves the state back.
 */
export function appliedInOrder(): Invariant {
  const applied = new Map<string, number>();
  return {
    id: 'S5',
    onCrashed: ({ node }) => {
      applied.delete(node);
    },
    onRestored: ({ node, snapshot }) => {
      const previous = applied.get(node) ?? 0;
      if (snapshot.index < previous) {
        throw new InvariantBroken(
          'S5',
          `${node} applied ${previous}, then restored a snapshot at ${snapshot.index}`,
        );
      }
      applied.set(node, snapshot.index);
    },
    onApplied: ({ node, entry }, cluster) => {
      const previous = applied.get(node) ?? 0;
      if (entry.index !== previous + 1) {
        throw new InvariantBroken('S5', `${node} applied ${entry.index} after ${previous}`);
      }
      const commitIndex = cluster.node(node).view?.commitIndex ?? 0;
      if (entry.index > commitIndex) {
        throw new InvariantBroken(
          'S5',
          `${node} applied ${entry.index}, but its commit index is ${commitIndex}`,
        );
      }
      applied.set(node, entry.index);
    },
  };
}

/**
 * S13: all nodes apply the same sequence of entries, even across restarts (State Machine Safety,
 * §3.6.3).
 */
export function stateMachineSafety(): Invariant {
  const sequence: ChainHash[] = [];
  /**
   * The first entry applied at each index. A replay applies the same objects, which need no
   * hashing.
   */
  const first: Entry[] = [];
  const positions = new Map<string, number>();
  return {
    id: 'S13',
    onCrashed: ({ node }) => {
      positions.delete(node);
    },
    onRestored: ({ node, snapshot }) => {
      positions.set(node, snapshot.index);
    },
    onApplied: ({ node, entry }) => {
      const position = positions.get(node) ?? 0;
      positions.set(node, position + 1);
      if (first[position] === entry) return;
      const chain = extendChain(sequence[position - 1] ?? EMPTY_CHAIN, entry);
      const known = sequence[position];
      if (known === undefined) {
        sequence.push(chain);
        first.push(entry);
      } else if (known !== chain) {
        throw new InvariantBroken(
          'S13',
          `${node} applied ${entry.index}/${entry.term}, but another node applied something else`,
        );
      }
    },
  };
}

/**
 * S22: a snapshot ends at a committed entry and has the configuration and state of that entry
 * . All snapshots at one index are therefore equal.
 */
export function snapshotMatchesLog(): Invariant {
  const known = new Map<LogIndex, string>();

  function assertKnown(node: NodeId, what: string, snapshot: Snapshot): void {
    if (known.get(snapshot.index) === textOf(snapshot)) return;
    const place = `${snapshot.index}/${snapshot.term}`;
    throw broken(node, `${what} a snapshot at ${place} that no node created`);
  }

  return {
    id: 'S22',
    onSnapshotTaken: ({ node, snapshot, state }, cluster) => {
      const sentence = untrue(node, snapshot, cluster);
      if (sentence !== undefined) throw broken(node, sentence);
      if (state !== cluster.node(node).log.chainAt(snapshot.index)) {
        throw broken(node, `has a snapshot that differs from the state produced by its log`);
      }
      const text = textOf(snapshot);
      const earlier = known.get(snapshot.index);
      if (earlier !== undefined && earlier !== text) {
        throw broken(node, `took a snapshot at ${snapshot.index} that differs from an earlier one`);
      }
      known.set(snapshot.index, text);
    },
    onSent: ({ message }) => {
      if (message.type === 'snapshot-offer') assertKnown(message.from, 'offers', message.snapshot);
    },
    onWriteStarted: ({ node, write }) => {
      if (write.start !== undefined) assertKnown(node, 'starts its log from', write.start.snapshot);
    },
    onRestored: ({ node, snapshot }) => {
      assertKnown(node, 'is restored from', snapshot);
    },
  };
}

/** Describes how a snapshot contradicts the node's log, or returns undefined if it does not. */
function untrue(node: NodeId, snapshot: Snapshot, cluster: ClusterProbe): string | undefined {
  const { index, term, configuration, configurationIndex } = snapshot;
  const { log, view } = cluster.node(node);
  if (index > (view?.appliedIndex ?? 0))
    return `took a snapshot at ${index} before applying that entry`;
  if (log.termAt(index) !== term) return `took a snapshot at ${index} with the wrong term ${term}`;
  const [inForce] = log.configurationsFrom(index);
  if (inForce === undefined || inForce.index !== configurationIndex) {
    const real = inForce?.index ?? 0;
    return `has configuration ${configurationIndex} in its snapshot at ${index}; expected ${real}`;
  }
  if (bytesOf(configuration) === bytesOf(inForce.configuration)) return undefined;
  return `has a configuration in its snapshot at ${index} that differs from its log`;
}

function textOf(snapshot: Snapshot): string {
  const { index, term, clusterTimeMs, configuration, configurationIndex } = snapshot;
  const place = `${index}/${term} at ${clusterTimeMs}`;
  return `${place}, members of ${configurationIndex}: ${bytesOf(configuration)}`;
}

/**
 * Caches the text of each configuration, because many snapshots share one immutable configuration.
 */
const KNOWN = new WeakMap<Configuration, string>();

function bytesOf(configuration: Configuration): string {
  const known = KNOWN.get(configuration) ?? encodeConfiguration(configuration).join();
  KNOWN.set(configuration, known);
  return known;
}

function broken(node: NodeId, fact: string): InvariantBroken {
  return new InvariantBroken('S22', `${node} ${fact}`);
}
