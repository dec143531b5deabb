import { describeMessage } from '@raftd/raft';
import type { Message } from '@raftd/raft';
import type { StormEvent } from '../harnesses/storm/events.js';
import { isHeartbeat } from './event-kind.js';
import type { Arrow } from './picture.js';

/**
 * Builds the diagram's arrows, each from the sending of a message to its delivery or loss. Sent and
 * delivered messages are matched by content and order, because decoding creates a new object.
 */
export class Arrows {
  readonly #underWay = new Map<string, number[]>();
  /** The last send of each message, which is the origin of any duplicates. */
  readonly #lastSent = new Map<string, number>();
  readonly #arrows: Arrow[] = [];

  see(event: StormEvent, index: number): void {
    if (event.type === 'sent') {
      const key = describeMessage(event.message);
      const waiting = this.#underWay.get(key);
      if (waiting === undefined) this.#underWay.set(key, [index]);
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
    const sentIndex = this.#underWay.get(key)?.shift() ?? this.#lastSent.get(key);
    if (sentIndex === undefined) return;
    this.#arrows.push({
      from: message.from,
      to: message.to,
      sentIndex,
      endIndex: index,
      term: message.term,
      kind: isHeartbeat(message) ? 'heartbeat' : 'message',
      lost,
      words: [key, copy, lost === undefined ? '' : `lost: ${lost}`]
        .filter((it) => it !== '')
        .join(', '),
    });
  }
}
