/** The largest fencing token. It fits in a double, so any system can compare tokens exactly. */
export const TOKEN_MAX: bigint = BigInt(Number.MAX_SAFE_INTEGER);

/** Parses a decimal number up to `TOKEN_MAX`. Returns undefined if it is invalid. */
export function parseToken(text: string): bigint | undefined {
  if (!/^\d+$/.test(text)) return undefined;
  const token = BigInt(text);
  return token <= TOKEN_MAX ? token : undefined;
}
