import { z } from 'zod';
import { CATALOGUE } from '../../mutants/catalogue/catalogue.js';
import type { StormPlan } from '../storm/plan.js';
import { check, PlanInvalid, record } from './shapes.js';
import { planFrom } from './plan-shapes.js';

/**
 * The contents of a file that stores a simulation plan, either from a failed run or for a
 * regression test.
 */
export interface PlanFile {
  readonly plan: StormPlan;
  /** The checker that failed. */
  readonly checker?: string;
  /** The failure message of that checker. */
  readonly sentence?: string;
  /** The id of the mutant with which the plan fails. */
  readonly bug?: string;
}

const note = z.string('expected a string').optional();
const FILE = record({ plan: z.unknown(), checker: note, sentence: note, bug: note });

/**
 * Parses `{ plan, checker?, sentence?, bug? }` or a bare plan; see docs/internals/simulator.md. The
 * last of duplicate fields counts.
 * @throws {PlanInvalid} naming the invalid field.
 */
export function parsePlanFile(text: string): PlanFile {
  const document = parseJson(text);
  const isBare = typeof document !== 'object' || document === null || !('plan' in document);
  if (isBare) return { plan: planFrom(document) };
  check(FILE, document);
  const file = document as PlanFile;
  if (file.bug !== undefined && !CATALOGUE.some(({ id }) => id === file.bug)) {
    throw new PlanInvalid('bug', `no mutant is called ${JSON.stringify(file.bug)}`);
  }
  return { ...file, plan: planFrom(file.plan) };
}

/** Formats a plan file for `parsePlanFile`, with one command per line for easy editing. */
export function showPlanFile({ plan, checker, sentence, bug }: PlanFile): string {
  const { commands, ...rest } = plan;
  const known = [
    ...(bug === undefined ? [] : [`  "bug": ${JSON.stringify(bug)},`]),
    ...(checker === undefined ? [] : [`  "checker": ${JSON.stringify(checker)},`]),
    ...(sentence === undefined ? [] : [`  "sentence": ${JSON.stringify(sentence)},`]),
  ];
  const settings = Object.entries(rest)
    .filter(([, value]) => value !== undefined)
    .map(([key, value]) => `    ${JSON.stringify(key)}: ${JSON.stringify(value)},`);
  const list = commands.map((command) => `      ${JSON.stringify(command)}`).join(',\n');
  const body = ['    "commands": [', ...(list === '' ? [] : [list]), '    ]'];
  return ['{', ...known, '  "plan": {', ...settings, ...body, '  }', '}', ''].join('\n');
}

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text.startsWith('\uFEFF') ? text.slice(1) : text);
  } catch (error) {
    // The parser's message quotes the input, including line breaks.
    const reason = error instanceof Error ? error.message : String(error);
    throw new PlanInvalid('', reason.replaceAll(/\s+/g, ' '));
  }
}
