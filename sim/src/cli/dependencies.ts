import { execFileSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import type { StormEngine } from '../harnesses/replay/engine.js';
import { parseSeed } from './flags.js';
import type { Terminal } from './terminal.js';

/** The program's dependencies, which tests replace. */
export interface Dependencies {
  readonly engine: StormEngine;
  readonly terminal: Terminal;
  readonly environment: Readonly<Record<string, string | undefined>>;
  /** The command-line arguments, used to rerun the command in a process with a mutant loaded. */
  readonly args: readonly string[];
  /** Receives the command's exit code. */
  readonly finish: (code: number) => void;
}

/** The environment variable that holds the id of the mutant loaded in this process, if any. */
export const BUG_VARIABLE = 'RAFTD_SIM_BUG';

/** Returns the id of the mutant that is loaded in this process, if any. */
export function plantedBug({ environment }: Dependencies): string | undefined {
  return environment[BUG_VARIABLE];
}

/** Returns the seed from `--seed`, or else the result of `defaultSeed`. */
export function firstSeed(seed: number | undefined, { environment }: Dependencies): RunSeed {
  return seed === undefined ? defaultSeed(environment) : { seed, origin: '--seed' };
}

/** The first seed of a run. */
export interface RunSeed {
  readonly seed: number;
  /** Where the seed came from, for the output. */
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
