// Replicated JSON records on raftd's keys. Copy this file into your application.
//
// NAME/records/KEY  One record. Each replica watches these keys, and keeps a copy in memory.
// NAME/head         Written with each change. It holds the number of bytes ever written to ids/.
// NAME/ids/NUMBER   The ids and results of one batch of updates. NUMBER is the head after it.
// NAME/conflict     Written by a transaction that failed, so that the replicas start to take turns.

import type { CallOptions, Client, KeyValue, Lock, RangePage, TxnOperation } from 'raftd';
import { RaftdError } from 'raftd';

const TIMEOUT_MS = 10_000;
const KEY_BYTES_MAX = 1_000;
/** Limits of one update and of one batch. They keep it within raftd's limits on a transaction. */
const [RECORDS_MAX, BYTES_MAX] = [120, 1_000_000];
const BATCH_CALLS_MAX = 500;
/** An id is remembered until this many bytes of later ids and results are stored. */
const ID_BYTES_KEPT = 5_000_000;
/** After a conflict, each replica takes the lock for some turns of a few batches. */
const [TURNS, TURN_BATCHES] = [10, 5];

export interface ReadonlyState<Value> {
  get(key: string): Value | undefined;
  has(key: string): boolean;
  /** The records whose keys start with `prefix`, sorted by key. */
  entries(prefix?: string): [string, Value][];
}

export interface State<Value> extends ReadonlyState<Value> {
  set(key: string, value: Value): void;
  delete(key: string): void;
}

/** New values by key. The value of a deleted record is undefined. */
export type Changes<Value> = Map<string, Value | undefined>;

interface Call<Value> {
  readonly run: (state: State<Value>) => unknown;
  id?: string | undefined;
  isSent: boolean;
  resolve(result: unknown): void;
  reject(error: unknown): void;
}

export class Replica<Value = unknown> {
  /** Resolves once the replica has stopped: with an error, unless it or its client was closed. */
  readonly stopped: Promise<Error | undefined>;
  readonly #stop = new AbortController();
  readonly #client: Client;
  readonly #prefix: string;
  readonly #lock: Lock;
  /** The keys under NAME/ at `#revision`. Values are text, so that no caller can change them. */
  readonly #stored = new Map<string, string>();
  readonly #sortedKeys: string[] = [];
  readonly #results = new Map<string, string>();
  readonly #listeners = new Set<(changed: string[]) => void>();
  readonly #updates = new Set<Call<Value>>();
  readonly #waiters: (() => void)[] = [];
  #revision = 0;
  #headRevision = 0;
  #turns = 0;
  #reading: Promise<void> | undefined;
  #writing: Promise<void> | undefined;

  /** Loads the records. Replicas with the same `name` share them. */
  static async open<T>(client: Client, name: string, options?: CallOptions): Promise<Replica<T>> {
    return new Replica<T>(client, name, await client.rangeAll({ prefix: `${name}/` }, options));
  }

  private constructor(client: Client, name: string, page: RangePage) {
    if (!page?.records) throw new TypeError('use await Replica.open(client, name)');
    this.#client = client;
    this.#prefix = `${name}/`;
    this.#lock = client.lock(name);
    this.#load(page);
    this.stopped = this.#watch();
  }

  /**
   * Stores what `run` changes, atomically, and resolves with its result. `run` may be called again.
   * After an error of the class `indeterminate`, the outcome is unknown: repeat with the same `id`.
   */
  async update<T>(run: (state: State<Value>) => T, options: { id?: string } = {}): Promise<T> {
    if (typeof options !== 'object') throw new TypeError('options must be an object, as in { id }');
    if (options.id !== undefined) checkKey(options.id, 'id');
    return this.#call(run, (call) => {
      call.id = options.id;
      this.#updates.add(call);
      this.#writing ??= this.#writeAll();
    });
  }

  /** Calls `run` on a state that has every update that completed before this call. */
  async read<T>(run: (state: ReadonlyState<Value>) => T): Promise<T> {
    // Reads share a request for the head, but only one that is sent after their calls.
    return this.#call(run, (call) => {
      this.#reading ??= Promise.resolve().then(() => {
        this.#reading = undefined;
        return this.#catchUp();
      });
      this.#reading.then(() => call.resolve(this.#run(call).result)).catch(call.reject);
    });
  }

  /** Reports the records under `prefix` now, and then their changes. Returns a function to stop. */
  follow(prefix: string, listener: (changes: Changes<Value>) => unknown): () => void {
    const report = (keys: string[]): void => {
      const call = async (): Promise<unknown> =>
        listener(new Map(keys.map((key) => [key, parse(this.#stored.get(`records/${key}`))])));
      call().catch((error: unknown) => console.error('a listener of a replica failed:', error));
    };
    const onChanges = (changed: string[]): void => {
      const keys = changed.filter((key) => key.startsWith(prefix));
      if (keys.length > 0) report(keys);
    };
    report(this.#keys(prefix));
    this.#listeners.add(onChanges);
    return () => void this.#listeners.delete(onChanges);
  }

  /** Refuses the calls that are not sent yet, and waits for the others. The client stays open. */
  async close(): Promise<void> {
    this.#stop.abort(new RaftdError('CLIENT_CLOSED', 'the replica or its client is closed'));
    for (const wake of this.#waiters.splice(0)) wake();
    await this.#writing;
  }

  #call<T>(run: (state: State<Value>) => T, start: (call: Call<Value>) => void): Promise<T> {
    this.#stop.signal.throwIfAborted();
    if (typeof run !== 'function') throw new TypeError('the first argument must be a function');
    return new Promise((resolve, reject) => {
      const timer = setTimeout(() => {
        const code = call.isSent ? 'TIMEOUT' : 'UNAVAILABLE';
        call.reject(new RaftdError(code, `the call did not end within ${TIMEOUT_MS} ms`));
      }, TIMEOUT_MS);
      const end = (settle: (value: T) => void) => (value: unknown) => {
        clearTimeout(timer);
        this.#updates.delete(call);
        settle(value as T);
      };
      const call = { run, isSent: false, resolve: end(resolve), reject: end(reject) };
      start(call);
    });
  }

  async #writeAll(): Promise<void> {
    const lockOptions = { ttlMs: 2_000, waitMs: TIMEOUT_MS, signal: this.#stop.signal };
    while (this.#updates.size > 0) {
      try {
        // The lock only gives each replica its turn. Comparing the head makes an update atomic.
        const held = await (this.#turns-- > 0 ? this.#lock.acquire(lockOptions) : undefined);
        try {
          if (held) await this.#catchUp();
          for (let left = held ? TURN_BATCHES : 1; left > 0 && this.#updates.size > 0; left--) {
            await this.#writeBatch();
            // Callers that got their results can add updates to the next batch.
            await new Promise((resolve) => process.nextTick(resolve));
          }
        } finally {
          held?.release().catch(() => {}); // if this fails, the lock expires
        }
      } catch (error) {
        for (const call of this.#updates) call.reject(call.isSent ? error : asUnsent(error));
      }
    }
    this.#writing = undefined;
  }

  /** Runs the waiting updates that fit into a transaction. After a conflict, they keep waiting. */
  async #writeBatch(): Promise<void> {
    this.#stop.signal.throwIfAborted();
    const batch: Changes<string> = new Map();
    const results = new Map<string, string>();
    const replies = new Map<Call<Value>, () => void>();
    let batchBytes = 0;
    for (const call of this.#updates) {
      if (replies.size === BATCH_CALLS_MAX) break;
      try {
        let json = call.id && (results.get(call.id) ?? this.#results.get(call.id));
        if (json === undefined) {
          const { result, changes } = this.#run(call, batch);
          json = toJson({ id: call.id, result }, 'the result');
          const bytes = Buffer.byteLength([...changes, call.id && json].flat().join(''));
          checkLimit('the number of records that an update changes', changes.size, RECORDS_MAX);
          checkLimit('the number of bytes that an update stores', bytes, BYTES_MAX);
          batchBytes += bytes;
          if (batch.size + changes.size > RECORDS_MAX || batchBytes > BYTES_MAX) break;
          for (const [key, text] of changes) batch.set(key, text);
          if (call.id) results.set(call.id, json);
        }
        replies.set(call, () => call.resolve(JSON.parse(json).result));
      } catch (error) {
        // An error waits for the comparison too, because it may come from an outdated state.
        replies.set(call, () => call.reject(error));
      }
      call.isSent = true;
    }
    const [key, then] = [`${this.#prefix}head`, this.#operations(batch, [...results.values()])];
    const { succeeded, revision } = await this.#client.txn({
      compare: [{ key, target: 'mod-revision', operator: '=', operand: this.#headRevision }],
      then,
      else: [{ type: 'put', key: `${this.#prefix}conflict`, value: '' }],
    });
    for (const [call, reply] of replies) {
      if (succeeded) reply();
      else call.isSent = false;
    }
    if (!succeeded || then.length > 0) await this.#reach(revision);
  }

  #operations(batch: Changes<string>, results: string[]): TxnOperation[] {
    const write = (name: string, value?: string): TxnOperation => {
      const key = this.#prefix + name;
      return value === undefined ? { type: 'delete', key } : { type: 'put', key, value };
    };
    const operations = [...batch].map(([key, text]) => write(`records/${key}`, text));
    let idBytes = Number(this.#stored.get('head') ?? 0);
    const idKey = (bytes: number): string => `ids/${String(Math.max(bytes, 0)).padStart(16, '0')}`;
    if (results.length > 0) {
      // With 100 bytes for each key, the range stays below raftd's limit of 10,000 keys.
      idBytes += 100 + Buffer.byteLength(results.join(''));
      const [start, end] = [`${this.#prefix}ids/`, this.#prefix + idKey(idBytes - ID_BYTES_KEPT)];
      operations.push({ type: 'delete-range', start, end });
      operations.push(write(idKey(idBytes), results.join('\n')));
    }
    return operations.length > 0 ? [...operations, write('head', String(idBytes))] : [];
  }

  /** Calls a function on copies of the records that it touches. A read has no `batch`. */
  #run(call: Call<Value>, batch?: Changes<string>): { result: unknown; changes: Changes<string> } {
    const touched: Changes<Value> = new Map();
    let hasEnded = false;
    const before = (key: string): string | undefined =>
      batch?.has(key) ? batch.get(key) : this.#stored.get(`records/${key}`);
    const check = (key: string, isWrite = false): string => {
      if (hasEnded) throw new TypeError('the state cannot be used after its function has returned');
      if (isWrite && !batch) throw new TypeError('read() cannot change records; use update()');
      return checkKey(key, 'key');
    };
    const state = Object.freeze<State<Value>>({
      get(key) {
        if (!touched.has(check(key))) touched.set(key, parse(before(key)));
        return touched.get(key);
      },
      has: (key): boolean => state.get(key) !== undefined,
      entries: (prefix = ''): [string, Value][] =>
        [...new Set([...this.#keys(prefix), ...(batch?.keys() ?? []), ...touched.keys()])]
          .filter((key) => key.startsWith(prefix) && state.has(key))
          .sort()
          .map((key) => [key, touched.get(key) as Value]),
      set(key, value) {
        if (value === undefined) throw new TypeError(`the record "${key}" cannot be undefined`);
        touched.set(check(key, true), parse(toJson(value, `the record "${key}"`)));
      },
      delete: (key) => void touched.set(check(key, true), undefined),
    });
    const result = call.run(state);
    hasEnded = true;
    if (typeof (result as Partial<Promise<unknown>> | undefined)?.then === 'function') {
      Promise.resolve(result).catch(() => {});
      throw new TypeError('the function must be synchronous, but returned a promise');
    }
    if ((result as Partial<State<Value>> | undefined)?.set === state.set)
      throw new TypeError(
        'the function must not return a state; use its get(), set() or entries()',
      );
    const changes: Changes<string> = new Map();
    for (const [key, value] of batch ? touched : []) {
      const text = value === undefined ? undefined : toJson(value, `the record "${key}"`);
      if (text !== before(key)) changes.set(key, text);
    }
    return { result, changes };
  }

  #keys(prefix: string): string[] {
    if (prefix !== '') checkKey(prefix, 'prefix');
    const start = indexIn(this.#sortedKeys, prefix);
    let end = start;
    while (this.#sortedKeys[end]?.startsWith(prefix)) end++;
    return this.#sortedKeys.slice(start, end);
  }

  async #catchUp(): Promise<void> {
    await this.#reach((await this.#client.get(`${this.#prefix}head`))?.modRevision ?? 0);
  }

  async #reach(revision: number): Promise<void> {
    while (this.#revision < revision && !this.#stop.signal.aborted)
      await new Promise<void>((resolve) => this.#waiters.push(resolve));
    this.#stop.signal.throwIfAborted();
  }

  /** Keeps the copy current. `observe` would yield all records after each change. */
  async #watch(): Promise<Error | undefined> {
    const { signal } = this.#stop;
    for (let isBehind = false; !signal.aborted; isBehind = true) {
      try {
        if (isBehind) this.#load(await this.#client.rangeAll({ prefix: this.#prefix }, { signal }));
        const options = { fromRevision: this.#revision + 1, signal };
        const changes: Changes<KeyValue> = new Map();
        for await (const event of this.#client.watch({ prefix: this.#prefix }, options)) {
          if (event.type === 'put') changes.set(event.record.keyText, event.record);
          else changes.set(event.keyText, undefined);
          if (!event.last) continue;
          if (changes.has(`${this.#prefix}conflict`)) this.#turns = TURNS;
          this.#apply(changes, event.revision);
          changes.clear();
        }
        break; // the client has shut down
      } catch (error) {
        const { code, retryable } = error as RaftdError;
        if (retryable) await new Promise((resolve) => setTimeout(resolve, 100));
        else if (code !== 'COMPACTED') this.#stop.abort(error);
      }
    }
    await this.close();
    return signal.reason.code === 'CLIENT_CLOSED' ? undefined : signal.reason;
  }

  #load({ records, revision }: RangePage): void {
    const changes: Changes<KeyValue> = new Map();
    for (const name of this.#stored.keys()) changes.set(this.#prefix + name, undefined);
    for (const record of records) changes.set(record.keyText, record);
    this.#apply(changes, revision);
  }

  #apply(changes: Changes<KeyValue>, revision: number): void {
    this.#stop.signal.throwIfAborted();
    if (changes.get(`${this.#prefix}head`)?.valueText === '')
      throw new Error(`${this.#prefix} has data of 0.9.0's replica; see raftd's "Upgrading"`);
    const changed: string[] = [];
    for (const [fullKey, record] of changes) {
      const name = fullKey.slice(this.#prefix.length);
      const [old, text] = [this.#stored.get(name), record?.valueText];
      if (name === 'head') this.#headRevision = record?.modRevision ?? 0;
      if (text === old) continue;
      if (text === undefined) this.#stored.delete(name);
      else this.#stored.set(name, text);
      if (name.startsWith('ids/')) {
        for (const json of old?.split('\n') ?? []) this.#results.delete(JSON.parse(json).id);
        for (const json of text?.split('\n') ?? []) this.#results.set(JSON.parse(json).id, json);
      } else if (name.startsWith('records/')) {
        const key = name.slice('records/'.length);
        if (old === undefined) this.#sortedKeys.splice(indexIn(this.#sortedKeys, key), 0, key);
        if (text === undefined) this.#sortedKeys.splice(indexIn(this.#sortedKeys, key), 1);
        changed.push(key);
      }
    }
    this.#revision = revision;
    for (const wake of this.#waiters.splice(0)) wake();
    for (const listener of [...this.#listeners])
      if (this.#listeners.has(listener)) listener(changed);
  }
}

/** The position of the first key that is not less than `key`. */
function indexIn(sorted: readonly string[], key: string): number {
  let [low, high] = [0, sorted.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((sorted[middle] as string) < key) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** A call that was not sent has no effect, even if the outcome of another request is unknown. */
function asUnsent(cause: unknown): unknown {
  if (!(cause instanceof RaftdError) || cause.class !== 'indeterminate') return cause;
  return new RaftdError('UNAVAILABLE', 'the call had no effect; try again', { cause });
}

function checkKey(key: string, what: string): string {
  if (typeof key !== 'string' || key === '' || /\p{Surrogate}/u.test(key))
    throw new TypeError(`the ${what} must be a non-empty string of valid Unicode`);
  checkLimit(`the number of bytes in the ${what}`, Buffer.byteLength(key), KEY_BYTES_MAX);
  return key;
}

function checkLimit(what: string, size: number, max: number): void {
  if (size > max) throw new RaftdError('LIMIT_EXCEEDED', `${what} is ${size}; the limit is ${max}`);
}

function parse<Value>(text: string | undefined): Value | undefined {
  return text === undefined ? undefined : JSON.parse(text);
}

/** Like JSON.stringify, but refuses values that JSON would change, such as a Date, Map or NaN. */
function toJson(data: unknown, what: string): string {
  return JSON.stringify(data, function (this: Record<string, unknown>, key: string) {
    const value = this[key];
    if (value === null || typeof value === 'string' || typeof value === 'boolean') return value;
    if (Number.isFinite(value) || (value === undefined && !Array.isArray(this))) return value;
    const kind = typeof value === 'object' && Object.getPrototypeOf(value)?.constructor?.name;
    if (kind === 'Object' || kind === 'Array' || kind === undefined) return value;
    const found = kind || (typeof value === 'number' ? value : typeof value);
    throw new TypeError(`${what} must be JSON data; found ${found}${key && ` at "${key}"`}`);
  });
}
