import { accessSync, constants, statSync } from 'node:fs';
import { join } from 'node:path';

/** Searches PATH, and returns why the command cannot run, or undefined if it can. */
export function whyNotRunnable(command: string): string | undefined {
  if (command === '') return 'its name is empty';
  const directories = (process.env['PATH'] ?? '/usr/bin:/bin').split(':');
  const paths = command.includes('/') ? [command] : directories.map((path) => join(path, command));
  let reason = 'there is no such program';
  for (const path of paths) {
    try {
      accessSync(path, constants.X_OK);
      if (statSync(path).isFile()) return undefined;
      reason = 'it is not a file';
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === 'EACCES') reason = 'it is not executable';
    }
  }
  return reason;
}
