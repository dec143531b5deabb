import type { NodeId, Role } from '@raftd/raft';
import type { StormEvent } from '../harnesses/storm/events.js';
import type { ClusterProbe, NodeProbe } from '../kernel/cluster-probe.js';

/** The character that represents each Raft role in a report. */
const ROLE_MARKS: Readonly<Record<Role, string>> = {
  follower: '.',
  'pre-candidate': '?',
  candidate: '%',
  leader: '*',
};
const DOWN_MARK = ' ';
const FROZEN_MARK = '~';

/** Returns an event's one-character symbol, or undefined to show the node's state instead. */
export function eventMark(event: StormEvent): string | undefined {
  switch (event.type) {
    case 'crashed':
      return '!';
    case 'node-ended':
    case 'node-refused':
      return 'X';
    case 'restarted':
      return '^';
    case 'sent':
      return '>';
    case 'delivered':
      return '<';
    case 'lost':
      return 'x';
    case 'write-started':
      return 'w';
    case 'write-done':
      return '$';
    case 'applied':
    case 'machine-applied':
      return '+';
    default:
      return undefined;
  }
}

/** The lines at the top of a trace that explain its symbols and columns. */
export const LEGEND: readonly string[] = [
  'marks: * leader, % candidate, ? pre-candidate, . follower, ~ frozen, blank down',
  '       ! crash, ^ restart, X exits or refuses to start, > sends, < receives, x dropped,',
  '       w starts writing, $ synced, + applies',
  'state: log 1:5 has entries 1 to 5; com/app committed and applied up to; synced on disk up to',
  'names: 5/1 is entry 5 of term 1; t3 is term 3; n1 a node, c1 a client, k1 a key, e1 an election',
  '       crash … landed whole, torn, nothing: all, only the start (discarded at restart),',
  '       or none of the write in flight reached the disk before the crash',
  '       does not receive …: by chance, on a cut link, node-down, stale-connection (to an earlier',
  '       process of the receiver), not-connected (the sender had no connection)',
];

/** The node state shown in a trace line or tooltip. */
export interface NodeState {
  /** One character that stands for the node's role or fault, as `LEGEND` explains. */
  readonly mark: string;
  /** The Raft role, or `down`. */
  readonly role: string;
  readonly term: number;
  /** The index of the first entry that has not been compacted, but at most `logLast`. */
  readonly logFirst: number;
  readonly logLast: number;
  /** The commit index, or 0 while the node is down. */
  readonly commit: number;
  /** The applied index, or 0 while the node is down. */
  readonly applied: number;
  /** Last index that the disk holds. */
  readonly synced: number;
}

/** Reads the state of every node. Freezes are tracked from events. */
export class NodeStates {
  readonly #cluster: ClusterProbe;
  readonly #frozen = new Set<NodeId>();

  constructor(cluster: ClusterProbe) {
    this.#cluster = cluster;
  }

  observe(event: StormEvent): void {
    if (event.type === 'frozen') this.#frozen.add(event.node);
    const isAwake = event.type === 'thawed' || event.type === 'crashed';
    if (isAwake || event.type === 'restarted') this.#frozen.delete(event.node);
  }

  /** Returns the character that shows the node's role, or that it is frozen or down. */
  mark(node: NodeProbe): string {
    if (node.view === undefined) return DOWN_MARK;
    return this.#frozen.has(node.id) ? FROZEN_MARK : ROLE_MARKS[node.view.role];
  }

  state(id: NodeId): NodeState {
    const node = this.#cluster.node(id);
    const { view, disk } = node;
    const logLast = view?.lastIndex ?? disk.lastIndex;
    const baseIndex = (view?.base ?? disk.start?.base)?.index ?? 0;
    return {
      mark: this.mark(node),
      role: view?.role ?? 'down',
      term: view?.term ?? disk.hardState.term,
      logFirst: Math.min(baseIndex + 1, logLast),
      logLast,
      commit: view?.commitIndex ?? 0,
      applied: view?.appliedIndex ?? 0,
      synced: disk.lastIndex,
    };
  }
}
