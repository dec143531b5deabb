import { describeMessage, type Message, type NodeId } from '@raftd/raft';
import type { StormEvent, StormObserver } from '../harnesses/storm/events.js';
import type { ClusterProbe } from '../kernel/cluster-probe.js';
import { describeCall, describeOutcome, describeStormEvent } from './describe-event.js';
import type { ClusterSize } from './describe-plan.js';
import { isHeartbeat, isQuiet, kindOf, Locator } from './event-kind.js';
import { type NodeState, NodeStates } from './node-states.js';
import type { Arrow, DrawnEvent, Diagram, Span, SpanType } from './picture.js';

const COMPARED = ['role', 'term', 'logLast', 'commit', 'applied', 'synced'] as const;
const NAMES: Readonly<Record<(typeof COMPARED)[number], string>> = {
  role: 'role',
  term: 'term',
  logLast: 'last index',
  commit: 'commit',
  applied: 'applied',
  synced: 'synced',
};

export interface RecordingOptions {
  /** How many of the last events are kept. */
  readonly events: number;
  /** Whether to keep heartbeats, which make up most events. */
  readonly heartbeats: boolean;
}

/** Records the last events of a run for the sequence diagram. */
export class Recording implements StormObserver {
  readonly #cluster: ClusterProbe;
  readonly #options: RecordingOptions;
  readonly #size: ClusterSize;
  readonly #states: NodeStates;
  readonly #locator = new Locator();
  readonly #arrows = new Arrows();
  readonly #spans = new Spans();
  readonly #clients = new Set<string>();
  /** Each node's state at its previous recorded event. */
  readonly #known = new Map<NodeId, NodeState>();
  #events: DrawnEvent[] = [];
  /** The number of events that were not filtered out. */
  #count = 0;
  /** The number of all events, including those that were filtered out. */
  #seen = 0;

  constructor(cluster: ClusterProbe, options: RecordingOptions, size: ClusterSize) {
    this.#cluster = cluster;
    this.#options = options;
    this.#size = size;
    this.#states = new NodeStates(cluster);
  }

  observe(event: StormEvent): void {
    this.#states.observe(event);
    this.#seen += 1;
    if (isQuiet(event)) return;
    if (!this.#options.heartbeats && kindOf(event) === 'heartbeat') return;
    const index = this.#count;
    this.#count += 1;
    this.#arrows.observe(event, index);
    this.#spans.observe(event, index);
    this.#keep(event, index);
  }

  /** Returns the diagram of the last recorded events. */
  picture(): Diagram {
    this.#cut();
    const first = this.#events[0]?.index ?? 0;
    return {
      nodes: this.#cluster.nodes.map(({ id }) => id),
      clients: [...this.#clients].toSorted((left, right) => (left < right ? -1 : 1)),
      events: this.#events,
      arrows: this.#arrows.since(first),
      spans: this.#spans.since(first),
      totalEvents: this.#count,
      eventsLeftOut: this.#seen - this.#count,
      hasHeartbeats: this.#options.heartbeats,
    };
  }

  #keep(event: StormEvent, index: number): void {
    const where = this.#locator.locate(event);
    if (where.type === 'client') this.#clients.add(where.client);
    const lane = where.type === 'node' ? where.node : where.type === 'client' ? where.client : '';
    this.#events.push({
      index,
      atMs: this.#cluster.trueMs,
      lane,
      kind: kindOf(event),
      description: describeStormEvent(event, this.#size),
      changes: where.type === 'node' ? this.#changesOf(where.node) : [],
    });
    if (this.#events.length >= this.#options.events * 2) this.#cut();
  }

  /** Discards all but the last `options.events` events. */
  #cut(): void {
    this.#events = this.#events.slice(-this.#options.events);
  }

  #changesOf(node: NodeId): readonly string[] {
    const before = this.#known.get(node);
    const after = this.#states.state(node);
    this.#known.set(node, after);
    if (before === undefined) return [];
    return COMPARED.filter((name) => before[name] !== after[name]).map(
      (name) => `${NAMES[name]} ${before[name]} → ${after[name]}`,
    );
  }
}

/**
 * Builds the diagram's arrows, each from the sending of a message to its delivery or loss. Sent and
 * delivered messages are matched by content and order, because decoding creates a new object.
 */
class Arrows {
  /** The indexes of the send events that have no arrow yet, by message description. */
  readonly #inFlight = new Map<string, number[]>();
  /** The last send of each message, which is the origin of any duplicates. */
  readonly #lastSent = new Map<string, number>();
  readonly #arrows: Arrow[] = [];

  observe(event: StormEvent, index: number): void {
    if (event.type === 'sent') {
      const key = describeMessage(event.message);
      const waiting = this.#inFlight.get(key);
      if (waiting === undefined) this.#inFlight.set(key, [index]);
      else waiting.push(index);
      this.#lastSent.set(key, index);
      return;
    }
    if (event.type === 'delivered') {
      this.#arrive(event.message, index, undefined, event.copy === 'original' ? '' : event.copy);
    }
    if (event.type === 'lost') this.#arrive(event.message, index, event.reason, '');
  }

  /** The arrows that end at or after event `first`. */
  since(first: number): readonly Arrow[] {
    return this.#arrows.filter(({ endIndex }) => endIndex >= first);
  }

  #arrive(message: Message, index: number, lost: string | undefined, copy: string): void {
    const key = describeMessage(message);
    const sentIndex = this.#inFlight.get(key)?.shift() ?? this.#lastSent.get(key);
    if (sentIndex === undefined) return;
    this.#arrows.push({
      from: message.from,
      to: message.to,
      sentIndex,
      endIndex: index,
      term: message.term,
      kind: isHeartbeat(message) ? 'heartbeat' : 'message',
      lost,
      description: [key, copy, lost === undefined ? '' : `lost: ${lost}`]
        .filter((it) => it !== '')
        .join(', '),
    });
  }
}

interface OpenSpan {
  readonly type: SpanType;
  readonly lane: string;
  readonly fromIndex: number;
  readonly term: number;
  readonly description: string;
}

/**
 * Uses the events of a run to track when each role, crash, freeze, partition, client call and
 * leadership begins and ends.
 */
class Spans {
  readonly #open = new Map<string, OpenSpan>();
  readonly #closed: Span[] = [];

  observe(event: StormEvent, index: number): void {
    switch (event.type) {
      case 'stepped':
        this.#observeRole(event, index);
        return;
      case 'crashed':
      case 'node-ended':
      case 'node-refused':
        this.#close(`role ${event.node}`, index);
        this.#close(`frozen ${event.node}`, index);
        this.#start(
          `down ${event.node}`,
          { type: 'down', lane: event.node, description: 'down' },
          index,
        );
        return;
      case 'restarted':
        this.#close(`down ${event.node}`, index);
        return;
      case 'frozen':
        this.#start(
          `frozen ${event.node}`,
          { type: 'frozen', lane: event.node, description: 'frozen' },
          index,
        );
        return;
      case 'thawed':
        this.#close(`frozen ${event.node}`, index);
        return;
      case 'rewired':
        this.#close('cut', index);
        if (event.cuts.length > 0) {
          const description = `cut ${event.cuts.join(' ')}`;
          this.#start('cut', { type: 'cut', lane: '', description }, index);
        }
        return;
      default:
        this.#observeClient(event, index);
    }
  }

  /** The spans that are still open at or after event `first`. */
  since(first: number): readonly Span[] {
    const open = [...this.#open.values()].map((span) => ({
      ...span,
      toIndex: undefined,
      outcome: 'open',
    }));
    return [...this.#closed.filter(({ toIndex }) => (toIndex ?? first) >= first), ...open];
  }

  #observeRole(event: Extract<StormEvent, { type: 'stepped' }>, index: number): void {
    const { node, after } = event;
    const key = `role ${node}`;
    const open = this.#open.get(key);
    if (open?.type === after.role && open.term === after.term) return;
    this.#close(key, index);
    const description = `${after.role} of term ${after.term}`;
    this.#start(key, { type: after.role, lane: node, term: after.term, description }, index);
  }

  #observeClient(event: StormEvent, index: number): void {
    switch (event.type) {
      case 'client-killed':
      case 'client-frozen': {
        const type = event.type === 'client-killed' ? 'down' : 'frozen';
        const description = type === 'down' ? 'killed' : 'frozen';
        this.#start(`${type} ${event.client}`, { type, lane: event.client, description }, index);
        return;
      }
      case 'client-started':
        this.#close(`down ${event.client}`, index);
        this.#close(`frozen ${event.client}`, index);
        return;
      case 'client-thawed':
        this.#close(`frozen ${event.client}`, index);
        return;
      case 'operation-invoked': {
        const description = `#${event.operation} ${describeCall(event.call)}`;
        const span = { type: 'operation', lane: event.client, description } as const;
        this.#start(`operation ${event.operation}`, span, index);
        return;
      }
      case 'operation-returned': {
        const { outcome } = event;
        const verdict = outcome.type === 'answered' ? 'answered' : outcome.class;
        this.#close(`operation ${event.operation}`, index, verdict, describeOutcome(outcome));
        return;
      }
      case 'leadership-won': {
        const description = `leads ${event.election}, token ${event.token}`;
        const key = `leads ${event.client} ${event.token}`;
        this.#start(key, { type: 'leads', lane: event.client, description }, index);
        return;
      }
      case 'leadership-ended':
        this.#close(`leads ${event.client} ${event.token}`, index);
        return;
      default:
    }
  }

  #start(
    key: string,
    span: Pick<OpenSpan, 'type' | 'lane' | 'description'> & { readonly term?: number },
    index: number,
  ): void {
    if (this.#open.has(key)) return;
    this.#open.set(key, { ...span, term: span.term ?? 0, fromIndex: index });
  }

  #close(key: string, index: number, outcome = '', more = ''): void {
    const open = this.#open.get(key);
    if (open === undefined) return;
    this.#open.delete(key);
    const description = more === '' ? open.description : `${open.description} … ${more}`;
    this.#closed.push({ ...open, description, outcome, toIndex: index });
  }
}
