import type { Heartbeat, LogIndex, NodeId, Term } from '@raftd/raft';
import type { Stepped } from '../../kernel/events.js';
import type { Invariant } from './invariant.js';
import { InvariantBroken } from './invariant.js';

type Round = Pick<Heartbeat, 'term' | 'round'>;

/**
 * The tolerance for rounding errors in converting between the simulator's global time and a node's
 * clock.
 */
const ROUNDING_MS = 0.01;

interface Promised {
  readonly term: Term;
  readonly untilMs: number;
}

/** A voter's promises. They survive restarts, but not the loss of its disk. */
interface Voter {
  /** When the voter first handled each heartbeat, by leader and round. */
  readonly askedAt: Map<string, number>;
  /** The promise to each leader. Times are on the voter's clock and continue across restarts. */
  readonly promises: Map<NodeId, Promised>;
  /** The latest term in which the voter saw each node lead. */
  readonly heard: Map<NodeId, Term>;
}

/**
 * S25: a voter withholds its vote for the promised time on its own clock, across restarts (§6.4.1).
 * It may still vote for a node that it has seen lead a later term, since the lease has then ended
 * (S24). It may also vote for a transfer target in the next term with the log named in the
 * transfer, since the leader gave up its lease.
 */
export function promiseKept(): Invariant {
  const voters = new Map<NodeId, Voter>();
  /** The transfer targets, each with its term and log position. */
  const called = new Set<string>();

  function voterOf(id: NodeId): Voter {
    const known = voters.get(id);
    if (known !== undefined) return known;
    const voter: Voter = { askedAt: new Map(), promises: new Map(), heard: new Map() };
    voters.set(id, voter);
    return voter;
  }

  function isCalled({ node, cause, after }: Stepped): boolean {
    if (cause.type !== 'message') return false;
    const { message } = cause;
    if (message.type === 'timeout-now') return called.has(callOf(node, after.term, after));
    const { type, from, term } = message;
    return type === 'vote-request' && message.transfer && called.has(callOf(from, term, message));
  }

  return {
    id: 'S25',
    onEmptied: ({ node }) => {
      voters.delete(node);
    },
    onStepped: (event, cluster) => {
      const { node, before, after, cause } = event;
      const { elapsedMs } = cluster.node(node);
      const voter = voterOf(node);
      if (cause.type === 'message') {
        const { message } = cause;
        if (message.type === 'heartbeat' && message.promiseMs > 0) {
          const key = roundKey(message.from, message);
          if (!voter.askedAt.has(key)) voter.askedAt.set(key, elapsedMs);
        }
        const speaksAsLeader = message.type === 'heartbeat' || message.type === 'append-request';
        if (speaksAsLeader && message.term === after.term) {
          voter.heard.set(message.from, message.term);
        }
      }
      if (after.role === 'leader') voter.heard.set(node, after.term);
      const voted = after.votedFor;
      if (voted === undefined || before === undefined) return;
      if (before.votedFor === voted && before.term === after.term) return;
      if (isCalled(event)) return;
      assertFree(event, voted, voter, elapsedMs);
    },
    onSent: ({ message }) => {
      if (message.type === 'timeout-now') {
        called.add(callOf(message.to, message.term + 1, message));
      }
      if (message.type !== 'heartbeat-response' || message.promiseMs === 0) return;
      const { from, to, term, promiseMs } = message;
      const { askedAt, promises } = voterOf(from);
      const handledAt = askedAt.get(roundKey(to, message));
      if (handledAt === undefined) {
        throw new InvariantBroken(
          'S25',
          `${from} answers round ${message.round}, which was never sent`,
        );
      }
      const untilMs = Math.max(promises.get(to)?.untilMs ?? 0, handledAt + promiseMs);
      promises.set(to, { term, untilMs });
    },
  };
}

/** Asserts that the voter has no active promise to another node. */
function assertFree(
  { node, after }: Stepped,
  voted: NodeId,
  { heard, promises }: Voter,
  elapsedMs: number,
): void {
  const votedForLeaderOf = heard.get(voted) ?? 0;
  for (const [leader, { term, untilMs }] of promises) {
    if (leader === voted || untilMs <= elapsedMs + ROUNDING_MS) continue;
    if (votedForLeaderOf > term) continue;
    const promise = `but its promise to ${leader} lasts another ${untilMs - elapsedMs} ms`;
    const sentence = `${node} voted for ${voted} in term ${after.term}, ${promise}`;
    throw new InvariantBroken('S25', sentence);
  }
}

function callOf(id: NodeId, term: number, { lastIndex }: { readonly lastIndex: LogIndex }): string {
  return `${id}/${term}/${lastIndex}`;
}

function roundKey(leader: NodeId, { term, round }: Round): string {
  return `${leader}/${term}/${round}`;
}
