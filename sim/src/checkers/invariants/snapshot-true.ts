import type { Configuration, LogIndex, NodeId, Snapshot } from '@raftd/raft';
import { encodeConfiguration } from '@raftd/raft';
import type { ClusterProbe } from '../../kernel/cluster-probe.js';
import type { Invariant } from './invariant.js';
import { InvariantBroken } from './invariant.js';

/**
 * S22: a snapshot ends at a committed entry and has the configuration and state of that entry
 * . All snapshots at one index are therefore equal.
 */
export function snapshotTrue(): Invariant {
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

/** A cache, because many snapshots share one immutable configuration. */
const KNOWN = new WeakMap<Configuration, string>();

function bytesOf(configuration: Configuration): string {
  const known = KNOWN.get(configuration) ?? encodeConfiguration(configuration).join();
  KNOWN.set(configuration, known);
  return known;
}

function broken(node: NodeId, fact: string): InvariantBroken {
  return new InvariantBroken('S22', `${node} ${fact}`);
}
