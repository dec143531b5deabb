import type { Heartbeat, HeartbeatResponse, LogIndex, NodeId, Term } from '@raftd/raft';
import { CLOCK_RATE_BOUND } from '../../kernel/clock.js';
import type { ClusterProbe, NodeProbe } from '../../kernel/cluster-probe.js';
import type { ConfigurationAt } from '../../kernel/log-mirror.js';
import type { CoreView } from '../../kernel/core-view.js';
import type { Cause, ReadKind, Stepped } from '../../kernel/events.js';
import { voterSetsOf, isQuorumOf } from '../../kernel/quorums.js';
import {
  becameLeader,
  type CreateInvariant,
  type History,
  type Invariant,
  InvariantBroken,
} from './invariant.js';

/**
 * The number of heartbeat send times that the checker keeps per leader and term. It exceeds the
 * number that the Raft core keeps, so the checker never forgets a send time that the core still
 * uses.
 */
const ROUNDS_MAX = 4096;

/** One leader's term, with the send time of each heartbeat round by round number. */
interface Leadership {
  readonly term: Term;
  readonly sentAt: Map<number, number>;
}

/**
 * Records when each leader's heartbeat rounds were sent, independently of the core's own records.
 * The caller chooses the clock.
 */
class RoundsSent {
  readonly #byLeader = new Map<NodeId, Leadership>();

  /** Records the first send of each round. Round 0 gets no reply and is ignored. */
  note({ from, term, round }: Heartbeat, at: number): void {
    if (round === 0) return;
    let known = this.#byLeader.get(from);
    if (known === undefined || known.term < term) {
      known = { term, sentAt: new Map() };
      this.#byLeader.set(from, known);
    }
    if (known.term !== term || known.sentAt.has(round)) return;
    known.sentAt.set(round, at);
    known.sentAt.delete(round - ROUNDS_MAX);
  }

  /** The send time of the answered round, or undefined if it is unknown or too old. */
  answered({ to, term, round }: HeartbeatResponse): number | undefined {
    const known = this.#byLeader.get(to);
    return known?.term === term ? known.sentAt.get(round) : undefined;
  }
}

/**
 * S23: a linearizable read reflects everything committed before it began, and the leader that
 * confirms it has committed an entry in its own term (§6.4). This does not check that the read
 * waits until its index is applied. Invariant I12 checks that for the real server, and the
 * simulated nodes in `kernel/` always wait.
 */
export const readFresh: CreateInvariant = (history) => freshness(history, 'quorum');

/** S23 for lease reads: the check of `readFresh`, valid only under bounded clock drift. */
export const leaseReadFresh: CreateInvariant = (history) => ({
  ...freshness(history, 'lease'),
  needsBoundedDrift: true,
});

const freshness = ({ committed }: History, of: ReadKind): Invariant => ({
  id: 'S23',
  onReadAnswered: ({ node, kind, floorIndex, outcome }, cluster) => {
    if (kind !== of || outcome.type !== 'served') return;
    if (outcome.appliedIndex < floorIndex) {
      throw new InvariantBroken(
        'S23',
        `${node} served a ${kind} read at ${outcome.appliedIndex}; commit index ${floorIndex}`,
      );
    }
    if (outcome.readIndex > outcome.appliedIndex) {
      throw new InvariantBroken(
        'S23',
        `${node} answered a ${kind} read for ${outcome.readIndex} at ${outcome.appliedIndex}`,
      );
    }
    const { view, log } = cluster.node(node);
    if (view?.role !== 'leader') return;
    const ownTerm = committed.findLast(({ index }) => index <= view.commitIndex)?.term;
    if (ownTerm === view.term || log.termAt(view.commitIndex) === view.term) return;
    throw new InvariantBroken(
      'S23',
      `${node} answered a ${kind} read in term ${view.term} before it committed in that term`,
    );
  },
});

/**
 * The reads that one leader received in one term. The times in these fields are step numbers, which
 * count the inputs that all nodes have handled.
 */
interface Reads {
  lastReadId: number;
  /** The step at which each read was registered, by read id. */
  readonly registeredAt: Map<number, number>;
  /** For each voter, the send time of the latest round that it answered. */
  readonly answeredRoundSentAt: Map<NodeId, number>;
}

/**
 * S23: a read is confirmed only by a quorum of replies to rounds sent in this term after the read
 * was registered. Only current voters count, in both halves of a joint configuration
 * (R-058).
 */
export function readConfirmed(): Invariant {
  const rounds = new RoundsSent();
  const byLeader = new Map<NodeId, Reads>();
  let steps = 0;
  return {
    id: 'S23',
    onSent: ({ message }) => {
      if (message.type === 'heartbeat') rounds.note(message, steps);
    },
    onStepped: (event, cluster) => {
      steps += 1;
      const { node, after, cause, view } = event;
      if (after.role !== 'leader') {
        byLeader.delete(node);
        return;
      }
      const reads = readsOf(byLeader, event);
      if (cause.type === 'read' && view.lastReadId !== reads.lastReadId) {
        reads.lastReadId = view.lastReadId;
        reads.registeredAt.set(view.lastReadId, steps);
      }
      if (cause.type === 'message' && cause.message.type === 'heartbeat-response') {
        const { message } = cause;
        const from = message.term === after.term ? rounds.answered(message) : undefined;
        const known = reads.answeredRoundSentAt.get(message.from) ?? Number.NEGATIVE_INFINITY;
        if (from !== undefined && from > known) reads.answeredRoundSentAt.set(message.from, from);
      }
      if (view.confirmedReads.length > 0) assertConfirmed(event, reads, cluster);
    },
  };
}

function readsOf(byLeader: Map<NodeId, Reads>, event: Stepped): Reads {
  const known = becameLeader(event) ? undefined : byLeader.get(event.node);
  if (known !== undefined) return known;
  const { lastReadId }: CoreView = event.view;
  const reads: Reads = { lastReadId, registeredAt: new Map(), answeredRoundSentAt: new Map() };
  byLeader.set(event.node, reads);
  return reads;
}

function assertConfirmed(
  { node, after, view }: Stepped,
  reads: Reads,
  cluster: ClusterProbe,
): void {
  const { configuration } = cluster.node(node).log.configuration;
  for (const { readId } of view.confirmedReads) {
    const registeredAt = reads.registeredAt.get(readId);
    // This read was already checked and is waiting for the next `Ready`.
    if (registeredAt === undefined) continue;
    reads.registeredAt.delete(readId);
    const hasAnswered = (voter: NodeId): boolean =>
      voter === node ||
      (reads.answeredRoundSentAt.get(voter) ?? Number.NEGATIVE_INFINITY) >= registeredAt;
    if (isQuorumOf(configuration, hasAnswered)) continue;
    const all = [...new Set(voterSetsOf(configuration).flat())];
    const count = all.filter(hasAnswered).length;
    const voters = `${count} of ${all.length} voters, itself included`;
    throw new InvariantBroken(
      'S23',
      `${node} confirmed read ${readId} in term ${after.term}, but only ${voters}, answered a ` +
        `round sent after the read began`,
    );
  }
}

/**
 * The tolerance for rounding errors in converting between the simulator's exact time and a node's
 * drifting clock.
 */
const ROUNDING_MS = 0.01;

/** Inputs that do not update the Raft node's time. */
const TIMELESS: ReadonlySet<Cause['type']> = new Set(['compact', 'restored', 'ready']);

/**
 * The promises not to vote that one leader has received in its term. Times are on the leader's
 * clock.
 */
interface LeasePromises {
  /** For each voter, the earliest end of its promise under worst-case drift. */
  readonly promisedUntilMs: Map<NodeId, number>;
  /** The configurations that a candidate may be using. */
  configurations: readonly ConfigurationAt[];
  /** No other node can be elected before this time. */
  untilMs: number;
}

/**
 * S24: voters' promises cover a leader lease under worst-case drift (§6.4.1). A promise of length p
 * starts after its round was sent. It lasts p / (1 + ρ) on a fast voter, which a slow leader
 * measures as p · (1 − ρ) / (1 + ρ). Only the leader's clock is used, so clocks outside the bound
 * cause no false alarm. During a membership change, promises must block a quorum of both
 * configurations.
 */
export function leaseCovered(clockRateBound: number = CLOCK_RATE_BOUND): Invariant {
  const worst = (1 - clockRateBound) / (1 + clockRateBound);
  const rounds = new RoundsSent();
  const byLeader = new Map<NodeId, LeasePromises>();

  return {
    id: 'S24',
    onSent: ({ message }, cluster) => {
      if (message.type !== 'heartbeat' || message.promiseMs === 0) return;
      rounds.note(message, cluster.node(message.from).elapsedMs);
    },
    onStepped: (event, cluster) => {
      const { node, after, cause, view } = event;
      if (after.role !== 'leader') {
        byLeader.delete(node);
        return;
      }
      const cover = coverOf(byLeader, event, cluster);
      if (cause.type === 'message' && cause.message.type === 'heartbeat-response') {
        const { message } = cause;
        const sentMs = message.term === after.term ? rounds.answered(message) : undefined;
        if (sentMs !== undefined) {
          extend(cover, node, message, sentMs + message.promiseMs * worst);
        }
      }
      // The lease time left counts from the last input that updated the node's time, so skip other
      // inputs.
      const leaseLeftMs = TIMELESS.has(cause.type) ? undefined : view.leaseLeftMs;
      assertCovered(event, cover, leaseLeftMs, cluster);
    },
    onReadAnswered: ({ node, kind, outcome }, cluster) => {
      if (kind !== 'lease' || outcome.type !== 'served') return;
      const { elapsedMs } = cluster.node(node);
      const untilMs = byLeader.get(node)?.untilMs ?? Number.NEGATIVE_INFINITY;
      if (elapsedMs <= untilMs + ROUNDING_MS) return;
      throw broken(node, 'serves a lease read', elapsedMs - untilMs);
    },
  };
}

/** Returns the promises that the leader has received, updated for its current configurations. */
function coverOf(
  byLeader: Map<NodeId, LeasePromises>,
  event: Stepped,
  cluster: ClusterProbe,
): LeasePromises {
  const { node, after } = event;
  const { log } = cluster.node(node);
  let cover = becameLeader(event) ? undefined : byLeader.get(node);
  const isKnown =
    cover?.configurations.length === 1 && cover.configurations[0] === log.configuration;
  if (cover !== undefined && isKnown) return cover;
  cover ??= { promisedUntilMs: new Map(), configurations: [], untilMs: 0 };
  cover.configurations = log.possibleConfigurations(after.commitIndex);
  cover.untilMs = coveredUntilMs(node, cover);
  byLeader.set(node, cover);
  return cover;
}

function extend(
  cover: LeasePromises,
  leader: NodeId,
  { from, promiseMs }: HeartbeatResponse,
  untilMs: number,
): void {
  const known = cover.promisedUntilMs.get(from) ?? Number.NEGATIVE_INFINITY;
  if (promiseMs === 0 || untilMs <= known) return;
  cover.promisedUntilMs.set(from, untilMs);
  cover.untilMs = coveredUntilMs(leader, cover);
}

/** The time before which no candidate can get a quorum in any configuration. */
function coveredUntilMs(
  leader: NodeId,
  { promisedUntilMs, configurations }: LeasePromises,
): number {
  const untilMsOf = (id: NodeId): number =>
    id === leader
      ? Number.POSITIVE_INFINITY
      : (promisedUntilMs.get(id) ?? Number.NEGATIVE_INFINITY);
  const blockedUntilMs = configurations.map(({ configuration }) => {
    // A joint configuration needs both majorities, so blocking one is enough.
    const halves = voterSetsOf(configuration).map((half) => {
      const latestFirst = half.map(untilMsOf).sort((a, b) => b - a);
      return latestFirst[Math.ceil(half.length / 2) - 1] ?? Number.NEGATIVE_INFINITY;
    });
    return Math.max(...halves);
  });
  return Math.min(...blockedUntilMs);
}

function assertCovered(
  { node }: Stepped,
  { untilMs }: LeasePromises,
  leaseLeftMs: number | undefined,
  cluster: ClusterProbe,
): void {
  const probe = cluster.node(node);
  const { elapsedMs } = probe;
  const limitMs = untilMs + ROUNDING_MS;
  if (leaseLeftMs !== undefined && leaseLeftMs > 0 && elapsedMs + leaseLeftMs > limitMs) {
    throw broken(node, 'relies on its lease', elapsedMs + leaseLeftMs - untilMs);
  }
  // Also ask whether the lease is held, because a buggy leader may ignore its own expiry.
  if (elapsedMs > limitMs && probe.leaseHeld()) {
    throw broken(node, 'holds its lease', elapsedMs - untilMs);
  }
}

function broken(node: NodeId, what: string, beyondMs: number): InvariantBroken {
  const beyond = Number.isFinite(beyondMs)
    ? `${beyondMs} ms after its followers' promises expire`
    : 'without the promises of a quorum';
  return new InvariantBroken('S24', `${node} ${what} ${beyond}, under worst-case clock drift`);
}

/**
 * Checks invariant S24: once a node leads a later term, no leader of an earlier term considers its
 * own leader lease valid. The check includes frozen leaders, because they could serve a read as
 * soon as they resume.
 */
export const leaseExclusive: CreateInvariant = ({ leaders }) => {
  let latestTerm = 0;
  return {
    id: 'S24',
    needsBoundedDrift: true,
    onStepped: (event, cluster) => {
      const { node, after } = event;
      if (after.role !== 'leader') return;
      if (becameLeader(event)) {
        latestTerm = Math.max(latestTerm, ...leaders.keys(), after.term);
        for (const other of cluster.nodes) assertNoOlderLease(event, other);
      }
      if (after.term >= latestTerm || !cluster.node(node).leaseHeld()) return;
      throw new InvariantBroken(
        'S24',
        `${node} holds its lease of term ${after.term}, but term ${latestTerm} has a leader`,
      );
    },
  };
};

function assertNoOlderLease({ node, after }: Stepped, other: NodeProbe): void {
  if (other.id === node || other.view?.role !== 'leader') return;
  if (other.view.term >= after.term || !other.leaseHeld()) return;
  throw new InvariantBroken(
    'S24',
    `${node} leads term ${after.term} while ${other.id} holds its lease of term ${other.view.term}`,
  );
}

/** The last TimeoutNow message that a leader sent to a transfer target. */
interface Call {
  readonly term: Term;
  /** The last log index with which the transfer target could win. */
  readonly lastIndex: LogIndex;
}

/**
 * S24 for transfers: the target may campaign despite promises. The leader therefore has no lease
 * during a transfer, or afterwards until a later entry commits.
 */
export function leaseGivenUp(): Invariant {
  const calls = new Map<NodeId, Call>();
  return {
    id: 'S24',
    onSent: ({ message }) => {
      if (message.type !== 'timeout-now') return;
      const { from, term, lastIndex } = message;
      calls.set(from, { term, lastIndex });
    },
    onStepped: ({ node, after, view }, cluster) => {
      if (after.role !== 'leader') return;
      const call = calls.get(node);
      const isCalled = call?.term === after.term && after.commitIndex <= call.lastIndex;
      if (view.transferTo === undefined && !isCalled) return;
      if (!cluster.node(node).leaseHeld()) return;
      const successor = view.transferTo ?? 'the node that it sent TimeoutNow to';
      throw new InvariantBroken(
        'S24',
        `${node} holds its lease while transferring leadership to ${successor}`,
      );
    },
  };
}

type Round = Pick<Heartbeat, 'term' | 'round'>;

/** A promise not to vote: the leader's term, and the end of the promise on the voter's clock. */
interface Promised {
  readonly term: Term;
  readonly untilMs: number;
}

/** A voter's promises. They survive restarts, but not the loss of its disk. */
interface Voter {
  /** When the voter first handled each heartbeat, by leader and round. */
  readonly heartbeatTimes: Map<string, number>;
  /** The promise to each leader. Times are on the voter's clock and continue across restarts. */
  readonly promises: Map<NodeId, Promised>;
  /** The latest term in which the voter saw each node lead. */
  readonly leaderTerms: Map<NodeId, Term>;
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
    const voter: Voter = { heartbeatTimes: new Map(), promises: new Map(), leaderTerms: new Map() };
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
    onDiskWiped: ({ node }) => {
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
          if (!voter.heartbeatTimes.has(key)) voter.heartbeatTimes.set(key, elapsedMs);
        }
        const speaksAsLeader = message.type === 'heartbeat' || message.type === 'append-request';
        if (speaksAsLeader && message.term === after.term) {
          voter.leaderTerms.set(message.from, message.term);
        }
      }
      if (after.role === 'leader') voter.leaderTerms.set(node, after.term);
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
      const { heartbeatTimes, promises } = voterOf(from);
      const handledAt = heartbeatTimes.get(roundKey(to, message));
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
  { leaderTerms, promises }: Voter,
  elapsedMs: number,
): void {
  const votedForLeaderOf = leaderTerms.get(voted) ?? 0;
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
