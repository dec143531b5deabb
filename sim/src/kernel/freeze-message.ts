import type { Message } from '@raftd/raft';

/** Freezes a message, because senders, receivers and disks share the object. */
export function freezeMessage(message: Message): Message {
  if (Object.isFrozen(message)) return message;
  if (message.type === 'append-request') {
    for (const entry of message.entries) Object.freeze(entry);
    Object.freeze(message.entries);
  }
  return Object.freeze(message);
}
