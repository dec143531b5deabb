import { InvariantViolation, type Message, type NodeId } from '@raftd/raft';
import type { Violation } from '../scope.js';
import type { ClusterBounds } from './bounds.js';
import { factsOf, type NodeFacts, shapeOf } from './facts.js';
import { giveTo, type LocalInput, type NodeInput } from './input.js';
import { brokenByNode, voteIn } from './node-rules.js';
import { type Carried, Driver, EMPTY_DISK, type ExploredNode } from './node.js';
import { keyOf } from './state-key.js';

/** The cached result of giving one input to a node that is in a given state. */
export interface Turn {
  /** The id of the resulting node state, or of the previous one if the code threw. */
  readonly next: number;
  /** The ids of the sent messages. */
  readonly sent: readonly number[];
  /** The ids of the sent messages that the network may deliver. */
  readonly carried: readonly number[];
  /** The votes in the sent messages. */
  readonly votes: readonly Vote[];
  /** The acknowledgements of entries in the sent messages. */
  readonly acknowledged: readonly Acknowledged[];
  /** A violated single-node invariant, or an exception from the code under test. */
  readonly broken: Violation | undefined;
  /** Whether the cluster invariants need checking, apart from acknowledgements. */
  readonly isNews: boolean;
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
export interface KnownNode extends ExploredNode {
  readonly facts: NodeFacts;
  /** Equal for node states that differ only by a renaming, and usually different otherwise. */
  readonly shape: number;
  readonly turns: Map<number, Turn>;
}

/** The cache slots for inputs other than messages. */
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
const NOTHING = { sent: [], carried: [], votes: [], acknowledged: [], isNews: false } as const;

const NODES_MAX = 16;
const LINKS_A_TERM = NODES_MAX * NODES_MAX;

/** A later message supersedes an earlier one of the same kind. */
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
  readonly renamings: readonly Renaming[];
  readonly #bounds: ClusterBounds;
  readonly #driver: Driver;
  readonly #nodes: Interner<KnownNode>;
  readonly #messages: Interner<Message>;
  readonly #receivers: number[] = [];
  readonly #links: number[] = [];
  readonly #shapes = new Map<string, number>();
  #turnsRun = 0;

  constructor(bounds: ClusterBounds) {
    this.#bounds = bounds;
    const positions = identityOf(bounds.nodeCount);
    this.ids = positions.map((position) => `n${position + 1}` as NodeId);
    this.renamings = bounds.symmetric
      ? allRenamings(bounds.nodeCount, bounds.founderCount)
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
      keyOf(message, { names: namesOf(renaming), nowMs: 0, oldMs: 0 }),
    );
  }

  get founderCount(): number {
    return this.#bounds.founderCount;
  }

  /** The number of pairs of node state and input for which the core has run. */
  get turnsRun(): number {
    return this.#turnsRun;
  }

  node(number: number): KnownNode {
    return this.#nodes.thing(number);
  }

  message(number: number): Message {
    return this.#messages.thing(number);
  }

  /** Returns a key that is equal for messages with the same kind, sender, receiver and term. */
  linkOf(message: number): number {
    return this.#links[message] as number;
  }

  receiverOf(message: number): number {
    return this.#receivers[message] as number;
  }

  renamedNode(node: number, renaming: number): number {
    return this.#nodes.renamed(node, renaming);
  }

  renamedMessage(message: number, renaming: number): number {
    return this.#messages.renamed(message, renaming);
  }

  /** Returns the initial state of each node, with an empty disk. */
  firstNodes(): readonly number[] {
    return this.ids.map((_, position) => this.#know(this.#driver.boot(position, EMPTY_DISK).node));
  }

  deliver(number: number, message: number): Turn {
    const { turns } = this.node(number);
    const known = turns.get(message);
    if (known !== undefined) return known;
    const turn = this.#run(number, { type: 'message', message: this.message(message) });
    turns.set(message, turn);
    return turn;
  }

  turn(number: number, input: LocalInput): Turn {
    const { turns } = this.node(number);
    const place = placeOf(input);
    const known = turns.get(place);
    if (known !== undefined) return known;
    const turn = this.#run(number, input);
    turns.set(place, turn);
    return turn;
  }

  #run(number: number, input: NodeInput): Turn {
    this.#turnsRun += 1;
    const node = this.node(number);
    let carried: Carried;
    try {
      carried = this.#carry(node, input);
    } catch (thrown) {
      const broken = thrownBy(node, this.ids, thrown);
      return { ...NOTHING, next: number, broken };
    }
    const next = this.#know(carried.node);
    const isContactKept = this.#bounds.contact === 'kept';
    const before = node.facts;
    const after = this.node(next).facts;
    const id = this.ids[node.position] as NodeId;
    const sent = carried.sent.map(({ message }) => this.#knowMessage(message));
    const isCarried = (message: number): boolean => this.#bounds.carries(this.message(message));
    return {
      next,
      sent,
      carried: [...new Set(sent)].filter(isCarried),
      votes: this.#votesIn(carried),
      acknowledged: this.#acknowledgedIn(carried),
      broken: brokenByNode({ id, input, before, after, carried, isContactKept, ids: this.ids }),
      isNews: isNews(before, after, carried),
    };
  }

  #carry(node: ExploredNode, input: NodeInput): Carried {
    switch (input.type) {
      case 'land':
        if (node.pending === undefined) throw new RangeError('no write is in flight');
        return this.#driver.land(node, node.pending);
      case 'crash':
        return this.#driver.crash(node, input.landed ? node.pending?.write : undefined);
      case 'install':
        return this.#driver.turn(node, (core) => {
          if (node.wanted !== undefined) core.installSnapshot(node.wanted, core.state.nowMs);
        });
      default:
        return this.#driver.turn(node, (core) => {
          giveTo(core, input, this.#bounds);
        });
    }
  }

  #votesIn({ sent }: Carried): readonly Vote[] {
    const votes: Vote[] = [];
    for (const { message } of sent) {
      const candidate = this.ids.indexOf(voteIn(message) as NodeId);
      if (candidate !== -1) votes.push({ term: message.term, candidate });
    }
    return votes;
  }

  #acknowledgedIn({ sent }: Carried): readonly Acknowledged[] {
    const acknowledged: Acknowledged[] = [];
    for (const { message } of sent) {
      if (message.type !== 'append-accepted' || message.matchIndex === 0) continue;
      const { term, to, matchIndex: index } = message;
      acknowledged.push({ term, leader: this.ids.indexOf(to), index });
    }
    return acknowledged;
  }

  #know(node: ExploredNode): number {
    const facts = factsOf(node, this.ids);
    const shape = this.#shapeOf(facts, node.position);
    return this.#nodes.numberOf({ ...node, facts, shape, turns: new Map() });
  }

  #knowMessage(message: Message): number {
    const number = this.#messages.numberOf(message);
    const receiver = this.ids.indexOf(message.to);
    const sender = this.ids.indexOf(message.from);
    const place = message.term * LINKS_A_TERM + sender * NODES_MAX + receiver;
    this.#receivers[number] = receiver;
    this.#links[number] = place * KINDS + KIND_OF[message.type];
    return number;
  }

  /** A cheap summary that no renaming changes. Renamings are compared only for equal shapes. */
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
    const { core, disk, pending, wanted } = node;
    const oldMs = this.#bounds.contact === 'kept' ? core.state.options.electionTimeoutMs : 0;
    const context = { names, nowMs: core.state.nowMs, oldMs };
    // Encoded separately, so that object sharing between the node and its disk is ignored.
    const known = keyOf(core.state, context) + keyOf(disk, context) + keyOf(pending, context);
    return known + keyOf(wanted, context);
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

function isNews(before: NodeFacts, after: NodeFacts, carried: Carried): boolean {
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
  readonly #textOf: (thing: Thing, renaming: Renaming) => string;
  readonly #numbers = new Map<string, number>();
  readonly #things: (Thing | undefined)[] = [];
  /** By renaming, then by id. −1 if not computed yet. */
  readonly #renamed: Int32Array[];

  constructor(
    renamings: readonly Renaming[],
    textOf: (thing: Thing, renaming: Renaming) => string,
  ) {
    this.#renamings = renamings;
    this.#textOf = textOf;
    this.#renamed = renamings.map(() => new Int32Array(1024).fill(-1));
  }

  numberOf(thing: Thing): number {
    const number = this.#numberOfText(this.#textOf(thing, this.#renamings[0] as Renaming));
    this.#things[number] ??= thing;
    return number;
  }

  thing(number: number): Thing {
    const thing = this.#things[number];
    if (thing === undefined) throw new RangeError(`no value has id ${number}`);
    return thing;
  }

  /** Returns the id of the value after applying the renaming with index `renaming`. */
  renamed(number: number, renaming: number): number {
    const known = this.#renamed[renaming]?.[number] ?? -1;
    return known === -1 ? this.#rename(number, renaming) : known;
  }

  #rename(number: number, renaming: number): number {
    const text = this.#textOf(this.thing(number), this.#renamings[renaming] as Renaming);
    const other = this.#numberOfText(text);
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

  #numberOfText(text: string): number {
    const known = this.#numbers.get(text);
    if (known !== undefined) return known;
    const number = this.#things.push(undefined) - 1;
    this.#numbers.set(text, number);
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
