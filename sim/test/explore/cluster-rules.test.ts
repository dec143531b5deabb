import type { NodeId } from '@raftd/raft';
import { describe, expect, it } from 'vitest';
import { ClusterRules } from '../../src/harnesses/explore/cluster/cluster-rules.js';
import { codeOf, type NodeFacts } from '../../src/harnesses/explore/cluster/facts.js';
import { entry } from '../support/cluster-by-hand.js';

describe('S7 between nodes', () => {
  const leaderLog = [ofTerm(1), ofTerm(3)];

  it('accepts an acknowledgement of entries that the leader has', () => {
    expect(judge(facts({ diskLog: leaderLog }), 2)).toBeUndefined();
  });

  it('refuses an acknowledgement of different entries at the same indexes', () => {
    const other = [ofTerm(1), ofTerm(2)];
    expect(judge(facts({ diskLog: other }), 2)).toMatchObject({ invariant: 'S7' });
    expect(judge(facts({ diskLog: other }), 1)).toBeUndefined();
  });

  it('ignores an acknowledgement to a former leader', () => {
    const gone = facts({ role: 'follower', term: 4, log: leaderLog });
    expect(judge(facts({}), 2, gone)).toBeUndefined();
  });

  function judge(follower: NodeFacts, index: number, leader = leading()) {
    const nodes = [leader, follower, facts({})];
    const space = {
      ids: ['n1', 'n2', 'n3'] as NodeId[],
      node: (number: number) => ({ position: number, facts: nodes[number] ?? facts({}) }),
    };
    const acknowledged = [{ term: 3, leader: 0, index }];
    return new ClusterRules(space).checkAcknowledged([0, 1, 2], 1, acknowledged);
  }

  function leading(): NodeFacts {
    return facts({ role: 'leader', log: leaderLog, diskLog: leaderLog });
  }
});

function ofTerm(term: number): number {
  return codeOf({ ...entry(1, term), kind: 'no-op' }, []);
}

function facts(change: Partial<NodeFacts>): NodeFacts {
  return {
    term: 3,
    votedFor: undefined,
    role: 'follower',
    recentLeader: undefined,
    commitIndex: 0,
    appliedIndex: 0,
    log: [],
    voters: [7],
    diskTerm: 3,
    diskVote: undefined,
    diskLog: [],
    matches: [],
    ...change,
  };
}
