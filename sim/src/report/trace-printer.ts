import type { NodeId } from '@raftd/raft';
import type { StormEvent, StormObserver } from '../harnesses/storm/events.js';
import type { ClusterProbe } from '../kernel/cluster-probe.js';
import { describeStormEvent } from './describe-event.js';
import type { ClusterSize } from './describe-plan.js';
import { isQuiet, kindOf, Locator } from './event-kind.js';
import { eventMark, LEGEND, NodeStates } from './node-states.js';

const TIME_WIDTH = 12;
const CLIENT_WIDTH = 8;
const NODE_WIDTH = 4;
/** The length of `pre-candidate` plus a space. */
const ROLE_WIDTH = 14;
const NO_STATE = ' '.repeat(49);

interface TracePrinterOptions {
  /**
   * The numbers of nodes and clients, which are needed to print the positions in commands as names.
   */
  readonly size: ClusterSize;
  /** Whether to print heartbeats. Default true. */
  readonly heartbeats?: boolean;
}

/**
 * Prints a deterministic trace with one aligned line per event: true time, a status column per
 * node, the affected node's state, the client, and a description.
 */
export class TracePrinter implements StormObserver {
  readonly #cluster: ClusterProbe;
  readonly #states: NodeStates;
  readonly #locator = new Locator();
  readonly #onLine: (line: string) => void;
  readonly #size: ClusterSize;
  readonly #heartbeats: boolean;

  constructor(cluster: ClusterProbe, onLine: (line: string) => void, options: TracePrinterOptions) {
    this.#cluster = cluster;
    this.#states = new NodeStates(cluster);
    this.#onLine = onLine;
    this.#size = options.size;
    this.#heartbeats = options.heartbeats ?? true;
  }

  /** The column legend. */
  static heading(nodes: readonly NodeId[]): readonly string[] {
    const marks = nodes.map((_, at) => String(at + 1)).join(' ');
    const state = 'node  role         term     log  com/app  synced';
    const time = 'true ms'.padStart(TIME_WIDTH);
    const head = `${time}  ${marks}  ${state}  ${'client'.padEnd(CLIENT_WIDTH)}`;
    return [...LEGEND, '', `${head}  what happened`];
  }

  observe(event: StormEvent): void {
    this.#states.observe(event);
    if (isQuiet(event) || (!this.#heartbeats && kindOf(event) === 'heartbeat')) return;
    const where = this.#locator.locate(event);
    const node = where.type === 'node' ? where.node : undefined;
    const client = where.type === 'client' ? where.client : '';
    const time = this.#cluster.trueMs.toFixed(3).padStart(TIME_WIDTH);
    const state = node === undefined ? NO_STATE : this.#showState(node);
    const marks = this.#marks(event, node);
    const words = describeStormEvent(event, this.#size);
    this.#onLine(`${time}  ${marks}  ${state}  ${client.padEnd(CLIENT_WIDTH)}  ${words}`);
  }

  #marks(event: StormEvent, concerned: NodeId | undefined): string {
    const marks = this.#cluster.nodes.map((node) => {
      const own = node.id === concerned ? eventMark(event) : undefined;
      return own ?? this.#states.mark(node);
    });
    return marks.join(' ');
  }

  #showState(node: NodeId): string {
    const state = this.#states.state(node);
    const log = `${state.logFirst}:${state.logLast}`.padStart(7);
    const progress = `${state.commit}/${state.applied}`.padStart(8);
    const synced = String(state.synced).padStart(6);
    const term = String(state.term).padStart(3);
    const name = `${node.padEnd(NODE_WIDTH)}  ${state.role.padEnd(ROLE_WIDTH)}`;
    return `${name}${term} ${log} ${progress}  ${synced}`;
  }
}

/** Keeps the last lines of a trace. */
export class LastLines {
  readonly #limit: number;
  readonly #ring: string[] = [];
  #count = 0;

  constructor(limit: number) {
    this.#limit = limit;
  }

  /** The total number of lines, including dropped ones. */
  get count(): number {
    return this.#count;
  }

  add(line: string): void {
    this.#ring[this.#count % this.#limit] = line;
    this.#count += 1;
  }

  /** Returns the kept lines, oldest first. */
  lines(): readonly string[] {
    const start = this.#count % this.#limit;
    if (this.#count <= this.#limit) return this.#ring;
    return [...this.#ring.slice(start), ...this.#ring.slice(0, start)];
  }
}
