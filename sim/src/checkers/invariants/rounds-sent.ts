import type { Heartbeat, HeartbeatResponse, NodeId, Term } from '@raftd/raft';

/**
 * The number of heartbeat send times that the checker keeps per leader and term. It exceeds the
 * number that the Raft core keeps, so the checker never forgets a send time that the core still
 * uses.
 */
const ROUNDS_MAX = 4096;

interface Leadership {
  readonly term: Term;
  readonly sentAt: Map<number, number>;
}

/**
 * Records when each leader's heartbeat rounds were sent, independently of the core's own records.
 * The caller chooses the clock.
 */
export class RoundsSent {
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
