import { parseToken, TOKEN_MAX } from './token.js';
import { UsageError } from './usage-error.js';

/** Parses the decimal token of `--fence-above`. */
export function parseFenceAbove(text: string | undefined): bigint | undefined {
  if (text === undefined) return undefined;
  const token = parseToken(text);
  if (token !== undefined) return token;
  const rule = `a whole number up to ${TOKEN_MAX}`;
  throw new UsageError(
    'INVALID_VALUE',
    `--fence-above: "${text}" must be a fencing token: ${rule}`,
  );
}
