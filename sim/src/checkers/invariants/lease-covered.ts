import type { HeartbeatResponse, NodeId } from '@raftd/raft';
import { CLOCK_RATE_BOUND } from '../../kernel/clock-rate-bound.js';
import type { ClusterProbe } from '../../kernel/cluster-probe.js';
import type { ConfigurationAt } from '../../kernel/committed-log.js';
import type { Cause, Stepped } from '../../kernel/events.js';
import { halvesOf } from '../../kernel/quorums.js';
import type { Invariant } from './invariant.js';
import { becameLeader, InvariantBroken } from './invariant.js';
import { RoundsSent } from './rounds-sent.js';

/**
 * The tolerance for rounding errors in converting between the simulator's exact time and a node's
 * drifting clock.
 */
const ROUNDING_MS = 0.01;

/** Inputs that do not update the Raft node's time. */
const TIMELESS: ReadonlySet<Cause['type']> = new Set(['compact', 'restored', 'ready']);

/** The promises of one leadership term. Times are on the leader's clock. */
interface Cover {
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
  const byLeader = new Map<NodeId, Cover>();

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
      // Counted from the last input that updated the time.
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

function coverOf(byLeader: Map<NodeId, Cover>, event: Stepped, cluster: ClusterProbe): Cover {
  const { node, after } = event;
  const { log } = cluster.node(node);
  let cover = becameLeader(event) ? undefined : byLeader.get(node);
  const isKnown =
    cover?.configurations.length === 1 && cover.configurations[0] === log.configuration;
  if (cover !== undefined && isKnown) return cover;
  cover ??= { promisedUntilMs: new Map(), configurations: [], untilMs: 0 };
  cover.configurations = log.configurationsBeside(after.commitIndex);
  cover.untilMs = coveredUntilMs(node, cover);
  byLeader.set(node, cover);
  return cover;
}

function extend(
  cover: Cover,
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
function coveredUntilMs(leader: NodeId, { promisedUntilMs, configurations }: Cover): number {
  const untilMsOf = (id: NodeId): number =>
    id === leader
      ? Number.POSITIVE_INFINITY
      : (promisedUntilMs.get(id) ?? Number.NEGATIVE_INFINITY);
  const blockedUntilMs = configurations.map(({ configuration }) => {
    // A joint configuration needs both majorities, so blocking one is enough.
    const halves = halvesOf(configuration).map((half) => {
      const latestFirst = half.map(untilMsOf).sort((a, b) => b - a);
      return latestFirst[Math.ceil(half.length / 2) - 1] ?? Number.NEGATIVE_INFINITY;
    });
    return Math.max(...halves);
  });
  return Math.min(...blockedUntilMs);
}

function assertCovered(
  { node }: Stepped,
  { untilMs }: Cover,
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
