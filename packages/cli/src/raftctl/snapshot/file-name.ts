import { EXIT } from '../../exit-codes.js';
import { ExitError } from '../exit.js';

/**
 * Refuses the file name `-`, which usually means standard input or output. A backup must be a file,
 * because raftctl saves it under a temporary name and then renames it, and verifies it before use.
 */
export function assertNamed(file: string): void {
  if (file !== '-') return;
  throw new ExitError(EXIT.usage, "a backup cannot be streamed: give a file name, not '-'");
}
