import { existsSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';

/**
 * Expands a leading `~`, because no shell does that for a config or systemd unit file. A path that
 * exists under a directory literally named `~` is kept, because it may hold a node's data.
 */
export function expandHome(path: string): string {
  return /^~(\/|$)/.test(path) && !existsSync(path) ? join(homedir(), path.slice(1)) : path;
}
