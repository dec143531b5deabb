import { existsSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';

/**
 * Expands a leading `~` to the home directory, because no shell does that for a config file or
 * systemd unit. If the path already exists under a directory literally named `~`, returns the path
 * unchanged, because a node's data may be stored there.
 */
export function expandHome(path: string): string {
  return /^~(\/|$)/.test(path) && !existsSync(path) ? join(homedir(), path.slice(1)) : path;
}
