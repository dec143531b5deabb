import type { FencingToken } from '../types.js';

/** Tokens stay below 2^53, so that they are exact as JSON numbers, SQL BIGINT and Lua doubles. */
export const TOKEN_LIMIT: bigint = 1n << 53n;

/** The highest starting value for tokens. It leaves about a trillion tokens to issue. */
export const TOKEN_BASE_LIMIT: bigint = TOKEN_LIMIT - (1n << 40n);

/** 2025-01-01T00:00Z in milliseconds since 1970. */
const TOKEN_EPOCH_MS = 1_735_689_600_000;

/**
 * A new cluster's fencing tokens start above `TOKENS_PER_MS` × (creation time − `TOKEN_EPOCH_MS`).
 * No cluster issues this many tokens per millisecond, so a new cluster starts above all tokens of
 * earlier clusters.
 */
const TOKENS_PER_MS = 4096n;

/**
 * The latest creation time (in 2094) at which a cluster's first fencing token is still below
 * `TOKEN_BASE_LIMIT`.
 */
export const LAST_BOOTSTRAP_MS: number =
  TOKEN_EPOCH_MS + Number((TOKEN_BASE_LIMIT - 1n) / TOKENS_PER_MS);

/**
 * Returns the number above which fencing tokens start in a cluster created at this wall time, or 0
 * before 2025. If the clock is behind, the tokens may be lower than those of an earlier cluster. A
 * resource that has seen a higher token then rejects them, which blocks writes but is safe.
 */
export function tokenBaseAt(wallTimeMs: number): FencingToken {
  const sinceEpochMs = Math.max(0, Math.floor(wallTimeMs) - TOKEN_EPOCH_MS);
  return (BigInt(sinceEpochMs) * TOKENS_PER_MS) as FencingToken;
}
