import {
  type Change,
  coveredStateOf,
  finished,
  JobView,
  nextOpenTicks,
  unfinishedTicks,
  requestPrefix,
  skipOf,
  skipState,
  type StoredRequest,
  ticksLeft,
  type Unfinished,
  withUnfinished,
} from '@raftd/jobs';
import { retryTransient } from '../../calls/recipe-host.js';
import { notifySkipped, runStart, skippedRun } from './history-entries.js';
import type { LeaderContext } from './leader-context.js';
import { newTick } from './next-tick.js';
import { readRequests, requestsIn } from '../operators/read.js';
import type { NewEntry } from './record-store.js';

/** The most history entries or deletions in one write. */
const BATCH_MAX = 50;

/** Follows the operators' requests for a job's leader, and removes those that are done. */
export class RequestTracker {
  readonly #context: LeaderContext;
  #read: readonly StoredRequest[] = [];
  #watched: readonly StoredRequest[] = [];
  #changed = new AbortController();

  constructor(context: LeaderContext) {
    this.#context = context;
  }

  /** The requests as of the last `refresh()`. */
  get all(): readonly StoredRequest[] {
    return this.#read;
  }

  /** Aborts when the requests change after the last `refresh()`. */
  get changed(): AbortSignal {
    return this.#changed.signal;
  }

  async refresh(): Promise<void> {
    const { host, plan, leadership } = this.#context;
    const { signal } = leadership;
    this.#changed = new AbortController();
    this.#read = await retryTransient(host, () => readRequests(host, plan.name, { signal }));
  }

  /** Watches the requests until the leadership ends. */
  async watch(onChange: () => void): Promise<void> {
    const { host, plan, leadership } = this.#context;
    const range = { prefix: requestPrefix(plan.name) };
    for await (const records of host.client.observe(range, { signal: leadership.signal })) {
      this.#watched = requestsIn(records);
      onChange();
      this.#changed.abort();
    }
  }

  /** The request that skips this tick, as of the last `refresh()`. */
  skipOf(tick: Unfinished): StoredRequest | undefined {
    return skipOf(tick, this.#read, this.#context.store.timeline);
  }

  /** The request that skips this tick, as last reported by the watch. */
  watchedSkipOf(tick: Unfinished): StoredRequest | undefined {
    return skipOf(tick, this.#watched, this.#context.store.timeline);
  }

  /** The change to the record that moves the schedule or request past this tick. */
  movePast(tick: Unfinished, total?: 'completed' | 'failed'): Change {
    return finished(this.#context.store.record, tick, this.#read, total);
  }

  /**
   * Skips open ticks, and forgets requests that are finished or canceled. Returns false if there
   * was nothing to do.
   */
  async tidy(nowMs: number): Promise<boolean> {
    const { store } = this.#context;
    const { record } = store;
    const requests = this.#read;
    const open = unfinishedTicks(record);
    for (const request of requests) {
      // The last tick's end would delete the request.
      const leftMs = request.action === 'skip' ? undefined : ticksLeft(record, request);
      if (leftMs && leftMs.length <= 1 && (await this.#listMore(request, leftMs, nowMs)))
        return true;
    }
    const isWanted = ({ request, scheduledAtMs }: Unfinished): boolean =>
      request === undefined ||
      requests.some((it) => it.id === request && ticksLeft(record, it)[0] === scheduledAtMs);
    const deleted = requests
      .filter((it) => it.action !== 'skip' && ticksLeft(record, it).length === 0)
      .map(({ key }) => key)
      .slice(0, BATCH_MAX);
    if (deleted.length > 0 || !open.every(isWanted)) {
      await store.save({ record: withUnfinished(open.filter(isWanted)), deleted });
      return true;
    }
    for (const skip of requests)
      if (skip.action === 'skip' && (await this.#tidySkip(skip, nowMs))) return true;
    return false;
  }

  /** Adds the next ticks to a request for all open ones. Returns false if it changed nothing. */
  async #listMore(
    request: StoredRequest,
    leftMs: readonly number[],
    nowMs: number,
  ): Promise<boolean> {
    if (request.openThroughMs === undefined) return false;
    const { plan, store } = this.#context;
    const { record } = store;
    const outcomes = { ...store.outcomes, seen: coveredStateOf(record) };
    const keys = { record, outcomes, history: [], requests: this.#read };
    const view = new JobView(plan.name, keys, undefined, nowMs);
    const next = nextOpenTicks(
      view,
      request.action,
      Math.max(...request.ticksMs),
      request.openThroughMs,
    );
    const ticksMs = [...leftMs, ...next.ticksMs];
    if (ticksMs.length === 0) return false;
    await store.save({ request: { ...request, ticksMs, openThroughMs: next.openThroughMs } });
    return true;
  }

  /**
   * Marks the open ticks of a skip request as skipped, or deletes the request if nothing is left
   * to skip. Returns false if the request has to wait and nothing was changed.
   */
  async #tidySkip(skip: StoredRequest, nowMs: number): Promise<boolean> {
    const context = this.#context;
    const { store, plan, leadership } = context;
    const { openMs, isWaiting, whyIneffective } = skipState(skip, this.#read, store);
    if (openMs.length > 0) {
      const entries = openMs
        .slice(0, BATCH_MAX)
        .map((tickMs) => skippedRun(runStart(context, newTick(tickMs), undefined, nowMs), skip));
      await store.save({}, entries);
      for (const entry of entries) notifySkipped(context, entry.scheduledAtMs);
      return true;
    }
    if (isWaiting) return false;
    if (await this.#listMore(skip, [], nowMs)) return true;
    const note = { type: 'skip-void', atMs: nowMs, worker: leadership.candidate } as const;
    const notes: NewEntry[] =
      whyIneffective === undefined ? [] : [{ ...note, text: whyIneffective }];
    await store.save({ deleted: [skip.key] }, notes);
    if (whyIneffective !== undefined) plan.notify('warn', 'job_skip_void', whyIneffective);
    return true;
  }
}
