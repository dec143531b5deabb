// Some key calls need several commands. This keeps a later write of the same keys from being
// applied before their last one.

import type { ByteString, ClientCommand } from '@raftd/protocol';
import { QueueSet } from '@raftd/queues';
import type { ByteRange } from '../keys/keys.js';

export class KeyOrder {
  /** The ranges of the deletes that have sent their first part, and may have to send more. */
  readonly deleting: QueueSet<ByteRange> = new QueueSet();
  /** The puts that may have to be repeated, by key, as long as they are that key's last write. */
  readonly #lastPuts = new Map<ByteString, object>();

  /** Whether the command must wait, because it uses a key that a range delete may still reach. */
  mustWait(command: ClientCommand): boolean {
    if (this.deleting.size === 0) return false;
    const keys = keysOf(command);
    for (const range of this.deleting) if (keys.some((key) => contains(range, key))) return true;
    return false;
  }

  /** Records a write at the time of its call. */
  add(command: ClientCommand): void {
    if (this.#lastPuts.size === 0) return;
    for (const key of keysOf(command)) this.#lastPuts.delete(key);
    for (const step of stepsOf(command)) {
      if (step.type !== 'delete-range') continue;
      for (const key of this.#lastPuts.keys()) if (contains(step, key)) this.#lastPuts.delete(key);
    }
  }

  /** Follows the writes of a key. Call the result once, to learn whether there has been none. */
  follow(key: ByteString): () => boolean {
    const put = {};
    this.#lastPuts.set(key, put);
    return () => this.#lastPuts.get(key) === put && this.#lastPuts.delete(key);
  }
}

type Step = ClientCommand | Extract<ClientCommand, { readonly type: 'txn' }>['success'][number];

function stepsOf(command: ClientCommand): readonly Step[] {
  return command.type === 'txn' ? [...command.success, ...command.failure] : [command];
}

/** The single keys that a command writes, reads or compares. */
function keysOf(command: ClientCommand): readonly ByteString[] {
  const compares = command.type === 'txn' ? command.compares : [];
  return [...compares, ...stepsOf(command)].flatMap((it) => ('key' in it ? [it.key] : []));
}

function contains({ start, end }: ByteRange, key: ByteString): boolean {
  return key >= start && (end === undefined || key < end);
}
