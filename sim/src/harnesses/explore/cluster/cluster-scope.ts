import type { Message, NodeId } from '@raftd/raft';
import { avalanche } from '../../../kernel/random.js';
import type { Scope, StateWriter, Violation, Visit } from '../scope.js';
import type { ClusterBounds } from './bounds.js';
import { ClusterRules, type ClusterState } from './cluster-rules.js';
import { type NodeSet, renamedCode, winningSets } from './facts.js';
import { describeInput, type Input, type LocalInput } from './input.js';
import { type InternedNode, NodeSpace, type Transition } from './node-space.js';

/**
 * The inputs that complete or discard a node's pending disk write. Any write that is pending after
 * such an input has therefore just started.
 */
const ENDS_WRITES: ReadonlySet<Input['type']> = new Set(['land', 'crash', 'elect']);

/** New values for the state's counters, such as the number of crashes, which the bounds limit. */
type Spent = Partial<Omit<ClusterState, 'nodes' | 'sent' | 'votes' | 'leaders' | 'committed'>>;

/** The cause of a step at one node: a message id or another input. */
type Cause =
  | { readonly position: number; readonly message: number; readonly input?: undefined }
  | { readonly position: number; readonly input: Input };

/** One node of one cluster state, whose steps are passed to `visit`. */
interface Actor {
  readonly state: ClusterState;
  readonly position: number;
  readonly node: InternedNode;
  readonly visit: Visit<ClusterState>;
}

/** A cluster of real cores with every event order that the bounds allow. */
export class ClusterScope implements Scope<ClusterState> {
  readonly name: string;
  /** The interned node states and messages that a `ClusterState` refers to by id. */
  readonly space: NodeSpace;
  readonly #bounds: ClusterBounds;
  readonly #rules: ClusterRules;
  readonly #canonicalForm: CanonicalForm;

  constructor(bounds: ClusterBounds) {
    this.name = bounds.name;
    this.#bounds = bounds;
    this.space = new NodeSpace(bounds);
    this.#rules = new ClusterRules(this.space);
    this.#canonicalForm = new CanonicalForm(this.space);
  }

  initial(): ClusterState {
    const nodes = this.space.initialNodes();
    return {
      nodes,
      sent: [],
      votes: [],
      leaders: [],
      committed: [],
      crashes: nodes.map(() => 0),
      slowWrites: 0,
      campaigns: 0,
      values: 0,
      changes: 0,
      snapshots: 0,
      heartbeats: 0,
      contactLosses: 0,
      broken: undefined,
    };
  }

  encode(state: ClusterState, into: StateWriter): void {
    this.#canonicalForm.write(state, into);
  }

  violation(state: ClusterState): Violation | undefined {
    return state.broken;
  }

  successors(state: ClusterState, visit: Visit<ClusterState>): void {
    for (const message of state.sent) this.#visitMessage(state, message, visit);
    for (let position = 0; position < state.nodes.length; position += 1) {
      const node = this.space.node(state.nodes[position] as number);
      this.#visitLocal({ state, position, node, visit });
    }
  }

  #visitMessage(state: ClusterState, message: number, visit: Visit<ClusterState>): void {
    const position = this.space.receiverOf(message);
    const turn = this.space.deliver(state.nodes[position] as number, message);
    const next = this.#after(state, position, turn);
    if (next !== undefined) this.#visitWrite(state, next, { position, message }, visit);
  }

  #visitLocal(actor: Actor): void {
    const { state, node } = actor;
    if (node.pending !== undefined) this.#visitInput(actor, { type: 'land' }, {});
    this.#visitCrashes(actor);
    this.#visitTimers(actor);
    this.#visitSnapshots(actor);
    if (node.facts.role !== 'leader') return;
    this.#visitChanges(actor);
    const values = state.values + 1;
    if (values <= this.#bounds.valuesMax && this.#hasRoom(node) && this.#mayPropose(state, node)) {
      this.#visitInput(actor, { type: 'propose', value: values }, { values });
    }
    const heartbeats = state.heartbeats + 1;
    if (heartbeats <= this.#bounds.heartbeatsMax) {
      this.#visitInput(actor, { type: 'beat' }, { heartbeats });
    }
  }

  /**
   * Whether a client may propose a value to this leader. If elections take one step, only the
   * newest leader gets proposals, because a proposal to an older leader is equivalent to one made
   * before the election.
   */
  #mayPropose({ leaders }: ClusterState, { facts }: InternedNode): boolean {
    return this.#bounds.votes === 'messages' || facts.term + 1 === leaders.length;
  }

  /** Whether the node's log is shorter than `entriesMax`. */
  #hasRoom({ facts }: InternedNode): boolean {
    return facts.log.length < this.#bounds.entriesMax;
  }

  #visitSnapshots(actor: Actor): void {
    const { state, node } = actor;
    if (node.requestedSnapshot !== undefined) this.#visitInput(actor, { type: 'install' }, {});
    const snapshots = state.snapshots + 1;
    if (snapshots > this.#bounds.snapshotsMax || node.facts.appliedIndex === 0) return;
    this.#visitInput(actor, { type: 'compact' }, { snapshots });
  }

  #visitChanges(actor: Actor): void {
    const { state, node } = actor;
    const changes = state.changes + 1;
    if (changes > this.#bounds.changesMax || !this.#hasRoom(node)) return;
    if (!this.#mayPropose(state, node)) return;
    const [voters = 0] = node.facts.voters;
    for (const target of targetsOf(voters, this.#bounds)) {
      this.#visitInput(actor, { type: 'change', voters: target }, { changes });
    }
  }

  #visitCrashes(actor: Actor): void {
    const { state, position, node } = actor;
    const { crashesMax, crashesPerNodeMax } = this.#bounds;
    if ((state.crashes[position] as number) >= crashesPerNodeMax) return;
    if (state.crashes.reduce((sum, count) => sum + count, 0) >= crashesMax) return;
    const crashes = state.crashes.slice();
    crashes[position] = (crashes[position] as number) + 1;
    this.#visitInput(actor, { type: 'crash', landed: false }, { crashes });
    if (node.pending === undefined) return;
    this.#visitInput(actor, { type: 'crash', landed: true }, { crashes });
  }

  #visitTimers(actor: Actor): void {
    const { state, node } = actor;
    const { contact, votes, campaignsMax, contactLossesMax, termsMax } = this.#bounds;
    const campaigns = state.campaigns + 1;
    if (campaigns <= campaignsMax && node.facts.term < termsMax && this.#hasRoom(node)) {
      if (votes === 'at-once') this.#visitElections(actor);
      else if (contact === 'free') {
        this.#visitInput(actor, { type: 'campaign' }, { campaigns });
      } else if (isUnheard(node)) {
        this.#visitInput(actor, { type: 'timer' }, { campaigns });
      }
    }
    const contactLosses = state.contactLosses + 1;
    if (contact === 'free' || contactLosses > contactLossesMax || isUnheard(node)) return;
    if (node.facts.role !== 'follower') return;
    this.#visitInput(actor, { type: this.#bounds.loss ?? 'silence' }, { contactLosses });
  }

  #visitElections(actor: Actor): void {
    const { state, position, node, visit } = actor;
    const { nodeCount } = this.#bounds;
    for (const set of winningSets(node.facts.voters, position, nodeCount)) {
      const voters = this.space.ids.flatMap((_, at) => (((set >> at) & 1) === 1 ? [at] : []));
      const next = this.#elected(state, position, voters);
      if (next === undefined) continue;
      const campaigns = state.campaigns + 1;
      const names = voters.map((voter) => this.space.ids[voter] as NodeId);
      const input: Input = { type: 'elect', voters: names };
      this.#visitWrite(state, { ...next, campaigns }, { position, input }, visit);
    }
  }

  /** Runs an election with these voters in one step. Returns undefined if one refuses. */
  #elected(
    state: ClusterState,
    position: number,
    voters: readonly number[],
  ): ClusterState | undefined {
    const campaign = this.space.applyLocalInput(state.nodes[position] as number, {
      type: 'campaign',
    });
    const asked: number[] = [];
    let next = this.#afterWrite(this.#after(state, position, campaign) ?? state, position, asked);
    const sent = [...campaign.sent, ...asked];
    for (const voter of voters) {
      if (next.broken !== undefined) return next;
      const request = this.#find(sent, 'vote-request', voter);
      if (request === undefined) return undefined;
      const granted = this.#granted(next, { position, voter, request });
      if (granted === undefined) return undefined;
      next = granted;
    }
    return next === state ? undefined : next;
  }

  /** Delivers a vote request and its reply. Returns undefined if the voter refuses. */
  #granted(
    state: ClusterState,
    { position, voter, request }: Record<'position' | 'voter' | 'request', number>,
  ): ClusterState | undefined {
    const answer = this.space.deliver(state.nodes[voter] as number, request);
    const answers: number[] = [];
    const next = this.#afterWrite(this.#after(state, voter, answer) ?? state, voter, answers);
    const response = this.#find([...answer.sent, ...answers], 'vote-response', position);
    if (next.broken !== undefined) return next;
    if (response === undefined || !this.#isGrant(response)) return undefined;
    const count = this.space.deliver(next.nodes[position] as number, response);
    return this.#after(next, position, count) ?? next;
  }

  #isGrant(number: number): boolean {
    const message = this.space.message(number);
    return message.type === 'vote-response' && message.granted;
  }

  #find(sent: readonly number[], type: Message['type'], receiver: number): number | undefined {
    return sent.find(
      (message) =>
        this.space.message(message).type === type && this.space.receiverOf(message) === receiver,
    );
  }

  #visitInput({ state, position, visit }: Actor, input: LocalInput, spent: Spent): void {
    const turn = this.space.applyLocalInput(state.nodes[position] as number, input);
    const next = this.#after(state, position, turn);
    if (next === undefined) return;
    this.#visitWrite(state, { ...next, ...spent }, { position, input }, visit);
  }

  /**
   * Visits the successors in which a write completes immediately or, if the bounds allow, in a
   * later step.
   */
  #visitWrite(
    state: ClusterState,
    next: ClusterState,
    cause: Cause,
    visit: Visit<ClusterState>,
  ): void {
    const { position } = cause;
    const { pending } = this.space.node(next.nodes[position] as number);
    const before = this.space.node(state.nodes[position] as number).pending;
    const isDone = cause.input !== undefined && ENDS_WRITES.has(cause.input.type);
    if (pending === undefined || (before !== undefined && !isDone)) {
      visit(() => this.#describe(cause), next);
      return;
    }
    visit(() => this.#describe(cause), this.#afterWrite(next, position));
    if (state.slowWrites >= this.#bounds.slowWritesMax) return;
    const slow = { ...next, slowWrites: next.slowWrites + 1 };
    visit(() => `${this.#describe(cause)}; its write is delayed`, slow);
  }

  /** Completes all pending writes of a node, and adds the messages that it then sends to `sent`. */
  #afterWrite(state: ClusterState, position: number, sent: number[] = []): ClusterState {
    let landed = state;
    while (landed.broken === undefined) {
      const number = landed.nodes[position] as number;
      if (this.space.node(number).pending === undefined) break;
      const turn = this.space.applyLocalInput(number, { type: 'land' });
      sent.push(...turn.sent);
      landed = this.#after(landed, position, turn) ?? landed;
    }
    return landed;
  }

  /**
   * Returns the cluster state after one node has handled an input, or undefined if nothing changed.
   */
  #after(state: ClusterState, position: number, turn: Transition): ClusterState | undefined {
    const isSame = turn.next === state.nodes[position] && turn.broken === undefined;
    if (isSame && holdsAll(state.sent, turn.deliverable)) return undefined;
    const newlySent = turn.deliverable.filter((message) => !state.sent.includes(message));
    const nodes = state.nodes.slice();
    nodes[position] = turn.next;
    const sent = this.#withSent(state, newlySent, nodes);
    const judged = turn.needsClusterCheck
      ? this.#rules.check({ state, position, nodes, votes: turn.votes })
      : undefined;
    const { acknowledged } = turn;
    const broken = judged?.broken ?? turn.broken;
    // Copy field by field, because an object spread costs a quarter of the search time.
    return {
      nodes,
      sent,
      votes: judged?.votes ?? state.votes,
      leaders: judged?.leaders ?? state.leaders,
      committed: judged?.committed ?? state.committed,
      crashes: state.crashes,
      slowWrites: state.slowWrites,
      campaigns: state.campaigns,
      values: state.values,
      changes: state.changes,
      snapshots: state.snapshots,
      heartbeats: state.heartbeats,
      contactLosses: state.contactLosses,
      broken: broken ?? this.#rules.checkAcknowledged(nodes, position, acknowledged),
    };
  }

  /** Returns the messages that may still arrive after `newlySent` were sent. */
  #withSent(
    { sent }: ClusterState,
    newlySent: readonly number[],
    nodes: readonly number[],
  ): readonly number[] {
    if (this.#bounds.network === 'everything') {
      return newlySent.length === 0 ? sent : [...sent, ...newlySent];
    }
    const links = newlySent.map((message) => this.space.linkOf(message));
    const kept = sent.filter((message) => !links.includes(this.space.linkOf(message)));
    // If one step sends several messages of one kind on one link, keep only the last.
    const latest = newlySent.filter((_, at) => links.lastIndexOf(links[at] as number) === at);
    return [...kept, ...latest].filter((message) => !this.#isStale(message, nodes));
  }

  #isStale(message: number, nodes: readonly number[]): boolean {
    const { facts } = this.space.node(nodes[this.space.receiverOf(message)] as number);
    return this.space.message(message).term < facts.diskTerm;
  }

  #describe(cause: Cause): string {
    const id = this.space.ids[cause.position] as NodeId;
    if (cause.input !== undefined) return describeInput(cause.input, id);
    return describeInput({ type: 'message', message: this.space.message(cause.message) }, id);
  }
}

/** Returns the voter sets that one membership change can produce from `voters`. */
function targetsOf(voters: NodeSet, { changes, nodeCount }: ClusterBounds): readonly NodeSet[] {
  const all = Array.from({ length: nodeCount }, (_, position) => 1 << position);
  const inside = all.filter((one) => (voters & one) !== 0);
  const outside = all.filter((one) => (voters & one) === 0);
  return changes.flatMap((step) => {
    switch (step) {
      case 'add':
        return outside.map((one) => voters | one);
      case 'remove':
        return inside.length > 1 ? inside.map((one) => voters & ~one) : [];
      case 'replace':
        return inside.flatMap((gone) => outside.map((come) => (voters & ~gone) | come));
    }
  });
}

/** Whether a non-leader knows no leader, or has not heard from it for an election timeout. */
function isUnheard({ core }: InternedNode): boolean {
  const { role, nowMs, options } = core.state;
  if (role.type === 'leader') return false;
  if (role.type !== 'follower' || role.leader === undefined) return true;
  return nowMs - role.leader.contactMs >= options.electionTimeoutMs;
}

function holdsAll(sent: readonly number[], messages: readonly number[]): boolean {
  for (const message of messages) if (!sent.includes(message)) return false;
  return true;
}

/**
 * Encodes a cluster state so that states that differ only in node names get the same encoding. It
 * sorts the nodes by `shape`, a summary of a node's state without names. If nodes have the same
 * shape, it picks the order that gives the smallest encoding.
 */
class CanonicalForm {
  readonly #space: NodeSpace;
  /** For each renaming, the old position of each new position. */
  readonly #sources: readonly (readonly number[])[];
  readonly #shapes: number[] = [];
  #smallestEncoding: number[] = [];
  #candidateEncoding: number[] = [];

  constructor(space: NodeSpace) {
    this.#space = space;
    this.#sources = space.renamings.map((renaming) =>
      renaming.map((_, position) => renaming.indexOf(position)),
    );
  }

  write(state: ClusterState, into: StateWriter): void {
    let isFirst = true;
    for (let position = 0; position < state.nodes.length; position += 1) {
      this.#shapes[position] = this.#space.node(state.nodes[position] as number).shape;
    }
    for (let renaming = 0; renaming < this.#sources.length; renaming += 1) {
      if (!this.#isInOrder(renaming)) continue;
      this.#writeRenamed(state, renaming, this.#candidateEncoding);
      if (!isFirst && !isLess(this.#candidateEncoding, this.#smallestEncoding)) continue;
      [this.#smallestEncoding, this.#candidateEncoding] = [
        this.#candidateEncoding,
        this.#smallestEncoding,
      ];
      isFirst = false;
    }
    for (const word of this.#smallestEncoding) into.word(word);
  }

  #isInOrder(renaming: number): boolean {
    if (this.#sources.length === 1) return true;
    const sources = this.#sources[renaming] as readonly number[];
    let previous = -1;
    // Nodes that are not initial members keep their positions.
    for (const source of sources.slice(0, this.#space.initialMemberCount)) {
      const shape = this.#shapes[source] as number;
      if (shape < previous) return false;
      previous = shape;
    }
    return true;
  }

  #writeRenamed(state: ClusterState, renaming: number, words: number[]): void {
    const sources = this.#sources[renaming] as readonly number[];
    const positions = this.#space.renamings[renaming] as readonly number[];
    words.length = 0;
    for (const source of sources) {
      words.push(this.#space.renamedNode(state.nodes[source] as number, renaming));
      words.push(state.crashes[source] as number);
    }
    const { campaigns, values, changes, snapshots, heartbeats, contactLosses, slowWrites } = state;
    words.push(campaigns, values, changes, snapshots, heartbeats, contactLosses, slowWrites);
    words.push(state.leaders.length);
    for (const leader of state.leaders) {
      words.push(leader === 0 ? 0 : 1 + (positions[leader - 1] as number));
    }
    words.push(state.votes.length);
    for (let base = 0; base < state.votes.length; base += sources.length) {
      for (const source of sources) {
        const vote = state.votes[base + source] as number;
        words.push(vote === 0 ? 0 : 1 + (positions[vote - 1] as number));
      }
    }
    words.push(state.committed.length);
    for (const { code, committedIn } of state.committed) {
      words.push(renamedCode(code, positions), committedIn);
    }
    this.#writeSent(state, renaming, words);
    words.push(state.broken === undefined ? 0 : 1);
  }

  /** Encodes the messages in any order, as their count and two sums of hashes. */
  #writeSent({ sent }: ClusterState, renaming: number, words: number[]): void {
    let first = 0;
    let second = 0;
    for (const message of sent) {
      const number = this.#space.renamedMessage(message, renaming);
      first = (first + avalanche(number + 0x51ed270b)) | 0;
      second = (second + avalanche(Math.imul(number, 0x27d4eb2f) ^ 0x165667b1)) | 0;
    }
    words.push(sent.length, first, second);
  }
}

function isLess(a: readonly number[], b: readonly number[]): boolean {
  for (let at = 0; at < a.length; at += 1) {
    if (a[at] === b[at]) continue;
    return (a[at] as number) < (b[at] as number);
  }
  return false;
}
