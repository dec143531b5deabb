import type { LogIndex, LogWrite, Message, NodeId, Term, VoteRequest } from '@raftd/raft';
import { becameLeader } from '../../../checkers/invariants/invariant.js';
import type { ClusterProbe } from '../../../kernel/cluster-probe.js';
import type { Crashed, ReadAnswered, Stepped } from '../../../kernel/events.js';
import { voterSetsOf, isJoint, isVoterOf } from '../../../kernel/quorums.js';
import type { StormProbe } from '../cluster.js';
import type {
  AdminRequestEnded,
  MachineApplied,
  NodeEnded,
  SnapshotFetched,
  StormEvent,
  StormObserver,
} from '../events.js';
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
  /** The nodes that have crashed and not restarted. */
  readonly #down = new Set<NodeId>();
  /** Terms in which a node refused a vote because it had voted for another candidate. */
  readonly #contestedTerms = new Set<Term>();
  /** The terms in which a node became leader. */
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
    for (const term of this.#contestedTerms)
      if (!this.#won.has(term)) this.#tally.count('split vote');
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
    if (becameLeader(event)) this.#onElected(event);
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
    } else if (after.votedFor !== request.from) this.#contestedTerms.add(after.term);
  }

  #onElected({ node, after }: Stepped): void {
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

  /** Returns how many voters have `node`'s entry at `index` on disk, and the quorum size. */
  #holders(node: NodeId, index: LogIndex): { readonly holders: number; readonly quorum: number } {
    const { log } = this.#cluster.node(node);
    const term = log.termAt(index);
    const [voters = []] = voterSetsOf(log.configuration.configuration);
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
    const [voters = []] = voterSetsOf(this.#cluster.node(node).log.configuration.configuration);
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

/** Counts membership changes and leadership transfers. */
export class MemberSometimes implements StormObserver {
  readonly wants = ['stepped', 'crashed', 'node-ended', 'emptied', 'administered'] as const;
  readonly #cluster: StormProbe;
  readonly #tally: SometimesTally;
  /** The index of each node's active configuration. */
  readonly #configurations = new Map<NodeId, number>();
  /** For each leader, whether a membership change was in progress at its last step. */
  readonly #changing = new Map<NodeId, boolean>();

  constructor(cluster: StormProbe, tally: SometimesTally) {
    this.#cluster = cluster;
    this.#tally = tally;
    const { members } = cluster.configuration;
    if (members.length === 1) tally.count('single-node cluster');
    if (members.length % 2 === 0) tally.count('cluster of even size');
  }

  observe(event: StormEvent): void {
    switch (event.type) {
      case 'stepped':
        this.#onStepped(event);
        return;
      case 'crashed':
        this.#onCrashed(event);
        return;
      case 'node-ended':
        this.#onEnded(event);
        return;
      case 'emptied':
        this.#configurations.delete(event.node);
        this.#tally.count('node rejoins with an empty disk');
        return;
      case 'administered':
        this.#onAdminRequestEnded(event);
        return;
      default:
    }
  }

  #onStepped(event: Stepped): void {
    const { node, before, after, view, log } = event;
    if (after.role === 'leader') {
      const isChanging = view.configurationIndex > after.commitIndex || isJoint(view.configuration);
      this.#changing.set(node, isChanging);
    } else this.#changing.delete(node);
    const known = this.#configurations.get(node) ?? 0;
    const { configurationIndex } = view;
    if (configurationIndex !== known) {
      this.#configurations.set(node, configurationIndex);
      const isCut = before !== undefined && log.truncatedFrom !== undefined && !log.isReplaced;
      if (isCut && configurationIndex < known) this.#tally.count('membership change rolled back');
      if (before?.role === 'leader' && configurationIndex > known) this.#onChange(event);
    }
    const hasLeft = before?.role === 'leader' && after.role !== 'leader';
    if (hasLeft && before.term === after.term && !isVoterOf(view.configuration, node)) {
      this.#tally.count('leader removes itself');
    }
  }

  /** Called when a leader appends a new configuration. */
  #onChange({ node, view }: Stepped): void {
    const { log } = this.#cluster.node(node);
    const [former] = log.configurationsFrom(view.configurationIndex - 1);
    if (former === undefined) return;
    const [before = []] = voterSetsOf(former.configuration);
    const [after = []] = voterSetsOf(view.configuration);
    const isEnd = isJoint(former.configuration) && !isJoint(view.configuration);
    if (isEnd) {
      this.#tally.count('voter replaced in a joint change');
      const isInherited = log.termAt(former.index) !== view.term;
      if (isInherited) this.#tally.count('joint change finished by another leader');
    }
    const isLearner = (id: NodeId): boolean =>
      former.configuration.members.some((one) => one.id === id && one.role === 'learner');
    const isPromoted = after.some((id) => !before.includes(id) && isLearner(id));
    if (isPromoted || isEnd) this.#tally.count('learner promoted');
  }

  #onCrashed({ node }: Crashed): void {
    if (this.#changing.get(node) === true) {
      this.#tally.count('leader crashes during a membership change');
    }
    this.#changing.delete(node);
  }

  #onEnded({ node, code }: NodeEnded): void {
    if (code === 'REMOVED') this.#tally.count('removed node exits');
    if (code === 'SNAPSHOT_UNUSABLE')
      this.#tally.count('corrupt snapshot detected during a restore');
    if (code !== 'STOPPED') return;
    const { view } = this.#cluster.node(node);
    if (view?.role !== 'leader' && view?.leaderId !== undefined) {
      this.#tally.count('leader transfers leadership on shutdown');
    }
  }

  #onAdminRequestEnded({ request, outcome }: AdminRequestEnded): void {
    if (request === 'check of states' && outcome === 'done')
      this.#tally.count('replica states compared');
    if (!request.startsWith('transfer')) return;
    if (outcome === 'done') this.#tally.count('leadership transfer completed');
    if (outcome === 'TRANSFER_FAILED') this.#tally.count('leadership transfer failed');
  }
}

/**
 * Counts how often a run reaches each snapshot scenario, such as a resumed download or a fencing
 * token issued by a node that has restored a snapshot.
 */
export class SnapshotSometimes implements StormObserver {
  readonly wants = [
    'write-done',
    'snapshot-fetched',
    'crashed',
    'stepped',
    'restored',
    'machine-applied',
  ] as const;
  readonly #tally: SometimesTally;
  /** The sending node of each snapshot download in progress, by receiving node. */
  readonly #fetching = new Map<NodeId, NodeId>();
  /** Nodes that restored a snapshot and have issued no grant since. */
  readonly #restored = new Set<NodeId>();
  #appliedIndex = 0;

  constructor(tally: SometimesTally) {
    this.#tally = tally;
  }

  observe(event: StormEvent): void {
    switch (event.type) {
      case 'write-done':
        this.#onWritten(event.write);
        return;
      case 'snapshot-fetched':
        this.#onFetched(event);
        return;
      case 'crashed':
        this.#onCrashed(event.node);
        return;
      case 'stepped':
        this.#onStepped(event);
        return;
      case 'restored':
        this.#restored.add(event.node);
        return;
      case 'machine-applied':
        this.#onApplied(event);
        return;
      default:
    }
  }

  #onWritten({ start }: LogWrite): void {
    if (start !== undefined) this.#tally.count('log begins with a snapshot');
  }

  #onFetched({ node, from, fromPart, outcome }: SnapshotFetched): void {
    if (outcome === 'begun') this.#fetching.set(node, from);
    else this.#fetching.delete(node);
    if (outcome === 'begun' && fromPart > 0) this.#tally.count('snapshot download resumed');
    if (outcome === 'complete') this.#tally.count('snapshot sent');
  }

  #onCrashed(node: NodeId): void {
    this.#restored.delete(node);
    for (const [to, from] of this.#fetching) {
      if (to !== node && from !== node) continue;
      this.#fetching.delete(to);
      this.#tally.count('snapshot interrupted by a crash');
    }
  }

  #onStepped({ cause, log }: Stepped): void {
    if (cause.type !== 'install') return;
    this.#tally.count(
      log.isReplaced
        ? 'snapshot installed'
        : 'snapshot ignored because the log already has its entries',
    );
  }

  /**
   * Counts tokens that a node issues after it has restored a snapshot. The first node to apply an
   * entry counts as issuing its token.
   */
  #onApplied({ node, index, changes }: MachineApplied): void {
    if (index <= this.#appliedIndex) return;
    this.#appliedIndex = index;
    const isGrant = changes?.events.some(({ type }) => type === 'granted') ?? false;
    if (isGrant && this.#restored.delete(node)) this.#tally.count('grant after a restore');
  }
}
