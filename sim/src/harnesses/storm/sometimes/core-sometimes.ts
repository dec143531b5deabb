import type { LogIndex, Message, NodeId, Term, VoteRequest } from '@raftd/raft';
import { becameLeader } from '../../../checkers/invariants/invariant.js';
import type { ClusterProbe } from '../../../kernel/cluster-probe.js';
import type { Crashed, ReadAnswered, Stepped } from '../../../kernel/events.js';
import { halvesOf } from '../../../kernel/quorums.js';
import type { StormEvent, StormObserver } from '../events.js';
import type { SometimesTally } from './sometimes.js';

/**
 * Counts, for the coverage report, the Raft situations that a run reaches in elections,
 * replication, crashes and reads.
 */
export class CoreSometimes implements StormObserver {
  readonly wants = [
    'stepped',
    'sent',
    'delivered',
    'lost',
    'crashed',
    'restarted',
    'read-answered',
  ] as const;
  readonly #cluster: ClusterProbe;
  readonly #tally: SometimesTally;
  readonly #down = new Set<NodeId>();
  /** Terms in which a node refused a vote because it had voted for another candidate. */
  readonly #shared = new Set<Term>();
  readonly #won = new Set<Term>();
  #highestCommit = 0;

  constructor(cluster: ClusterProbe, tally: SometimesTally) {
    this.#cluster = cluster;
    this.#tally = tally;
  }

  observe(event: StormEvent): void {
    switch (event.type) {
      case 'stepped':
        this.#onStepped(event);
        return;
      case 'sent':
        this.#onSent(event.message);
        return;
      case 'delivered':
        if (event.copy === 'duplicate' && event.message.type === 'append-request') {
          this.#tally.count('duplicate append arrives');
        }
        return;
      case 'lost': {
        const { message } = event;
        const isVote = message.type === 'vote-response' && message.granted;
        if (isVote) this.#tally.count('vote reply lost after it was durable');
        return;
      }
      case 'crashed':
        this.#onCrashed(event);
        return;
      case 'restarted':
        this.#down.delete(event.node);
        return;
      case 'read-answered':
        this.#onRead(event);
        return;
      default:
    }
  }

  /** Counts split votes at the end, when it is known that the term had no winner. */
  finish(): void {
    for (const term of this.#shared) if (!this.#won.has(term)) this.#tally.count('split vote');
  }

  #onStepped(event: Stepped): void {
    const { before, after, log } = event;
    if (event.cause.type === 'message') this.#onMessage(event, event.cause.message);
    if (event.cause.type === 'peer-down' && before?.role === 'follower') {
      const { leaderId } = before;
      if (leaderId !== undefined && after.leaderId === undefined) {
        this.#tally.count(
          `${this.#down.has(leaderId) ? 'crashed' : 'running'} leader reported down`,
        );
      }
    }
    if (log.removed >= 3 && before !== undefined) {
      this.#tally.count('follower truncates three or more entries');
    }
    this.#onCommit(event);
    if (before === undefined || before.role === after.role) return;
    if (becameLeader(event)) this.#onVictory(event);
    if (before.term !== after.term) return;
    if (before.role === 'leader') this.#tally.count('leader steps down without a quorum');
  }

  #onMessage(event: Stepped, message: Message): void {
    const { before } = event;
    if (before === undefined) return;
    const fromLeader = message.type === 'append-request' || message.type === 'heartbeat';
    if (message.term < before.term) this.#tally.count('message of an older term discarded');
    if (before.role === 'candidate' && fromLeader && message.term === before.term) {
      this.#tally.count('candidate hears from a leader of the same term');
    }
    if (before.role === 'leader' && message.term >= before.term + 2) {
      this.#tally.count('leader sees a term at least two higher');
    }
    if (message.type === 'vote-request') this.#onVoteRequest(event, message);
  }

  #onVoteRequest({ node, after }: Stepped, request: VoteRequest): void {
    if (after.term !== request.term) return;
    if (after.votedFor === undefined) {
      const lastTerm = this.#cluster.node(node).log.termAt(after.lastIndex) ?? 0;
      const isBehind =
        request.lastTerm === lastTerm
          ? request.lastIndex < after.lastIndex
          : request.lastTerm < lastTerm;
      // A node may also refuse an up-to-date candidate, so the logs must be compared.
      if (isBehind) this.#tally.count('vote refused because the candidate log is behind');
    } else if (after.votedFor !== request.from) this.#shared.add(after.term);
  }

  #onVictory({ node, after }: Stepped): void {
    this.#won.add(after.term);
    const { nodes } = this.#cluster;
    if (nodes.some(({ id, view }) => id !== node && view?.role === 'leader')) {
      this.#tally.count('two leaders of different terms at once');
    }
    const { log } = this.#cluster.node(node);
    for (let index = this.#highestCommit + 1; index < log.lastIndex; index += 1) {
      const { holders, quorum } = this.#holders(node, index as LogIndex);
      if (holders < quorum) continue;
      this.#tally.count('old-term entry on a majority, not committed');
      return;
    }
  }

  #onCommit({ node, before, after }: Stepped): void {
    if (after.commitIndex <= this.#highestCommit) return;
    this.#highestCommit = after.commitIndex;
    if (after.role !== 'leader' || before === undefined) return;
    const { holders, quorum } = this.#holders(node, after.commitIndex);
    if (quorum > 1 && holders === quorum) this.#tally.count('commit by the smallest quorum');
  }

  /** How many voters have this node's entry on disk, and the quorum size. */
  #holders(node: NodeId, index: LogIndex): { readonly holders: number; readonly quorum: number } {
    const { log } = this.#cluster.node(node);
    const term = log.termAt(index);
    const [voters = []] = halvesOf(log.configuration.configuration);
    const holders = voters.filter(
      (id) => this.#cluster.node(id).disk.entryAt(index)?.term === term,
    );
    return { holders: holders.length, quorum: (voters.length >> 1) + 1 };
  }

  #onSent(message: Message): void {
    if (message.type === 'append-rejected') this.#tally.count('append refused with a hint');
    if (message.type !== 'pre-vote-response') return;
    this.#tally.count(message.granted ? 'pre-vote granted' : 'pre-vote refused');
  }

  #onCrashed({ node, lostWrites, landedWrites }: Crashed): void {
    if (lostWrites > 0) this.#tally.count('unsynced write lost');
    if (landedWrites > 0) this.#tally.count('crash between persist and send');
    // Track crashes explicitly, because a running node also has no view until it joins a cluster.
    this.#down.add(node);
    const [voters = []] = halvesOf(this.#cluster.node(node).log.configuration.configuration);
    if (voters.every((id) => this.#down.has(id))) this.#tally.count('all nodes down at once');
  }

  #onRead({ kind, outcome }: ReadAnswered): void {
    if (kind === 'lease') {
      this.#tally.count(outcome.type === 'served' ? 'lease read served' : 'lease read refused');
      return;
    }
    if (outcome.type === 'served') this.#tally.count('read waits for a quorum round');
    if (outcome.type === 'aborted') this.#tally.count('pending read aborted by loss of leadership');
  }
}
