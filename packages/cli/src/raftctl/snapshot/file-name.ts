import { EXIT } from '../../exit-codes.js';
import { ExitError } from '../exit.js';

/**
 * Refuses the file name `-`, which usually means standard input or output. A backup must be a file,
 * so that it can be renamed and verified before use.
 */
export function assertNamed(file: string): void {
  if (file !== '-') return;
  throw new ExitError(EXIT.usage, "a backup cannot be streamed: give a file name, not '-'");
}
