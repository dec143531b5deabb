import { parse, type ValueNode } from '@humanwhocodes/momoa';

/** Decodes UTF-8, or UTF-16 with a byte order mark, and drops the mark. Undefined if invalid. */
export function decodeText(bytes: Buffer): string | undefined {
  const encoding = { fffe: 'utf-16le', feff: 'utf-16be' }[bytes.toString('hex', 0, 2)] ?? 'utf-8';
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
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
  try {
    const repeated = [...repeatedKeys(parse(text).body)];
    return { value: JSON.parse(text), repeated };
  } catch (error) {
    const { line, offset, message } = error as Error & { line?: number; offset?: number };
    if (line === undefined) throw new SyntaxError(message);
    const before = text.slice(0, offset).trimEnd();
    const rest = text.slice(offset);
    // For a trailing comma, the parser reports the position of the comma or of the bracket after
    // it.
    if (/^,\s*[}\]]/.test(before.endsWith(',') ? `,${rest}` : rest)) {
      throw new SyntaxError(`line ${before.split('\n').length}: remove the trailing comma`);
    }
    throw new SyntaxError(`line ${line}: ${commonMistake(rest) ?? message}`);
  }
}

function commonMistake(rest: string): string | undefined {
  if (/^(\/[/*]|#)/.test(rest)) return 'JSON does not allow comments';
  return /^['“”‘’]/.test(rest) ? 'JSON strings need straight double quotes' : undefined;
}

function* repeatedKeys(node: ValueNode): Generator<RepeatedKey, void> {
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
