import type { Entry, Term, UnloadedEntries } from '@raftd/raft';

/** Collects what a node must know about the entries that it leaves on disk. */
export class LogSummary implements UnloadedEntries {
  readonly terms: Term[] = [];
  readonly clusterTimesMs: number[] = [];
  readonly payloadBytes: number[] = [];
  /** The entries that are kept in full. */
  readonly selected: Entry[] = [];

  add(entry: Entry, isSelected: boolean): void {
    this.terms.push(entry.term);
    this.clusterTimesMs.push(entry.clusterTimeMs);
    this.payloadBytes.push(entry.payload.length);
    if (!isSelected && entry.kind !== 'configuration') return;
    // Copy the payload, because it is a view that would keep a whole LevelDB record in memory.
    this.selected.push({ ...entry, payload: new Uint8Array(entry.payload) });
  }
}
