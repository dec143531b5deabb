import { STEP_BYTES, type Steps } from '@raftd/protocol';
import protobuf from 'protobufjs';
import { toJson, valueJson } from './json.js';
import { Rows, rowsBytes } from './rows.js';
import { encode } from './schema.js';

// Encodes responses that may contain `Rows`, which are lists of messages divided into slices. The
// generators yield after each slice that they encode, so that other work can run.

const DELIMITED = 2;

/**
 * Encodes a protobuf message as a list of buffers. Protobuf allows fields in any order, so the
 * fields that contain `Rows` go last.
 */
export function* protobufParts(type: protobuf.Type, message: object): Steps<Buffer[]> {
  const rest: Record<string, unknown> = { ...message };
  const parts: Buffer[] = [];
  for (const { id, name, resolvedType } of type.fieldsArray) {
    const value = rest[name];
    if (rowsBytes(value) === 0) continue;
    rest[name] = undefined;
    if (value instanceof Rows) {
      for (const slice of value.slices) {
        const isNew = slice.protobuf === undefined;
        parts.push((slice.protobuf ??= encode(type, { [name]: slice.messages() })));
        if (isNew) yield slice.bytes;
      }
      continue;
    }
    for (const item of [value].flat()) {
      const nested = yield* protobufParts(resolvedType as protobuf.Type, item as object);
      const tag = protobuf.Writer.create().uint32((id << 3) | DELIMITED);
      parts.push(tag.uint32(lengthOf(nested)).finish() as Buffer, ...nested);
    }
  }
  return [encode(type, rest), ...parts];
}

/** The parts of a message in etcd's JSON form, with the texts `before` and `after` around it. */
export function* jsonParts(
  type: protobuf.Type,
  message: object,
  before: string,
  after: string,
): Steps<Buffer[]> {
  if (rowsBytes(message) === 0)
    return [Buffer.from(before + JSON.stringify(toJson(type, message)) + after)];
  const parts: Buffer[] = [];
  let text = before;
  let separator = '{';
  for (const field of type.fieldsArray) {
    const { name, repeated, resolvedType } = field;
    const value: unknown = Reflect.get(message, name);
    if (rowsBytes(value) === 0) {
      const pair = value ? JSON.stringify(toJson(type, { [name]: value })).slice(1, -1) : '';
      if (pair === '') continue;
      text += separator + pair;
    } else {
      text += `${separator}"${name}":${repeated ? '[' : ''}`;
      if (value instanceof Rows) {
        for (const slice of value.slices) {
          const isNew = slice.json === undefined;
          slice.json ??= Buffer.from(
            JSON.stringify(slice.messages().map((item) => valueJson(field, item))).slice(1, -1),
          );
          parts.push(Buffer.from(text), slice.json);
          text = ',';
          if (isNew) yield slice.bytes;
        }
      } else {
        for (const item of [value].flat()) {
          parts.push(
            ...(yield* jsonParts(resolvedType as protobuf.Type, item as object, text, '')),
          );
          text = ',';
        }
      }
      text = repeated ? ']' : '';
    }
    separator = ',';
  }
  return [...parts, Buffer.from(`${text}}${after}`)];
}

export function lengthOf(parts: readonly Buffer[]): number {
  return parts.reduce((sum, part) => sum + part.length, 0);
}

/** Joins the parts of a small message, so that it takes one write. */
export function joinedIfSmall(parts: readonly Buffer[]): readonly Buffer[] {
  return parts.length > 1 && lengthOf(parts) <= STEP_BYTES ? [Buffer.concat(parts)] : parts;
}

/** Joins the parts of a message of any size. */
export function* joined(parts: readonly Buffer[]): Steps<readonly Buffer[]> {
  const length = lengthOf(parts);
  if (length <= STEP_BYTES) return joinedIfSmall(parts);
  const whole = Buffer.allocUnsafe(length);
  let at = 0;
  for (const part of parts) {
    at += part.copy(whole, at);
    yield part.length;
  }
  return [whole];
}
