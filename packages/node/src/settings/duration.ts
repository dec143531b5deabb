const UNIT_MS: Readonly<Record<string, number>> = {
  ms: 1,
  s: 1_000,
  m: 60_000,
  h: 3_600_000,
  d: 86_400_000,
};
const PART = /(\d+(?:\.\d+)?|\.\d+)\s*(ms|s|m|h|d)\s*/gy;

/** The longest delay of a Node.js timer, a little over 596h. */
export const DURATION_MAX_MS: number = 2 ** 31 - 1;

/** The advice in the error message for an invalid duration. */
export const DURATION_RULE = 'use the units ms, s, m, h or d, as in 500ms or 1m30s';

/**
 * Parses `500ms`, `1.5s` or `1m30s`. Returns undefined unless every number has a unit and the sum
 * is a whole number of milliseconds from 1 to `DURATION_MAX_MS`.
 */
export function parseDurationMs(text: string): number | undefined {
  let sumMs = 0;
  const rest = text
    .trim()
    .toLowerCase()
    .replace(PART, (_, amount: string, unit: string) => {
      sumMs += Number(amount) * (UNIT_MS[unit] ?? Number.NaN);
      return '';
    });
  const wholeMs = Math.round(sumMs);
  // Allow a tiny rounding error, because a product such as 1.1 * 3,600,000 is not exact in floating
  // point.
  const isWhole = Math.abs(sumMs - wholeMs) < 1e-6;
  return rest === '' && isWhole && wholeMs > 0 && wholeMs <= DURATION_MAX_MS ? wholeMs : undefined;
}
