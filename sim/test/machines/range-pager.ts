import type { ByteString, Coordinator, KeyRecord, KeySpan } from '@raftd/coordinator';
import { isSameContent } from '../../src/checkers/history/same-content.js';
import { InvariantBroken } from '../../src/checkers/invariants/invariant.js';
import type { Rng } from '../../src/kernel/random.js';

interface Bookmark {
  readonly machine: Coordinator;
  readonly cursor: string;
  /** The remaining records when the cursor was issued. */
  readonly rest: readonly KeyRecord[];
}

const BOOKMARKS_MAX = 100;
const KEYS = ['', 'a', 'ab', 'b', 'c', 'z'] as const;
/** Ranges that a query may read after its first one. */
const OTHERS = [
  { start: 'a', end: 'b' },
  { start: 'c', end: 'z' },
] as KeySpan[];
/** Zero and invalid limits mean the maximum. */
const LIMITS: readonly number[] = [1, 1, 1, 2, 3, 0, -1, 0.5, Number.NaN];
const NO_CURSORS: readonly string[] = ['x', '1.2', '1.1.9.a', '1.1.1.ab', '-1.1.1.a'];

/** Pages through ranges during writes. Each page must show the same state as the first page. */
export class RangePager {
  readonly #rng: Rng;
  readonly #bookmarks: Bookmark[] = [];
  readonly seen = { pages: 0, expired: 0, lasts: 0 };

  constructor(rng: Rng) {
    this.#rng = rng;
  }

  open(machine: Coordinator): void {
    const rng = this.#rng;
    const start = rng.pick(KEYS) as ByteString;
    const end = rng.percent(50) ? (rng.pick(KEYS) as ByteString) : undefined;
    const limit = rng.pick(LIMITS);
    const others = OTHERS.filter(() => rng.percent(25));
    const whole = [{ start, end }, ...others].flatMap((it) => recordsOf(machine, it.start, it.end));
    const page = machine.query({ type: 'range', start, end, limit, others });
    if (page.type === 'range') this.#read(machine, page, whole);
  }

  /**
   * A cursor must continue correctly or report that it expired, both on the node that issued it
   * and on `other`, which may be another node or the same one after a restart.
   */
  turn(other?: Coordinator): void {
    const bookmark = this.#take();
    if (bookmark === undefined) return;
    const machine = other ?? bookmark.machine;
    const page = machine.query({ type: 'range-next', cursor: bookmark.cursor });
    if (page.type === 'cursor-expired') this.seen.expired += 1;
    else if (page.type === 'range') this.#read(machine, page, bookmark.rest);
  }

  makeUp(machine: Coordinator): void {
    const cursor = this.#rng.pick(NO_CURSORS);
    const page = machine.query({ type: 'range-next', cursor });
    if (page.type === 'cursor-expired') return;
    throw new InvariantBroken('S23', `the cursor ${cursor} was never issued, but was accepted`);
  }

  /** Takes a random cursor. It may be from a crashed node, because clients can still send it. */
  #take(): Bookmark | undefined {
    const at = Math.floor(this.#rng.between(0, this.#bookmarks.length));
    return this.#bookmarks.splice(at, 1)[0];
  }

  #read(
    machine: Coordinator,
    page: { readonly records: readonly KeyRecord[]; readonly cursor: string | undefined },
    whole: readonly KeyRecord[],
  ): void {
    const { records, cursor } = page;
    const rest = whole.slice(records.length);
    const isPart = isSameContent(records, whole.slice(0, records.length));
    if (!isPart || (cursor === undefined) !== (rest.length === 0)) {
      throw new InvariantBroken('S23', 'a page shows a different state from the first page');
    }
    this.seen.pages += 1;
    if (cursor === undefined) this.seen.lasts += 1;
    else this.#bookmarks.push({ machine, cursor, rest });
    if (this.#bookmarks.length > BOOKMARKS_MAX) this.#bookmarks.shift();
  }
}

function recordsOf(
  machine: Coordinator,
  start: ByteString,
  end: ByteString | undefined,
): readonly KeyRecord[] {
  const page = machine.query({ type: 'range', start, end, limit: 10_000 });
  if (page.type !== 'range' || page.cursor !== undefined) throw new Error('too many keys');
  return page.records;
}
