import { existsSync } from 'node:fs';
import { homedir } from 'node:os';
import { join, sep } from 'node:path';
import type { SourcedValue } from './settings-sources.js';
import { UsageError } from './usage-error.js';

/** What people write to turn a setting on or off, and what templates write for a missing value. */
const SWITCH = /^(true|false|yes|no|on|off|none|null|undefined|disabled)$/i;
const UNEXPANDED = /\$(\{[^}]*\}|\(\w+\)|[A-Za-z_]\w*)|^~\w+/;

/**
 * Removes spaces and quotes around a path, and expands a leading `~`. A shell would do this, but
 * `docker --env-file`, a config file and a systemd unit do not. A path that exists without these
 * changes keeps its meaning, because a node's data may be stored there.
 */
export function intendedPath(path: string): string {
  return [path, expandHome(path)].find((one) => existsSync(one)) ?? expandHome(unquoted(path));
}

function unquoted(path: string): string {
  return path.trim().replace(/^(["'])(.*)\1$/, '$2');
}

function expandHome(path: string): string {
  return ['~', '~/', `~${sep}`].includes(path.slice(0, 2)) ? join(homedir(), path.slice(1)) : path;
}

/**
 * The path of a directory that raftd would create. Refuses a name that is clearly a mistake, unless
 * a directory with that name exists: it may hold data. `ifSwitch` is the advice for a word such as
 * `false`.
 */
export function directorySetting(
  setting: SourcedValue | undefined,
  ifSwitch = 'remove the setting',
): string | undefined {
  if (setting === undefined) return undefined;
  const path = intendedPath(setting.value);
  const problem = problemOf(unquoted(setting.value), ifSwitch);
  if (problem === undefined || existsSync(path)) return path;
  throw new UsageError('INVALID_VALUE', `${setting.source}: "${setting.value}" ${problem}`);
}

function problemOf(path: string, ifSwitch: string): string | undefined {
  if (path === '') return 'is empty; name a directory';
  if (/^["']/.test(path))
    return 'starts with a quote but does not end with it; write only the path';
  if (SWITCH.test(path))
    return `is not a directory name; ${ifSwitch}, or write ./${path} if you mean that`;
  const variable = UNEXPANDED.exec(path)?.[0];
  return (
    variable &&
    `contains ${variable}, but raftd does not expand variables; write the full path, or start it ` +
      'with ~/ for the home directory'
  );
}
