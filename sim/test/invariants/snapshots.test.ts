import {
  DEFAULT_LIMITS,
  type Entry,
  type LogIndex,
  type LogStart,
  type NodeId,
  type Snapshot,
  type Term,
} from '@raftd/raft';
import { describe, it } from 'vitest';
import { emptyHistory, type Invariant, type WorldEvent } from '../../src/index.js';
import { bounded } from '../../src/checkers/invariants/bounded.js';
import {
  stateMachineSafety,
  appliedInOrder,
  commitMonotonic,
  snapshotMatchesLog,
} from '../../src/checkers/invariants/commitment.js';
import { acknowledgedDurable } from '../../src/checkers/invariants/durability.js';
import { logOrdered, truncationJustified } from '../../src/checkers/invariants/replication.js';
import {
  applied,
  committedHistory,
  configured,
  entry,
  expectBroken,
  HandCluster,
  type HandNode,
  hardState,
  leading,
  log,
  members,
  progress,
  sent,
  snapshotAt,
  startAt,
} from '../support/cluster-by-hand.js';

/** With the state that applying the log of a node makes, or another one. */
function taken(cluster: HandCluster, snapshot: Snapshot, state?: number): WorldEvent {
  const real = cluster.node('a').log.chainAt(snapshot.index) ?? 0;
  return { type: 'snapshot-taken', node: 'a' as NodeId, snapshot, state: state ?? real };
}

function restored(node: string, snapshot: Snapshot, state = 0): WorldEvent {
  return { type: 'restored', node: node as NodeId, snapshot, state };
}

function writing(
  start: LogStart | undefined,
  entries: readonly Entry[],
  cutFrom?: number,
): WorldEvent {
  const truncateFrom = cutFrom as LogIndex | undefined;
  const lastIndex = entries.at(-1)?.index ?? start?.base.index ?? (0 as LogIndex);
  const end = { lastIndex, lastTerm: 1 as Term };
  const write = { hardState: undefined, truncateFrom, start, entries, ...end };
  return { type: 'write-started', node: 'a' as NodeId, write };
}

/** Node a has applied 1/1, 2/1 and 3/2. */
function applying(invariant: Invariant): HandCluster {
  const cluster = new HandCluster('a', 'b', 'c');
  const change = { term: 2, entries: log(1, 1, 2), commitIndex: 3, appliedIndex: 3 };
  cluster.step(invariant, 'a', change);
  return cluster;
}

describe('S22, the content of a snapshot', () => {
  it('accepts a snapshot of the applied state on any node', () => {
    const invariant = snapshotMatchesLog();
    const cluster = applying(invariant);
    const snapshot = snapshotAt(3, 2);
    cluster.tell(invariant, taken(cluster, snapshot));
    const offer = { type: 'snapshot-offer', from: 'a', to: 'b', term: 2, snapshot } as const;
    cluster.tell(invariant, sent(offer));
    cluster.tell(invariant, writing(startAt(snapshot), []));
    cluster.tell(invariant, restored('b', snapshot));
  });

  it('refuses a wrong term, what is not applied, and another state than the log makes', () => {
    const invariant = snapshotMatchesLog();
    const cluster = applying(invariant);
    const refuse = (event: WorldEvent): void => {
      expectBroken(invariant, () => cluster.tell(invariant, event));
    };
    refuse(taken(cluster, snapshotAt(3, 1)));
    refuse(taken(cluster, snapshotAt(4, 2)));
    refuse(taken(cluster, snapshotAt(3, 2), 7));
  });

  it('refuses a configuration that is too new or too old (R-027, R-031)', () => {
    const invariant = snapshotMatchesLog();
    const cluster = new HandCluster('a', 'b', 'c');
    const entries = [entry(1, 1), configured(2, 1, 'a b'), entry(3, 1), configured(4, 1, 'a')];
    cluster.step(invariant, 'a', { entries, commitIndex: 3, appliedIndex: 3 });
    const right = { ...snapshotAt(3, 1, 'a b'), configurationIndex: 2 as LogIndex };
    for (const wrong of [
      { ...right, configuration: members('a'), configurationIndex: 4 as LogIndex },
      { ...right, configuration: members('a b c'), configurationIndex: 0 as LogIndex },
      { ...right, configuration: members('a b c') },
      { ...right, configurationIndex: 3 as LogIndex },
    ]) {
      expectBroken(invariant, () => cluster.tell(invariant, taken(cluster, wrong)));
    }
    cluster.tell(invariant, taken(cluster, right));
  });

  it('refuses one that nobody took, be it offered, written or restored', () => {
    const invariant = snapshotMatchesLog();
    const cluster = applying(invariant);
    cluster.tell(invariant, taken(cluster, snapshotAt(2, 1)));
    const snapshot = { ...snapshotAt(2, 1), clusterTimeMs: 99 };
    const offer = { type: 'snapshot-offer', from: 'a', to: 'b', term: 2, snapshot } as const;
    for (const event of [
      sent(offer),
      writing(startAt(snapshot), []),
      restored('b', snapshot),
      restored('b', snapshotAt(3, 2)),
    ]) {
      expectBroken(invariant, () => cluster.tell(invariant, event));
    }
  });
});

describe('S5 and S13, a machine that is restored', () => {
  it('continues after its snapshot, and never moves back (R-066)', () => {
    const invariant = appliedInOrder();
    const cluster = applying(invariant);
    cluster.tell(invariant, restored('a', snapshotAt(2, 1)));
    expectBroken(invariant, () => cluster.tell(invariant, applied('a', entry(2, 1))));
    cluster.tell(invariant, applied('a', entry(3, 2)));
    expectBroken(invariant, () => cluster.tell(invariant, restored('a', snapshotAt(2, 1))));
  });

  it('applies the same later entries as the other nodes', () => {
    const [cluster, invariant] = [new HandCluster('a', 'b'), stateMachineSafety()];
    for (const one of log(1, 1, 2)) cluster.tell(invariant, applied('a', one));
    cluster.tell(invariant, restored('b', snapshotAt(2, 1)));
    expectBroken(invariant, () => cluster.tell(invariant, applied('b', entry(3, 1))));
  });
});

describe('S9, a snapshot in place of a log', () => {
  const install = (snapshot: Snapshot) => ({ type: 'install', snapshot }) as const;

  it('takes away entries that contradict it (R-028, R-034)', () => {
    const invariant = truncationJustified();
    const cluster = applying(invariant);
    cluster.step(invariant, 'b', { entries: log(1, 1, 1, 1) });
    const snapshot = snapshotAt(3, 2);
    cluster.step(
      invariant,
      'b',
      { term: 2, start: startAt(snapshot), entries: [], commitIndex: 3 },
      install(snapshot),
    );
  });

  it('refuses one that removes matching entries after its index', () => {
    const invariant = truncationJustified();
    const cluster = applying(invariant);
    cluster.step(invariant, 'b', { term: 2, entries: log(1, 1, 2, 2) });
    const snapshot = snapshotAt(3, 2);
    expectBroken(invariant, () =>
      cluster.step(
        invariant,
        'b',
        { start: startAt(snapshot), entries: [], commitIndex: 3 },
        install(snapshot),
      ),
    );
  });
});

describe('logs that begin with a snapshot', () => {
  it('S6: refuses compaction beyond the snapshot, and a gap after it', () => {
    const start = startAt(snapshotAt(2, 1));
    const later = { ...start, base: { index: 3 as LogIndex, term: 1 as Term } };
    for (const wrong of [
      { start: later, entries: [entry(4, 1)] },
      { start, entries: [entry(4, 1)] },
    ]) {
      const [cluster, invariant] = [new HandCluster('a', 'b'), logOrdered()];
      cluster.step(invariant, 'a', { start, entries: [], commitIndex: 2 });
      expectBroken(invariant, () => cluster.step(invariant, 'a', wrong));
    }
  });

  it('S6: refuses entries of older terms after the snapshot', () => {
    const [cluster, invariant] = [new HandCluster('a', 'b'), logOrdered()];
    const change = { term: 2, start: startAt(snapshotAt(2, 2)), entries: [entry(3, 1)] };
    expectBroken(invariant, () => cluster.step(invariant, 'a', { ...change, commitIndex: 2 }));
  });

  it('S6: refuses a write that does not follow what the disk has', () => {
    const [cluster, invariant] = [new HandCluster('a', 'b'), logOrdered()];
    cluster.set('a', { durable: { hardState: hardState(1), entries: log(1, 1) } });
    cluster.tell(invariant, writing(undefined, [entry(3, 1)]));
    cluster.tell(invariant, writing(undefined, [entry(2, 1)], 2));
    cluster.tell(invariant, writing(startAt(snapshotAt(7, 1)), [entry(8, 1)]));
    const start = startAt(snapshotAt(11, 1));
    for (const wrong of [
      writing(undefined, [entry(10, 1)]),
      writing(start, [entry(13, 1)]),
      writing(undefined, []),
    ]) {
      expectBroken(invariant, () => cluster.tell(invariant, wrong));
    }
  });

  it('S4: refuses a restart with a commit index below the snapshot', () => {
    const [cluster, invariant] = [new HandCluster('a'), commitMonotonic()];
    const change = { start: startAt(snapshotAt(2, 1, 'a')), commitIndex: 1 };
    expectBroken(invariant, () => cluster.step(invariant, 'a', change, { type: 'boot' }));
  });

  it('S7: counts what a durable snapshot stands for, and refuses one that is not durable', () => {
    const history = emptyHistory();
    committedHistory(history, log(1, 1, 1), 1);
    const [cluster, invariant] = [new HandCluster('a', 'b'), acknowledgedDurable(history)];
    cluster.step(invariant, 'a', leading('a', 1, { entries: log(1, 1, 1) }));
    const accept = (matchIndex: number): void => {
      const answer = { type: 'append-accepted', from: 'b', to: 'a', term: 1, matchIndex } as const;
      cluster.tell(invariant, sent(answer));
    };
    expectBroken(invariant, () => accept(3));
    const start = startAt(snapshotAt(3, 1));
    cluster.set('b', { durable: { hardState: hardState(1), start, entries: [] } });
    accept(3);
    accept(2);
  });

  it('S32: refuses a longer tail than was asked for', () => {
    const limits = { ...DEFAULT_LIMITS, logTailBytesMax: 100 };
    const [cluster, invariant] = [new HandCluster('a', 'b'), bounded(limits)];
    const change = { start: startAt(snapshotAt(2, 1, 'a b')), commitIndex: 2 };
    cluster.step(invariant, 'a', { ...change, tailBytes: 100 });
    expectBroken(invariant, () => cluster.step(invariant, 'a', { tailBytes: 101 }));
  });

  it('S32: lets a leader keep half a log for a peer that fetches, until its next snapshot', () => {
    const limits = { ...DEFAULT_LIMITS, logTailBytesMax: 100 };
    const [cluster, invariant] = [new HandCluster('a', 'b'), bounded(limits)];
    const fetching = { b: { ...progress(0, 1), isFetching: true } };
    const cut = (index: number): Partial<HandNode> => ({
      start: startAt(snapshotAt(index, 1, 'a b')),
      commitIndex: index,
    });
    const leader = leading('a', 1, { ...cut(2), progress: fetching });
    expectBroken(invariant, () => cluster.step(invariant, 'a', { ...leader, tailBytes: 501 }));
    cluster.step(invariant, 'a', { ...leader, tailBytes: 500 });
    cluster.step(invariant, 'a', { role: 'follower', progress: {} });
    expectBroken(invariant, () => cluster.step(invariant, 'a', cut(3)));
  });
});
