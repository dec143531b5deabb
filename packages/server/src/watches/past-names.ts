import { type ByteString, type Changes, prefixEnd, type WatchTarget } from '@raftd/protocol';
import { bulkLoad } from 'sorted-btree/extended/bulkLoad.js';
import { subjectOf } from './watch-index.js';

/** A target with more changed names than this has many events, and gains little from a search. */
const NAMES_MAX = 32;

/** The names are collected once new watches have had to read each revision this many times. */
const READS_MIN = 8;
/** The most events that are kept. */
const EVENTS_MAX = 200_000;

const byCodeUnits = (a: string, b: string): number => (a < b ? -1 : Number(a > b));

/**
 * The revisions at which each key and election has changed, for a part of the history. Watches that
 * start together share it, so that they do not each read the same past events.
 */
export class PastNames {
  /** The first revision that has not been added. Infinity if no names are being collected. */
  next: number = Infinity;
  #first = Infinity;
  #events = 0;
  /** The revisions that new watches have had to read, and the earliest of them. */
  #reads = { count: 0, first: Infinity };
  readonly #keys = bulkLoad<string, number[]>([], [], 32, byCodeUnits);
  readonly #elections = bulkLoad<string, number[]>([], [], 32, byCodeUnits);

  /** Notes a watch that starts at `from`. The history has the revisions `lowest` to `latest`. */
  noteStart(from: number, lowest: number, latest: number): void {
    if (from >= this.#first || latest - from > EVENTS_MAX / 4) return;
    const { count, first } = this.#reads;
    const reads = { count: count + latest - from, first: Math.min(first, from) };
    if (reads.count > READS_MIN * (latest - reads.first)) {
      this.clear();
      // Start twice as far back, so that earlier watches seldom cause a new start.
      this.#first = this.next = Math.max(from - (latest - from), lowest);
    }
    this.#reads = reads;
  }

  clear(): void {
    this.#first = this.next = Infinity;
    [this.#events, this.#reads] = [0, { count: 0, first: Infinity }];
    for (const names of [this.#keys, this.#elections]) names.clear();
  }

  add({ revision, events }: Changes): void {
    this.next = revision + 1;
    if ((this.#events += events.length) > EVENTS_MAX) return this.clear();
    for (const subject of events.map(subjectOf)) {
      const [names, name] =
        subject.type === 'key' ? [this.#keys, subject.key] : [this.#elections, subject.election];
      if (names.get(name)?.push(revision) === undefined) names.set(name, [revision]);
    }
  }

  /** The first revision from `position` on that may have an event for the target. */
  skip(target: WatchTarget, position: number): number {
    if (position < this.#first || (target.type === 'range' && target.others)) return position;
    const names = target.type === 'range' ? this.#keys : this.#elections;
    const [start, end] = boundsOf(target);
    let [found, count] = [Math.max(position, this.next), 0];
    for (const [name, revisions] of names.entries(start)) {
      if (end !== undefined && name >= end) break;
      if (++count > NAMES_MAX) return position;
      // Search from the end, because the replay reads those revisions anyway.
      const after = revisions.findLastIndex((revision) => revision < position) + 1;
      found = Math.min(found, revisions[after] ?? found);
    }
    return found;
  }
}

/** A range that has all of the target's names. For a prefix of elections, it can have more. */
function boundsOf(target: WatchTarget): readonly [start: string, end: string | undefined] {
  if (target.type === 'range') return [target.start, target.end];
  if (target.type !== 'elections') return [target.election, `${target.election}\0`];
  const ascii = target.prefix.replace(/[^ -~].*/s, '') as ByteString;
  return [target.prefix, prefixEnd(ascii)];
}
