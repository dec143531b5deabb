// Checks for arguments beyond those that a method takes. A method may also be passed as a callback,
// so the arguments that `Array.prototype.map` or an event source supplies are no mistake.

import { invalidArgument, type RaftdError } from '../base/errors.js';

const ONE_OBJECT = 'put all options into one object';
const NO_CALLBACK = 'this function would never be called; use the result, or run(options, body)';

/** Whether a value is what a listener receives: an event or an error. */
export function isEvent(value: unknown): boolean {
  return value instanceof Event || value instanceof Error;
}

/** Whether these are the item, index and array that a method of an array passes to its callback. */
function isFromArray(given: ArrayLike<unknown>): boolean {
  const [item, index, array] = Array.from(given);
  return Array.isArray(array) && typeof index === 'number' && array[index] === item;
}

function errorOfExtra(
  given: ArrayLike<unknown>,
  count: number,
  advice?: string,
): RaftdError | undefined {
  for (let at = count; at < given.length; at += 1) {
    if (given[at] === undefined) continue;
    if (isFromArray(given) || isEvent(given[0])) return undefined;
    const remedy = advice ?? (typeof given[at] === 'function' ? NO_CALLBACK : ONE_OBJECT);
    return invalidArgument(`argument ${at + 1}`, `is not supported here: ${remedy}`);
  }
  return undefined;
}

/** Throws INVALID_ARGUMENT for arguments after the first `count`. */
export function checkArgumentCount(
  given: ArrayLike<unknown>,
  count: number,
  advice?: string,
): void {
  const error = errorOfExtra(given, count, advice);
  if (error !== undefined) throw error;
}

/** Like `checkArgumentCount`, for a method that returns a promise but is not `async`. */
export function rejectExtra(given: ArrayLike<unknown>, count: number): Promise<never> | undefined {
  const error = errorOfExtra(given, count);
  return error && Promise.reject(error);
}

/** Throws INVALID_ARGUMENT for options or a body given to a method that only returns a handle. */
export function checkOnlyName(method: string, given: ArrayLike<unknown>): void {
  if (given.length < 2) return;
  const use = method === 'job' ? 'schedule(name, options, job)' : `${method}(…).run(options, body)`;
  checkArgumentCount(given, 1, `${method}() only returns a handle; use ${use}`);
}

/**
 * The error for options or a callback given to a method without parameters. Such a method can be
 * any listener or hook, so all other values are accepted, also a framework's object with methods.
 */
export function errorOfOptions(method: string, given: unknown): RaftdError | undefined {
  if (typeof given === 'function')
    return invalidArgument('argument 1', `is not supported here: ${method}() takes no callback`);
  if (typeof given !== 'object' || given?.constructor !== Object) return undefined;
  const entries = Object.entries(given).filter(([, value]) => value !== undefined);
  const [name] = entries[0] ?? [];
  if (name === undefined || entries.some(([, value]) => typeof value === 'function'))
    return undefined;
  return invalidArgument(name, `is not supported here: ${method}() takes no options`);
}
