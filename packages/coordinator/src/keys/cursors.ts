import { QueueMap } from '@raftd/queues';
import type { KeyTable } from '../state/state.js';
import type { ByteString, KeySpan, Revision } from '../types.js';

/**
 * The maximum number of old revisions kept for paginated reads. The least recently used is dropped
 * first.
 */
const CURSOR_REVISIONS_MAX = 64;

/**
 * A revision kept for paginated reads is dropped after it has been unused for this long, as
 * measured by the timestamps of log entries.
 */
const CURSOR_IDLE_MS = 60_000;

/** Where the next page starts. */
export interface Position {
  readonly revision: Revision;
  readonly start: ByteString;
  readonly end: ByteString | undefined;
  readonly limit: number;
  readonly others?: readonly KeySpan[] | undefined;
}

/** The keys as of one revision, and the cluster time at which a read last used them. */
interface Pin {
  readonly keys: KeyTable;
  usedAtMs: number;
}

/**
 * Keeps ("pins") old revisions of the keys for paginated range reads. A cursor contains the
 * revision and the remaining range, so a request for a page can be retried. Pins are not
 * replicated, and a restart loses them. A cursor fails as expired if its revision is neither pinned
 * nor the current one.
 */
export class Cursors {
  /**
   * The retained revisions, ordered by last use. Each holds a copy-on-write clone of the keys,
   * which takes constant time to make.
   */
  readonly #pins = new QueueMap<Revision, Pin>();

  /** Keeps `keys` as the content of `revision`. This may drop the least recently used revision. */
  pin(revision: Revision, keys: KeyTable, nowMs: number): void {
    const pinned = this.#pins.get(revision);
    this.#use(revision, { keys: pinned?.keys ?? keys.clone(), usedAtMs: nowMs });
    if (this.#pins.size > CURSOR_REVISIONS_MAX) this.#dropOldest();
  }

  /** Returns the keys as of `revision`, or undefined if that revision is no longer kept. */
  keysAt(revision: Revision, nowMs: number): KeyTable | undefined {
    const pinned = this.#pins.get(revision);
    if (pinned === undefined) return undefined;
    this.#use(revision, { keys: pinned.keys, usedAtMs: nowMs });
    return pinned.keys;
  }

  /**
   * Drops the old revisions that were kept for paginated reads, if no read has used them recently.
   * Called for every applied entry, so that they expire even if no query arrives.
   */
  dropIdle(nowMs: number): void {
    if (this.#pins.size === 0) return;
    for (const [revision, pin] of this.#pins) {
      if (nowMs - pin.usedAtMs < CURSOR_IDLE_MS) return;
      this.#pins.delete(revision);
    }
  }

  /** Stores the pin as the most recently used one. */
  #use(revision: Revision, pin: Pin): void {
    this.#pins.delete(revision);
    this.#pins.set(revision, pin);
  }

  #dropOldest(): void {
    for (const revision of this.#pins.keys()) {
      this.#pins.delete(revision);
      return;
    }
  }
}

const toHex = (key: string): string => Buffer.from(key, 'latin1').toString('hex');
const fromHex = (hex = ''): ByteString => Buffer.from(hex, 'hex').toString('latin1') as ByteString;

/** Encodes a position as an opaque string: `others`, and at most two keys and 64 characters. */
export function formatCursor({ revision, start, end, limit, others = [] }: Position): string {
  const later = others.map((it) => `${toHex(it.start)}-${toHex(it.end)},`).join('');
  const head = `${later}${revision}.${limit}.${start.length}.${start}`;
  return end === undefined ? head : `${head}-${end}`;
}

/** Decodes the result of `formatCursor`. Returns undefined if the cursor is malformed. */
export function parseCursor(cursor: string): Position | undefined {
  const match = /^((?:[\da-f]*-[\da-f]*,){0,8})(\d{1,16})\.(\d{1,16})\.(\d{1,16})\./.exec(cursor);
  if (match === null) return undefined;
  const [head, later = '', revision, limit, length] = match;
  const others = later
    .split(',')
    .slice(0, -1)
    .map((it) => it.split('-'));
  const start = cursor.slice(head.length, head.length + Number(length));
  const rest = cursor.slice(head.length + Number(length));
  if (start.length !== Number(length) || !(rest === '' || rest.startsWith('-'))) return undefined;
  return {
    revision: Number(revision) as Revision,
    start: start as ByteString,
    end: rest === '' ? undefined : (rest.slice(1) as ByteString),
    limit: Number(limit),
    ...(later && {
      others: others.map(([from, to]) => ({ start: fromHex(from), end: fromHex(to) })),
    }),
  };
}
