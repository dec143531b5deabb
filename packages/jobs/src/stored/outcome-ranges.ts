// A sorted list of ranges of ticks that have the same outcome. The ranges do not overlap.

import type { Timeline } from '../timing/timeline.js';

/** The outcome of a tick that gets no further attempt unless an operator asks for one. */
export type Ending = 'succeeded' | 'failed' | 'skipped';

/** Consecutive ticks that have the same outcome. */
export interface Range {
  /** The first tick. */
  readonly fromMs: number;
  /** The inclusive end. In a range of failed ticks, it is itself a tick. */
  readonly toMs: number;
  readonly ending: Ending;
  /** The number of ticks if they have failed, or else 0. */
  readonly failed: number;
}

/** What ranges need to know about the ticks between their ends. */
export type Ticks = Pick<Timeline, 'after'> & Partial<Pick<Timeline, 'following'>>;

/** The most ranges that one list keeps. See `withinRangeLimit`. */
const RANGES_MAX = 1_000;
const FAILED_RANGES_MAX = 500;
/** The most ticks in one failed range, which limits the time that it takes to split the range. */
const FAILED_TICKS_MAX = 1_000;

/** The range that contains the tick, if any. */
export function rangeAt(ranges: readonly Range[], tickMs: number): Range | undefined {
  const range = ranges.findLast(({ fromMs }) => fromMs <= tickMs);
  return range !== undefined && tickMs <= range.toMs ? range : undefined;
}

/** The ticks of a failed range. Its ends count even if the schedule no longer has them. */
export function* failedIn({ fromMs, toMs, failed }: Range, ticks: Ticks): Generator<number> {
  const next = (ms: number): number | undefined =>
    ms === fromMs && ticks.following ? ticks.following(ms) : ticks.after(ms);
  for (let ms = fromMs, left = failed; ms < toMs && left > 1; ms = next(ms) ?? toMs) {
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
  const added = { fromMs: tickMs, toMs: tickMs, ending, failed: Number(ending === 'failed') };
  return inserted(without(ranges, ticks, tickMs, tickMs), ticks, added);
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
      const gap = { fromMs, toMs: next.fromMs - 1, ending: 'skipped', failed: 0 } as const;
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
    if (range.ending === 'failed') return splitFailed(range, ticks, firstMs, lastMs);
    const nextMs = lastMs < range.toMs ? ticks.after(lastMs) : undefined;
    return [
      ...(range.fromMs < firstMs ? [{ ...range, toMs: firstMs - 1 }] : []),
      ...(nextMs !== undefined && nextMs <= range.toMs ? [{ ...range, fromMs: nextMs }] : []),
    ];
  });
}

function splitFailed(range: Range, ticks: Ticks, firstMs: number, lastMs: number): Range[] {
  let parts: Range[] = [];
  let count = 0;
  for (const ms of failedIn(range, ticks)) {
    if (ms > lastMs)
      return [...parts, { ...range, fromMs: ms, failed: Math.max(1, range.failed - count) }];
    count += 1;
    if (ms < firstMs) parts = [{ ...range, toMs: ms, failed: count }];
  }
  return parts;
}

function inserted(ranges: readonly Range[], ticks: Ticks, added: Range): readonly Range[] {
  const at = ranges.findLastIndex(({ fromMs }) => fromMs < added.fromMs) + 1;
  const joined = (one: Range | undefined, next: Range | undefined): Range | undefined => {
    if (one === undefined || one.ending !== next?.ending) return undefined;
    const failed = one.failed + next.failed;
    if (failed > FAILED_TICKS_MAX || ticks.after(one.toMs) !== next.fromMs) return undefined;
    return { ...one, toMs: next.toMs, failed };
  };
  const left = joined(ranges[at - 1], added);
  const right = joined(left ?? added, ranges[at]);
  const replaced = Number(left !== undefined) + Number(right !== undefined);
  return ranges.toSpliced(left === undefined ? at : at - 1, replaced, right ?? left ?? added);
}

/**
 * Drops the oldest ranges beyond `RANGES_MAX`. Failed ranges are dropped only if there are more
 * than `FAILED_RANGES_MAX` of them.
 */
export function withinRangeLimit(ranges: readonly Range[]): readonly Range[] {
  let kept = ranges;
  while (kept.length > RANGES_MAX) {
    const isFailed = kept.filter(({ failed }) => failed > 0).length > FAILED_RANGES_MAX;
    const oldest = kept.findIndex(({ failed }) => isFailed || failed === 0);
    kept = kept.toSpliced(oldest, 1);
  }
  return kept;
}

/**
 * Encodes each range as its gap after the previous one, its length, and its outcome or failures.
 */
export function encodeRanges(ranges: readonly Range[]): unknown {
  return ranges.map(({ fromMs, toMs, ending, failed }, at) => [
    fromMs - (ranges[at - 1]?.toMs ?? 0),
    toMs - fromMs,
    failed || (ending === 'succeeded' ? 'ok' : 'skip'),
  ]);
}

/** Returns undefined unless `json` is what `encodeRanges` returns. */
export function decodeRanges(json: unknown): readonly Range[] | undefined {
  if (!Array.isArray(json)) return undefined;
  const ranges: Range[] = [];
  for (const item of json) {
    const [gap, length, code] = Array.isArray(item) ? item : [];
    const failed = Number.isInteger(code) && code > 0 && code <= FAILED_TICKS_MAX ? code : 0;
    if (![gap, length].every(Number.isSafeInteger) || length < 0) return undefined;
    const fromMs = (ranges.at(-1)?.toMs ?? 0) + gap;
    const isInOrder = (gap > 0 || ranges.length === 0) && fromMs >= 0 && fromMs + length <= 8.64e15;
    if (!isInOrder || (failed === 0 && code !== 'ok' && code !== 'skip')) return undefined;
    const ending = failed > 0 ? 'failed' : code === 'ok' ? 'succeeded' : 'skipped';
    ranges.push({ fromMs, toMs: fromMs + length, ending, failed });
  }
  return ranges;
}
