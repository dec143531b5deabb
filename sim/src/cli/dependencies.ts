import type { StormEngine } from '../harnesses/replay/engine.js';
import type { RunSeed } from './run-seed.js';
import { defaultSeed } from './run-seed.js';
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

export function plantedBug({ environment }: Dependencies): string | undefined {
  return environment[BUG_VARIABLE];
}

export function firstSeed(seed: number | undefined, { environment }: Dependencies): RunSeed {
  return seed === undefined ? defaultSeed(environment) : { seed, origin: '--seed' };
}
