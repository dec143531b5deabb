import { CATALOGUE } from '../../mutants/catalogue/catalogue.js';
import type { StormPlan } from '../storm/plan.js';
import { PlanInvalid } from './shapes.js';
import { planFrom } from './validate-plan.js';

/**
 * The contents of a file that stores a simulation plan, either from a failed run or for a
 * regression test.
 */
export interface PlanFile {
  readonly plan: StormPlan;
  /** The checker that failed. */
  readonly checker?: string;
  readonly sentence?: string;
  /** The id of the mutant with which the plan fails. */
  readonly bug?: string;
}

/**
 * Parses `{ plan, checker?, sentence?, bug? }` or a bare plan; see docs/internals/simulator.md. The
 * last of duplicate fields counts.
 * @throws {PlanInvalid} naming the invalid field.
 */
export function parsePlanFile(text: string): PlanFile {
  const document = parseJson(text);
  if (!isRecord(document)) throw new PlanInvalid('', 'expected an object');
  if (!('plan' in document)) return { plan: planFrom(document) };
  const unknown = Object.keys(document).find((key) => !FIELDS.includes(key));
  if (unknown !== undefined) throw new PlanInvalid(unknown, `expected one of ${FIELDS.join(', ')}`);
  return {
    plan: planFrom(document['plan']),
    ...textField(document, 'checker'),
    ...textField(document, 'sentence'),
    ...bugField(document),
  };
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

const FIELDS = ['plan', 'checker', 'sentence', 'bug'];

function textField<Name extends 'checker' | 'sentence' | 'bug'>(
  document: Readonly<Record<string, unknown>>,
  name: Name,
): Partial<Record<Name, string>> {
  const value = document[name];
  if (value === undefined) return {};
  if (typeof value !== 'string') throw new PlanInvalid(name, 'expected a string');
  const field: Partial<Record<Name, string>> = {};
  field[name] = value;
  return field;
}

function bugField(document: Readonly<Record<string, unknown>>): { readonly bug?: string } {
  const { bug } = textField(document, 'bug');
  if (bug === undefined) return {};
  if (CATALOGUE.some(({ id }) => id === bug)) return { bug };
  throw new PlanInvalid('bug', `no mutant is called ${JSON.stringify(bug)}`);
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

function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
