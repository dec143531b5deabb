import {
  type ChangeEvent,
  type ChangeHistory,
  type Changes,
  errorBody,
  type ErrorBody,
  type Revision,
  type WatchTarget,
  type WatchView,
} from '@raftd/protocol';
import { QueueSet } from '@raftd/queues';
import { History } from '../history/history.js';
import type { ServerLimits } from '../options.js';
import { limitReached, slowConsumer } from '../requests/error-bodies.js';
import { eventBytes } from '../requests/sizes.js';
import { ChangedElections } from './changed-elections.js';
import { shareAmong, SlowReaders } from './slow-readers.js';
import { concerns, rangeKeyOf, WatchIndex } from './watch-index.js';

export type WatchedChanges = Changes & { readonly more: boolean };

/** The connection a watch belongs to. */
export interface WatchOwner {
  readonly watches: Map<number, Watch>;
  sendEvents(watchId: number, changes: readonly WatchedChanges[]): void;
  sendWatchEnded(watchId: number, error: ErrorBody): void;
  bufferedBytes(): number;
}

export interface WatchRequest {
  readonly watchId: number;
  readonly target: WatchTarget;
  readonly view?: WatchView | undefined;
  /** The first revision to deliver. Defaults to the next revision that this node applies. */
  readonly fromRevision: Revision | undefined;
}

/** One subscription. Only `Watches` may use the mutable fields. */
export interface Watch {
  readonly owner: WatchOwner;
  readonly watchId: number;
  readonly target: WatchTarget;
  readonly view: WatchView;
  /** Earlier revisions are never delivered, even if this node is lagging (K-038, K-043). */
  readonly fromRevision: number;
  /** The next revision to replay from the history, or undefined once caught up. */
  position: number | undefined;
  /** Events of the revision that is being published. */
  events: ChangeEvent[];
  /** Changes to send at the end of the loop iteration. */
  outbox: WatchedChanges[];
  outboxBytes: number;
  /** The last revision sent to the client, as events or as a progress notification. */
  sentRevision: number;
}

/**
 * The number of revisions that one watch may replay per loop iteration, so that a long replay does
 * not delay other watches.
 */
const CATCH_UP_CHANGES = 1_000;

/**
 * The number of revisions that all watches together may replay per loop iteration. The limit is
 * needed because many watches resume here at once when another node fails.
 */
const CATCH_UP_CHANGES_PER_TURN = 10_000;
const CATCH_UP_FRAMES_PER_TURN = 2;

/**
 * How many frames' worth of new events to send per loop iteration. Watches that are not served
 * within this limit replay their events later.
 */
const LIVE_FRAMES_PER_TURN = 2;

/**
 * Progress notifications are sent at this interval, or sooner if new events have filled a quarter
 * of the history, or number `PROGRESS_EVENTS`.
 */
const PROGRESS_MS = 10_000;
const PROGRESS_PART = 4;
const PROGRESS_EVENTS = 25_000;

/**
 * The limit on progress notifications per tick. Each is a separate frame, and sending 100,000 at
 * once would block the node for an election timeout.
 */
const PROGRESS_PER_TICK = 1_000;

/**
 * Ordered, gapless, resumable event streams. A watch from a past revision first replays the
 * `History` at its client's pace, then receives new events as they occur.
 */
export class Watches {
  readonly #limits: ServerLimits;
  readonly #history: History;
  readonly #elections = new ChangedElections();
  readonly #index = new WatchIndex<Watch>();
  readonly #catchingUp = new QueueSet<Watch>();
  readonly #readers = new SlowReaders();
  /** The revisions and bytes replayed so far in this loop iteration. */
  #caughtUp = { changes: 0, bytes: 0 };
  readonly #touched: Watch[] = [];
  #unsent: Watch[] = [];
  readonly #all = new Set<Watch>();
  /**
   * The number of watches for each distinct range and for each distinct prefix length. Used to
   * enforce `watchedRangesMax`.
   */
  readonly #searches = new Map<string, number>();
  /** The last revision applied here. */
  #revision = 0;
  /** The time and revision of the last progress notification. */
  #progress = { atMs: 0, revision: 0 };
  /** The watches that are due a progress notification and have not been sent one yet. */
  #awaitingProgress: Watch[] = [];

  constructor(limits: ServerLimits, history: History = new History(limits)) {
    this.#limits = limits;
    this.#history = history;
  }

  get count(): number {
    return this.#all.size;
  }

  get history(): ChangeHistory {
    return this.#history;
  }

  /** Returns the watch's first revision, or an error. */
  subscribe(
    owner: WatchOwner,
    { watchId, target, view = PLAIN, fromRevision: from }: WatchRequest,
  ): { readonly revision: Revision } | ErrorBody {
    const refusal = this.#refusal(owner, watchId, target);
    if (refusal !== undefined) return refusal;
    const fromRevision = from ?? this.#revision + 1;
    if (fromRevision < this.#history.lowestRevision) return this.#compacted();
    // Skip the replay if the election has no events since `fromRevision`. This is the common case
    // after a failover, when every election holder resumes its watch.
    const isUnchanged =
      'election' in target && this.#elections.isUnchanged(target.election, fromRevision);
    const isBehind = fromRevision <= this.#revision && !isUnchanged;
    const position = isBehind ? fromRevision : undefined;
    const watch: Watch = {
      owner,
      watchId,
      target,
      view,
      fromRevision,
      position,
      events: [],
      outbox: [],
      outboxBytes: 0,
      sentRevision: fromRevision - 1,
    };
    owner.watches.set(watchId, watch);
    this.#all.add(watch);
    this.#countSearch(target, 1);
    if (position === undefined) this.#index.add(watch);
    else this.#catchingUp.add(watch);
    return { revision: fromRevision as Revision };
  }

  unsubscribe(watch: Watch): void {
    if (!this.#all.delete(watch)) return;
    watch.owner.watches.delete(watch.watchId);
    this.#readers.forget(watch.owner);
    this.#countSearch(watch.target, -1);
    if (!this.#catchingUp.delete(watch)) this.#index.remove(watch);
    watch.outbox = [];
  }

  /**
   * Stores a revision's changes and queues them for matching watches. Call it in revision order.
   */
  publish(changes: Changes): void {
    this.#history.push(changes);
    this.#elections.push(changes);
    this.#revision = changes.revision;
    if (this.#all.size === this.#catchingUp.size) return;
    for (const event of changes.events) this.#index.forEach(event, this.#touch);
    for (const watch of this.#touched) {
      const { events } = watch;
      watch.events = [];
      if (changes.revision >= watch.fromRevision) this.#deliver(watch, changes.revision, events);
    }
    this.#touched.length = 0;
  }

  /**
   * Called after a snapshot restore to `revision`. Ends the watches that have missed events, and
   * keeps those that start after `revision`. `last` holds that revision's changes, if the snapshot
   * had them.
   */
  restartAfter(revision: number, last?: Changes): void {
    if (revision === this.#revision) return;
    for (const watch of [...this.#all]) {
      if (watch.fromRevision <= revision) this.#end(watch, SNAPSHOT_RESTORED);
    }
    this.#history.restartAfter(revision, last);
    this.#elections.restartAfter(revision);
    this.#revision = revision;
  }

  /** Sends queued events. Returns true if watches that are catching up have more events ready. */
  flush(): boolean {
    let bytesLeft = LIVE_FRAMES_PER_TURN * this.#limits.frameBytesTarget;
    for (const watch of this.#takeUnsent()) {
      if (!this.#all.has(watch)) continue;
      const mustWait =
        bytesLeft <= 0 || this.#readers.measure(watch.owner) > this.#readers.shareBytes;
      if (mustWait && this.#fallBehind(watch)) continue;
      bytesLeft -= watch.outboxBytes;
      this.#send(watch);
    }
    const more = this.#catchUpInTurn();
    if (this.#catchingUp.size === 0) this.#history.dropCached();
    for (const watch of this.#takeUnsent()) this.#send(watch);
    return more;
  }

  #takeUnsent(): readonly Watch[] {
    const unsent = this.#unsent;
    if (unsent.length > 0) this.#unsent = [];
    return unsent;
  }

  /**
   * Drops a watch's queued events, to replay them later. Returns false, and drops nothing, if they
   * are no longer available for replay.
   */
  #fallBehind(watch: Watch): boolean {
    const [first] = watch.outbox;
    if (first === undefined || first.revision < this.#history.lowestRevision) return false;
    watch.outbox = [];
    watch.outboxBytes = 0;
    watch.position = first.revision;
    this.#index.remove(watch);
    this.#catchingUp.add(watch);
    return true;
  }

  /**
   * Sends the current revision to idle watches. After a reconnect they resume from it. Without
   * this, a watch on a rarely changed key would resume from an old revision and get COMPACTED.
   */
  sendProgress(nowMs: number): void {
    const { atMs, revision } = this.#progress;
    const dueAfter = Math.min(this.#history.eventsMax / PROGRESS_PART, PROGRESS_EVENTS);
    const isDue = this.#revision - revision >= dueAfter;
    if (this.#awaitingProgress.length === 0) {
      if (!isDue && nowMs - atMs < PROGRESS_MS) return;
      this.#progress = { atMs: nowMs, revision: this.#revision };
      this.#readers.measureAll();
      this.#awaitingProgress = [...this.#all];
    }
    const watches = this.#awaitingProgress.splice(0, PROGRESS_PER_TICK);
    this.sendProgressTo(watches.filter((watch) => this.#all.has(watch)));
  }

  /** Sends the current revision to each of the given watches that has no events left to send. */
  sendProgressTo(watches: Iterable<Watch>): void {
    for (const watch of watches) {
      const hasAll = watch.position === undefined && watch.outbox.length === 0;
      if (!hasAll || watch.sentRevision >= this.#revision) continue;
      watch.sentRevision = this.#revision;
      const mark = { revision: this.#revision as Revision, events: [], more: false };
      watch.owner.sendEvents(watch.watchId, [mark]);
    }
  }

  /** Ends every watch; each can be resumed at another node. */
  endAll(error: ErrorBody): void {
    for (const watch of [...this.#all]) this.#end(watch, error);
  }

  readonly #touch = (watch: Watch, event: ChangeEvent): void => {
    const shown = applyView(watch.view, event);
    if (shown === undefined) return;
    if (watch.events.length === 0) this.#touched.push(watch);
    watch.events.push(shown);
  };

  /**
   * Replays past events to the watches that are catching up, within the limits for one event-loop
   * iteration. Returns true if more events are ready to replay.
   */
  #catchUpInTurn(): boolean {
    const bytesMax = CATCH_UP_FRAMES_PER_TURN * this.#limits.frameBytesTarget;
    this.#caughtUp = { changes: 0, bytes: 0 };
    let more = false;
    let unseen = this.#catchingUp.size;
    for (const watch of this.#catchingUp) {
      if (unseen === 0) break;
      unseen -= 1;
      const { changes, bytes } = this.#caughtUp;
      if (changes >= CATCH_UP_CHANGES_PER_TURN || bytes >= bytesMax) return true;
      if (!this.#catchUp(watch)) continue;
      more = true;
      // Move this watch to the end of the queue, so that other watches go first next time.
      this.#catchingUp.delete(watch);
      this.#catchingUp.add(watch);
    }
    return more;
  }

  /**
   * Replays one batch of past events to a watch. Returns true if more events are ready to replay.
   */
  #catchUp(watch: Watch): boolean {
    const bytesMax = Math.min(this.#limits.frameBytesTarget, this.#readers.shareBytes);
    if (this.#readers.measure(watch.owner) > bytesMax) return false;
    let position = watch.position ?? this.#revision + 1;
    if (position < this.#history.lowestRevision) {
      // The watch's next events are no longer kept. Report the gap instead of skipping it (K-036).
      this.#end(watch, this.#compacted());
      return false;
    }
    const next = this.#history.from(position);
    if (next === undefined) return false;
    const stop = this.#caughtUp.changes + CATCH_UP_CHANGES;
    // Limit the batch size, because a TLS socket keeps a buffer as large as its largest write.
    const batchBytes = Math.min(bytesMax, shareAmong(this.#catchingUp.size));
    for (const changes of next) {
      if (changes.revision > this.#revision) break;
      if (this.#caughtUp.changes >= stop || watch.outboxBytes >= batchBytes) break;
      position = changes.revision + 1;
      const events: ChangeEvent[] = [];
      for (const event of changes.events) {
        const shown = concerns(event, watch.target) ? applyView(watch.view, event) : undefined;
        if (shown !== undefined) events.push(shown);
      }
      if (events.length > 0) this.#deliver(watch, changes.revision, events);
      this.#caughtUp.changes += 1;
    }
    this.#caughtUp.bytes += watch.outboxBytes;
    if (position <= this.#revision) {
      watch.position = position;
      return true;
    }
    watch.position = undefined;
    this.#catchingUp.delete(watch);
    this.#index.add(watch);
    return false;
  }

  /** Queues one revision in frame-sized parts, with `more` set on all but the last. */
  #deliver(watch: Watch, revision: Revision, events: readonly ChangeEvent[]): void {
    watch.sentRevision = revision;
    if (watch.outbox.length === 0) this.#unsent.push(watch);
    let start = 0;
    let partBytes = 0;
    for (const [at, event] of events.entries()) {
      const bytes = eventBytes(event);
      if (at > start && partBytes + bytes > this.#limits.frameBytesTarget) {
        watch.outbox.push({ revision, events: events.slice(start, at), more: true });
        start = at;
        partBytes = 0;
      }
      partBytes += bytes;
      watch.outboxBytes += bytes;
    }
    watch.outbox.push({
      revision,
      events: start === 0 ? events : events.slice(start),
      more: false,
    });
  }

  #send(watch: Watch): void {
    if (!this.#all.has(watch)) return;
    const { outbox } = watch;
    watch.outbox = [];
    watch.outboxBytes = 0;
    let start = 0;
    let frameBytes = 0;
    for (const [at, changes] of outbox.entries()) {
      let bytes = 0;
      for (const event of changes.events) bytes += eventBytes(event);
      if (at > start && frameBytes + bytes > this.#limits.frameBytesTarget) {
        if (!this.#sendFrame(watch, outbox.slice(start, at))) return;
        start = at;
        frameBytes = 0;
      }
      frameBytes += bytes;
    }
    this.#sendFrame(watch, start === 0 ? outbox : outbox.slice(start));
  }

  /** Sends a frame. If the client has too much unread data, ends the watch and returns false. */
  #sendFrame(watch: Watch, changes: readonly WatchedChanges[]): boolean {
    const bytes = watch.owner.bufferedBytes();
    if (bytes > this.#limits.watchBufferedBytesMax) {
      this.#end(watch, slowConsumer(bytes));
      return false;
    }
    watch.owner.sendEvents(watch.watchId, changes);
    return true;
  }

  #end(watch: Watch, error: ErrorBody): void {
    this.unsubscribe(watch);
    watch.owner.sendWatchEnded(watch.watchId, error);
  }

  #refusal(owner: WatchOwner, watchId: number, target: WatchTarget): ErrorBody | undefined {
    const { watchesPerConnectionMax, watchesMax, watchedRangesMax } = this.#limits;
    if (owner.watches.has(watchId)) {
      const message = `watch ${watchId} already exists on this connection`;
      return errorBody('INVALID_ARGUMENT', message, { field: 'watchId', watchId });
    }
    if (owner.watches.size >= watchesPerConnectionMax) {
      return limitReached('TOO_MANY_WATCHES', 'watchesPerConnection', watchesPerConnectionMax);
    }
    if (this.#all.size >= watchesMax) {
      return limitReached('TOO_MANY_WATCHES', 'watches', watchesMax);
    }
    const search = rangeKeyOf(target);
    const isNew = search !== undefined && !this.#searches.has(search);
    if (isNew && this.#searches.size >= watchedRangesMax) {
      return limitReached('TOO_MANY_WATCHES', 'watchedRanges', watchedRangesMax);
    }
    return undefined;
  }

  #countSearch(target: WatchTarget, change: 1 | -1): void {
    const search = rangeKeyOf(target);
    if (search === undefined) return;
    const count = (this.#searches.get(search) ?? 0) + change;
    if (count === 0) this.#searches.delete(search);
    else this.#searches.set(search, count);
  }

  #compacted(): ErrorBody {
    const revision = this.#history.lowestRevision;
    return errorBody('COMPACTED', `events before revision ${revision} are no longer available`, {
      revision,
    });
  }
}

const SNAPSHOT_RESTORED: ErrorBody = errorBody(
  'WATCH_INTERRUPTED',
  'this node restored a snapshot; resume the watch on any node',
);

const PLAIN: WatchView = { only: undefined, previous: false };

/** Applies the watch's options to an event. Returns undefined if the event is filtered out. */
function applyView({ only, previous }: WatchView, event: ChangeEvent): ChangeEvent | undefined {
  if (event.type !== 'put' && event.type !== 'delete') return event;
  if (only !== undefined && only !== event.type) return undefined;
  if (previous || event.previous === undefined) return event;
  return { ...event, previous: undefined };
}
