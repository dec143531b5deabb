import { z } from 'zod';

/** An invalid plan. The message names the field and the expected value. */
export class PlanInvalid extends Error {
  /** The location of the invalid field, such as `commands[3].atMs`. Empty for the whole file. */
  readonly path: string;

  constructor(path: string, message: string) {
    super(path === '' ? message : `${path}: ${message}`);
    this.name = 'PlanInvalid';
    this.path = path;
  }
}

/** A schema whose error messages state the expected value. */
export type Shape = z.ZodType;
export type Fields = Readonly<Record<string, Shape>>;

/** @throws {PlanInvalid} naming the first field that does not match. */
export function check(shape: Shape, value: unknown): void {
  const issue = shape.safeParse(value).error?.issues[0];
  if (issue === undefined) return;
  const unknown = issue.code === 'unrecognized_keys' ? issue.keys.slice(0, 1) : [];
  throw new PlanInvalid(z.core.toDotPath([...issue.path, ...unknown]), issue.message);
}

/** Accepts a number from `min` to `max`, inclusive. */
export function number(min: number, max: number): z.ZodNumber {
  const error = `expected a number from ${min} to ${max}`;
  return z.number(error).min(min, error).max(max, error);
}

/** Accepts an integer from `min` to `max`, inclusive. */
export function whole(min: number, max: number): Shape {
  const error = `expected a whole number from ${min} to ${max}`;
  return z.number(error).min(min, error).max(max, error).int(error);
}

export const trueOrFalse: Shape = z.boolean('expected true or false');

/** Accepts one of these strings. */
export function word(...choices: readonly string[]): Shape {
  return z.enum(choices, `expected one of ${choices.join(', ')}`);
}

export function listOf(item: Shape, maxLength: number): Shape {
  return z.array(item, 'expected a list').max(maxLength, `at most ${maxLength} are allowed`);
}

/** Accepts a range `[low, high]`. */
export function span(max: number): Shape {
  return z
    .tuple([number(0, max), number(0, max)], 'expected a list of two numbers, low and high')
    .refine(([low, high]) => low <= high, 'low is above high');
}

/** Accepts an object with these fields and no others. */
export function record(fields: Fields): z.ZodObject {
  const unknown = `unknown field; expected one of ${Object.keys(fields).join(', ')}`;
  return z.strictObject(fields, {
    error: ({ code }) => (code === 'unrecognized_keys' ? unknown : 'expected an object'),
  });
}

/** Accepts an object whose `type` determines its other fields. */
export function tagged(variants: Readonly<Record<string, Fields>>): Shape {
  const [first, ...others] = Object.entries(variants).map(([type, fields]) =>
    record({ type: z.literal(type), ...fields }),
  );
  return z.discriminatedUnion('type', [first as z.ZodObject, ...others]);
}
