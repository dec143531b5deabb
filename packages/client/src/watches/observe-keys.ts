import { byteString, type Changes, DEFAULT_WIRE_LIMITS, type WatchTarget } from '@raftd/protocol';
import type { WatchContext } from '../core/contexts.js';
import { KeyValue } from '../keys/key-value.js';
import { type Bytes, keyBytes, type KeyRange, toKey, toRange } from '../keys/keys.js';
import { rangeAll } from '../keys/range.js';
import { type Listed, type Observed, StateStream } from './state-stream.js';
import { type Sink, Subscription } from './subscription.js';

/** A key range to observe, and how to turn its records into the values that are yielded. */
export interface KeyView<T> {
  readonly range: KeyRange;
  /** A key is treated as absent if this returns false for its record. */
  readonly filter?: (record: KeyValue) => boolean;
  /** Builds the value to yield from the current records. `hasGap` means changes were missed. */
  readonly show: (records: Iterable<KeyValue>, hasGap: boolean) => T;
  /** Whether the initial read of the range keeps the Node.js process from exiting. */
  readonly keepsAlive: boolean;
}

interface Options {
  readonly signal?: AbortSignal | undefined;
}

/**
 * Yields `view.show()` of a key range, initially and after each revision that changes the range.
 * Reads the range again after a COMPACTED error.
 */
export function observeView<T>(
  core: WatchContext,
  view: KeyView<T>,
  options: Options,
): Subscription<T> {
  const target = { type: 'range', ...toRange(view.range) } as const;
  return new Subscription<T>(core, options, (sink) => {
    return new StateStream(core, new ObservedKeys(core, target, view, sink));
  });
}

/**
 * Yields the key's record, or undefined while the key is absent, initially and after each change.
 */
export function observeKey(
  core: WatchContext,
  key: Bytes,
  options: Options,
): Subscription<KeyValue | undefined> {
  const start = keyBytes(toKey(key));
  const isLongest = start.length === DEFAULT_WIRE_LIMITS.keyBytesMax;
  const range = isLongest ? { prefix: start } : { start, end: Uint8Array.of(...start, 0) };
  return observeView(core, { range, show: ([record]) => record, keepsAlive: false }, options);
}

/** Yields all records of the range in key order, initially and after each change. */
export function observeRange(
  core: WatchContext,
  range: KeyRange,
  options: Options,
): Subscription<readonly KeyValue[]> {
  const show = (records: Iterable<KeyValue>): readonly KeyValue[] =>
    [...records].sort((one, other) => Buffer.compare(one.key, other.key));
  return observeView(core, { range, show, keepsAlive: false }, options);
}

/** Keeps a copy of a key range, and pushes `view.show()` of that copy whenever it changes. */
class ObservedKeys<T> implements Observed<readonly KeyValue[]> {
  readonly target: WatchTarget;
  readonly #core: WatchContext;
  readonly #view: KeyView<T>;
  readonly #sink: Sink<T>;
  readonly #records = new Map<string, KeyValue>();
  #hasListed = false;

  constructor(core: WatchContext, target: WatchTarget, view: KeyView<T>, sink: Sink<T>) {
    this.target = target;
    this.#core = core;
    this.#view = view;
    this.#sink = sink;
  }

  async list(): Promise<Listed<readonly KeyValue[]>> {
    const { range, keepsAlive } = this.#view;
    const page = await rangeAll(this.#core.requests, range, { keepsAlive });
    return { state: page.records, revision: page.revision };
  }

  onListed({ state }: Listed<readonly KeyValue[]>): void {
    this.#records.clear();
    for (const record of state) this.#put(record);
    this.#sink.push(this.#view.show(this.#records.values(), this.#hasListed));
    this.#hasListed = true;
  }

  onChanges({ events }: Changes): void {
    let hasChanged = false;
    for (const event of events) {
      if (event.type === 'put') hasChanged = this.#put(new KeyValue(event.record)) || hasChanged;
      if (event.type === 'delete') hasChanged = this.#records.delete(event.key) || hasChanged;
    }
    if (hasChanged) this.#sink.push(this.#view.show(this.#records.values(), false));
  }

  onFailed(error: unknown): void {
    this.#sink.end({ error });
  }

  /** Returns whether the records changed. */
  #put(record: KeyValue): boolean {
    const key = byteString(record.key);
    if (this.#view.filter?.(record) === false) return this.#records.delete(key);
    this.#records.set(key, record);
    return true;
  }
}
