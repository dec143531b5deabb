/** Rounds to three decimal places. */
export function rounded(value: number): number {
  return Math.round(value * 1000) / 1000;
}
