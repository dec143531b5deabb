import type {
  ChangeEvent,
  ChangeHistory,
  Changes,
  EtcdOperation,
  Query,
  Revision,
} from '@raftd/protocol';
import type { ServerLimits } from '../options.js';
import type { Timers } from '../ports.js';
import { eventBytes } from '../requests/sizes.js';
import type { History } from './history.js';
import type { StoredHistory } from './stored-history.js';

/** How long a finished scan is kept for the next page of its range. */
const KEPT_MS = 1_000;

type Range = Pick<Extract<EtcdOperation, { type: 'range' }>, 'start' | 'end' | 'revision'>;

/** What a range needs in order to be rolled back to its revision. */
interface Undo {
  readonly range: Range;
  /**
   * For each key that has changed since that revision, an event with its record at that revision.
   */
  readonly events: Map<string, ChangeEvent>;
}

/** The progress of one pass over the history, which collects old records for a query's ranges. */
interface Scan {
  readonly undos: readonly Undo[];
  /** The last revision that was scanned. */
  through: number;
  /** The size of the events collected in `undos`. */
  bytes: number;
}

/** A query that waits for the history on disk. */
export interface PastRead {
  readonly query: Query;
  /** Whether the client still waits for the reply. If not, the scan stops. */
  isWanted(): boolean;
  /**
   * Must start the query before it returns, and call `done` later. `history` is undefined if the
   * old records of the query's ranges exceed `bytesMax`.
   */
  answer(history: ChangeHistory | undefined, done: () => void): void;
}

/**
 * Prepares reads of revisions that are no longer in memory. It serves one query at a time and scans
 * one block per loop iteration, so that a long history does not stall the node.
 */
export class PastReads {
  /** The limit on the size of the old records that one scan collects. */
  readonly bytesMax: number;
  readonly #history: History;
  readonly #stored: StoredHistory;
  readonly #timers: Timers;
  readonly #wake: () => void;
  readonly #queue: PastRead[] = [];
  /** The last finished scan. The next page of a large range can continue from it. */
  #last: Scan | undefined;
  #cancelExpiry: (() => void) | undefined;

  constructor(
    history: History,
    stored: StoredHistory,
    limits: ServerLimits,
    timers: Timers,
    wake: () => void,
  ) {
    this.#history = history;
    this.#stored = stored;
    this.bytesMax = limits.windowBytesMax;
    this.#timers = timers;
    this.#wake = wake;
  }

  /** Whether the query reads a revision that is only on disk. */
  needs(query: Query): boolean {
    return query.type === 'etcd-read' && this.#storedRanges(query.txn).length > 0;
  }

  add(read: PastRead): void {
    this.#queue.push(read);
    if (this.#queue.length === 1) this.#serve();
  }

  stop(): void {
    this.#cancelExpiry?.();
  }

  /** Keeps the scan in `#last` for `KEPT_MS`. */
  #keep(scan: Scan): void {
    this.#last = scan;
    this.#cancelExpiry?.();
    this.#cancelExpiry = this.#timers.after(KEPT_MS, () => {
      this.#last = undefined;
    });
  }

  #storedRanges(operation: EtcdOperation): readonly Range[] {
    const { lowestRevision } = this.#history;
    return pastRanges(operation).filter(
      ({ revision }) =>
        revision + 1 >= lowestRevision && this.#history.changesAfter(revision) === undefined,
    );
  }

  #serve(): void {
    const [read] = this.#queue;
    if (read !== undefined) this.#advance(read, this.#begin(read.query));
  }

  readonly #serveNext = (): void => {
    this.#queue.shift();
    this.#serve();
  };

  /** Returns the scan for a query: `#last` if that can be continued, or else a new one. */
  #begin(query: Query): Scan {
    // Include the ranges that are still in memory, because they may leave it during the scan.
    const asked = query.type === 'etcd-read' ? pastRanges(query.txn) : [];
    const ranges = asked.filter(({ revision }) => revision + 1 >= this.#history.lowestRevision);
    const last = this.#last;
    const isCovered = (range: Range): boolean =>
      last?.undos.some((undo) => covers(undo.range, range)) === true;
    // Reuse the last scan only if it covers every range, even those that have left the history,
    // because `#changesAfter` picks a scan's events by revision and does not check the keys. Do not
    // reuse a scan that is over the size limit, because a narrower scan may fit.
    if (last !== undefined && last.bytes <= this.bytesMax && asked.every(isCovered)) return last;
    const undos = ranges.map((range) => ({ range, events: new Map<string, ChangeEvent>() }));
    return { undos, through: Math.min(...ranges.map(({ revision }) => revision)), bytes: 0 };
  }

  /** Scans the history on disk until the remaining revisions are in memory, then answers. */
  #advance(read: PastRead, scan: Scan): void {
    if (!read.isWanted() || scan.bytes > this.bytesMax)
      return read.answer(undefined, this.#serveNext);
    const next = scan.through + 1;
    const isStored =
      next >= this.#history.lowestRevision &&
      this.#history.changesAfter(scan.through) === undefined;
    const open = isStored ? this.#stored.openSpan(next) : undefined;
    if (isStored && open === undefined) {
      this.#stored.read(next, (span) => {
        if (span !== undefined) collect(scan, span.changes);
        this.#advance(read, scan);
        this.#wake();
      });
      return;
    }
    if (open !== undefined) collect(scan, open.changes);
    this.#keep(scan);
    read.answer(
      { changesAfter: (revision) => this.#changesAfter(scan, revision) },
      this.#serveNext,
    );
  }

  #changesAfter({ undos, through }: Scan, revision: number): Iterable<Changes> | undefined {
    if (revision >= through) return this.#history.changesAfter(revision);
    const recent = this.#history.changesAfter(through);
    const own = undos.filter(({ range }) => range.revision === revision);
    if (recent === undefined || own.length === 0) return undefined;
    const events = own.flatMap((undo) => [...undo.events.values()]);
    return [{ revision: through as Revision, events }, ...recent];
  }
}

function pastRanges(operation: EtcdOperation): readonly Range[] {
  if (operation.type === 'range') return operation.revision > 0 ? [operation] : [];
  if (operation.type !== 'txn') return [];
  return [...operation.success, ...operation.failure].flatMap(pastRanges);
}

function covers(outer: Range, inner: Range): boolean {
  const endsWithin = outer.end === undefined || (inner.end !== undefined && inner.end <= outer.end);
  return outer.revision === inner.revision && outer.start <= inner.start && endsWithin;
}

/** Adds the revisions of `block` that `scan` has not seen yet to the scan. */
function collect(scan: Scan, block: readonly Changes[]): void {
  for (const { revision, events } of block) {
    if (revision <= scan.through) continue;
    scan.through = revision;
    for (const undo of scan.undos) {
      if (revision > undo.range.revision) for (const one of events) scan.bytes += note(undo, one);
    }
  }
}

/** Keeps the first change of each key in the range. Returns the bytes that this adds. */
function note({ range, events }: Undo, event: ChangeEvent): number {
  if (event.type !== 'put' && event.type !== 'delete') return 0;
  const key = event.type === 'put' ? event.record.key : event.key;
  if (key < range.start || (range.end !== undefined && key >= range.end)) return 0;
  if (events.has(key)) return 0;
  // Copy the value, because it shares its buffer with values that are not needed.
  const previous = event.previous && { ...event.previous, value: event.previous.value.slice() };
  const undo = { type: 'delete', key, reason: 'user', previous } as const;
  events.set(key, undo);
  return eventBytes(undo);
}
