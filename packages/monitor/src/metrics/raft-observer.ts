import type { ActivityEvent } from '@raftd/dashboard';
import type { Message, NodeId, Raft } from '@raftd/raft';
import type { Counter, Histogram } from 'prom-client';
import type { Instruments } from './instruments.js';

const CHANGES_KEPT = 200;
const ELECTION_BUCKETS = [0.01, 0.05, 0.1, 0.2, 0.35, 0.5, 0.75, 1, 2, 5, 10, 30, 60];

/**
 * The round-trip time to each peer is sampled at most once in this interval, because reads can
 * trigger many heartbeats.
 */
const PROBE_EVERY_MS = 100;

interface Probe {
  readonly term: number;
  readonly round: number;
  readonly sentMs: number;
  readonly nextAtMs: number;
  isAnswered: boolean;
}

/** Derives leader changes and peer latency from the messages of a Raft node. */
export class RaftObserver {
  /** Undefined until the cluster has formed. */
  raft: Raft | undefined;
  /** The recent leader changes, oldest first. */
  readonly leaderChanges: ActivityEvent[] = [];
  /** Counts the leader changes. */
  readonly #changes: Counter;
  /** The time from the last contact with a leader until a new one was known. */
  readonly #duration: Histogram;
  readonly #roundTrip: Histogram;
  /** By peer, the latest message whose round trip is being timed. */
  readonly #probes = new Map<NodeId, Probe>();
  /** The latest term in which a leader was known. */
  #leaderTerm = 0;
  /** When this node last had contact with a leader, on Raft's clock. */
  #leaderContactMs: number | undefined;

  constructor(metrics: Instruments) {
    this.#changes = metrics.counter(
      'leader_changes_total',
      'Raft leader changes that this node has seen since it started.',
    );
    this.#duration = metrics.histogram(
      'raft_election_duration_seconds',
      'Time from the last contact with a Raft leader until a new leader was known.',
      { buckets: ELECTION_BUCKETS },
    );
    this.#roundTrip = metrics.histogram(
      'peer_round_trip_seconds',
      'Round-trip time of heartbeats, measured by the leader.',
      { labelNames: ['peer'] },
    );
  }

  /** Inspects an outgoing Raft message, to detect a new leader and to start timing a heartbeat. */
  onSend(message: Message): void {
    if (this.raft === undefined) return;
    const { nowMs, hardState } = this.raft.state;
    if (hardState.term !== this.#leaderTerm) this.#checkLeader(this.raft);
    const isContact = message.type === 'heartbeat' || message.type === 'heartbeat-response';
    if (isContact && message.term === this.#leaderTerm) this.#leaderContactMs = nowMs;
    if (message.type !== 'heartbeat') return;
    const { to, term, round } = message;
    const probe = this.#probes.get(to);
    if (probe?.term === term && (!probe.isAnswered || nowMs < probe.nextAtMs)) return;
    const nextAtMs = nowMs + PROBE_EVERY_MS;
    this.#probes.set(to, { term, round, sentMs: performance.now(), nextAtMs, isAnswered: false });
  }

  /**
   * Inspects an incoming Raft message, and records the round trip if it answers a timed heartbeat.
   */
  onReceive(message: Message): void {
    if (message.type !== 'heartbeat-response') return;
    const probe = this.#probes.get(message.from);
    if (probe?.term !== message.term || probe.isAnswered || message.round < probe.round) return;
    probe.isAnswered = true;
    // A reply to a later heartbeat means that the timed one was lost, so record no sample.
    if (message.round > probe.round) return;
    this.#roundTrip.observe({ peer: message.from }, (performance.now() - probe.sentMs) / 1_000);
  }

  /** Removes the round-trip time metrics of nodes that are no longer members. */
  keepPeers(peers: readonly { readonly id: NodeId }[]): void {
    for (const peer of this.#probes.keys()) {
      if (peers.some(({ id }) => id === peer)) continue;
      this.#probes.delete(peer);
      this.#roundTrip.remove({ peer });
    }
  }

  #checkLeader(raft: Raft): void {
    const leader = raft.leader();
    if (leader === undefined) return;
    const { nowMs, hardState } = raft.state;
    const gapMs = this.#leaderContactMs === undefined ? undefined : nowMs - this.#leaderContactMs;
    this.#leaderTerm = hardState.term;
    this.#leaderContactMs = nowMs;
    this.leaderChanges.push({
      type: 'raft',
      atMs: Date.now(),
      leader,
      term: hardState.term,
      gapMs,
    });
    if (this.leaderChanges.length > CHANGES_KEPT) this.leaderChanges.shift();
    if (gapMs === undefined) return;
    this.#changes.inc();
    this.#duration.observe(gapMs / 1_000);
  }
}

/** How many more voters can fail. Negative if the live ones are not a quorum. */
export function failureTolerance(raft: Raft, isUp: (id: NodeId) => boolean): number {
  const spare = (voters: readonly NodeId[]): number =>
    voters.filter(isUp).length - Math.floor(voters.length / 2) - 1;
  return Math.min(...raft.state.membership.halves.map(spare));
}
