import { availableParallelism } from 'node:os';
import { Option } from 'commander';
import { FAULT_KINDS, type FaultKind } from '../harnesses/storm/plan.js';
import type { PlanOptions } from '../harnesses/storm/planner/draw-profile.js';
import { UsageError } from './exit-codes.js';

/** The simulator's random number generator takes 32-bit seeds. */
const SEED_MAX = 0xffff_ffff;

const SEED_FORMS = 'decimal, or hexadecimal after 0x, up to 0xffffffff';
const SEED = /^(?:0x[0-9a-f]{1,8}|[0-9]{1,10})$/i;

interface Range {
  readonly min: number;
  readonly max: number;
}

/** Returns a commander argument parser for integers in the inclusive range. */
export function wholeNumber(name: string, { min, max }: Range): (text: string) => number {
  return (text) => {
    if (!/^[0-9]{1,15}$/.test(text)) {
      throw new UsageError('INVALID_NUMBER', `${name} ${text}: expected a whole number`);
    }
    return within(name, Number(text), { min, max });
  };
}

/** Like `wholeNumber`, but allows fractions. */
export function decimal(name: string, range: Range): (text: string) => number {
  return (text) => {
    if (!/^[0-9]{1,15}(?:\.[0-9]+)?$/.test(text)) {
      throw new UsageError('INVALID_NUMBER', `${name} ${text}: expected a number`);
    }
    return within(name, Number(text), range);
  };
}

export function parseSeed(text: string): number {
  const seed = SEED.test(text) ? Number(text) : Number.NaN;
  if (!Number.isInteger(seed) || seed > SEED_MAX) {
    throw new UsageError('INVALID_SEED', `seed ${text}: ${SEED_FORMS}`);
  }
  return seed;
}

/** Whether an argument is a seed and not a file name. */
export function looksLikeSeed(text: string): boolean {
  return SEED.test(text);
}

/** Returns a commander argument parser that accepts only one of `choices`. */
export function oneOf<Name extends string>(
  name: string,
  choices: readonly Name[],
): (text: string) => Name {
  return (text) => {
    const choice = choices.find((candidate) => candidate === text);
    if (choice !== undefined) return choice;
    throw new UsageError('UNKNOWN_NAME', `${name} ${text}: expected one of ${choices.join(', ')}`);
  };
}

/** Formats a seed as `0x` and eight hexadecimal digits. */
export function showSeed(seed: number): string {
  return `0x${seed.toString(16).padStart(8, '0')}`;
}

/** The n-th seed of a run, wrapping around to 0. */
export function seedAt(first: number, index: number): number {
  return (first + index) % (SEED_MAX + 1);
}

function within(name: string, value: number, { min, max }: Range): number {
  if (value >= min && value <= max) return value;
  throw new UsageError('OUT_OF_RANGE', `${name} ${value}: must be from ${min} to ${max}`);
}

// Options that several commands share.

export const SEEDS_MAX = 10_000_000;
const CORES_MAX = 256;

function upTo(max: number): Range {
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

/** Returns an option that takes `none` or a comma-separated list of fault kinds. */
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

/** Converts plan options to `storm` flags, so that a seed's plan can be generated again. */
export function planFlags(plan: PlanOptions): readonly string[] {
  const { faults, without, stormMs, nodeCount, clientCount, features } = plan;
  return [
    ...(faults === undefined
      ? []
      : [`--faults ${faults.length === 0 ? 'none' : faults.join(',')}`]),
    ...(without === undefined ? [] : [`--without ${without.join(',')}`]),
    ...(stormMs === undefined ? [] : [`--storm-ms ${stormMs}`]),
    ...(nodeCount === undefined ? [] : [`--nodes ${nodeCount}`]),
    ...(clientCount === undefined ? [] : [`--clients ${clientCount}`]),
    ...(features === false ? ['--no-features'] : []),
  ];
}
