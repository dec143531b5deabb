import type { Changes, WatchTarget } from '@raftd/protocol';
import type { ClientCore } from '../core.js';
import { KeyValue } from '../keys/key-value.js';
import { keyBytes, textOf, toRange } from '../keys/keys.js';
import { rangeAll } from '../keys/range.js';
import type { Listed, Observed } from '../watches/state-stream.js';

export interface GroupHandlers {
  /**
   * Of every revision that changed a member's key: all of them, as it left them. `hasGap`: states
   * before this one were missed.
   */
  onRecords(records: Iterable<KeyValue>, hasGap: boolean): void;
  /** Last call. */
  onFailed(error: unknown): void;
  /** False: the process need not stay for the first of them. */
  readonly keepsAlive: boolean;
}

/** A member's key has a lease. A key with a further slash belongs to another group. */
export function isMember(prefix: string, { keyText, lease }: KeyValue): boolean {
  return lease !== undefined && !keyText.includes('/', prefix.length);
}

/** The members' keys. */
export class ObservedGroup implements Observed<readonly KeyValue[]> {
  readonly target: WatchTarget;
  readonly #core: ClientCore;
  readonly #prefix: string;
  readonly #handlers: GroupHandlers;
  readonly #records = new Map<string, KeyValue>();
  #hasListed = false;

  constructor(core: ClientCore, prefix: string, handlers: GroupHandlers) {
    this.target = { type: 'range', ...toRange({ prefix }) };
    this.#core = core;
    this.#prefix = prefix;
    this.#handlers = handlers;
  }

  async list(): Promise<Listed<readonly KeyValue[]>> {
    const { keepsAlive } = this.#handlers;
    const page = await rangeAll(this.#core.requests, { prefix: this.#prefix }, { keepsAlive });
    return { state: page.records, revision: page.revision };
  }

  onListed({ state }: Listed<readonly KeyValue[]>): void {
    this.#records.clear();
    for (const record of state) this.#put(record);
    this.#handlers.onRecords(this.#records.values(), this.#hasListed);
    this.#hasListed = true;
  }

  onChanges({ events }: Changes): void {
    let hasChanged = false;
    for (const event of events) {
      if (event.type === 'put') {
        hasChanged = this.#put(new KeyValue(event.record)) || hasChanged;
      } else if (event.type === 'delete') {
        hasChanged = this.#records.delete(textOf(keyBytes(event.key))) || hasChanged;
      }
    }
    if (hasChanged) this.#handlers.onRecords(this.#records.values(), false);
  }

  onFailed(error: unknown): void {
    this.#handlers.onFailed(error);
  }

  /** Returns whether the members changed. */
  #put(record: KeyValue): boolean {
    if (!isMember(this.#prefix, record)) return this.#records.delete(record.keyText);
    this.#records.set(record.keyText, record);
    return true;
  }
}
