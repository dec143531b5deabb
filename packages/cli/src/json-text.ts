import { createRequire } from 'node:module';
import type * as Momoa from '@humanwhocodes/momoa';

/** Decodes UTF-8, and drops a byte order mark. Undefined if invalid. */
export function decodeText(bytes: Buffer): string | undefined {
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(bytes);
  } catch {
    return undefined;
  }
}

export interface RepeatedKey {
  readonly name: string;
  readonly line: number;
}

export interface ParsedDocument {
  readonly value: unknown;
  /** Keys that occur again in the same object. `value` has only the last occurrence. */
  readonly repeated: readonly RepeatedKey[];
}

/** @throws {SyntaxError} with the line and the cause, which `JSON.parse` alone does not give. */
export function parseJson(text: string): ParsedDocument {
  if (text.trim() === '') throw new SyntaxError('the input is empty');
  // A node without a config file does not need this library, which takes memory.
  const { parse } = createRequire(import.meta.url)('@humanwhocodes/momoa') as typeof Momoa;
  try {
    const repeated = [...repeatedKeys(parse(text).body)];
    return { value: JSON.parse(text), repeated };
  } catch (error) {
    const { line, message } = error as Error & { line?: number };
    throw new SyntaxError(line === undefined ? message : `line ${line}: ${message}`);
  }
}

function* repeatedKeys(node: Momoa.ValueNode): Generator<RepeatedKey, void> {
  if (node.type === 'Array') for (const { value } of node.elements) yield* repeatedKeys(value);
  if (node.type !== 'Object') return;
  const seen = new Set<string>();
  for (const { name: key, value } of node.members) {
    const name = key.type === 'String' ? key.value : key.name;
    if (seen.has(name)) yield { name, line: key.loc.start.line };
    seen.add(name);
    yield* repeatedKeys(value);
  }
}
