import type { Message } from '@raftd/raft';
import type { StormEvent } from '../harnesses/storm/events.js';
import type { FaultKind } from '../harnesses/storm/fault-kind.js';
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
