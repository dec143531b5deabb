import { type ChangeEvent, type Changes, STEP_BYTES } from '@raftd/protocol';
import type { ServerLimits } from '../options.js';
import { eventBytes } from '../requests/sizes.js';
import { isShown, type Selector, shownEvents, withoutPrevious } from './event-frames.js';
import { WatchIndex } from './watch-index.js';

/** The costs of matching, in bytes of a step's budget: per event, per range and per match. */
const EVENT_COST = 128;
const RANGE_COST = 4;
const MATCH_COST = 16;

/**
 * The slice of a revision's events from the first to the last that match a group. The events are
 * filtered only when they are sent, because a copy for each of many groups would take too long.
 */
interface Part {
  readonly changes: Changes;
  readonly start: number;
  end: number;
  bytes: number;
}

/** The revisions from `first` to `last` that have events for a group. */
export interface Backlog {
  readonly first: number;
  last: number;
  /** Undefined if the events were dropped to save memory, and must be replayed from the history. */
  parts: Part[] | undefined;
  bytes: number;
}

/** The watches that have the same target and view, and so get the same events. */
export interface WatchGroup<W> extends Selector {
  readonly watches: Set<W>;
  /** The group's part of the revision that is currently being matched. */
  part: Part | undefined;
  backlog: Backlog | undefined;
}

/** The events of a group's backlog, unless they were dropped. */
export function changesOf(group: Selector, { parts }: Backlog): readonly Changes[] | undefined {
  return parts?.map(({ changes: { revision, events }, start, end }) => {
    return { revision, events: shownEvents(group, events.slice(start, end)) };
  });
}

/** Sorts new events into the backlogs of groups. The cost does not depend on a group's size. */
export class WatchGroups<W extends Selector> {
  readonly #limits: ServerLimits;
  readonly #onBacklog: (group: WatchGroup<W>) => void;
  readonly #index = new WatchIndex<WatchGroup<W>>();
  /** The number of groups. */
  #count = 0;
  /** The revisions that are not fully matched yet, and how many events of the first are matched. */
  readonly #unmatched: Changes[] = [];
  #matchedEvents = 0;
  #unmatchedEvents = 0;
  /** The groups that have matched an event in the current call of `match`. */
  readonly #touched: WatchGroup<W>[] = [];
  /** The size of all backlogs. An event counts once for each of its groups. */
  #bytes = 0;

  /** `onBacklog` is called when a group that had no backlog gets one. */
  constructor(limits: ServerLimits, onBacklog: (group: WatchGroup<W>) => void) {
    this.#limits = limits;
    this.#onBacklog = onBacklog;
  }

  /** The oldest revision whose events are not all in the backlogs yet. */
  get firstUnmatched(): number | undefined {
    return this.#unmatched[0]?.revision;
  }

  /** Adds the watch to the group with its target and view, which is created if necessary. */
  join(watch: W): WatchGroup<W> {
    const { target, view } = watch;
    let group = this.#index.find(
      target,
      (one) => one.view.only === view.only && one.view.previous === view.previous,
    );
    if (group === undefined) {
      group = { target, view, watches: new Set(), part: undefined, backlog: undefined };
      this.#index.add(group);
      this.#count += 1;
    }
    group.watches.add(watch);
    return group;
  }

  leave(group: WatchGroup<W>, watch: W): void {
    if (!group.watches.delete(watch) || group.watches.size > 0) return;
    this.#index.remove(group);
    this.#count -= 1;
  }

  /** Queues a revision and calls `match` once, or repeatedly while too many events are waiting. */
  push(changes: Changes, ranges: number): void {
    if (this.#count === 0) return;
    this.#unmatched.push(changes);
    this.#unmatchedEvents += changes.events.length;
    do this.match(ranges);
    while (this.#unmatchedEvents > this.#limits.windowEventsMax);
  }

  /**
   * Matches queued events to groups, up to a cost of `STEP_BYTES`. `ranges` is the number of ranges
   * that each event is checked against.
   */
  match(ranges: number): void {
    let cost = 0;
    for (let [changes] = this.#unmatched; changes !== undefined; [changes] = this.#unmatched) {
      while (this.#matchedEvents < changes.events.length) {
        if (cost >= STEP_BYTES) return;
        const matches = this.#matchOne(changes, this.#matchedEvents);
        cost += EVENT_COST + RANGE_COST * ranges + MATCH_COST * matches;
        this.#matchedEvents += 1;
        this.#unmatchedEvents -= 1;
      }
      this.#unmatched.shift();
      this.#matchedEvents = 0;
      for (const group of this.#touched) this.#addToBacklog(group);
      this.#touched.length = 0;
    }
  }

  /** Removes a group's backlog and returns it. */
  take(group: WatchGroup<W>): Backlog | undefined {
    const { backlog } = group;
    group.backlog = undefined;
    this.#bytes -= backlog?.bytes ?? 0;
    return backlog;
  }

  #matchOne(changes: Changes, at: number): number {
    const event = changes.events[at] as ChangeEvent;
    let matches = 0;
    let plainBytes: number | undefined;
    this.#index.forEach(event, (group) => {
      matches += 1;
      if (!isShown(group.view, event)) return;
      if (group.part === undefined) this.#touched.push(group);
      group.part ??= { changes, start: at, end: at, bytes: 0 };
      group.part.end = at + 1;
      group.part.bytes += group.view.previous
        ? eventBytes(event)
        : (plainBytes ??= eventBytes(withoutPrevious(event)));
    });
    return matches;
  }

  #addToBacklog(group: WatchGroup<W>): void {
    const { backlog } = group;
    const part = group.part as Part;
    const { bytes } = part;
    const { revision } = part.changes;
    group.part = undefined;
    if (backlog === undefined) {
      group.backlog = { first: revision, last: revision, parts: [part], bytes };
      this.#bytes += bytes;
      this.#onBacklog(group);
      return;
    }
    backlog.last = revision;
    if (backlog.parts === undefined) return;
    backlog.parts.push(part);
    backlog.bytes += bytes;
    this.#bytes += bytes;
    if (this.#bytes <= this.#limits.windowBytesMax) return;
    this.#bytes -= backlog.bytes;
    backlog.bytes = 0;
    backlog.parts = undefined;
  }
}
