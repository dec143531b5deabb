import { InvariantViolation, type Message, type NodeId } from '@raftd/raft';
import type { Violation } from '../scope.js';
import type { ClusterBounds } from './bounds.js';
import { factsOf, type NodeFacts, shapeOf } from './facts.js';
import { applyInput, type LocalInput, type NodeInput } from './input.js';
import { checkNodeRules, voteIn } from './node-rules.js';
import { type InputResult, Driver, EMPTY_DISK, type ExploredNode } from './node.js';
import { keyOf } from './state-key.js';

/** The cached result of giving one input to a node that is in a given state. */
export interface Transition {
  /** The id of the resulting node state, or of the previous one if the code threw. */
  readonly next: number;
  /** The ids of the sent messages. */
  readonly sent: readonly number[];
  /** The ids of the sent messages that the network may deliver. */
  readonly deliverable: readonly number[];
  /** The votes in the sent messages. */
  readonly votes: readonly Vote[];
  /** The acknowledgements of entries in the sent messages. */
  readonly acknowledged: readonly Acknowledged[];
  /** A violated single-node invariant, or an exception from the code under test. */
  readonly broken: Violation | undefined;
  /** Whether the cluster invariants need checking, apart from acknowledgements. */
  readonly needsClusterCheck: boolean;
}

/** A vote that a node has sent. */
export interface Vote {
  readonly term: number;
  /** Position of the candidate. */
  readonly candidate: number;
}

/** A follower's claim that its log matches that of the leader of `term` up to `index`. */
export interface Acknowledged {
  readonly term: number;
  /** Position of the leader. */
  readonly leader: number;
  readonly index: number;
}

/** A visited node state and its cached results. */
export interface InternedNode extends ExploredNode {
  readonly facts: NodeFacts;
  /** Equal for node states that differ only by a renaming, and usually different otherwise. */
  readonly shape: number;
  /** The cached result of each input, keyed by message id or by a `LOCAL_TURNS` slot. */
  readonly transitions: Map<number, Transition>;
}

/**
 * The keys in `InternedNode.transitions` for inputs other than messages. They are negative, so they
 * never equal a message id. `placeOf` uses the gaps for inputs with an argument.
 */
const LOCAL_TURNS: Record<LocalInput['type'], number> = {
  land: -1,
  crash: -2,
  campaign: -4,
  timer: -5,
  silence: -6,
  beat: -7,
  propose: -8,
  compact: -50,
  install: -51,
  'leader-down': -52,
  change: -100,
};

/** The result of a step that threw. */
const NOTHING = {
  sent: [],
  deliverable: [],
  votes: [],
  acknowledged: [],
  needsClusterCheck: false,
} as const;

const NODES_MAX = 16;
const LINKS_A_TERM = NODES_MAX * NODES_MAX;

/**
 * The kind of each message type. If only the latest messages are kept, a message replaces an
 * earlier one of the same kind.
 */
const KIND_OF: Record<Message['type'], number> = {
  'pre-vote-request': 0,
  'pre-vote-response': 1,
  'vote-request': 2,
  'vote-response': 3,
  'append-request': 4,
  'append-accepted': 5,
  'append-rejected': 5,
  heartbeat: 6,
  'heartbeat-response': 7,
  'snapshot-offer': 8,
  'timeout-now': 9,
};
const KINDS = 10;

/**
 * Interns node states and messages. The core is deterministic, so each pair of state and input runs
 * only once.
 */
export class NodeSpace {
  readonly ids: readonly NodeId[];
  /** The permutations of the nodes under which two states count as equal. The identity is first. */
  readonly renamings: readonly Renaming[];
  readonly #bounds: ClusterBounds;
  readonly #driver: Driver;
  readonly #nodes: Interner<InternedNode>;
  readonly #messages: Interner<Message>;
  /** The receiver's position, by message id. */
  readonly #receivers: number[] = [];
  /** The result of `linkOf`, by message id. */
  readonly #links: number[] = [];
  readonly #shapes = new Map<string, number>();
  #transitionsRun = 0;

  constructor(bounds: ClusterBounds) {
    this.#bounds = bounds;
    const positions = identityOf(bounds.nodeCount);
    this.ids = positions.map((position) => `n${position + 1}` as NodeId);
    this.renamings = bounds.symmetric
      ? allRenamings(bounds.nodeCount, bounds.initialMemberCount)
      : [positions];
    this.#driver = new Driver(bounds, this.ids);
    const names = new Map(this.renamings.map((renaming) => [renaming, this.#namesOf(renaming)]));
    const namesOf = (renaming: Renaming): ReadonlyMap<string, string> =>
      names.get(renaming) ?? new Map<string, string>();
    this.#nodes = new Interner(
      this.renamings,
      (node, renaming) => `${renaming[node.position]}${this.#nodeKey(node, namesOf(renaming))}`,
    );
    this.#messages = new Interner(this.renamings, (message, renaming) =>
      keyOf(message, { names: namesOf(renaming), nowMs: 0, contactAgeMaxMs: 0 }),
    );
  }

  get initialMemberCount(): number {
    return this.#bounds.initialMemberCount;
  }

  /** The number of pairs of node state and input for which the core has run. */
  get transitionsRun(): number {
    return this.#transitionsRun;
  }

  node(number: number): InternedNode {
    return this.#nodes.value(number);
  }

  message(number: number): Message {
    return this.#messages.value(number);
  }

  /** Returns a key that is equal for messages with the same kind, sender, receiver and term. */
  linkOf(message: number): number {
    return this.#links[message] as number;
  }

  /** Returns the position of the node that a message is addressed to. */
  receiverOf(message: number): number {
    return this.#receivers[message] as number;
  }

  /** Returns the id of a node state after applying `renamings[renaming]`. */
  renamedNode(node: number, renaming: number): number {
    return this.#nodes.renamed(node, renaming);
  }

  renamedMessage(message: number, renaming: number): number {
    return this.#messages.renamed(message, renaming);
  }

  /** Returns the initial state of each node, with an empty disk. */
  initialNodes(): readonly number[] {
    return this.ids.map((_, position) =>
      this.#internNode(this.#driver.boot(position, EMPTY_DISK).node),
    );
  }

  /** Returns the result of delivering a message to the node state with the id `number`. */
  deliver(number: number, message: number): Transition {
    const { transitions } = this.node(number);
    const known = transitions.get(message);
    if (known !== undefined) return known;
    const turn = this.#run(number, { type: 'message', message: this.message(message) });
    transitions.set(message, turn);
    return turn;
  }

  /** Like `deliver`, for an input that is not a message. */
  applyLocalInput(number: number, input: LocalInput): Transition {
    const { transitions } = this.node(number);
    const place = placeOf(input);
    const known = transitions.get(place);
    if (known !== undefined) return known;
    const turn = this.#run(number, input);
    transitions.set(place, turn);
    return turn;
  }

  #run(number: number, input: NodeInput): Transition {
    this.#transitionsRun += 1;
    const node = this.node(number);
    let output: InputResult;
    try {
      output = this.#runDriver(node, input);
    } catch (thrown) {
      const broken = thrownBy(node, this.ids, thrown);
      return { ...NOTHING, next: number, broken };
    }
    const next = this.#internNode(output.node);
    const modelsLeaderContact = this.#bounds.contact === 'kept';
    const before = node.facts;
    const after = this.node(next).facts;
    const id = this.ids[node.position] as NodeId;
    const sent = output.sent.map(({ message }) => this.#internMessage(message));
    const isCarried = (message: number): boolean => this.#bounds.mayDeliver(this.message(message));
    return {
      next,
      sent,
      deliverable: [...new Set(sent)].filter(isCarried),
      votes: this.#votesIn(output),
      acknowledged: this.#acknowledgedIn(output),
      broken: checkNodeRules({
        id,
        input,
        before,
        after,
        output,
        modelsLeaderContact,
        ids: this.ids,
      }),
      needsClusterCheck: needsClusterCheck(before, after, output),
    };
  }

  #runDriver(node: ExploredNode, input: NodeInput): InputResult {
    switch (input.type) {
      case 'land':
        if (node.pending === undefined) throw new RangeError('no write is in flight');
        return this.#driver.completeWrite(node, node.pending);
      case 'crash':
        return this.#driver.crash(node, input.landed ? node.pending?.write : undefined);
      case 'install':
        return this.#driver.step(node, (core) => {
          if (node.requestedSnapshot !== undefined)
            core.installSnapshot(node.requestedSnapshot, core.state.nowMs);
        });
      default:
        return this.#driver.step(node, (core) => {
          applyInput(core, input, this.#bounds);
        });
    }
  }

  #votesIn({ sent }: InputResult): readonly Vote[] {
    const votes: Vote[] = [];
    for (const { message } of sent) {
      const candidate = this.ids.indexOf(voteIn(message) as NodeId);
      if (candidate !== -1) votes.push({ term: message.term, candidate });
    }
    return votes;
  }

  #acknowledgedIn({ sent }: InputResult): readonly Acknowledged[] {
    const acknowledged: Acknowledged[] = [];
    for (const { message } of sent) {
      if (message.type !== 'append-accepted' || message.matchIndex === 0) continue;
      const { term, to, matchIndex: index } = message;
      acknowledged.push({ term, leader: this.ids.indexOf(to), index });
    }
    return acknowledged;
  }

  #internNode(node: ExploredNode): number {
    const facts = factsOf(node, this.ids);
    const shape = this.#shapeOf(facts, node.position);
    return this.#nodes.idOf({ ...node, facts, shape, transitions: new Map() });
  }

  #internMessage(message: Message): number {
    const number = this.#messages.idOf(message);
    const receiver = this.ids.indexOf(message.to);
    const sender = this.ids.indexOf(message.from);
    const place = message.term * LINKS_A_TERM + sender * NODES_MAX + receiver;
    this.#receivers[number] = receiver;
    this.#links[number] = place * KINDS + KIND_OF[message.type];
    return number;
  }

  /**
   * Returns a cheap summary of a node's state that does not depend on node names. Only nodes with
   * equal summaries need to be tried in both orders.
   */
  #shapeOf(facts: NodeFacts, position: number): number {
    const vote = facts.votedFor === this.ids[position] ? 'self' : typeof facts.votedFor;
    const matches = facts.matches.map((match) => match ?? -1).sort((a, b) => a - b);
    const shapes = [facts.log, facts.diskLog].map((log) =>
      log.map((code) => shapeOf(code, position)).join('.'),
    );
    const logs = `${shapes.join('/')}/${matches.join('.')}`;
    const text = `${facts.term}/${facts.role}/${vote}/${facts.commitIndex}/${logs}`;
    const known = this.#shapes.get(text) ?? this.#shapes.size;
    this.#shapes.set(text, known);
    return known;
  }

  #nodeKey(node: ExploredNode, names: ReadonlyMap<string, string>): string {
    const { core, disk, pending, requestedSnapshot } = node;
    const contactAgeMaxMs =
      this.#bounds.contact === 'kept' ? core.state.options.electionTimeoutMs : 0;
    const context = { names, nowMs: core.state.nowMs, contactAgeMaxMs };
    // Encoded separately, so that object sharing between the node and its disk is ignored.
    const known = keyOf(core.state, context) + keyOf(disk, context) + keyOf(pending, context);
    return known + keyOf(requestedSnapshot, context);
  }

  #namesOf(renaming: Renaming): ReadonlyMap<string, string> {
    return new Map(
      this.ids.map((id, position) => [id, this.ids[renaming[position] as number] as string]),
    );
  }
}

function placeOf(input: LocalInput): number {
  const place = LOCAL_TURNS[input.type];
  if (input.type === 'crash' && input.landed) return place - 1;
  if (input.type === 'change') return place - input.voters;
  return input.type === 'propose' ? place - input.value : place;
}

function needsClusterCheck(before: NodeFacts, after: NodeFacts, carried: InputResult): boolean {
  if (carried.sent.some(({ message }) => voteIn(message) !== undefined)) return true;
  if (before.role !== after.role || before.commitIndex !== after.commitIndex) return true;
  if (before.log.length !== after.log.length) return true;
  if (before.log.some((code, at) => code !== after.log[at])) return true;
  return after.matches.some((match, position) => match !== before.matches[position]);
}

/** Converts a failed assertion or any other exception to a violation. */
function thrownBy(node: ExploredNode, ids: readonly NodeId[], thrown: unknown): Violation {
  const sentence = thrown instanceof Error ? thrown.message : String(thrown);
  const invariant = thrown instanceof InvariantViolation ? 'assertion' : 'crash';
  return { invariant, sentence: `${ids[node.position] ?? ''}: ${sentence}` };
}

/**
 * Assigns an id to each distinct value, such as a node state or a message. Values are compared by a
 * string key. `renamed` returns the id that a value has after the node ids in it are permuted, and
 * assigns a new id if needed.
 */
class Interner<Thing> {
  readonly #renamings: readonly Renaming[];
  readonly #textOf: (value: Thing, renaming: Renaming) => string;
  readonly #idsByKey = new Map<string, number>();
  readonly #values: (Thing | undefined)[] = [];
  /**
   * The id of each renamed value, indexed by renaming and then by the original id. −1 if not
   * computed yet.
   */
  readonly #renamed: Int32Array[];

  constructor(
    renamings: readonly Renaming[],
    textOf: (value: Thing, renaming: Renaming) => string,
  ) {
    this.#renamings = renamings;
    this.#textOf = textOf;
    this.#renamed = renamings.map(() => new Int32Array(1024).fill(-1));
  }

  idOf(value: Thing): number {
    const number = this.#idOfKey(this.#textOf(value, this.#renamings[0] as Renaming));
    this.#values[number] ??= value;
    return number;
  }

  value(number: number): Thing {
    const value = this.#values[number];
    if (value === undefined) throw new RangeError(`no value has id ${number}`);
    return value;
  }

  /** Returns the id of the value after applying the renaming with index `renaming`. */
  renamed(number: number, renaming: number): number {
    const known = this.#renamed[renaming]?.[number] ?? -1;
    return known === -1 ? this.#rename(number, renaming) : known;
  }

  #rename(number: number, renaming: number): number {
    const text = this.#textOf(this.value(number), this.#renamings[renaming] as Renaming);
    const other = this.#idOfKey(text);
    let table = this.#renamed[renaming] as Int32Array;
    if (number >= table.length) {
      const larger = new Int32Array(Math.max(2 * table.length, number + 1)).fill(-1);
      larger.set(table);
      this.#renamed[renaming] = larger;
      table = larger;
    }
    table[number] = other;
    return other;
  }

  #idOfKey(text: string): number {
    const known = this.#idsByKey.get(text);
    if (known !== undefined) return known;
    const number = this.#values.push(undefined) - 1;
    this.#idsByKey.set(text, number);
    return number;
  }
}

/** A permutation of the nodes: element i is the new index of node i. */
type Renaming = readonly number[];

/** Returns all permutations of the first `alikeCount` nodes, starting with the identity. */
function allRenamings(nodeCount: number, alikeCount: number): readonly Renaming[] {
  let partial: number[][] = [[]];
  for (let node = 0; node < alikeCount; node += 1) {
    partial = partial.flatMap((renaming) => extensions(renaming, alikeCount));
  }
  return partial.map((renaming) => [...renaming, ...identityOf(nodeCount).slice(alikeCount)]);
}

function identityOf(nodeCount: number): Renaming {
  return Array.from({ length: nodeCount }, (_, position) => position);
}

function extensions(renaming: readonly number[], nodeCount: number): number[][] {
  const longer: number[][] = [];
  for (let position = 0; position < nodeCount; position += 1) {
    if (!renaming.includes(position)) longer.push([...renaming, position]);
  }
  return longer;
}
