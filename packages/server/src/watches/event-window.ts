import type { Changes } from '@raftd/protocol';
import { keptBytes } from '../requests/sizes.js';
import { electionOf } from './watch-index.js';

/** Compact the array only after this many slots have been dropped. */
const CUT_AFTER = 1_024;

/**
 * A sliding window of recent changes from which watches resume, bounded by events and bytes.
 * Positions count from 0 at startup and stay valid as the window slides.
 */
export class EventWindow {
  readonly #eventsMax: number;
  readonly #bytesMax: number;
  #changes: (Changes | undefined)[] = [];
  /** The cached size of each item in `#changes`. */
  #sizes: number[] = [];
  /** The number of dropped slots at the start of `#changes`. */
  #head = 0;
  /** Position of `#changes[#head]`. */
  #firstPosition = 0;
  #events = 0;
  #bytes = 0;
  #lowestRevision = 1;
  /** The latest revision of each election that has an event in the window. */
  readonly #elections = new Map<string, number>();

  constructor(eventsMax: number, bytesMax: number) {
    this.#eventsMax = eventsMax;
    this.#bytesMax = bytesMax;
  }

  /** The oldest revision that a watch can start from. */
  get lowestRevision(): number {
    return this.#lowestRevision;
  }

  get firstPosition(): number {
    return this.#firstPosition;
  }

  /** The position that the next changes will have. */
  get endPosition(): number {
    return this.#firstPosition + this.#changes.length - this.#head;
  }

  /** Empties the window after a snapshot restore to `revision`. */
  restartAfter(revision: number): void {
    this.#firstPosition = this.endPosition;
    this.#changes = [];
    this.#sizes = [];
    this.#elections.clear();
    this.#head = 0;
    this.#events = 0;
    this.#bytes = 0;
    this.#lowestRevision = revision + 1;
  }

  push(changes: Changes): void {
    const bytes = keptBytes(changes.events);
    this.#changes.push(changes);
    this.#sizes.push(bytes);
    for (const event of changes.events) {
      const election = electionOf(event);
      if (election !== undefined) this.#elections.set(election, changes.revision);
    }
    this.#events += changes.events.length;
    this.#bytes += bytes;
    while (this.#events > this.#eventsMax || this.#bytes > this.#bytesMax) this.#dropFirst();
  }

  /** Whether the window has an event of this election at or above `revision`. */
  hasEventsOf(election: string, revision: number): boolean {
    return (this.#elections.get(election) ?? -1) >= revision;
  }

  at(position: number): Changes | undefined {
    if (position < this.#firstPosition) return undefined;
    return this.#changes[this.#head + position - this.#firstPosition];
  }

  /** Returns undefined if some of these changes have left the window. */
  changesAfter(revision: number): readonly Changes[] | undefined {
    if (revision + 1 < this.#lowestRevision) return undefined;
    const first = this.#head + this.positionOf(revision + 1) - this.#firstPosition;
    return this.#changes.slice(first) as Changes[];
  }

  /** Position of the first changes at or above `revision`; the end if there are none. */
  positionOf(revision: number): number {
    let low = this.#head;
    let high = this.#changes.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      const changes = this.#changes[middle];
      if (changes !== undefined && changes.revision < revision) low = middle + 1;
      else high = middle;
    }
    return this.#firstPosition + low - this.#head;
  }

  #forgetElections({ events, revision }: Changes): void {
    for (const event of events) {
      const name = electionOf(event);
      if (name !== undefined && !this.hasEventsOf(name, revision + 1)) this.#elections.delete(name);
    }
  }

  #dropFirst(): void {
    const first = this.#changes[this.#head];
    if (first === undefined) throw new Error('event window counters are inconsistent');
    this.#events -= first.events.length;
    this.#bytes -= this.#sizes[this.#head] ?? 0;
    this.#lowestRevision = first.revision + 1;
    if (this.#elections.size > 0) this.#forgetElections(first);
    // Clear the slot now, because dropped slots could retain a gigabyte until compaction.
    this.#changes[this.#head] = undefined;
    this.#head += 1;
    this.#firstPosition += 1;
    if (this.#head >= CUT_AFTER && this.#head * 2 >= this.#changes.length) {
      this.#changes = this.#changes.slice(this.#head);
      this.#sizes = this.#sizes.slice(this.#head);
      this.#head = 0;
    }
  }
}
