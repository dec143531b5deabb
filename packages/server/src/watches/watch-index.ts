import { type ChangeEvent, prefixEnd, type WatchTarget } from '@raftd/protocol';
import { addTo, PrefixMap, removeFrom } from './prefix-map.js';

export interface Targeted {
  readonly target: WatchTarget;
}

/** What an event is about: a key, or one campaign of an election. */
export type Subject =
  | { readonly type: 'key'; readonly key: string }
  | { readonly type: 'campaign'; readonly election: string; readonly campaignId: string };

export function subjectOf(event: ChangeEvent): Subject {
  switch (event.type) {
    case 'put':
      return { type: 'key', key: event.record.key };
    case 'delete':
      return { type: 'key', key: event.key };
    case 'granted':
    case 'ending': {
      const { election, holder } = event.leader;
      return { type: 'campaign', election, campaignId: holder };
    }
    case 'queued':
    case 'left':
    case 'ended': {
      const { election, campaignId } = event;
      return { type: 'campaign', election, campaignId };
    }
  }
}

/** The election that an event belongs to, or undefined for a key event. */
export function electionOf(event: ChangeEvent): string | undefined {
  const subject = subjectOf(event);
  return subject.type === 'key' ? undefined : subject.election;
}

/**
 * Whether an event matches a watch target. Watches that are catching up use this instead of
 * `WatchIndex`.
 */
export function matchesTarget(event: ChangeEvent, target: WatchTarget): boolean {
  return isAbout(subjectOf(event), target);
}

function isAbout(subject: Subject, target: WatchTarget): boolean {
  if (subject.type === 'key') return target.type === 'range' && isWithin(subject.key, target);
  switch (target.type) {
    case 'range':
      return false;
    case 'elections':
      return subject.election.startsWith(target.prefix);
    case 'election':
      return subject.election === target.election;
    case 'campaign':
      return subject.election === target.election && subject.campaignId === target.campaignId;
  }
}

type Range = Extract<WatchTarget, { readonly type: 'range' }>;

function isWithin(key: string, { start, end, others }: Omit<Range, 'type'>): boolean {
  if (key >= start && (end === undefined || key < end)) return true;
  return others?.some((it) => isWithin(key, it)) === true;
}

/**
 * Finds the watches that match an event. Exact names and prefixes use map lookups, so the cost does
 * not grow with the number of watches. Other ranges are scanned, once per distinct range.
 */
export class WatchIndex<W extends Targeted> {
  readonly #keys = new Map<string, Set<W>>();
  readonly #keyPrefixes = new PrefixMap<W>();
  readonly #ranges = new Map<string, { readonly range: Range; readonly watches: Set<W> }>();
  readonly #elections = new Map<string, Set<W>>();
  readonly #electionPrefixes = new PrefixMap<W>();
  readonly #campaigns = new Map<string, Set<W>>();

  add(watch: W): void {
    const { target } = watch;
    switch (target.type) {
      case 'campaign':
        return addTo(this.#campaigns, target.campaignId, watch);
      case 'election':
        return addTo(this.#elections, target.election, watch);
      case 'elections':
        return this.#electionPrefixes.add(target.prefix, watch);
      case 'range':
        if (isOneKey(target)) return addTo(this.#keys, target.start, watch);
        if (isPrefix(target)) return this.#keyPrefixes.add(target.start, watch);
        return this.#addToRange(target, watch);
    }
  }

  remove(watch: W): void {
    const { target } = watch;
    switch (target.type) {
      case 'campaign':
        return removeFrom(this.#campaigns, target.campaignId, watch);
      case 'election':
        return removeFrom(this.#elections, target.election, watch);
      case 'elections':
        return this.#electionPrefixes.remove(target.prefix, watch);
      case 'range':
        if (isOneKey(target)) return removeFrom(this.#keys, target.start, watch);
        if (isPrefix(target)) return this.#keyPrefixes.remove(target.start, watch);
        return this.#removeFromRange(target, watch);
    }
  }

  /** Returns a watch that has this target and passes the test. */
  find(target: WatchTarget, test: (watch: W) => boolean): W | undefined {
    return Array.from(this.#stored(target) ?? []).find(
      // Campaigns of different elections may have the same id.
      (watch) => (target.type !== 'campaign' || isAbout(target, watch.target)) && test(watch),
    );
  }

  /** Calls `visit` for each watch whose target matches the event. */
  forEach(event: ChangeEvent, visit: (watch: W) => void): void {
    const subject = subjectOf(event);
    if (subject.type === 'key') {
      this.#keys.get(subject.key)?.forEach(visit);
      this.#keyPrefixes.forEach(subject.key, visit);
      for (const { range, watches } of this.#ranges.values()) {
        if (isWithin(subject.key, range)) watches.forEach(visit);
      }
    } else {
      this.#elections.get(subject.election)?.forEach(visit);
      this.#electionPrefixes.forEach(subject.election, visit);
      for (const watch of this.#campaigns.get(subject.campaignId) ?? []) {
        if (isAbout(subject, watch.target)) visit(watch);
      }
    }
  }

  #stored(target: WatchTarget): ReadonlySet<W> | undefined {
    switch (target.type) {
      case 'campaign':
        return this.#campaigns.get(target.campaignId);
      case 'election':
        return this.#elections.get(target.election);
      case 'elections':
        return this.#electionPrefixes.get(target.prefix);
      case 'range':
        if (isOneKey(target)) return this.#keys.get(target.start);
        if (isPrefix(target)) return this.#keyPrefixes.get(target.start);
        return this.#ranges.get(nameOf(target))?.watches;
    }
  }

  #addToRange(range: Range, watch: W): void {
    const name = nameOf(range);
    const known = this.#ranges.get(name);
    if (known === undefined) this.#ranges.set(name, { range, watches: new Set([watch]) });
    else known.watches.add(watch);
  }

  #removeFromRange(range: Range, watch: W): void {
    const name = nameOf(range);
    const known = this.#ranges.get(name);
    if (known?.watches.delete(watch) === true && known.watches.size === 0) {
      this.#ranges.delete(name);
    }
  }
}

/**
 * Returns the name by which a watch target is counted towards `watchedRangesMax`. Prefixes of the
 * same length get the same name and count once, because one lookup per event covers them all.
 * Returns undefined for a target that does not count, such as a single key.
 */
export function rangeKeyOf(target: WatchTarget): string | undefined {
  if (target.type === 'elections') return `elections by ${target.prefix.length}`;
  if (target.type !== 'range' || isOneKey(target)) return undefined;
  return isPrefix(target) ? `keys by ${target.start.length}` : nameOf(target);
}

/** Whether the range holds exactly one key: `end` is the next key after `start` in byte order. */
function isOneKey({ start, end, others }: Range): boolean {
  return !others && end === `${start}\0`;
}

function isPrefix({ start, end, others }: Range): boolean {
  return !others && end === prefixEnd(start);
}

function nameOf({ start, end, others }: Range): string {
  if (others) return JSON.stringify([start, end, others]);
  return `range of ${start.length}: ${start}${end === undefined ? '' : ` to ${end}`}`;
}
