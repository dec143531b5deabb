import protobuf from 'protobufjs';
import { ETCD_SHAPE } from '../input-limits.js';
import { scanJson } from '../json-scan.js';
import { EtcdError } from './errors.js';
import { decode, encode } from './schema.js';

// etcd's JSON mapping uses the proto field names, base64 for bytes and strings for 64-bit integers.
// It omits fields that have their default value.

const BASE64 = /^[\w+/-]*={0,2}$/;

/** Integers of this many characters may be too long for a JavaScript number. */
const LONG_INTEGER_CHARS = 16;

/**
 * Parses a body of up to `max` concatenated JSON objects. An empty body counts as `{}`. Throws
 * `EtcdError`, or the `RaftdError` of `scanJson`.
 */
export function parseMessages(type: protobuf.Type, body: Buffer, max: number): readonly object[] {
  const insertions: [at: number, text: string][] = [];
  let documents = 0;
  scanJson(body, ETCD_SHAPE, {
    onWord: (start, end) => {
      // Quote long integers such as lease ids, because JSON.parse would round them.
      if (end - start < LONG_INTEGER_CHARS || end - start > 2 * LONG_INTEGER_CHARS) return;
      if (/^-?\d+$/.test(body.toString('latin1', start, end)))
        insertions.push([start, '"'], [end, '"']);
    },
    onDocument: (end) => {
      documents += 1;
      if (documents > max) throw invalid('the body', 'must be one JSON object');
      insertions.push([end, ',']);
    },
  });
  let items = '';
  let copied = 0;
  for (const [at, text] of [...insertions, [body.length, ''] as const]) {
    items += body.toString('utf8', copied, at) + text;
    copied = at;
  }
  let values: readonly unknown[];
  try {
    values = JSON.parse(`[${withoutLastComma(items.trim()) || '{}'}]`) as unknown[];
  } catch {
    throw invalid('the body', 'must be valid JSON');
  }
  return values.map((value) => decode(type, encode(type, readMessage(type, value, 'the body'))));
}

function withoutLastComma(text: string): string {
  return text.endsWith(',') ? text.slice(0, -1) : text;
}

/**
 * Validates and converts a JSON message. protobufjs alone would turn invalid values into 0, which
 * means "no lease" or "no limit".
 */
function readMessage(type: protobuf.Type, json: unknown, name: string): object {
  if (typeof json !== 'object' || json === null || Array.isArray(json))
    throw invalid(name, 'must be an object');
  const message: Record<string, unknown> = {};
  for (const field of type.fieldsArray) {
    const value: unknown =
      Reflect.get(json, field.name) ?? Reflect.get(json, protobuf.util.camelCase(field.name));
    if (value === undefined || value === null) continue;
    if (!field.repeated) message[field.name] = readValue(field, value);
    else if (Array.isArray(value))
      message[field.name] = value.map((item) => readValue(field, item));
    else throw invalid(field.name, 'must be an array');
  }
  return message;
}

function readValue({ name, type, resolvedType }: protobuf.Field, value: unknown): unknown {
  if (resolvedType instanceof protobuf.Type) return readMessage(resolvedType, value, name);
  if (resolvedType instanceof protobuf.Enum) {
    const found = Object.entries(resolvedType.values).find((entry) =>
      entry.includes(value as string),
    );
    if (found !== undefined) return found[1];
    throw invalid(name, `must be one of ${Object.keys(resolvedType.values).join(', ')}`);
  }
  if (type === 'bytes') {
    if (typeof value === 'string' && isBase64(value)) return Buffer.from(value, 'base64');
    throw invalid(name, 'must be base64 with padding');
  }
  if (type === 'int64' || type === 'uint64') {
    const text = typeof value === 'object' ? '' : String(value);
    const wrap = type === 'int64' ? BigInt.asIntN : BigInt.asUintN;
    if (/^-?\d{1,20}$/.test(text) && wrap(64, BigInt(text)) === BigInt(text)) return text;
    throw invalid(name, 'must be a 64-bit integer');
  }
  const expected = type === 'bool' ? 'boolean' : 'string';
  if (typeof value === expected) return value;
  throw invalid(name, `must be a ${expected}`);
}

/** Whether the text is padded base64. Allows line breaks, which the `base64` command inserts. */
function isBase64(text: string): boolean {
  const joined = text.includes('\n') || text.includes('\r') ? text.replace(/[\r\n]/g, '') : text;
  return joined.length % 4 === 0 && BASE64.test(joined);
}

function invalid(field: string, reason: string): EtcdError {
  return new EtcdError('InvalidArgument', `raftd: ${field} ${reason}`);
}

/** Converts a message to etcd's JSON form, without the fields that have their default value. */
export function toJson(type: protobuf.Type, message: object): object {
  const json: Record<string, unknown> = {};
  for (const field of type.fieldsArray) {
    const value: unknown = Reflect.get(message, field.name);
    const isDefault = !value || (field.long && value === '0') || (value as unknown[]).length === 0;
    if (isDefault) continue;
    json[field.name] = Array.isArray(value)
      ? value.map((item) => valueJson(field, item))
      : valueJson(field, value);
  }
  return json;
}

/** Converts one value of a field, or one item of a repeated field, to etcd's JSON form. */
export function valueJson({ long, resolvedType }: protobuf.Field, value: unknown): unknown {
  if (resolvedType instanceof protobuf.Type) return toJson(resolvedType, value as object);
  if (resolvedType instanceof protobuf.Enum) return resolvedType.valuesById[value as number];
  if (value instanceof Uint8Array)
    return Buffer.from(value.buffer, value.byteOffset, value.length).toString('base64');
  return long ? String(value) : value;
}
