import { execFileSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { parseSeed } from './arguments.js';

export interface RunSeed {
  readonly seed: number;
  readonly origin: string;
}

/**
 * The default first seed: `RAFTD_SEED` if it is set, otherwise a seed derived from the current Git
 * commit, or 1 outside a Git checkout.
 */
export function defaultSeed(environment: Readonly<Record<string, string | undefined>>): RunSeed {
  const wanted = environment['RAFTD_SEED'];
  if (wanted !== undefined) return { seed: parseSeed(wanted), origin: 'RAFTD_SEED' };
  const commit = currentCommit();
  if (commit === undefined) return { seed: 1, origin: 'not a git checkout' };
  return { seed: seedOfCommit(commit), origin: `commit ${commit.slice(0, 12)}` };
}

export function seedOfCommit(commit: string): number {
  return Number.parseInt(commit.slice(0, 8), 16);
}

/** The commit of this checkout, regardless of the working directory. */
export function currentCommit(): string | undefined {
  try {
    const output = execFileSync('git', ['rev-parse', 'HEAD'], {
      cwd: fileURLToPath(new URL('.', import.meta.url)),
      encoding: 'utf8',
      stdio: ['ignore', 'pipe', 'ignore'],
    });
    return /^[0-9a-f]{40,}\s*$/.test(output) ? output.trim() : undefined;
  } catch {
    // Git is missing, or this is not a checkout.
    return undefined;
  }
}
