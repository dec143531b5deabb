import { hashName } from '../../kernel/random.js';
import type { StormEvent } from './events.js';

const MIX = 0x01000193;

/**
 * A hash of a run's events and their times. It skips events that add no information, such as the
 * sending of a message. Only the length of a payload is hashed, because hashing its bytes would be
 * too slow.
 */
export class TraceHash {
  readonly #float = new Float64Array(1);
  readonly #words = new Int32Array(this.#float.buffer);
  #hash = 0x811c9dc5 | 0;

  get value(): number {
    return (this.#hash ^ (this.#hash >>> 15)) >>> 0;
  }

  add(event: StormEvent, nowMs: number): void {
    if (event.type === 'sent' || event.type === 'write-started') return;
    this.#add(nowMs);
    if (event.type === 'stepped') {
      this.#add(event.node);
      this.#add(event.cause.type);
      // Most steps change nothing, and need no hashing.
      if (event.before !== event.after) this.#add(event.after);
    } else if (event.type === 'machine-applied') {
      // The changed records are left out, because every node would repeat them.
      const { node, index, result, changes } = event;
      const outcome = result.type === 'refused' ? result.refusal.code : result.type;
      this.#add([node, index, outcome, changes?.revision, changes?.events.length]);
    } else this.#add(event);
  }

  #add(value: unknown): void {
    if (typeof value === 'string') this.#word(hashName(value));
    else if (typeof value === 'number' || typeof value === 'bigint') this.#number(Number(value));
    else if (typeof value === 'boolean') this.#word(value ? 1 : 2);
    else if (typeof value !== 'object' || value === null) this.#word(0);
    else if (value instanceof Uint8Array) this.#word(value.length);
    else if (Array.isArray(value)) for (const item of value) this.#add(item);
    else for (const field in value) this.#add((value as Record<string, unknown>)[field]);
  }

  #number(value: number): void {
    this.#float[0] = value;
    this.#word(this.#words[0] ?? 0);
    this.#word(this.#words[1] ?? 0);
  }

  #word(word: number): void {
    const mixed = Math.imul(this.#hash ^ word, MIX);
    this.#hash = mixed ^ (mixed >>> 13);
  }
}
