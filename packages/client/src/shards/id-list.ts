import { hash } from 'node:crypto';
import { inspect } from 'node:util';
import { checkName } from '../arguments/values.js';
import { invalidArgument, limitExceeded } from '../base/errors.js';
import type { RecipeHost } from '../calls/recipe-host.js';
import { pause } from '../time/waiting.js';
import { reportError } from '../warnings/unhandled-errors.js';
import type { Outcome } from './choose-ids.js';
import type { ShardId } from './options.js';

/** One worker must be able to hold them all. */
const IDS_MAX = 10_000;
/** How long to wait for a call before the next one. It doubles while the calls hang. */
const PATIENCE_MS = 30_000;

/** Calls the program's `ids` again and again, and keeps its latest list. */
export class IdList {
  /** The ids by a hash of their elections. Undefined until a call has succeeded. */
  ids: Map<number, ShardId> | undefined;
  onCall: ((outcome: Outcome) => void) | undefined;
  readonly #host: RecipeHost;
  readonly #name: string;
  readonly #list: () => unknown;
  readonly #ended = new AbortController();
  readonly #started = Promise.withResolvers<void>();
  /** The number of the latest call that has given a list, and whether that list was empty. */
  #latest = { call: 0, isEmpty: false };

  constructor(host: RecipeHost, name: string, list: () => unknown) {
    this.#host = host;
    this.#name = name;
    this.#list = list;
  }

  /** Resolves with the first list, or when a signal aborts. Rejects if that list is unusable. */
  start(refreshMs = 5_000, signals: readonly AbortSignal[] = []): Promise<void> {
    void this.#repeat(refreshMs, [...signals, this.#ended.signal]).then(this.#started.resolve);
    return this.#started.promise;
  }

  [Symbol.dispose](): void {
    this.#ended.abort();
  }

  warn(error: unknown): void {
    const effect = this.ids ? 'keeps its shards' : 'has no shards yet';
    const what = `this worker ${effect}, but the ids of "${this.#name}" are wrong or missing`;
    reportError(this.#host.ports, what, error);
  }

  async #repeat(refreshMs: number, signals: readonly AbortSignal[]): Promise<void> {
    const { timers } = this.#host.ports;
    const isStopped = (): boolean => signals.some(({ aborted }) => aborted);
    for (let call = 1, waitMs = PATIENCE_MS; !isStopped(); call += 1) {
      const answered = new AbortController();
      // A late answer still counts, because the function may only be slow.
      void Promise.try(this.#list)
        .then((listed) => isStopped() || this.#accept(call, listed))
        .catch((error: unknown) => isStopped() || this.#onFailure(error))
        .finally(() => answered.abort());
      await pause(timers, waitMs, [...signals, answered.signal]);
      const hangs = !answered.signal.aborted && !isStopped();
      if (hangs) this.#onFailure(`ids has not answered within ${waitMs} ms`);
      waitMs = hangs ? Math.min(2 * waitMs, 100 * PATIENCE_MS) : PATIENCE_MS;
      await pause(timers, refreshMs, signals);
    }
  }

  #onFailure(error: unknown): void {
    this.warn(error);
    this.onCall?.('failed');
  }

  #accept(call: number, listed: unknown): void {
    if (call < this.#latest.call) return;
    const read = this.#read(listed);
    if (read instanceof Error) return this.ids ? this.#onFailure(read) : this.#started.reject(read);
    const isEmpty = read.size === 0;
    // One empty answer may be a mistake, and would stop all work.
    if (!isEmpty || this.#latest.isEmpty || !this.ids) this.ids = read;
    this.#latest = { call, isEmpty };
    this.#started.resolve();
    this.onCall?.('fresh');
  }

  #read(listed: unknown): Map<number, ShardId> | Error {
    if (typeof listed !== 'object' || !(Symbol.iterator in Object(listed)))
      return invalidArgument('ids', "must return a list, such as ['a', 'b']");
    const ids = new Map<number, ShardId>();
    let firstError: unknown;
    for (const id of listed as Iterable<ShardId>) {
      try {
        const hashed = this.#hashOf(id);
        // Keep the earlier form of an id, so that its shard does not start again.
        ids.set(hashed, this.ids?.get(hashed) ?? id);
      } catch (error) {
        firstError ??= error;
      }
      if (ids.size > IDS_MAX) return limitExceeded('ids', IDS_MAX, 'ids');
    }
    if (firstError && ids.size === 0) throw firstError;
    if (firstError) this.warn(firstError);
    return ids;
  }

  #hashOf(id: ShardId): number {
    const isId = typeof id === 'string' ? id : typeof id === 'bigint' || Number.isSafeInteger(id);
    const expected = 'must return non-empty strings or integers';
    if (!isId) throw invalidArgument('ids', `${expected}, not ${inspect(id, { depth: -1 })}`);
    const election = checkName('ids', `${this.#host.prefix}${this.#name}/${id}`);
    return hash('sha256', election, 'buffer').readUIntBE(0, 6);
  }
}
