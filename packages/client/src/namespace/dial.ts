import type { Changes, Reply } from '@raftd/protocol';
import type { ClientPorts, Dial } from '../base/ports.js';
import { shortEvent, shortResult } from './inward.js';
import { fullRequest } from './outward.js';

/** Wraps `dial`, so that the rest of the client sees only the names of its namespace. */
export function inNamespace(ports: ClientPorts, prefix: string): ClientPorts {
  if (!prefix) return ports;
  const reply = (it: Reply): Reply => {
    const { body } = it;
    if (!('result' in body)) return it;
    return { ...it, body: { ...body, result: shortResult(prefix, body.result) } } as Reply;
  };
  const changes = <T extends Changes>(it: T): T => ({
    ...it,
    events: it.events.map((event) => shortEvent(prefix, event)),
  });
  const dial: Dial = ({ handlers, ...options }) => {
    const wire = ports.dial({
      ...options,
      handlers: {
        ...handlers,
        onReplies: (replies) => handlers.onReplies(replies.map(reply)),
        onEvents: (frame) => handlers.onEvents({ ...frame, changes: frame.changes.map(changes) }),
      },
    });
    return {
      send: (requests) => wire.send(requests.map((it) => fullRequest(prefix, it))),
      close: () => wire.close(),
      unref: () => wire.unref?.(),
      waitingFor: () => wire.waitingFor?.(),
      isReceiving: () => wire.isReceiving?.() ?? false,
    };
  };
  return { ...ports, dial };
}
