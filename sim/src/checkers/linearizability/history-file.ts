import type {
  KvAction,
  KvActionOutput,
  KvCompare,
  KvInput,
  KvOperation,
  KvOutput,
  KvTxn,
} from './kv-operations.js';
import type { Operation } from './model.js';
import type { RegisterInput, RegisterOperation, RegisterOutput } from './register.js';
import type { Value } from './value.js';

/**
 * The value of `format` in the first line of a history file. docs/internals/simulator.md describes
 * the format. Empty lines are skipped, and operations may come in any order.
 */

export const HISTORY_FORMAT = 'raftd-history';
/** The only value of `version` in the first line that `readHistory` accepts. */
export const HISTORY_VERSION = 1;

/** A parsed history file. Each operation's id is its line number. */
export type HistoryFile =
  | {
      readonly model: 'register';
      readonly initial: Value;
      readonly history: readonly RegisterOperation[];
    }
  | { readonly model: 'key-value'; readonly history: readonly KvOperation[] };

/** The largest sizes that `readHistory` accepts. */
export interface HistoryFileLimits {
  readonly operationsMax: number;
  readonly lineCharsMax: number;
  /** The length of a process name or key. */
  readonly nameCharsMax: number;
  /** The number of comparisons or steps in one list of a transaction. */
  readonly txnStepsMax: number;
  /** The nesting depth of a value. */
  readonly valueDepthMax: number;
}

export const DEFAULT_HISTORY_FILE_LIMITS: HistoryFileLimits = {
  operationsMax: 1_000_000,
  lineCharsMax: 1_048_576,
  nameCharsMax: 4096,
  txnStepsMax: 128,
  valueDepthMax: 64,
};

/**
 * Parses a history file. If it is invalid, throws a `HistoryFileError` that names the line, the
 * field and the problem.
 */
export function readHistory(
  text: string,
  limits: HistoryFileLimits = DEFAULT_HISTORY_FILE_LIMITS,
): HistoryFile {
  const lines = toLines(text, limits);
  const [header, ...operations] = lines;
  if (header === undefined) throw new HistoryFileError(1, 'the file', 'is empty');
  header.oneOf('format', [HISTORY_FORMAT]);
  const version = header.count('version');
  if (version !== HISTORY_VERSION) header.fail('version', `is not ${HISTORY_VERSION}`);
  const model = header.oneOf('model', ['register', 'key-value']);
  if (model === 'key-value') {
    header.end();
    return { model, history: operations.map(toKvOperation) };
  }
  const initial = header.optionalValue('initial');
  header.end();
  const history = operations.map((fields) =>
    toOperation(fields, toRegisterInput(fields), toRegisterOutput),
  );
  return { model, initial, history };
}

function toLines(text: string, limits: HistoryFileLimits): readonly Fields[] {
  const values = new ValuePool();
  const lines: Fields[] = [];
  withoutMark(text)
    .split('\n')
    .forEach((content, index) => {
      const line = index + 1;
      if (content.trim() === '') return;
      const { lineCharsMax, operationsMax } = limits;
      if (content.length > lineCharsMax) {
        throw new HistoryFileError(line, 'the line', `is longer than ${lineCharsMax} characters`);
      }
      if (lines.length > operationsMax) {
        throw new HistoryFileError(line, 'the file', `has more than ${operationsMax} operations`);
      }
      lines.push(new Fields(parse(content, line), { line, path: '', limits, values }));
    });
  return lines;
}

/** Removes a byte order mark. */
function withoutMark(text: string): string {
  return text.startsWith('\uFEFF') ? text.slice(1) : text;
}

function parse(content: string, line: number): unknown {
  try {
    return JSON.parse(content);
  } catch {
    throw new HistoryFileError(line, 'the line', 'is not JSON');
  }
}

/** Reads the fields that all operations have. `toOutput` reads the result. */
function toOperation<Input, Output>(
  fields: Fields,
  input: Input,
  toOutput: (input: Input, fields: Fields) => Output,
): Operation<Input, Output> {
  const process = fields.name('process');
  const callMs = fields.time('call');
  const returnMs = fields.optionalTime('return');
  if (returnMs !== undefined && returnMs < callMs) fields.fail('return', 'is before the call');
  const output = returnMs === undefined ? undefined : toOutput(input, fields);
  if (returnMs === undefined && fields.has('result'))
    fields.fail('result', 'is not allowed without a return time');
  fields.end();
  return { id: fields.line, process, callMs, returnMs, input, output };
}

function toRegisterInput(fields: Fields): RegisterInput {
  const type = fields.oneOf('operation', ['read', 'write', 'cas']);
  switch (type) {
    case 'read':
      return { type };
    case 'write':
      return { type, value: fields.value('value') };
    case 'cas':
      return { type, expected: fields.value('expected'), value: fields.value('value') };
    default:
      return type satisfies never;
  }
}

function toRegisterOutput({ type }: RegisterInput, fields: Fields): RegisterOutput {
  if (type === 'write') {
    fields.optionalObject('result')?.end();
    return { type };
  }
  const result = fields.object('result');
  const output: RegisterOutput =
    type === 'read'
      ? { type, value: result.value('value') }
      : { type, swapped: result.boolean('swapped') };
  result.end();
  return output;
}

function toKvOperation(fields: Fields): KvOperation {
  const type = fields.oneOf('operation', ['put', 'get', 'delete', 'txn']);
  return toOperation(fields, type === 'txn' ? toTxn(fields) : toAction(fields, type), toKvOutput);
}

const ACTIONS = ['put', 'get', 'delete'] as const;

function toAction(fields: Fields, type: KvAction['type']): KvAction {
  const key = fields.name('key');
  if (type !== 'put') return { type, key };
  const value = fields.value('value');
  return { type, key, value, leaseEndsFromMs: fields.optionalTime('leaseEndsFrom') };
}

function toTxn(fields: Fields): KvTxn {
  const actions = (field: string): readonly KvAction[] =>
    fields.list(field).map((step) => {
      const action = toAction(step, step.oneOf('operation', ACTIONS));
      step.end();
      return action;
    });
  const compare = fields.list('compare').map(toCompare);
  return { type: 'txn', compare, then: actions('then'), else: actions('else') };
}

const COUNTS = ['version', 'create-revision', 'mod-revision'] as const;

function toCompare(fields: Fields): KvCompare {
  const key = fields.name('key');
  const target = fields.oneOf('target', ['value', ...COUNTS]);
  const operator = fields.oneOf('operator', ['=', '!=', '<', '>']);
  const compare: KvCompare =
    target === 'value'
      ? { key, target, operator, operand: fields.value('operand') }
      : { key, target, operator, operand: fields.count('operand') };
  fields.end();
  return compare;
}

function toKvOutput(input: KvInput, fields: Fields): KvOutput {
  if (input.type === 'txn') return toTxnOutput(input, fields.object('result'));
  const mayBeAbsent = input.type !== 'get' && !fields.has('result');
  if (mayBeAbsent) return toMissingOutput(input);
  const result = fields.object('result');
  const revision = result.optionalCount('revision');
  const output = { ...toResult(input.type, result), revision };
  result.end();
  return output;
}

function toMissingOutput({ type }: KvAction): KvOutput {
  return type === 'delete' ? { type } : { type: 'put' };
}

function toTxnOutput(input: KvTxn, result: Fields): KvOutput {
  const succeeded = result.boolean('succeeded');
  const revision = result.optionalCount('revision');
  const isShown = result.has('results');
  const steps = result.list('results');
  const asked = succeeded ? input.then : input.else;
  if (isShown && steps.length !== asked.length) {
    result.fail('results', `has ${steps.length} items for ${asked.length} steps`);
  }
  const results = steps.map((step, at) => {
    const type = step.oneOf('operation', ACTIONS);
    const wanted = asked[at]?.type;
    if (type !== wanted) step.fail('operation', `is ${type}, but the step is a ${wanted}`);
    const shown = toResult(type, step);
    step.end();
    return shown;
  });
  result.end();
  return { type: 'txn', succeeded, results: isShown ? results : undefined, revision };
}

function toResult(type: KvAction['type'], result: Fields): KvActionOutput {
  switch (type) {
    case 'put':
      return { type, version: result.optionalCount('version') };
    case 'delete': {
      const deleted = result.optionalCount('deleted');
      if ((deleted ?? 0) > 1) result.fail('deleted', 'is not 0 or 1');
      return { type, deleted };
    }
    case 'get': {
      if (!result.boolean('found')) return { type, record: undefined };
      const record = {
        value: result.value('value'),
        version: result.optionalCount('version'),
        createRevision: result.optionalCount('createRevision'),
        modRevision: result.optionalCount('modRevision'),
      };
      return { type, record };
    }
    default:
      return type satisfies never;
  }
}

/** An error in a history file. It names the line, counted from 1, and the invalid field. */
export class HistoryFileError extends Error {
  override readonly name: string = 'HistoryFileError';
  readonly line: number;
  readonly field: string;
  readonly reason: string;

  constructor(line: number, field: string, reason: string) {
    super(`line ${line}: ${field} ${reason}`);
    this.line = line;
    this.field = field;
    this.reason = reason;
  }
}

/** Interns JSON values, because the models compare values by identity. */
class ValuePool {
  readonly #objects = new Map<string, object>();

  /** Returns the one shared instance of this JSON value. */
  of(json: unknown): Value {
    if (typeof json !== 'object' || json === null) return json as Value;
    const text = canonical(json);
    const known = this.#objects.get(text);
    if (known !== undefined) return known;
    this.#objects.set(text, json);
    return json;
  }
}

function canonical(json: unknown): string {
  if (typeof json !== 'object' || json === null) return JSON.stringify(json);
  if (Array.isArray(json)) return `[${json.map(canonical).join()}]`;
  const fields = Object.entries(json).sort(([a], [b]) => (a < b ? -1 : 1));
  return `{${fields.map(([name, value]) => `${JSON.stringify(name)}:${canonical(value)}`).join()}}`;
}

/** Reads the fields of one JSON object. Unread fields are an error. */
class Fields {
  readonly line: number;
  readonly limits: HistoryFileLimits;
  /** The prefix for field names in errors, such as `result.`. Empty at the top level. */
  readonly #path: string;
  readonly #values: ValuePool;
  /** The fields that have not been read yet. */
  readonly #fields: Map<string, unknown>;

  constructor(
    json: unknown,
    at: { line: number; path: string; limits: HistoryFileLimits; values: ValuePool },
  ) {
    this.line = at.line;
    this.limits = at.limits;
    this.#path = at.path;
    this.#values = at.values;
    if (typeof json !== 'object' || json === null || Array.isArray(json)) {
      const what = at.path === '' ? 'the line' : at.path.slice(0, -1);
      throw new HistoryFileError(at.line, what, 'is not a JSON object');
    }
    this.#fields = new Map(Object.entries(json));
  }

  fail(field: string, reason: string): never {
    throw new HistoryFileError(this.line, `${this.#path}${field}`, reason);
  }

  /** Whether the field is present. Null counts as absent. */
  has(field: string): boolean {
    return (this.#fields.get(field) ?? undefined) !== undefined;
  }

  /** Reads a non-empty string of at most `nameCharsMax` characters. */
  name(field: string): string {
    const value = this.#take(field);
    if (typeof value !== 'string' || value === '') this.fail(field, 'is not a string');
    const limit = this.limits.nameCharsMax;
    if (value.length > limit) this.fail(field, `is longer than ${limit} characters`);
    return value;
  }

  oneOf<Word extends string>(field: string, words: readonly Word[]): Word {
    const value = this.#take(field);
    const word = words.find((it) => it === value);
    return word ?? this.fail(field, `is not one of ${words.join(', ')}`);
  }

  boolean(field: string): boolean {
    const value = this.#take(field);
    return typeof value === 'boolean' ? value : this.fail(field, 'is not true or false');
  }

  /** Reads a finite number of milliseconds. */
  time(field: string): number {
    const value = this.#take(field);
    if (typeof value === 'number' && Number.isFinite(value)) return value;
    return this.fail(field, 'is not a number of milliseconds');
  }

  optionalTime(field: string): number | undefined {
    return this.has(field) ? this.time(field) : this.#skip(field);
  }

  /** Reads a non-negative integer. */
  count(field: string): number {
    const value = this.#take(field);
    if (typeof value === 'number' && Number.isSafeInteger(value) && value >= 0) return value;
    return this.fail(field, `is not a whole number from 0 to ${Number.MAX_SAFE_INTEGER}`);
  }

  optionalCount(field: string): number | undefined {
    return this.has(field) ? this.count(field) : this.#skip(field);
  }

  /** Reads a required field of any JSON type. */
  value(field: string): Value {
    if (!this.#fields.has(field)) this.fail(field, 'is missing');
    return this.optionalValue(field);
  }

  optionalValue(field: string): Value {
    const json = this.#take(field) ?? null;
    this.#assertComparable(field, json, 0);
    return this.#values.of(json);
  }

  object(field: string): Fields {
    return this.#nestedFields(this.#take(field), field);
  }

  optionalObject(field: string): Fields | undefined {
    return this.has(field) ? this.object(field) : this.#skip(field);
  }

  /** Reads a list of objects. A missing field counts as an empty list. */
  list(field: string): readonly Fields[] {
    const value = this.#take(field) ?? [];
    if (!Array.isArray(value)) this.fail(field, 'is not a list');
    const limit = this.limits.txnStepsMax;
    if (value.length > limit) this.fail(field, `has more than ${limit} items`);
    return value.map((item, at) => this.#nestedFields(item, `${field}[${at}]`));
  }

  /** Throws if the object has a field that was not read. */
  end(): void {
    for (const field of this.#fields.keys()) this.fail(field, 'is an unknown field');
  }

  #nestedFields(json: unknown, field: string): Fields {
    const path = `${this.#path}${field}.`;
    const { line, limits } = this;
    return new Fields(json, { line, path, limits, values: this.#values });
  }

  /** Rejects deep nesting, and inexact numbers because different ones could compare equal. */
  #assertComparable(field: string, json: unknown, depth: number): void {
    if (typeof json === 'number') {
      const isExact = Number.isSafeInteger(json) || !Number.isInteger(json);
      if (Number.isFinite(json) && isExact) return;
      this.fail(field, 'contains an inexact number; use a string');
    }
    if (typeof json !== 'object' || json === null) return;
    const limit = this.limits.valueDepthMax;
    if (depth === limit) this.fail(field, `is nested deeper than ${limit} levels`);
    for (const part of Object.values(json)) this.#assertComparable(field, part, depth + 1);
  }

  #take(field: string): unknown {
    const value = this.#fields.get(field);
    this.#fields.delete(field);
    return value;
  }

  #skip(field: string): undefined {
    this.#fields.delete(field);
  }
}
