import {
  type ChangeEvent,
  type Changes,
  type Revision,
  STEP_BYTES,
  type WatchTarget,
  type WatchView,
} from '@raftd/protocol';
import type { ServerLimits } from '../options.js';
import { eventBytes } from '../requests/sizes.js';
import { isShown, withoutPrevious } from './event-frames.js';
import { WatchIndex } from './watch-index.js';

/** What matching an event costs, in bytes of a step: once, per range, and per match. */
const EVENT_COST = 128;
const RANGE_COST = 4;
const MATCH_COST = 16;

interface Member {
  readonly target: WatchTarget;
  readonly view: WatchView;
}

/** The revisions from `first` to `last` that have events for a group. */
export interface Backlog {
  readonly first: number;
  last: number;
  /** Undefined if the events were dropped to save memory, and must be replayed from the history. */
  changes: { readonly revision: Revision; readonly events: ChangeEvent[] }[] | undefined;
  bytes: number;
}

/** The watches that have the same target and view, and so get the same events. */
export interface WatchGroup<W> extends Member {
  readonly watches: Set<W>;
  /** The events so far of the revision that is being matched. */
  events: ChangeEvent[];
  eventBytes: number;
  backlog: Backlog | undefined;
}

/** Sorts new events into the backlogs of groups. The cost does not depend on a group's size. */
export class WatchGroups<W extends Member> {
  readonly #limits: ServerLimits;
  readonly #onBacklog: (group: WatchGroup<W>) => void;
  readonly #index = new WatchIndex<WatchGroup<W>>();
  #count = 0;
  /** The revisions that are not fully matched yet, and how many events of the first one are. */
  readonly #unmatched: Changes[] = [];
  #matchedEvents = 0;
  #unmatchedEvents = 0;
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

  join(watch: W): WatchGroup<W> {
    const { target, view } = watch;
    let group = this.#index.find(
      target,
      (one) => one.view.only === view.only && one.view.previous === view.previous,
    );
    if (group === undefined) {
      group = { target, view, watches: new Set(), events: [], eventBytes: 0, backlog: undefined };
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

  /** Adds a revision and takes one step, or more if too many events are waiting. */
  push(changes: Changes, ranges: number): void {
    if (this.#count === 0) return;
    this.#unmatched.push(changes);
    this.#unmatchedEvents += changes.events.length;
    do this.match(ranges);
    while (this.#unmatchedEvents > this.#limits.windowEventsMax);
  }

  /** Takes one step. `ranges` is the number of ranges that each event is checked against. */
  match(ranges: number): void {
    let cost = 0;
    for (let [changes] = this.#unmatched; changes !== undefined; [changes] = this.#unmatched) {
      const { revision, events } = changes;
      while (this.#matchedEvents < events.length) {
        if (cost >= STEP_BYTES) return;
        const matches = this.#matchOne(events[this.#matchedEvents] as ChangeEvent);
        cost += EVENT_COST + RANGE_COST * ranges + MATCH_COST * matches;
        this.#matchedEvents += 1;
        this.#unmatchedEvents -= 1;
      }
      this.#unmatched.shift();
      this.#matchedEvents = 0;
      for (const group of this.#touched) this.#addToBacklog(group, revision);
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

  #matchOne(event: ChangeEvent): number {
    let matches = 0;
    let plain: ChangeEvent | undefined;
    this.#index.forEach(event, (group) => {
      matches += 1;
      if (!isShown(group.view, event)) return;
      const shown = group.view.previous ? event : (plain ??= withoutPrevious(event));
      if (group.events.push(shown) === 1) this.#touched.push(group);
      group.eventBytes += eventBytes(shown);
    });
    return matches;
  }

  #addToBacklog(group: WatchGroup<W>, revision: Revision): void {
    const { backlog, events, eventBytes: bytes } = group;
    group.events = [];
    group.eventBytes = 0;
    if (backlog === undefined) {
      group.backlog = { first: revision, last: revision, changes: [{ revision, events }], bytes };
      this.#bytes += bytes;
      this.#onBacklog(group);
      return;
    }
    backlog.last = revision;
    if (backlog.changes === undefined) return;
    backlog.changes.push({ revision, events });
    backlog.bytes += bytes;
    this.#bytes += bytes;
    if (this.#bytes <= this.#limits.windowBytesMax) return;
    this.#bytes -= backlog.bytes;
    backlog.bytes = 0;
    backlog.changes = undefined;
  }
}
