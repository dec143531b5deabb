import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { directorySetting } from './paths.js';
import type { SourcedSettings } from './settings-sources.js';
import { UsageError } from './usage-error.js';

export interface BackupSettings {
  readonly directory: string;
  /** Whether `--backup-dir` is unset, so that `directory` is the node's own, beside its data. */
  readonly isDefault: boolean;
  readonly intervalMs: number;
  /** How many of its own backup files each node keeps. */
  readonly keep: number;
}

/**
 * Returns the backup settings, or undefined with `--backup-dir off`.
 *
 * @throws {UsageError} if backups are both configured and turned off.
 */
export function backupSettings(
  sourced: SourcedSettings,
  dataDirectory: string,
  intervalMs = 3_600_000,
  keep?: number,
): BackupSettings | undefined {
  const setting = sourced.get('backup-dir');
  // A directory of that name may hold backups.
  if (setting?.value.trim().toLowerCase() === 'off' && !existsSync(setting.value)) {
    const given = sourced.get('backup-interval') ?? sourced.get('backup-keep');
    if (given === undefined) return undefined;
    const message = `${given.source} has no effect while ${setting.source} is off`;
    throw new UsageError('INVALID_VALUE', message);
  }
  const directory = directorySetting(setting, 'write off to save no backups');
  return directory === undefined
    ? { directory: join(dataDirectory, 'backups'), isDefault: true, intervalMs, keep: keep ?? 5 }
    : { directory: resolve(directory), isDefault: false, intervalMs, keep: keep ?? 24 };
}
