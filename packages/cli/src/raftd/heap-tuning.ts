import { setFlagsFromString } from 'node:v8';

/** V8 prints an error for an unknown flag, so later versions keep their defaults. */
const V8_VERSION_MAX = 13;

/** V8's own rule lets the heap grow to four times its live size between full collections. */
const HEAP_GROWING_PERCENT = 30;

/** Runs `load` with a small young generation, which would otherwise stay large in an idle node. */
export async function withHeapTuning<T>(load: () => Promise<T>): Promise<T> {
  setDefault('semi-space-growth-factor', 1);
  const loaded = await load();
  setDefault('semi-space-growth-factor', 2);
  setDefault('heap-growing-percent', HEAP_GROWING_PERCENT);
  return loaded;
}

/** V8 reads both flags at each collection, so they can change while it runs. */
function setDefault(flag: string, value: number): void {
  const isGiven = process.execArgv.some((arg) => arg.replaceAll('_', '-').includes(flag));
  if (isGiven || parseInt(process.versions.v8, 10) > V8_VERSION_MAX) return;
  setFlagsFromString(`--${flag}=${value}`);
}
