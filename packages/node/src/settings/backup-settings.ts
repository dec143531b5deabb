import { resolve } from 'node:path';
import { directorySetting } from './paths.js';
import type { SourcedSettings } from './settings-sources.js';
import { UsageError } from './usage-error.js';

export interface BackupSettings {
  readonly directory: string;
  readonly intervalMs: number;
  /** How many of its own backup files each node keeps. */
  readonly keep: number;
}

/**
 * Returns the backup settings, or undefined without `--backup-dir`.
 *
 * @throws {UsageError} if backups are configured, but no directory is named.
 */
export function backupSettings(
  sourced: SourcedSettings,
  intervalMs = 3_600_000,
  keep = 24,
): BackupSettings | undefined {
  const directory = directorySetting(sourced.get('backup-dir'));
  if (directory !== undefined) return { directory: resolve(directory), intervalMs, keep };
  const given = sourced.get('backup-interval') ?? sourced.get('backup-keep');
  if (given === undefined) return undefined;
  const message = `--backup-dir is missing: ${given.source} has no effect without it`;
  throw new UsageError('INVALID_VALUE', message);
}
