import {
  type ChangeHistory,
  type Changes,
  errorBody,
  type ErrorBody,
  type Revision,
  STEP_BYTES,
  type Steps,
  type TurnClock,
  TurnQueue,
  type WatchTarget,
  type WatchView,
} from '@raftd/protocol';
import { History } from '../history/history.js';
import type { ServerLimits } from '../options.js';
import { limitReached, slowConsumer } from '../requests/error-bodies.js';
import { eventBytes } from '../requests/sizes.js';
import { ChangedElections } from './changed-elections.js';
import { type EventFrame, framesOf, shownEvents, type WatchedChanges } from './event-frames.js';
import { PastNames } from './past-names.js';
import { shareAmong, SlowReaders } from './slow-readers.js';
import { type Backlog, changesOf, type WatchGroup, WatchGroups } from './watch-groups.js';
import { rangeKeyOf } from './watch-index.js';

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
  readonly fromRevision: number;
  /**
   * The next revision to deliver. Earlier ones are never sent, even if this node is lagging (K-038,
   * K-043).
   */
  position: number;
  /** Undefined while the watch replays the history. */
  group: WatchGroup<Watch> | undefined;
  /** The last revision sent to the client, as events or as a progress notification. */
  sentRevision: number;
}

/** The past revisions that one step of a replay has selected. */
interface Batch {
  readonly batch: readonly Changes[];
  readonly bytes: number;
  /** The work of selecting them, in the units of the turn's byte budget. */
  readonly cost: number;
}

/** Returns the error with which a watch must end, if any. */
type WatchCheck = (watch: Watch) => ErrorBody | undefined;

/** A check in progress, and the watches that it has yet to visit. */
interface Review {
  readonly check: WatchCheck;
  readonly rest: Iterator<Watch, undefined>;
}

const REVIEWED_PER_STEP = 256;

/** Deliveries above this size keep many encoded events in memory, so only a few run at a time. */
const LARGE_BYTES = 2 * STEP_BYTES;
const LARGE_AT_ONCE = 4;

/**
 * What a step costs besides the size of its events, in bytes of a turn's budget: for each watch
 * that it visits, each frame, each connection's socket write, and each event that a replay checks.
 */
const WATCH_COST = 256;
const FRAME_COST = 4 * 1_024;
const WRITE_COST = 8 * 1_024;
const CHECK_COST = 64;

/**
 * Progress notifications are sent at this interval, or sooner if new events have filled a quarter
 * of the history, or number `PROGRESS_EVENTS`.
 */
const PROGRESS_MS = 10_000;
const PROGRESS_PART = 4;
const PROGRESS_EVENTS = 25_000;

/**
 * Ordered, gapless, resumable event streams. A watch from a past revision first replays the
 * `History` at its client's pace, then receives new events as they occur. All delivery is
 * done in steps. Replays have a budget of their own, so that they do not delay new events.
 */
export class Watches {
  readonly #limits: ServerLimits;
  readonly #history: History;
  readonly #elections = new ChangedElections();
  readonly #past = new PastNames();
  readonly #groups: WatchGroups<Watch>;
  /** The groups that have a task in `#live` or `#large`. */
  readonly #delivering = new Set<WatchGroup<Watch>>();
  /** The tasks that match and deliver new events. */
  readonly #live: TurnQueue;
  /** The tasks that send past events to watches that are behind. */
  readonly #replays: TurnQueue;
  /** The deliveries and replays that are large. Only a few run at once. */
  readonly #large: TurnQueue;
  readonly #queues: readonly TurnQueue[];
  readonly #catchingUp = new Set<Watch>();
  /** The replays that wait for their client to read, or for the disk. */
  readonly #stalled = new Map<WatchOwner, Set<Watch>>();
  readonly #readers = new SlowReaders();
  /** The connections that were sent a frame in this loop iteration. */
  readonly #written = new Set<WatchOwner>();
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
  /** The collections of watches that are being sent progress notifications. */
  readonly #notifying = new Set<object>();
  /** Whether `#live` has a task that matches new events to groups. */
  #isMatching = false;
  #review: Review | undefined;

  constructor(limits: ServerLimits, clock: TurnClock, history: History = new History(limits)) {
    this.#limits = limits;
    this.#history = history;
    this.#live = new TurnQueue(clock);
    this.#replays = new TurnQueue(clock);
    this.#large = new TurnQueue(clock, LARGE_AT_ONCE);
    this.#queues = [this.#live, this.#replays, this.#large];
    this.#groups = new WatchGroups(limits, (group) => {
      if (this.#delivering.has(group)) return;
      this.#delivering.add(group);
      this.#live.add(this.#deliver(group));
    });
  }

  get count(): number {
    return this.#all.size;
  }

  get history(): ChangeHistory {
    return this.#history;
  }

  /** Starts a watch. Returns its first revision, or an error. */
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
    const watch: Watch = {
      owner,
      watchId,
      target,
      view,
      fromRevision,
      position: fromRevision,
      group: undefined,
      sentRevision: fromRevision - 1,
    };
    owner.watches.set(watchId, watch);
    this.#all.add(watch);
    this.#countSearch(target, 1);
    if (isBehind) this.#past.noteStart(fromRevision, this.#history.lowestRevision, this.#revision);
    if (isBehind) this.#replayFrom(watch, fromRevision);
    else watch.group = this.#groups.join(watch);
    return { revision: fromRevision as Revision };
  }

  unsubscribe(watch: Watch): void {
    if (!this.#all.delete(watch)) return;
    watch.owner.watches.delete(watch.watchId);
    this.#readers.forget(watch.owner);
    this.#countSearch(watch.target, -1);
    this.#catchingUp.delete(watch);
    const stalled = this.#stalled.get(watch.owner);
    if (stalled?.delete(watch) === true && stalled.size === 0) this.#stalled.delete(watch.owner);
    if (watch.group !== undefined) this.#groups.leave(watch.group, watch);
  }

  /** Removes the watches of a closed connection in steps, because many may close at once. */
  unsubscribeInSteps(watches: readonly Watch[]): void {
    if (watches.length > 0) this.#live.add(this.#unsubscribeEach(watches));
  }

  *#unsubscribeEach(watches: readonly Watch[]): Steps {
    for (const watch of watches) {
      this.unsubscribe(watch);
      yield WATCH_COST;
    }
  }

  /**
   * Stores a revision's changes and queues them for matching watches. Call it in revision order.
   */
  publish(changes: Changes): void {
    this.#history.push(changes);
    this.#elections.push(changes);
    this.#revision = changes.revision;
    this.#groups.push(changes, this.#searches.size);
    if (this.#isMatching || this.#groups.firstUnmatched === undefined) return;
    this.#isMatching = true;
    this.#live.add(this.#match());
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
    this.#past.clear();
    this.#revision = revision;
  }

  /** Whether events wait for a client to read. */
  get hasSlowReaders(): boolean {
    return this.#stalled.size > 0;
  }

  /** Sends one loop iteration's share of the queued events. Returns true if more are ready. */
  flush(): boolean {
    if (this.#written.size > 0) this.#written.clear();
    for (const [owner, watches] of this.#stalled) {
      if (!this.#hasRoomForReplay(owner)) continue;
      this.#stalled.delete(owner);
      this.#replays.add(this.#resume(watches));
    }
    for (const queue of this.#queues) {
      queue.beginTurn();
      queue.run();
    }
    if (this.#catchingUp.size === 0) this.#history.dropCached();
    // A task may have moved to a queue that has had its turn.
    return !this.#queues.every(({ isEmpty }) => isEmpty);
  }

  /**
   * Queues the current revision for idle watches. After a reconnect they resume from it. Without
   * this, a watch on a rarely changed key would resume from an old revision and get COMPACTED.
   */
  sendProgress(nowMs: number): void {
    const { atMs, revision } = this.#progress;
    const dueAfter = Math.min(this.#history.eventsMax / PROGRESS_PART, PROGRESS_EVENTS);
    const isDue = this.#revision - revision >= dueAfter;
    if (!isDue && nowMs - atMs < PROGRESS_MS) return;
    this.#progress = { atMs: nowMs, revision: this.#revision };
    if (this.#catchingUp.size === 0) this.#past.clear();
    this.#readers.measureAll();
    this.sendProgressTo(this.#all);
  }

  /** Queues the current revision for each of the given watches that has no events left to send. */
  sendProgressTo(watches: { values(): Iterable<Watch> }): void {
    if (this.#notifying.has(watches)) return;
    this.#notifying.add(watches);
    this.#live.add(this.#notify(watches));
  }

  /** Ends every watch; each can be resumed at another node. */
  endAll(error: ErrorBody): void {
    for (const watch of [...this.#all]) this.#end(watch, error);
  }

  /**
   * Ends the watches that fail `check`, in steps. Until all are checked, a watch is also checked
   * before each frame, so that one that fails gets nothing more. Replaces a review in progress.
   */
  review(check: WatchCheck): void {
    const review = { check, rest: this.#all.values() };
    this.#review = review;
    if (this.#reviewSome(review)) this.#live.add(this.#finishReview(review));
  }

  *#finishReview(review: Review): Steps {
    while (this.#review === review && this.#reviewSome(review)) yield STEP_BYTES;
  }

  /** Checks up to `REVIEWED_PER_STEP` watches. Returns true if some may remain unchecked. */
  #reviewSome({ rest }: Review): boolean {
    for (let count = 0; count < REVIEWED_PER_STEP; count += 1) {
      const { done, value: watch } = rest.next();
      if (done === true) {
        this.#review = undefined;
        return false;
      }
      this.#isOpen(watch);
    }
    return true;
  }

  /** Whether the watch may be sent a frame. Ends it if it fails the review in progress. */
  #isOpen(watch: Watch): boolean {
    if (!this.#all.has(watch)) return false;
    const error = this.#review?.check(watch);
    if (error !== undefined) this.#end(watch, error);
    return error === undefined;
  }

  *#notify(watches: { values(): Iterable<Watch> }): Steps {
    for (const watch of [...watches.values()]) {
      const revision = ((this.#groups.firstUnmatched ?? this.#revision + 1) - 1) as Revision;
      const hasAll = watch.group !== undefined && !this.#delivering.has(watch.group);
      if (hasAll && watch.sentRevision < revision && this.#isOpen(watch)) {
        watch.sentRevision = revision;
        yield this.#sendFrame(watch, [{ revision, events: [], more: false }]);
      } else yield WATCH_COST;
    }
    this.#notifying.delete(watches);
  }

  *#match(): Steps {
    while (this.#groups.firstUnmatched !== undefined) {
      this.#groups.match(this.#searches.size);
      yield STEP_BYTES;
    }
    this.#isMatching = false;
  }

  /** Sends a group's backlog to each of its watches, until no new backlog has formed meanwhile. */
  *#deliver(group: WatchGroup<Watch>): Steps {
    while (group.backlog !== undefined) {
      if (group.backlog.bytes > LARGE_BYTES) return this.#large.add(this.#deliverLarge(group));
      yield* this.#deliverBacklog(group);
    }
    this.#delivering.delete(group);
  }

  *#deliverLarge(group: WatchGroup<Watch>): Steps {
    yield* this.#deliverBacklog(group);
    this.#live.add(this.#deliver(group));
  }

  *#deliverBacklog(group: WatchGroup<Watch>): Steps {
    const backlog = this.#groups.take(group) as Backlog;
    const changes = group.watches.size === 0 ? undefined : changesOf(group, backlog);
    const frames = changes && this.#framesOf(changes);
    for (const watch of [...group.watches]) {
      const first = Math.max(watch.position, backlog.first);
      if (first > backlog.last || !this.#all.has(watch)) yield WATCH_COST;
      else if (changes === undefined || frames === undefined) {
        this.#replayFrom(watch, first);
        yield WATCH_COST;
      } else {
        watch.position = backlog.last + 1;
        const own = first > backlog.first && changes.filter(({ revision }) => revision >= first);
        yield* this.#deliverTo(watch, own === false ? frames : this.#framesOf(own));
      }
    }
  }

  /** Sends one frame in each step. A watch whose client reads slowly replays the rest instead. */
  *#deliverTo(watch: Watch, frames: readonly EventFrame[]): Steps {
    for (const frame of frames) {
      if (!this.#all.has(watch)) return;
      const { revision } = frame.changes[0] as WatchedChanges;
      const maySwitch = revision > watch.sentRevision && revision >= this.#history.lowestRevision;
      if (maySwitch && this.#readers.measure(watch.owner) > this.#readers.shareBytes) {
        this.#replayFrom(watch, revision);
        return yield WATCH_COST;
      }
      yield this.#send(watch, frame);
    }
  }

  #replayFrom(watch: Watch, revision: number): void {
    if (watch.group !== undefined) this.#groups.leave(watch.group, watch);
    watch.group = undefined;
    watch.position = revision;
    this.#catchingUp.add(watch);
    this.#replays.add(this.#replay(watch));
  }

  *#resume(watches: Set<Watch>): Steps {
    for (const watch of watches) {
      this.#replays.add(this.#replay(watch));
      yield WATCH_COST;
    }
  }

  /**
   * Replays past events until the watch has caught up, or has to wait. With `isLarge`, it is a task
   * of `#large`, and leaves that queue after one batch.
   */
  *#replay(watch: Watch, isLarge = false): Steps {
    while (this.#all.has(watch)) {
      if (watch.position > this.#revision) {
        this.#catchingUp.delete(watch);
        watch.group = this.#groups.join(watch);
        return;
      }
      if (!this.#hasRoomForReplay(watch.owner)) return this.#stall(watch);
      // If the next events are no longer kept, report the gap instead of skipping it (K-036).
      if (watch.position < this.#history.lowestRevision) return this.#end(watch, this.#compacted());
      if (this.#past.next < this.#history.lowestRevision) this.#past.clear();
      const { position } = watch;
      watch.position = this.#past.skip(watch.target, position);
      if (watch.position > position) {
        yield WATCH_COST;
        continue;
      }
      const from = Math.min(this.#past.next, position);
      const isAwaited = (): boolean =>
        this.#canReplay(watch, position) && Math.min(this.#past.next, position) === from;
      const next = this.#history.from(from, isAwaited);
      if (next === undefined) return this.#stall(watch);
      if (from === this.#past.next) {
        yield this.#addToPast(next);
        continue;
      }
      const { batch, bytes, cost } = this.#nextBatch(watch, next);
      if (bytes > LARGE_BYTES && !isLarge) {
        watch.position = position;
        this.#large.add(this.#replay(watch, true));
        return yield cost;
      }
      const [first, ...rest] = this.#framesOf(batch);
      yield cost + (first === undefined ? 0 : this.#send(watch, first));
      for (const frame of rest) if (this.#all.has(watch)) yield this.#send(watch, frame);
      if (isLarge) return this.#replays.add(this.#replay(watch));
    }
  }

  /** Adds one step's worth of revisions to `#past`, and returns its cost. */
  #addToPast(revisions: Iterable<Changes>): number {
    let cost = 0;
    for (const changes of revisions) {
      const isDone = changes.revision > this.#revision || this.#past.next === Infinity;
      if (isDone || cost >= STEP_BYTES) break;
      this.#past.add(changes);
      cost += WATCH_COST * (1 + changes.events.length);
    }
    return cost;
  }

  /** Whether the watch waits only for its turn to replay from `position`. */
  #canReplay(watch: Watch, position: number): boolean {
    const isThere = this.#all.has(watch) && watch.position === position;
    return isThere && this.#hasRoomForReplay(watch.owner);
  }

  #hasRoomForReplay(owner: WatchOwner): boolean {
    const bytes = this.#readers.measure(owner);
    return bytes <= Math.min(this.#limits.frameBytesTarget, this.#readers.shareBytes);
  }

  /** Sets the watch aside until its replay can continue. */
  #stall(watch: Watch): void {
    const { owner } = watch;
    this.#stalled.set(owner, (this.#stalled.get(owner) ?? new Set<Watch>()).add(watch));
  }

  /** Selects the watch's events from one step's worth of past revisions, and moves past those. */
  #nextBatch(watch: Watch, past: Iterable<Changes>): Batch {
    // Limit the batch size, because a TLS socket keeps a buffer as large as its largest write.
    const shareBytes = Math.min(this.#readers.shareBytes, shareAmong(this.#catchingUp.size));
    const bytesMax = Math.min(this.#frameBytes, shareBytes);
    const batch: Changes[] = [];
    let bytes = 0;
    let cost = WATCH_COST;
    for (const changes of past) {
      if (changes.revision > this.#revision || cost >= STEP_BYTES || bytes >= bytesMax) break;
      watch.position = changes.revision + 1;
      cost += CHECK_COST * (1 + changes.events.length);
      const events = shownEvents(watch, changes.events);
      if (events.length === 0) continue;
      for (const event of events) bytes += eventBytes(event);
      batch.push({ revision: changes.revision, events });
    }
    return { batch, bytes, cost };
  }

  get #frameBytes(): number {
    return Math.min(this.#limits.frameBytesTarget, STEP_BYTES);
  }

  #framesOf(revisions: readonly Changes[]): readonly EventFrame[] {
    return framesOf(revisions, this.#frameBytes);
  }

  /**
   * Sends a frame and returns its cost. Ends the watch instead if its client has too much unread.
   */
  #send(watch: Watch, { changes, bytes }: EventFrame): number {
    if (!this.#isOpen(watch)) return FRAME_COST;
    const unread = watch.owner.bufferedBytes();
    if (unread > this.#limits.watchBufferedBytesMax) {
      this.#end(watch, slowConsumer(unread));
      return FRAME_COST;
    }
    watch.sentRevision = (changes.at(-1) as WatchedChanges).revision;
    return bytes + this.#sendFrame(watch, changes);
  }

  /** Sends `changes` to the watch's client. Returns the cost, excluding the size of the events. */
  #sendFrame({ owner, watchId }: Watch, changes: readonly WatchedChanges[]): number {
    owner.sendEvents(watchId, changes);
    if (this.#written.has(owner)) return FRAME_COST;
    this.#written.add(owner);
    return FRAME_COST + WRITE_COST;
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
