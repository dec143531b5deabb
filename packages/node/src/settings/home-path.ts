import { existsSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import type { SourcedValue } from './settings-sources.js';
import { UsageError } from './usage-error.js';

/**
 * Expands a leading `~` to the home directory, because no shell does that for a config file or
 * systemd unit. If the path already exists under a directory literally named `~`, returns the path
 * unchanged, because a node's data may be stored there.
 */
export function expandHome(path: string): string {
  return /^~(\/|$)/.test(path) && !existsSync(path) ? join(homedir(), path.slice(1)) : path;
}

/**
 * The path of a directory that raftd would create. Refuses `$NAME`, `${NAME}` and `$(NAME)`, which
 * nothing has expanded, unless a directory with that literal name exists: it may hold data.
 */
export function directorySetting(setting: SourcedValue | undefined): string | undefined {
  if (setting === undefined) return undefined;
  const path = expandHome(setting.value);
  const variable = /\$(\{[^}]*\}|\(\w+\)|[A-Za-z_]\w*)/.exec(setting.value)?.[0];
  if (variable === undefined || existsSync(path)) return path;
  throw new UsageError(
    'INVALID_VALUE',
    `${setting.source}: "${setting.value}" contains ${variable}, but raftd does not expand ` +
      'variables; write the full path, or start it with ~/ for the home directory',
  );
}
