import { platform } from 'node:os';
import { EXIT } from '../exit-codes.js';
import { ExitError } from './exit.js';

/** Throws on Windows, where a user's command cannot be stopped before the next holder starts. */
export function assertProcessGroups(): void {
  if (platform() !== 'win32') return;
  throw new ExitError(
    EXIT.usage,
    'elect, lock and cron do not run on Windows: without Unix process groups, they cannot stop ' +
      'CMD before the next holder starts. Run raftctl in WSL, or use the client library',
  );
}
