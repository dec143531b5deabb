import { createReadStream } from 'node:fs';

import type { Txn, WriteGuard } from '@raftd/client';
import { parseToken, TOKEN_MAX } from '@raftd/node/internal/values';
import * as z from 'zod';

import { readStream } from '../arguments/kv-arguments.js';
import { EXIT } from '../../exit-codes.js';
import { decodeText, type ParsedDocument, parseJson } from '../../json-text.js';
import { ExitError } from '../exit.js';

const bytes = z.union(
  [
    z.string(),
    z.strictObject({ base64: z.base64() }).transform(({ base64 }) => Buffer.from(base64, 'base64')),
  ],
  { error: 'write text in quotes, or other bytes as { "base64": "…" }' },
);

const operator = z.enum(['=', '!=', '<', '>'], { error: 'operator must be one of =, !=, <, >' });

const compare = z.discriminatedUnion(
  'target',
  [
    z.strictObject({ target: z.literal('value'), key: bytes, operator, operand: bytes }),
    ...(['version', 'create-revision', 'mod-revision'] as const).map((target) =>
      z.strictObject({
        target: z.literal(target),
        key: bytes,
        operator,
        operand: z.int().nonnegative(),
      }),
    ),
  ],
  { error: 'target must be one of value, version, create-revision, mod-revision' },
);

const operation = z.discriminatedUnion(
  'type',
  [
    z.strictObject({
      type: z.literal('put'),
      key: bytes,
      value: bytes,
      lease: z.string().exactOptional(),
    }),
    z.strictObject({ type: z.literal('get'), key: bytes }),
    z.strictObject({ type: z.literal('delete'), key: bytes }),
    z.strictObject({ type: z.literal('delete-range'), start: bytes, end: bytes.exactOptional() }),
  ],
  { error: 'type must be one of put, get, delete, delete-range' },
);

const TOKEN_RULE = `write a whole number from 1 to ${TOKEN_MAX} in quotes`;

const guard = z.strictObject({
  election: z.string(),
  token: z
    .string({ error: TOKEN_RULE })
    .refine((text) => (parseToken(text) ?? 0n) > 0n, { error: TOKEN_RULE })
    .transform(BigInt),
});

const document = z.strictObject({
  compare: z.array(compare).default([]),
  then: z.array(operation).default([]),
  else: z.array(operation).default([]),
  guards: z.array(guard).default([]),
});

export interface TxnDocument {
  readonly txn: Txn;
  readonly guards: readonly WriteGuard[];
}

/**
 * Reads a JSON transaction. Rejects unknown and repeated property names, because ignoring a
 * property could silently drop a fencing token check or a comparison.
 */
export async function readTxn(file: string): Promise<TxnDocument> {
  const { value, repeated } = parseText(await readText(file));
  const parsed = document.safeParse(value);
  if (parsed.success && repeated.length === 0) {
    const { guards, ...txn } = parsed.data;
    return { txn, guards };
  }
  const faults = [
    ...repeated.map(({ name, line }) => `line ${line}: "${name}" appears twice in one object`),
    ...(parsed.error?.issues ?? []).map(describeIssue),
  ];
  throw new ExitError(EXIT.usage, `invalid transaction: ${faults.join('; ')}`);
}

function describeIssue({ message, path }: z.core.$ZodIssue): string {
  if (path.length > 0) return `${message} (at ${z.core.toDotPath(path)})`;
  return `${message} (a transaction has the keys "compare", "then", "else" and "guards")`;
}

function parseText(text: string): ParsedDocument {
  try {
    return parseJson(text);
  } catch (error) {
    const etcd = /^\s*(\w+\(|put |get |del )/.test(text)
      ? "etcdctl's format is not supported; "
      : '';
    const advice = `${etcd}see raftctl txn --help`;
    throw new ExitError(EXIT.usage, `not a JSON document: ${(error as Error).message}; ${advice}`);
  }
}

/** The largest transaction fits, even if JSON needs six characters for each of its bytes. */
const BYTES_MAX = 16 * 1024 * 1024;

async function readText(file: string): Promise<string> {
  const source = file === '-' ? 'standard input' : file;
  const stream = file === '-' ? process.stdin : createReadStream(file);
  const content = await readStream(stream, source, BYTES_MAX).catch((error: Error) => {
    if (error instanceof ExitError) throw error;
    throw new ExitError(EXIT.usage, `cannot read ${source}: ${error.message}`);
  });
  const text = decodeText(content);
  if (text !== undefined) return text;
  const remedy = 'save it as UTF-8, not UTF-16, and write binary data as { "base64": "…" }';
  throw new ExitError(EXIT.usage, `${source} is not UTF-8: ${remedy}`);
}
