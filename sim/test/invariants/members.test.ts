import { DEFAULT_LIMITS, type LogIndex, type NodeId } from '@raftd/raft';
import { describe, it } from 'vitest';
import { bounded } from '../../src/checkers/invariants/bounded.js';
import { commitDurable } from '../../src/checkers/invariants/durability.js';
import {
  electionQuorum,
  roleConsistent,
  termMonotonic,
  noRequestsDuringTransfer,
  voteOnce,
} from '../../src/checkers/invariants/elections.js';
import {
  configurationFollowsLog,
  quorumsIntersect,
} from '../../src/checkers/invariants/membership.js';
import {
  leaseCovered,
  leaseGivenUp,
  promiseKept,
  readConfirmed,
} from '../../src/checkers/invariants/reads.js';
import { leaderStartsClean, progressAccurate } from '../../src/checkers/invariants/replication.js';
import { emptyHistory, type WorldEvent } from '../../src/index.js';
import {
  configured,
  entry,
  expectBroken,
  HandCluster,
  hardState,
  leading,
  log,
  progress,
  received,
  sent,
  written,
} from '../support/cluster-by-hand.js';

const CHANGE = { type: 'change' } as const;
const READ = { type: 'read' } as const;
const append = received({ type: 'append-request', from: 'b', to: 'a', term: 2 });

function emptied(node: string): WorldEvent {
  return { type: 'emptied', node: node as NodeId, incarnation: 'new' };
}

/** The leader `a` of term 1, which has committed its first entry. */
function led(invariant: Parameters<HandCluster['step']>[0], ...ids: string[]): HandCluster {
  const cluster = new HandCluster(...ids);
  cluster.step(invariant, 'a', { role: 'candidate' });
  cluster.step(invariant, 'a', leading('a', 1, { entries: log(1), commitIndex: 1 }));
  return cluster;
}

describe('S20, the configuration in force is that of the log', () => {
  it('refuses members from anywhere else, and others than the entry names', () => {
    for (const configuration of [
      { index: 0, members: 'a b' },
      { index: 2, members: 'a b c' },
    ]) {
      const invariant = configurationFollowsLog();
      const cluster = led(invariant, 'a', 'b', 'c');
      const entries = [...log(1), configured(2, 1, 'a b')];
      expectBroken(invariant, () =>
        cluster.step(invariant, 'a', { entries, configuration }, CHANGE),
      );
    }
  });

  it('refuses members that stay when their entry is overwritten', () => {
    const [cluster, invariant] = [new HandCluster('a', 'b', 'c'), configurationFollowsLog()];
    cluster.step(invariant, 'a', { entries: [...log(1), configured(2, 1, 'a b')] }, append);
    const stale = { index: 2, members: 'a b' };
    const overwritten = { term: 2, entries: log(1, 2), configuration: stale };
    expectBroken(invariant, () => cluster.step(invariant, 'a', overwritten, append));
  });

  it('refuses a second change before the first one is committed (R-038)', () => {
    const invariant = configurationFollowsLog();
    const cluster = led(invariant, 'a', 'b', 'c');
    const entries = [...log(1), configured(2, 1, 'a b')];
    cluster.step(invariant, 'a', { entries }, CHANGE);
    const more = [...entries, configured(3, 1, 'a')];
    expectBroken(invariant, () => cluster.step(invariant, 'a', { entries: more }, CHANGE));
  });

  it('refuses a change before an entry of the own term is committed', () => {
    const [cluster, invariant] = [new HandCluster('a', 'b', 'c'), configurationFollowsLog()];
    cluster.step(invariant, 'a', leading('a', 2, { entries: log(1, 2), commitIndex: 1 }));
    const entries = [...log(1, 2), configured(3, 2, 'a b')];
    expectBroken(invariant, () => cluster.step(invariant, 'a', { entries }, CHANGE));
  });

  it('accepts the end of a joint change and refuses any other way out of it', () => {
    for (const [end, isRight] of [
      ['a b d', true],
      ['a b c', false],
      ['a b +e -c', false],
    ] as const) {
      const invariant = configurationFollowsLog();
      const cluster = led(invariant, 'a', 'b', 'c');
      const entries = [...log(1), configured(2, 1, 'a b +d -c')];
      cluster.step(invariant, 'a', { entries }, CHANGE);
      cluster.step(invariant, 'a', { commitIndex: 2 });
      const ended = [...entries, configured(3, 1, end)];
      const leave = (): void => {
        cluster.step(invariant, 'a', { entries: ended }, { type: 'ready' });
      };
      if (isRight) leave();
      else expectBroken(invariant, leave);
    }
  });
});

describe('S21, quorums overlap', () => {
  it('refuses single changes of two leaders that know nothing of each other (raft-dev 2015)', () => {
    const [cluster, invariant] = [new HandCluster('a', 'b', 'c', 'd'), quorumsIntersect()];
    cluster.step(invariant, 'a', { entries: [configured(1, 1, 'a b c d e')] });
    // b leads term 2 and has committed nothing in it.
    expectBroken(invariant, () =>
      cluster.step(invariant, 'b', { term: 2, entries: [configured(1, 2, 'b c')] }),
    );
  });

  it('ignores a node that lacks a committed entry, because it cannot be elected', () => {
    const [cluster, invariant] = [new HandCluster('a', 'b', 'c', 'd'), quorumsIntersect()];
    cluster.step(invariant, 'a', { entries: [configured(1, 1, 'a b c d e')] });
    cluster.step(invariant, 'b', { term: 2, entries: log(2), commitIndex: 1 });
    cluster.step(invariant, 'b', { entries: [...log(2), configured(2, 2, 'b c')] });
  });
});

describe('S36, a leader accepts no work during a transfer', () => {
  it('refuses a command and a read meanwhile (R-051)', () => {
    const invariant = noRequestsDuringTransfer();
    const cluster = led(invariant, 'a', 'b');
    cluster.step(invariant, 'a', { transferTo: 'b' }, { type: 'transfer' });
    cluster.step(invariant, 'a', {}, READ);
    cluster.step(invariant, 'a', { entries: [...log(1), configured(2, 1, 'a')] }, CHANGE);
    expectBroken(invariant, () => cluster.step(invariant, 'a', { lastReadId: 1 }, READ));
    const entries = [...log(1), configured(2, 1, 'a'), entry(3, 1)];
    expectBroken(invariant, () => cluster.step(invariant, 'a', { entries }, { type: 'propose' }));
  });

  it('accepts both once it is over', () => {
    const invariant = noRequestsDuringTransfer();
    const cluster = led(invariant, 'a', 'b');
    cluster.step(invariant, 'a', { transferTo: 'b' }, { type: 'transfer' });
    cluster.step(invariant, 'a', { transferTo: undefined });
    cluster.step(invariant, 'a', { lastReadId: 1 }, READ);
    cluster.step(invariant, 'a', { entries: log(1, 1) }, { type: 'propose' });
  });

  it('S19: refuses a new leader with a transfer in progress', () => {
    const [cluster, invariant] = [new HandCluster('a', 'b'), leaderStartsClean()];
    expectBroken(invariant, () =>
      cluster.step(invariant, 'a', { ...leading('a', 2), transferTo: 'b' }),
    );
  });
});

describe('S24, a lease during a transfer', () => {
  const call = { type: 'timeout-now', from: 'a', to: 'b', term: 1, lastIndex: 1 } as const;

  it('refuses one that a leader keeps while it hands over', () => {
    const invariant = leaseGivenUp();
    const cluster = led(invariant, 'a', 'b', 'c');
    cluster.step(invariant, 'a', { leaseHeld: true });
    expectBroken(invariant, () => cluster.step(invariant, 'a', { transferTo: 'b' }));
  });

  it('refuses one until something is committed that came after the call to campaign', () => {
    const invariant = leaseGivenUp();
    const cluster = led(invariant, 'a', 'b', 'c');
    cluster.tell(invariant, sent(call));
    expectBroken(invariant, () => cluster.step(invariant, 'a', { leaseHeld: true }));
    cluster.step(invariant, 'a', { entries: log(1, 1), commitIndex: 2 });
  });

  it('refuses promises that cover one configuration and not the one before it', () => {
    const invariant = leaseCovered(0);
    const cluster = led(invariant, 'a', 'b', 'c');
    cluster.set('a', { entries: [...log(1), configured(2, 1, 'a d')] });
    const beat = {
      type: 'heartbeat',
      from: 'a',
      to: 'd',
      term: 1,
      round: 1,
      promiseMs: 100,
    } as const;
    cluster.tell(invariant, sent(beat));
    const answer = { ...beat, type: 'heartbeat-response', from: 'd', to: 'a' } as const;
    expectBroken(invariant, () =>
      cluster.step(invariant, 'a', { leaseLeftMs: 50 }, received(answer)),
    );
  });
});

describe('S25, a promise and an election that the leader asked for', () => {
  const beat = {
    type: 'heartbeat',
    from: 'b',
    to: 'a',
    term: 1,
    round: 1,
    promiseMs: 300,
  } as const;
  const asked = {
    type: 'vote-request',
    from: 'c',
    to: 'a',
    term: 2,
    lastIndex: 1,
    transfer: true,
  } as const;
  const call = { type: 'timeout-now', from: 'b', to: 'c', term: 1, lastIndex: 1 } as const;

  function promised(invariant: ReturnType<typeof promiseKept>): HandCluster {
    const cluster = new HandCluster('a', 'b', 'c');
    cluster.step(invariant, 'a', {}, received(beat));
    const answer = { ...beat, type: 'heartbeat-response', from: 'a', to: 'b' } as const;
    cluster.tell(invariant, sent(answer));
    return cluster;
  }

  it('accepts a vote for the target of the transfer', () => {
    const invariant = promiseKept();
    const cluster = promised(invariant);
    cluster.tell(invariant, sent(call));
    cluster.step(invariant, 'a', { term: 2, votedFor: 'c' }, received(asked));
  });

  it('refuses a vote for a false target, or the target of another term', () => {
    for (const term of [undefined, 2]) {
      const invariant = promiseKept();
      const cluster = promised(invariant);
      if (term !== undefined) cluster.tell(invariant, sent({ ...call, term }));
      expectBroken(invariant, () =>
        cluster.step(invariant, 'a', { term: 2, votedFor: 'c' }, received(asked)),
      );
    }
  });
});

describe('quorums of the members in force', () => {
  const joint = [...log(1), configured(2, 1, 'a b +d +e -c')];

  it('S15: refuses a commit that one half of a joint configuration lacks', () => {
    const invariant = commitDurable(emptyHistory());
    const cluster = new HandCluster('a', 'b', 'c', 'd', 'e');
    const durable = { hardState: hardState(1, 'a'), entries: joint };
    cluster.step(invariant, 'a', leading('a', 1, { entries: joint }));
    cluster.set('c', { durable });
    expectBroken(invariant, () => cluster.step(invariant, 'a', { commitIndex: 2 }));
    cluster.set('a', { commitIndex: 0 });
    cluster.set('d', { durable });
    cluster.set('e', { durable });
    cluster.step(invariant, 'a', { commitIndex: 2 });
  });

  it('S15: refuses a leader that counts itself though it has gone, and learners (R-025)', () => {
    const invariant = commitDurable(emptyHistory());
    const cluster = new HandCluster('a', 'b', 'c', 'd');
    const entries = [...log(1), configured(2, 1, 'b c d?')];
    const durable = { hardState: hardState(1, 'a'), entries };
    cluster.step(invariant, 'a', leading('a', 1, { entries }));
    cluster.set('b', { durable });
    cluster.set('d', { durable });
    expectBroken(invariant, () => cluster.step(invariant, 'a', { commitIndex: 2 }));
  });

  it('S16: refuses a winner that one half of a joint configuration did not elect', () => {
    const [cluster, invariant] = [new HandCluster('a', 'b', 'c', 'd', 'e'), electionQuorum()];
    cluster.step(invariant, 'a', { entries: joint });
    for (const id of ['a', 'b']) cluster.tell(invariant, written(id, hardState(2, 'a')));
    expectBroken(invariant, () => cluster.step(invariant, 'a', leading('a', 2)));
    cluster.set('a', { role: 'candidate' });
    cluster.tell(invariant, written('d', hardState(2, 'a')));
    cluster.step(invariant, 'a', leading('a', 2, { entries: joint }));
  });

  it('S23: refuses a read that learners have confirmed (R-058)', () => {
    const invariant = readConfirmed();
    const cluster = led(invariant, 'a', 'b', 'c', 'd');
    cluster.step(invariant, 'a', { entries: [...log(1), configured(2, 1, 'a b c d?')] });
    cluster.step(invariant, 'a', { lastReadId: 1 }, READ);
    const beat = {
      type: 'heartbeat',
      from: 'a',
      to: 'd',
      term: 1,
      round: 1,
      promiseMs: 0,
    } as const;
    cluster.tell(invariant, sent(beat));
    const answer = { ...beat, type: 'heartbeat-response', from: 'd', to: 'a' } as const;
    const confirmedReads = [{ readId: 1, index: 1 as LogIndex }];
    expectBroken(invariant, () =>
      cluster.step(invariant, 'a', { confirmedReads }, received(answer)),
    );
  });

  it('S33: refuses a learner that stands for election', () => {
    const [cluster, invariant] = [new HandCluster('a', 'b'), roleConsistent()];
    cluster.step(invariant, 'a', { entries: [configured(1, 1, 'a? b')], commitIndex: 1 });
    expectBroken(invariant, () => cluster.step(invariant, 'a', { role: 'pre-candidate' }));
  });

  it('S33: accepts a candidate whose removal is not committed (§4.2.2)', () => {
    const [cluster, invariant] = [new HandCluster('a', 'b'), roleConsistent()];
    cluster.step(invariant, 'a', { entries: [configured(1, 1, 'b')] });
    cluster.step(invariant, 'a', { role: 'pre-candidate' });
  });

  it('S32: refuses a retained configuration that no truncation can restore', () => {
    const [cluster, invariant] = [new HandCluster('a', 'b'), bounded(DEFAULT_LIMITS)];
    cluster.step(invariant, 'a', { entries: [configured(1, 1, 'a b')], formerConfigurations: 1 });
    expectBroken(invariant, () => cluster.step(invariant, 'a', { formerConfigurations: 2 }));
  });
});

describe('a node with an empty disk is a new incarnation', () => {
  it('S1, S2: that is not bound by its earlier terms and votes', () => {
    const [cluster, terms, votes] = [new HandCluster('a', 'b', 'c'), termMonotonic(), voteOnce()];
    const grant = { type: 'vote-response', from: 'a', granted: true, term: 3 } as const;
    cluster.set('a', { durable: { hardState: hardState(3), entries: [] } });
    cluster.tell(terms, written('a', hardState(3)));
    cluster.tell(votes, sent({ ...grant, to: 'b' }));
    cluster.set('a', { durable: { hardState: hardState(0), entries: [] } });
    for (const invariant of [terms, votes]) cluster.tell(invariant, emptied('a'));
    cluster.tell(terms, written('a', hardState(0)));
    cluster.tell(votes, sent({ ...grant, to: 'c' }));
  });

  it('S18: for which a leader keeps no progress from before its removal (R-026)', () => {
    const invariant = progressAccurate(emptyHistory());
    const cluster = led(invariant, 'a', 'b');
    cluster.set('b', { durable: { hardState: hardState(1), entries: log(1) } });
    cluster.step(invariant, 'a', { progress: { b: progress(1, 2) } });
    const without = [...log(1), configured(2, 1, 'a')];
    cluster.step(invariant, 'a', { entries: without, progress: {} });
    cluster.set('b', { durable: { hardState: hardState(0), entries: [] } });
    const entries = [...without, configured(3, 1, 'a b')];
    cluster.step(invariant, 'a', { entries, progress: { b: progress(0, 1) } });
    expectBroken(invariant, () =>
      cluster.step(invariant, 'a', { progress: { b: progress(1, 2) } }),
    );
  });
});
