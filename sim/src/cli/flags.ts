import { availableParallelism } from 'node:os';
import { Option } from 'commander';
import { FAULT_KINDS } from '../harnesses/storm/fault-kind.js';
import type { FaultKind } from '../harnesses/storm/fault-kind.js';
import { decimal, oneOf, parseSeed, wholeNumber } from './arguments.js';
import type { Range } from './arguments.js';

// Options that several commands share.

export const SEEDS_MAX = 10_000_000;
const CORES_MAX = 256;

export function upTo(max: number): Range {
  return { min: 1, max };
}

/** `--name <N>`, a positive integer. */
export function countOption(name: string, value: string, description: string, max: number): Option {
  return new Option(`${name} <${value}>`, description).argParser(wholeNumber(name, upTo(max)));
}

export function seedOption(): Option {
  const description = 'first seed (default: from the commit, or RAFTD_SEED)';
  return new Option('--seed <SEED>', description).argParser(parseSeed);
}

export function coresOption(): Option {
  return countOption('--cores', 'N', 'number of parallel workers', CORES_MAX).default(
    availableParallelism(),
  );
}

export function jsonOption(): Option {
  return new Option('--json', 'print a JSON document as the last line').default(false);
}

export function bugOption(): Option {
  return new Option('--bug <ID>', 'run with this mutant loaded');
}

export function faultsOption(name: string, description: string): Option {
  const kind = oneOf(name, FAULT_KINDS);
  const parse = (text: string): readonly FaultKind[] => {
    return text === 'none' ? [] : text.split(',').map(kind);
  };
  return new Option(`${name} <LIST>`, description).argParser(parse);
}

const MINUTES_MIN = 0.01;
const MINUTES_MAX = 10_080;

export function minutesOption(what: string): Option {
  const parse = decimal('--minutes', { min: MINUTES_MIN, max: MINUTES_MAX });
  return new Option('--minutes <M>', `run ${what} for this many minutes`).argParser(parse);
}
