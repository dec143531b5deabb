import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { delimiter, resolve } from 'node:path';

/** Debian installs servers here, and a non-root user's PATH does not include these. */
const SYSTEM_DIRECTORIES = ['/usr/local/sbin', '/usr/sbin', '/sbin'];

/**
 * Returns the path of a program that a test needs. If the program is missing, or fails when run
 * with the arguments in `probe`, the test is skipped with the reason. With CI=true it fails.
 */
export function requireProgram(
  context: { skip(reason: string): never },
  name: string,
  probe?: readonly string[],
): string {
  const unavailable = (reason: string): never => {
    if (process.env['CI'] === 'true') throw new Error(`${reason}; CI must not skip this test`);
    return context.skip(reason);
  };
  const directories = [...(process.env['PATH'] ?? '').split(delimiter), ...SYSTEM_DIRECTORIES];
  const path = directories.map((directory) => resolve(directory, name)).find(existsSync);
  if (path === undefined) return unavailable(`${name} is not installed`);
  if (probe === undefined) return path;
  const { status, error, stderr } = spawnSync(path, probe, { encoding: 'utf8', timeout: 30_000 });
  if (status === 0) return path;
  return unavailable(`${name} ${probe.join(' ')} failed: ${error?.message ?? stderr.trim()}`);
}
