import type { NodeId } from '@raftd/raft';
import type { Violation } from '../scope.js';
import {
  agreeUpTo,
  describeCode,
  mayBeSameEntry,
  isQuorumOf,
  type NodeFacts,
  type NodeSet,
  termOf,
} from './facts.js';
import type { Acknowledged, Vote } from './node-space.js';

/**
 * An immutable state of the whole cluster. Node states and messages are interned, and stored here
 * as numeric ids.
 */
export interface ClusterState {
  /** The id of each node's state, by position. */
  readonly nodes: readonly number[];
  /** Messages that may still arrive, in the order of sending. */
  readonly sent: readonly number[];
  /**
   * The vote of each node in each term, at index `term · node count + position`. The value is the
   * candidate's position plus 1, or 0 for no vote.
   */
  readonly votes: readonly number[];
  /** For each term, the leader's position plus 1, or 0 if it has no leader. */
  readonly leaders: readonly number[];
  /** The entries that any node has reported as committed, from index 1 on. */
  readonly committed: readonly CommittedEntry[];
  /** The number of crashes of each node, by position. */
  readonly crashes: readonly number[];
  /** This field and the six after it count the steps so far that `ClusterBounds` limits. */
  readonly slowWrites: number;
  readonly campaigns: number;
  readonly values: number;
  readonly changes: number;
  readonly snapshots: number;
  readonly heartbeats: number;
  readonly contactLosses: number;
  /** The invariant violation in the step that led to this state, if any. */
  readonly broken: Violation | undefined;
}

interface CommittedEntry {
  /** The entry's term and content, as `codeOf` encodes them. */
  readonly code: number;
  /** The term of the node that first reported the entry as committed. */
  readonly committedIn: number;
}

/**
 * The result of checking one input to a node. It lists the run's leaders, committed entries and
 * votes up to and including that input. `broken` is the first cluster invariant that the input
 * violated.
 */
interface CheckResult {
  readonly leaders: readonly number[];
  readonly committed: readonly CommittedEntry[];
  readonly votes: readonly number[];
  readonly broken: Violation | undefined;
}

/** One input to the node at `position`, with the cluster `state` before it and `nodes` after it. */
interface ClusterStep {
  readonly state: ClusterState;
  readonly position: number;
  readonly nodes: readonly number[];
  readonly votes: readonly Vote[];
}

/** Looks up a node's facts by its state id. */
interface FactsSource {
  readonly ids: readonly NodeId[];
  node(number: number): { readonly position: number; readonly facts: NodeFacts };
}

/** Invariants across nodes and over the whole run. */
export class ClusterRules {
  readonly #space: FactsSource;
  readonly #ids: readonly NodeId[];

  constructor(space: FactsSource) {
    this.#space = space;
    this.#ids = space.ids;
  }

  /** Checks the cluster invariants after one node has handled one input. */
  check(turn: ClusterStep): CheckResult {
    const { state, position, nodes } = turn;
    const before = this.#factsOf(state.nodes, position);
    const after = this.#factsOf(nodes, position);
    const isElected =
      after.role === 'leader' && (before.role !== 'leader' || before.term !== after.term);
    const isCommitted = after.commitIndex > 0 && after.commitIndex !== before.commitIndex;
    const leaders = isElected ? this.#withLeader(state.leaders, after.term, position) : undefined;
    const committed = isCommitted ? withCommitted(state.committed, after) : state.committed;
    const cast = this.#recordVotes(turn);
    const broken =
      cast.broken ??
      (isElected ? this.#checkLeader(turn, after, cast.votes) : undefined) ??
      this.#checkLogMatching(turn, after) ??
      (isCommitted ? this.#checkCommitted(turn, after) : undefined) ??
      this.#checkMatchIndexes(turn, before, after);
    return { leaders: leaders ?? state.leaders, committed, votes: cast.votes, broken };
  }

  /** S7: acknowledged entries are durable and match the leader's. */
  checkAcknowledged(
    nodes: readonly number[],
    position: number,
    acknowledged: readonly Acknowledged[],
  ): Violation | undefined {
    if (acknowledged.length === 0) return undefined;
    const { diskLog } = this.#factsOf(nodes, position);
    for (const { term, leader, index } of acknowledged) {
      const { role, term: itsTerm, log } = this.#factsOf(nodes, leader);
      // A node that no longer leads this term ignores the acknowledgement.
      if (role !== 'leader' || itsTerm !== term || agreeUpTo(diskLog, log, index)) continue;
      const names = `${this.#ids[position]} acknowledged ${index} to ${this.#ids[leader]}`;
      return { invariant: 'S7', sentence: `${names}, but its stored log differs up to that index` };
    }
    return undefined;
  }

  #factsOf(nodes: readonly number[], position: number): NodeFacts {
    return this.#space.node(nodes[position] as number).facts;
  }

  #withLeader(leaders: readonly number[], term: number, position: number): readonly number[] {
    const known = leaders.slice();
    while (known.length <= term) known.push(0);
    known[term] ||= position + 1;
    return known;
  }

  /** S10, S16, S12: a term has one leader, elected by a quorum, with all committed entries. */
  #checkLeader(
    turn: ClusterStep,
    after: NodeFacts,
    votes: readonly number[],
  ): Violation | undefined {
    const { state, position } = turn;
    const { term } = after;
    const id = this.#ids[position] as NodeId;
    const earlier = state.leaders[term] ?? 0;
    if (earlier !== 0 && earlier !== position + 1) {
      const sentence = `term ${term} has leaders ${this.#ids[earlier - 1]} and ${id}`;
      return { invariant: 'S10', sentence };
    }
    for (const [at, entry] of state.committed.entries()) {
      if (entry.committedIn >= term || mayBeSameEntry(after.log[at], entry.code)) continue;
      const lost = `${describeCode(at + 1, entry.code)}, committed in term ${entry.committedIn}`;
      return { invariant: 'S12', sentence: `${id} leads term ${term} without entry ${lost}` };
    }
    return this.#checkQuorum(position, after, votes);
  }

  #checkQuorum(
    position: number,
    after: NodeFacts,
    votes: readonly number[],
  ): Violation | undefined {
    const id = this.#ids[position] as NodeId;
    const base = after.term * this.#ids.length;
    const isOwn = after.diskTerm === after.term && after.diskVote === id;
    const voters = this.#setOf(
      (voter) => votes[base + voter] === position + 1 || (isOwn && voter === position),
    );
    if (isQuorumOf(after.voters, voters)) return undefined;
    const names = this.#namesOf(voters) || 'nobody';
    const sentence = `${id} leads term ${after.term}, durable votes are of ${names}`;
    return { invariant: 'S16', sentence };
  }

  /** S2: one vote per term across restarts, counted from sent messages. */
  #recordVotes({ state, position, votes }: ClusterStep): {
    readonly votes: readonly number[];
    readonly broken: Violation | undefined;
  } {
    if (votes.length === 0) return { votes: state.votes, broken: undefined };
    const known = state.votes.slice();
    let broken: Violation | undefined;
    for (const { term, candidate } of votes) {
      const base = term * this.#ids.length;
      while (known.length < base + this.#ids.length) known.push(0);
      const earlier = known[base + position] as number;
      if (earlier === 0) known[base + position] = candidate + 1;
      if (earlier === 0 || earlier === candidate + 1) continue;
      const names = `${this.#ids[earlier - 1]} and for ${this.#ids[candidate]}`;
      const sentence = `${this.#ids[position]} voted for ${names} in term ${term}`;
      broken = { invariant: 'S2', sentence };
    }
    return { votes: known, broken };
  }

  /** S11: if two logs have the same term at an index, they are equal up to that index. */
  #checkLogMatching({ nodes, position }: ClusterStep, after: NodeFacts): Violation | undefined {
    for (const [other, number] of nodes.entries()) {
      if (other === position) continue;
      const { log } = this.#space.node(number).facts;
      const index = highestOfOneTerm(after.log, log);
      if (agreeUpTo(after.log, log, index)) continue;
      const names = `${this.#ids[position]} and ${this.#ids[other]}`;
      const sentence = `${names} have the same term but different earlier entries at ${index}`;
      return { invariant: 'S11', sentence };
    }
    return undefined;
  }

  /** S14, S15: committed entries never change and are on a quorum of disks. */
  #checkCommitted(turn: ClusterStep, after: NodeFacts): Violation | undefined {
    const { state, nodes, position } = turn;
    const id = this.#ids[position] as NodeId;
    const index = after.commitIndex;
    for (const [at, entry] of state.committed.entries()) {
      if (at >= index || mayBeSameEntry(after.log[at], entry.code)) continue;
      const own = describeCode(at + 1, after.log[at]);
      const sentence = `${id} committed ${own} in place of ${describeCode(at + 1, entry.code)}`;
      return { invariant: 'S14', sentence };
    }
    if (after.role !== 'leader') return undefined;
    const holders = this.#setOf((holder) =>
      agreeUpTo(this.#factsOf(nodes, holder).diskLog, after.log, index),
    );
    if (isQuorumOf(after.voters, holders)) return undefined;
    const entry = describeCode(index, after.log[index - 1]);
    const names = this.#namesOf(holders) || 'no node';
    return { invariant: 'S15', sentence: `${id} committed ${entry}, durable only on ${names}` };
  }

  #setOf(has: (position: number) => boolean): NodeSet {
    return this.#ids.reduce((set, _, at) => (has(at) ? set | (1 << at) : set), 0);
  }

  #namesOf(set: NodeSet): string {
    return this.#ids.filter((_, at) => ((set >> at) & 1) === 1).join(', ');
  }

  /** S18: entries up to a peer's match index are on that peer's disk. */
  #checkMatchIndexes(
    { nodes, position }: ClusterStep,
    before: NodeFacts,
    after: NodeFacts,
  ): Violation | undefined {
    for (const [peer, match] of after.matches.entries()) {
      if (match === undefined || match <= (before.matches[peer] ?? 0)) continue;
      const { diskLog, diskTerm } = this.#factsOf(nodes, peer);
      // A peer that has moved to a later term may have truncated those entries.
      if (diskTerm > after.term || agreeUpTo(diskLog, after.log, match)) continue;
      const of = `match index of ${this.#ids[peer]} at leader ${this.#ids[position]}`;
      const sentence = `${of} is ${match}, which its disk lacks`;
      return { invariant: 'S18', sentence };
    }
    return undefined;
  }
}

function withCommitted(
  committed: readonly CommittedEntry[],
  { log, commitIndex, term }: NodeFacts,
): readonly CommittedEntry[] {
  if (commitIndex <= committed.length) return committed;
  const added = log.slice(committed.length, commitIndex);
  return [...committed, ...added.map((code) => ({ code, committedIn: term }))];
}

/** The highest index at which both logs have the same term, or 0. */
function highestOfOneTerm(a: readonly number[], b: readonly number[]): number {
  for (let at = Math.min(a.length, b.length) - 1; at >= 0; at -= 1) {
    if (termOf(a[at] as number) === termOf(b[at] as number)) return at + 1;
  }
  return 0;
}
