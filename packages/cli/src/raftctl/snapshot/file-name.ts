import { EXIT } from '../../exit-codes.js';
import { ExitError } from '../exit.js';

/**
 * Refuses the file name `-`, which means standard input. `BackupReader` needs the file's size,
 * which a stream does not have.
 */
export function assertNamed(file: string): void {
  if (file !== '-') return;
  throw new ExitError(EXIT.usage, "a backup cannot be read from stdin: give a file name, not '-'");
}
