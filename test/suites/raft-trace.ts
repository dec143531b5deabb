import {
  DEFAULT_LIMITS,
  DEFAULT_OPTIONS,
  checkInvariants,
  type Configuration,
  configurationOf,
  describeMessage,
  type Entry,
  type LogIndex,
  type LogWrite,
  type Message,
  type NodeId,
  Raft,
  type Ready,
  type SnapshotFetch,
  type Term,
} from '@raftd/raft';
import { describeReady } from './describe-ready.js';

/** One node of a trace: its Raft core and its disk write in flight. */
interface TracedNode {
  readonly id: NodeId;
  readonly raft: Raft;
  writing: { readonly write: LogWrite; readonly after: readonly Message[] } | undefined;
  /** The snapshot that the node was last told to fetch. */
  fetching: SnapshotFetch | undefined;
}

/** Keeps no entries that a snapshot covers, so that even short logs need snapshot transfers. */
const LIMITS = { ...DEFAULT_LIMITS, logTailBytesMax: 1 };

/**
 * Runs the commands of a golden trace against real Raft cores and prints all their output.
 *
 *   nodes a b c                three empty nodes; `a=4:1,1,4` has term 4 and entries of these terms
 *   join d                     d starts as a non-member that knows the initial configuration
 *   elect a                    a becomes the leader of a quiet cluster; only the result is shown
 *   timeout a                  a's election timer fires
 *   heartbeat a                a heartbeat is due at a
 *   propose a 12               12 bytes are proposed at a
 *   read a                     a linearizable read is requested at a
 *   change a b c d             a proposes b, c and d as the voters
 *   transfer a b               a transfers leadership to b
 *   snapshot a                 a takes a durable snapshot of its applied state
 *   fetch c                    c receives the snapshot that it was told to fetch
 *   persist a                  a's write in flight becomes durable
 *   deliver                    all messages in flight arrive, in order
 *   lose                       all messages in flight are lost
 *   settle                     persist and deliver until the cluster is idle
 *   pass 400                   400 ms pass; no timer fires
 *   tick                       timers that are due fire, node by node
 *   cut a b                    messages between a and b are lost from now on
 *   heal                       all cuts are removed
 *   status                     prints one line per node
 *   members                    prints each node's configuration: +d joins, -c leaves
 */
export class RaftTrace {
  readonly #nodes = new Map<string, TracedNode>();
  #founders: readonly NodeId[] = [];
  readonly #cuts = new Set<string>();
  #flying: Message[] = [];
  #nowMs = 0;
  #lines: string[] = [];

  /** Runs one command and returns its output lines. */
  run(command: string): readonly string[] {
    this.#lines = [];
    const [verb = '', ...words] = command.split(' ');
    this.#perform(verb, words);
    if (this.#lines.length === 0) this.#print('ok');
    return this.#lines;
  }

  #perform(verb: string, words: readonly string[]): void {
    const [first = '', second = ''] = words;
    switch (verb) {
      case 'nodes':
        return this.#create(words);
      case 'join':
        return this.#start(words);
      case 'elect':
        this.#perform('timeout', [first]);
        this.#settle();
        this.#lines = [];
        return this.#print(describeNode(this.#node(first)));
      case 'timeout':
        return this.#input(first, (raft) => raft.electionTimeout(this.#nowMs));
      case 'heartbeat':
        return this.#input(first, (raft) => raft.heartbeatDue(this.#nowMs));
      case 'propose':
        return this.#input(first, (raft) => this.#propose(raft, Number(second)));
      case 'read':
        return this.#input(first, (raft) => this.#read(raft));
      case 'change':
        return this.#input(first, (raft) => this.#change(raft, words.slice(1) as NodeId[]));
      case 'transfer':
        return this.#input(first, (raft) => this.#transfer(raft, second as NodeId));
      case 'snapshot':
        return this.#input(first, compact);
      case 'fetch':
        return this.#fetch(this.#node(first));
      case 'persist':
        return this.#persist(this.#node(first));
      case 'deliver':
        return this.#deliver();
      case 'lose':
        this.#flying = [];
        return undefined;
      case 'settle':
        return this.#settle();
      case 'pass':
        this.#nowMs += Number(first);
        return undefined;
      case 'tick':
        for (const id of this.#nodes.keys()) this.#input(id, (raft) => raft.tick(this.#nowMs));
        return undefined;
      case 'cut':
        this.#cuts.add(`${first}>${second}`).add(`${second}>${first}`);
        return undefined;
      case 'heal':
        return this.#cuts.clear();
      case 'status':
        for (const node of this.#nodes.values()) this.#print(describeNode(node));
        return undefined;
      case 'members':
        for (const { id, raft } of this.#nodes.values()) {
          this.#print(`${id}: ${describeMembers(raft.state.membership.configuration)}`);
        }
        return undefined;
      default:
        throw new Error(`unknown command ${verb}`);
    }
  }

  #create(words: readonly string[]): void {
    this.#founders = words.map((word) => word.split('=')[0] as NodeId);
    this.#start(words);
  }

  #start(words: readonly string[]): void {
    for (const word of words) {
      const [id = '', disk = '0:'] = word.split('=');
      const [term, terms = ''] = disk.split(':');
      const options = { ...DEFAULT_OPTIONS, id: id as NodeId, random: () => 0 };
      const hardState = { term: Number(term) as Term, votedFor: undefined, promiseMs: 0 };
      const configuration = configurationOf(this.#founders);
      const loaded = { hardState, start: undefined, entries: entriesOf(terms), configuration };
      const raft = new Raft({ ...options, limits: LIMITS }, loaded, this.#nowMs);
      this.#nodes.set(id, { id: id as NodeId, raft, writing: undefined, fetching: undefined });
    }
  }

  #input(id: string, act: (raft: Raft) => void): void {
    const node = this.#node(id);
    act(node.raft);
    this.#pump(node);
  }

  #propose(raft: Raft, bytes: number): void {
    const proposed = raft.propose(new Uint8Array(bytes), 'command', 0, this.#nowMs);
    if (proposed.type === 'rejected') this.#print(proposed.code);
  }

  #read(raft: Raft): void {
    const requested = raft.readIndex(this.#nowMs);
    this.#print(requested.type === 'accepted' ? `read ${requested.readId}` : requested.code);
  }

  #change(raft: Raft, voters: readonly NodeId[]): void {
    const proposed = raft.changeConfiguration(configurationOf(voters), this.#nowMs);
    if (proposed.type === 'rejected') this.#print(proposed.code);
  }

  #transfer(raft: Raft, to: NodeId): void {
    const requested = raft.transferLeadership(to, this.#nowMs);
    if (requested.type === 'rejected') this.#print(requested.code);
  }

  #fetch(node: TracedNode): void {
    const { fetching } = node;
    if (fetching === undefined) return;
    node.fetching = undefined;
    this.#input(node.id, (raft) => raft.installSnapshot(fetching.snapshot, this.#nowMs));
  }

  #persist(node: TracedNode): void {
    const { writing } = node;
    if (writing === undefined) return;
    node.writing = undefined;
    const { lastTerm, lastIndex } = writing.write;
    this.#print(`${node.id}: durable to ${lastIndex}/${lastTerm}`);
    this.#flying.push(...writing.after);
    node.raft.persisted(lastTerm, lastIndex, this.#nowMs);
    this.#pump(node);
  }

  #deliver(): void {
    const messages = this.#flying;
    this.#flying = [];
    for (const message of messages) {
      const { from, to } = message;
      const isLost = this.#cuts.has(`${from}>${to}`);
      this.#print(`${describeMessage(message)}${isLost ? ' (lost)' : ''}`);
      if (!isLost) this.#input(to, (raft) => raft.step(message, this.#nowMs));
    }
  }

  #settle(): void {
    while (this.#flying.length > 0 || this.#writing().length > 0) {
      for (const node of this.#writing()) this.#persist(node);
      this.#deliver();
    }
  }

  #writing(): TracedNode[] {
    return [...this.#nodes.values()].filter(({ writing }) => writing !== undefined);
  }

  #pump(node: TracedNode): void {
    checkInvariants(node.raft.state);
    for (let ready = node.raft.ready(); ready !== undefined; ready = node.raft.ready()) {
      this.#print(`  ${node.id}: ${describeReady(ready)}`);
      this.#obey(node, ready);
    }
  }

  #obey(node: TracedNode, ready: Ready): void {
    const { write, messagesAfterWrite, messages, restore, committed, fetch } = ready;
    if (write !== undefined) node.writing = { write, after: messagesAfterWrite };
    this.#flying.push(...messages);
    node.fetching = fetch ?? node.fetching;
    if (restore !== undefined) node.raft.applied(restore.index);
    const last = committed.at(-1);
    if (last !== undefined) node.raft.applied(last.index);
  }

  #node(id: string): TracedNode {
    const node = this.#nodes.get(id);
    if (node === undefined) throw new Error(`no node ${id}`);
    return node;
  }

  #print(line: string): void {
    // No timeout can stop a synchronous test.
    if (this.#lines.length > 1_000) throw new Error('the nodes never become idle');
    this.#lines.push(line);
  }
}

function compact(raft: Raft): void {
  const snapshot = raft.snapshotPoint();
  if (snapshot !== undefined) raft.compact(snapshot);
}

/** Formats a configuration. In `a b +d -c`, d is replacing c. */
function describeMembers({ members }: Configuration): string {
  const signs = { voter: '', learner: '?', joining: '+', leaving: '-' };
  return members.map(({ id, role }) => `${signs[role]}${id}`).join(' ');
}

function describeNode(node: TracedNode): string {
  const { role, hardState, commitIndex, appliedIndex, log } = node.raft.state;
  const vote = hardState.votedFor ?? 'none';
  const entries = log.entries.map(({ index, term }) => `${index}/${term}`).join(' ');
  return (
    `${node.id}: ${role.type} term ${hardState.term} vote ${vote} ` +
    `leader ${node.raft.leader() ?? 'none'} commit ${commitIndex} applied ${appliedIndex} ` +
    `log [${entries}]`
  );
}

/** `1,1,2`: entries 1/1, 2/1 and 3/2. */
function entriesOf(terms: string): Entry[] {
  if (terms === '') return [];
  return terms.split(',').map((term, at) => ({
    index: (at + 1) as LogIndex,
    term: Number(term) as Term,
    kind: 'command',
    clusterTimeMs: 0,
    payload: new Uint8Array(1),
  }));
}
