import { expect, test } from 'vitest';
import type { Raft } from '../src/index.js';
import { checkInvariants, InvariantViolation, type RaftState } from '../src/index.js';
import { Cluster } from './cluster.js';
import { append, heartbeat, preVoteAnswer, vote, voteAnswer } from './message.js';
import { entriesOf, TestNode } from './node.js';

const THREE = ['a', 'b', 'c'];

function leaderState(): RaftState {
  const cluster = new Cluster(THREE);
  cluster.elect('a');
  cluster.propose('a');
  return cluster.node('a').raft.fork().state;
}

function followerState(): RaftState {
  const node = new TestNode('b', THREE);
  node.step(append('a>b', 1, '0/0', entriesOf(1, 1), 1), 10);
  return node.raft.fork().state;
}

function candidateState(): RaftState {
  const node = new TestNode('a', THREE);
  node.raft.electionTimeout(300);
  node.step(preVoteAnswer('b>a', 1, true), 300);
  return node.raft.fork().state;
}

/** Expects `damage` to violate an invariant. */
function breaks(state: RaftState, damage: (state: never) => void, rule: RegExp): void {
  checkInvariants(state);
  damage(state as never);
  expect(() => checkInvariants(state)).toThrow(InvariantViolation);
  expect(() => checkInvariants(state)).toThrow(rule);
}

type Loose = Record<string, never>;

test('each broken invariant is reported', () => {
  breaks(leaderState(), (s: Loose) => Object.assign(s, { appliedIndex: 9 }), /has not returned/);
  breaks(leaderState(), (s: Loose) => Object.assign(s, { appliedIndex: -1 }), /negative/);
  breaks(leaderState(), (s: Loose) => Object.assign(s, { commitIndex: 1 }), /uncommitted entry/);
  breaks(leaderState(), (s: Loose) => Object.assign(s, { commitIndex: 9 }), /last index/);
  breaks(followerState(), (s: RaftState) => s.log.entries.pop(), /differ in length/);
  breaks(followerState(), (s: RaftState) => (s.persistence.writtenIndex = 9 as never), /written/);
  breaks(followerState(), (s: RaftState) => (s.persistence.inFlight = undefined), /unsynced/);
  breaks(
    leaderState(),
    (s: RaftState) => (s.hardState = { ...s.hardState, term: 0 as never }),
    /last log term/,
  );
  breaks(
    leaderState(),
    (s: RaftState) => (s.hardState = { ...s.hardState, votedFor: undefined }),
    /not vote for itself/,
  );
  breaks(
    leaderState(),
    (s: RaftState) => s.role.type === 'leader' && (s.role.progress[0] as { next: number }).next++,
    /nextIndex is beyond/,
  );
  breaks(
    leaderState(),
    (s: RaftState) => s.role.type === 'leader' && s.role.progress.pop(),
    /every peer/,
  );
  breaks(
    candidateState(),
    (s: RaftState) => s.role.type === 'candidate' && s.role.granted.push('a' as never),
    /own vote/,
  );
  breaks(
    followerState(),
    (s: RaftState) =>
      s.role.type === 'follower' && s.role.leader && (s.role.leader.matchedIndex = 9 as never),
    /matched/,
  );
});

test('a fork is independent in every role', () => {
  const cluster = new Cluster(THREE, { settings: { leaseReads: true } });
  cluster.elect('a');
  cluster.propose('a');
  const { nowMs } = cluster;
  const pending = cluster.node('a').raft;
  pending.readIndex(nowMs);
  const roles: Raft[] = [pending, cluster.node('b').raft];
  const preCandidate = cluster.node('c').raft.fork();
  preCandidate.electionTimeout(nowMs + 1000);
  const candidate = preCandidate.fork();
  candidate.step(preVoteAnswer('b>c', 2, true), nowMs + 1000);
  const writing = new TestNode('b', THREE);
  writing.step(append('a>b', 1, '0/0', entriesOf(1, 1), 1), 10);
  writing.step(heartbeat('a>b', 1, 1, { promiseMs: 7 }), 10);
  roles.push(preCandidate, candidate, writing.raft);
  for (const raft of roles) {
    const before = JSON.stringify(raft.state);
    const copy = raft.fork();
    expect(JSON.stringify(copy.state)).toBe(before);
    copy.step(heartbeat('b>a', 50, 1), nowMs + 5000);
    copy.step(heartbeat('a>b', 50, 1, { promiseMs: 9 }), nowMs + 5000);
    copy.step(heartbeat('a>c', 50, 1), nowMs + 5000);
    copy.ready();
    copy.electionTimeout(nowMs + 9000);
    expect(JSON.stringify(raft.state)).toBe(before);
    checkInvariants(copy.state);
  }
});

test('a fork does not draw a random number', () => {
  let draws = 0;
  const settings = { random: () => (draws++, 0) };
  const { raft } = new TestNode('a', THREE, { settings });
  const before = draws;
  raft.fork();
  expect(draws).toBe(before);
});

test('the state is plain data that JSON represents completely', () => {
  const state = leaderState();
  const restored = JSON.parse(JSON.stringify(state)) as RaftState;
  expect(restored.role).toEqual(JSON.parse(JSON.stringify(state.role)));
  expect(Object.keys(restored)).toContain('persistence');
});

test('every input of a run has the same effect on a fork, and none on its original', () => {
  const cluster = new Cluster([...'abcde'], { settings: { limits: { logTailBytesMax: 1 } } });
  const inputs = ['step', 'ready', 'persisted', 'propose', 'changeConfiguration', 'unload'];
  for (const { raft } of ['a', 'e'].map((id) => cluster.node(id))) {
    for (const name of inputs) {
      const original = raft[name];
      raft[name] = (...args) => {
        const before = JSON.stringify(raft.state);
        const ofFork = raft.fork()[name](...args);
        expect(JSON.stringify(raft.state)).toBe(before);
        const result = original.apply(raft, args);
        expect(ofFork).toEqual(result);
        return result;
      };
    }
  }
  const [a, e] = [cluster.node('a'), cluster.node('e')];
  // Answers wait for the next write, and then for the write in flight.
  e.step(vote('b>e', 1, '0/0'), 0);
  e.step(vote('c>e', 1, '0/0'), 0);
  cluster.isolate('e');
  a.raft.electionTimeout(0);
  for (const id of 'bc') a.step(preVoteAnswer(`${id}>a`, 1, true), 0);
  a.step(voteAnswer('e>a', 1, false), 0);
  cluster.settle();
  cluster.propose('a');
  a.raft.readIndex(0);
  cluster.change('a', 'a b c e');
  a.raft.unload(0);
  cluster.compact('a');
  cluster.heal();
  cluster.advance(50);
  expect([a.confirmed.length, e.restored?.index]).toEqual([1, 3]);
});
