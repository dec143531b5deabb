import { setImmediate } from 'node:timers/promises';

const SLICE_MS = 1;
const STEPS_PER_CLOCK_READ = 32;

let lastSlice: Promise<void> = Promise.resolve();

/**
 * Yields to the event loop. Only one waiting caller resumes per event loop iteration, so that
 * concurrent scans cannot add up to a long stall.
 */
export function nextSlice(): Promise<void> {
  lastSlice = lastSlice.then(() => setImmediate());
  return lastSlice;
}

/** Calls `step` until it returns false, and yields to the event loop every millisecond. */
export async function inSlices(step: (isResumed: boolean) => boolean): Promise<void> {
  for (;;) {
    const endMs = performance.now() + SLICE_MS;
    for (let steps = 1; steps % STEPS_PER_CLOCK_READ > 0 || performance.now() < endMs; steps += 1) {
      if (!step(steps === 1)) return;
    }
    await nextSlice();
  }
}

interface Range {
  readonly prefix: string;
  readonly from: string;
  readonly limit: number;
  /** If this key starts a group of keys to leave out, returns the last key of the group. */
  readonly skipTo?: (key: string) => string | undefined;
}

/**
 * Returns up to `limit` rows from an ordered map, and the key of the next row. `toRow` returns
 * undefined to skip a record. The map may change whenever the scan yields to the event loop.
 */
export async function scan<Key extends string, Value, Row>(
  map: { entries(from?: Key): Iterator<[Key, Value], unknown> },
  { prefix, from, limit, skipTo }: Range,
  toRow: (value: Value) => Row | undefined,
): Promise<{ readonly rows: Row[]; readonly next: string | undefined }> {
  const rows: Row[] = [];
  let entries = map.entries((from > prefix ? from : prefix) as Key);
  let last: string | undefined;
  let next: string | undefined;
  await inSlices((isResumed) => {
    if (isResumed && last !== undefined) entries = map.entries(`${last}\0` as Key);
    const entry = entries.next();
    if (entry.done === true || !entry.value[0].startsWith(prefix)) return false;
    last = entry.value[0];
    const target = skipTo?.(last);
    if (target !== undefined) {
      last = target;
      entries = map.entries(`${last}\0` as Key);
      return true;
    }
    const row = toRow(entry.value[1]);
    if (row === undefined) return true;
    if (rows.length < limit) rows.push(row);
    else next = last;
    return next === undefined;
  });
  return { rows, next };
}
