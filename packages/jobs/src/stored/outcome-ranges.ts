// A sorted list of ranges of ticks that have the same outcome. The ranges do not overlap.

import type { Timeline } from '../timing/timeline.js';

/** The outcome of a tick that gets no further attempt unless an operator asks for one. */
export type Ending = 'succeeded' | 'failed' | 'dropped' | 'unconfirmed' | 'skipped';

/** Whether a tick with this outcome is open: it has not succeeded, and nobody has given it up. */
export const isOpen = (ending: Ending | undefined): boolean =>
  ending === 'failed' || isMarked(ending);

/** The open outcomes that are stored as failed ticks with a mark. */
const isMarked = (ending: unknown): ending is Ending =>
  ending === 'dropped' || ending === 'unconfirmed';

/** Consecutive ticks that have the same outcome. */
export interface Range {
  /** The first tick. */
  readonly fromMs: number;
  /** The inclusive end. In a range of open ticks, it is itself a tick. */
  readonly toMs: number;
  readonly ending: Ending;
  /** The number of ticks if they are open, or else 0. */
  readonly open: number;
}

/** What ranges need to know about the ticks between their ends. */
export type Ticks = Pick<Timeline, 'after'> & Partial<Pick<Timeline, 'following' | 'lastOfDate'>>;

/** The most ranges that one list keeps. See `withinRangeLimit`. */
export const RANGES_MAX = 1_000;
export const OPEN_RANGES_MAX = 500;
/** The most ticks in one open range, which limits the time that it takes to split the range. */
const OPEN_TICKS_MAX = 1_000;

/** The range that contains the tick, if any. */
export function rangeAt(ranges: readonly Range[], tickMs: number): Range | undefined {
  const range = ranges.findLast(({ fromMs }) => fromMs <= tickMs);
  return range !== undefined && tickMs <= range.toMs ? range : undefined;
}

/** The ticks of an open range. Its ends count even if the schedule no longer has them. */
export function* openIn({ fromMs, toMs, open }: Range, ticks: Ticks): Generator<number> {
  const next = (ms: number): number | undefined =>
    ms === fromMs && ticks.following ? ticks.following(ms) : ticks.after(ms);
  for (let ms = fromMs, left = open; ms < toMs && left > 1; ms = next(ms) ?? toMs) {
    yield ms;
    left -= 1;
  }
  yield toMs;
}

/** Sets the outcome of one tick. */
export function withTick(
  ranges: readonly Range[],
  ticks: Ticks,
  tickMs: number,
  ending: Ending,
): readonly Range[] {
  if (rangeAt(ranges, tickMs)?.ending === ending) return ranges;
  const added = { fromMs: tickMs, toMs: tickMs, ending, open: Number(isOpen(ending)) };
  return inserted(without(ranges, ticks, tickMs, tickMs), ticks, added);
}

/** Gives an open outcome to consecutive ticks, except those that have an outcome. */
export function withOpenTicks(
  ranges: readonly Range[],
  ticksMs: readonly number[],
  ending: Ending,
): readonly Range[] {
  const later = ranges.filter(({ toMs }) => toMs >= (ticksMs[0] ?? Infinity));
  const added: Range[] = [];
  let first = 0;
  for (let at = 0; at <= ticksMs.length; at += 1) {
    const tickMs = ticksMs[at];
    const isFree = tickMs !== undefined && rangeAt(later, tickMs) === undefined;
    if (isFree && at - first < OPEN_TICKS_MAX) continue;
    const [fromMs = 0, toMs = 0] = [ticksMs[first], ticksMs[at - 1]];
    if (at > first) added.push({ fromMs, toMs, ending, open: at - first });
    first = isFree ? at : at + 1;
  }
  // A range that lies between two of the ticks is of other zone data, and would overlap.
  const isCovered = ({ fromMs }: Range): boolean => rangeAt(added, fromMs) !== undefined;
  const kept = ranges.filter((it) => !later.includes(it) || !isCovered(it));
  return [...kept, ...added].sort((one, other) => one.fromMs - other.fromMs);
}

/** Marks the ticks of a period as skipped, except those that have an outcome. */
export function withGapsSkipped(
  ranges: readonly Range[],
  ticks: Ticks,
  firstMs: number,
  lastMs: number,
): readonly Range[] {
  const inside = ranges.filter(({ fromMs, toMs }) => toMs >= firstMs && fromMs <= lastMs);
  let result = ranges;
  let fromMs = firstMs;
  for (const next of [...inside, { fromMs: lastMs + 1, toMs: lastMs }]) {
    if (fromMs < next.fromMs) {
      const gap = { fromMs, toMs: next.fromMs - 1, ending: 'skipped', open: 0 } as const;
      result = inserted(result, ticks, gap);
    }
    fromMs = ticks.after(next.toMs) ?? Number.POSITIVE_INFINITY;
  }
  return result;
}

/** Forgets the outcomes of a period. */
export function without(
  ranges: readonly Range[],
  ticks: Ticks,
  firstMs: number,
  lastMs: number,
): readonly Range[] {
  return ranges.flatMap((range) => {
    if (range.toMs < firstMs || range.fromMs > lastMs) return range;
    if (range.open > 0) return splitOpen(range, ticks, firstMs, lastMs);
    const nextMs = lastMs < range.toMs ? ticks.after(lastMs) : undefined;
    return [
      ...(range.fromMs < firstMs ? [{ ...range, toMs: firstMs - 1 }] : []),
      ...(nextMs !== undefined && nextMs <= range.toMs ? [{ ...range, fromMs: nextMs }] : []),
    ];
  });
}

function splitOpen(range: Range, ticks: Ticks, firstMs: number, lastMs: number): Range[] {
  let parts: Range[] = [];
  let count = 0;
  for (const ms of openIn(range, ticks)) {
    if (ms > lastMs)
      return [...parts, { ...range, fromMs: ms, open: Math.max(1, range.open - count) }];
    count += 1;
    if (ms < firstMs) parts = [{ ...range, toMs: ms, open: count }];
  }
  return parts;
}

function inserted(ranges: readonly Range[], ticks: Ticks, added: Range): readonly Range[] {
  const at = ranges.findLastIndex(({ fromMs }) => fromMs < added.fromMs) + 1;
  const joined = (one: Range | undefined, next: Range | undefined): Range | undefined => {
    if (one === undefined || one.ending !== next?.ending) return undefined;
    const open = one.open + next.open;
    if (open > OPEN_TICKS_MAX || ticks.after(one.toMs) !== next.fromMs) return undefined;
    return { ...one, toMs: next.toMs, open };
  };
  const left = joined(ranges[at - 1], added);
  const right = joined(left ?? added, ranges[at]);
  const replaced = Number(left !== undefined) + Number(right !== undefined);
  return ranges.toSpliced(left === undefined ? at : at - 1, replaced, right ?? left ?? added);
}

/**
 * Drops the oldest ranges beyond `RANGES_MAX`. Open ranges are dropped only if there are more
 * than `OPEN_RANGES_MAX` of them.
 */
export function withinRangeLimit(ranges: readonly Range[]): readonly Range[] {
  let kept = ranges;
  while (kept.length > RANGES_MAX) {
    const hasManyOpen = kept.filter(({ open }) => open > 0).length > OPEN_RANGES_MAX;
    const oldest = kept.findIndex(({ open }) => hasManyOpen || open === 0);
    kept = kept.toSpliced(oldest, 1);
  }
  return kept;
}

/**
 * Encodes each range as its gap after the previous one, its length, and its outcome or the number
 * of its open ticks. A fourth item names an open outcome other than `failed`.
 */
export function encodeRanges(ranges: readonly Range[]): unknown {
  return ranges.map(({ fromMs, toMs, ending, open }, at) => [
    fromMs - (ranges[at - 1]?.toMs ?? 0),
    toMs - fromMs,
    open || (ending === 'succeeded' ? 'ok' : 'skip'),
    ...(isMarked(ending) ? [ending] : []),
  ]);
}

/** Returns undefined unless `json` is what `encodeRanges` returns. */
export function decodeRanges(json: unknown): readonly Range[] | undefined {
  if (!Array.isArray(json)) return undefined;
  const ranges: Range[] = [];
  for (const item of json) {
    const [gap, length, code, mark] = Array.isArray(item) ? item : [];
    const open = Number.isInteger(code) && code > 0 && code <= OPEN_TICKS_MAX ? code : 0;
    if (![gap, length].every(Number.isSafeInteger) || length < 0) return undefined;
    const fromMs = (ranges.at(-1)?.toMs ?? 0) + gap;
    const isInOrder = (gap > 0 || ranges.length === 0) && fromMs >= 0 && fromMs + length <= 8.64e15;
    if (!isInOrder || (open === 0 && code !== 'ok' && code !== 'skip')) return undefined;
    const openEnding = isMarked(mark) ? mark : 'failed';
    const ending = open > 0 ? openEnding : code === 'ok' ? 'succeeded' : 'skipped';
    ranges.push({ fromMs, toMs: fromMs + length, ending, open });
  }
  return ranges;
}
