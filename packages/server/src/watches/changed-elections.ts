import type { Changes } from '@raftd/protocol';
import { electionOf } from './watch-index.js';

/** When `#newer` holds this many elections, it replaces `#older`, whose names are forgotten. */
const NAMES_MAX = 25_000;

/** The latest revision of each election that has changed recently. */
export class ChangedElections {
  /** By election, the revision of its latest change. When full, it replaces `#older`. */
  #newer = new Map<string, number>();
  /** The previous contents of `#newer`. */
  #older = new Map<string, number>();
  /** The revisions after which the two maps begin. */
  #newerAfter = 0;
  #olderAfter = 0;

  push({ revision, events }: Changes): void {
    for (const event of events) {
      const election = electionOf(event);
      if (election !== undefined) this.#newer.set(election, revision);
    }
    if (this.#newer.size >= NAMES_MAX) this.#rotate(revision);
  }

  /** Forgets all changes up to `revision`. */
  restartAfter(revision: number): void {
    this.#rotate(revision);
    this.#rotate(revision);
  }

  /** Whether the election is known to have no event at or above `revision`. */
  isUnchanged(election: string, revision: number): boolean {
    return (this.#newer.get(election) ?? this.#older.get(election) ?? this.#olderAfter) < revision;
  }

  #rotate(revision: number): void {
    this.#older = this.#newer;
    this.#olderAfter = this.#newerAfter;
    this.#newer = new Map();
    this.#newerAfter = revision;
  }
}
