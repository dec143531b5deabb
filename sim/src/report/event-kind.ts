import type { Message, NodeId } from '@raftd/raft';
import type { StormEvent } from '../harnesses/storm/events.js';
import type { FaultKind } from '../harnesses/storm/plan.js';
import type { Kind } from './picture.js';

/** Frequent faults that affect a single message. */
const OF_ONE_MESSAGE: ReadonlySet<FaultKind> = new Set(['drop', 'duplicate', 'reorder', 'delay']);

/** Returns the diagram filter that an event belongs to. */
export function kindOf(event: StormEvent): Kind {
  switch (event.type) {
    case 'sent':
    case 'delivered':
    case 'lost':
      return isHeartbeat(event.message) ? 'heartbeat' : 'message';
    case 'write-started':
    case 'write-done':
    case 'snapshot-taken':
    case 'snapshot-fetched':
      return 'disk';
    case 'applied':
    case 'machine-applied':
    case 'restored':
    case 'state-seen':
      return 'apply';
    case 'stepped':
    case 'proposed':
    case 'read-answered':
    case 'requested':
      return 'state';
    case 'commanded':
      // Replies are already visible as client events.
      return event.command.type === 'operate' ? 'client' : 'told';
    case 'fault-injected':
      return OF_ONE_MESSAGE.has(event.kind) ? 'message' : 'told';
    case 'rewired':
    case 'phase':
    case 'administered':
      return 'told';
    case 'crashed':
    case 'restarted':
    case 'frozen':
    case 'thawed':
    case 'node-ended':
    case 'node-refused':
    case 'tail-cut':
    case 'emptied':
      return 'life';
    default:
      return 'client';
  }
}

export function isHeartbeat(message: Message): boolean {
  return message.type === 'heartbeat' || message.type === 'heartbeat-response';
}

/** Whether a step changed nothing of interest, like most ticks and heartbeats. */
export function isQuiet(event: StormEvent): boolean {
  if (event.type !== 'stepped') return false;
  const { before, after, log } = event;
  return (
    before !== undefined &&
    before.role === after.role &&
    before.term === after.term &&
    before.commitIndex === after.commitIndex &&
    before.votedFor === after.votedFor &&
    before.lastIndex === after.lastIndex &&
    log.truncatedFrom === undefined
  );
}

/** The node or client that an event belongs to, or `world` for global events. */
type Where =
  | { readonly type: 'node'; readonly node: NodeId }
  | { readonly type: 'client'; readonly client: string }
  | { readonly type: 'world' };

const WORLD: Where = { type: 'world' };

/** Maps each event to its node or client, and tracks the owner of each watch. */
export class Locator {
  /** The name of the client that opened each watch, by watch id. */
  readonly #watchers = new Map<number, string>();

  locate(event: StormEvent): Where {
    switch (event.type) {
      case 'sent':
        return { type: 'node', node: event.message.from };
      case 'delivered':
      case 'lost':
        return { type: 'node', node: event.message.to };
      case 'watch-opened':
        this.#watchers.set(event.watch, event.client);
        return { type: 'client', client: event.client };
      case 'watch-stands':
      case 'watch-event':
      case 'watch-closed': {
        const client = this.#watchers.get(event.watch);
        return client === undefined ? WORLD : { type: 'client', client };
      }
      default:
        if ('node' in event) return { type: 'node', node: event.node };
        if ('client' in event) return { type: 'client', client: event.client };
        return WORLD;
    }
  }
}
