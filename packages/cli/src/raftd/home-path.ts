import { existsSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';

/**
 * Expands a leading `~`, which no shell does in a config or unit file. An existing path under a
 * directory literally named `~` wins, because a node may already keep its data there.
 */
export function expandHome(path: string): string {
  return /^~(\/|$)/.test(path) && !existsSync(path) ? join(homedir(), path.slice(1)) : path;
}
