import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { afterAll, beforeAll, expect, test } from 'vitest';

import { readTxn } from '../../src/raftctl/keys/txn-document.js';

let directory: string;
beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), 'txn-'));
});
afterAll(() => rm(directory, { recursive: true, force: true }));

async function read(document: string | Uint8Array): ReturnType<typeof readTxn> {
  const file = join(directory, 'txn.json');
  await writeFile(file, document);
  return readTxn(file);
}

const put = (value: unknown): string => {
  return JSON.stringify({ then: [{ type: 'put', key: 'k', value }] });
};
const guard = (token: unknown): string => {
  return JSON.stringify({ guards: [{ election: 'e', token }] });
};

test.each([
  ['a number as value', put(1), /text in quotes.*base64.*then\[0\]\.value/],
  ['no value', put(undefined), /text in quotes.*then\[0\]\.value/],
  ['invalid base64', put({ base64: '%' }), /base64.*then\[0\]\.value/],
  ['a number as token', guard(12), /from 1 to 9007199254740991 in quotes.*guards\[0\]\.token/],
  ['a token that is too large', guard('9'.repeat(16)), /from 1 to 9007199254740991/],
  ['an unknown operation', '{"then":[{"type":"explode"}]}', /one of put, get.*then\[0\]\.type/],
  ['invalid UTF-8', Buffer.from('{"\u00ff"}', 'latin1'), /not UTF-8.*base64/],
  ['no JSON', 'put k v', /not a JSON document.*etcdctl.*txn --help/],
  ['a trailing comma', '{\n"then": [],\n}', /line \d: Unexpected token/],
  ['UTF-16', Buffer.from('\ufeff{}', 'utf16le'), /save it as UTF-8, not UTF-16/],
  ['an unknown target', '{"compare":[{"target":"mod"}]}', /target must be one of value, version/],
  ['"guards" twice', `${guard('1').slice(0, -1)},\n"guards":[]}`, /line 2: "guards" appears twice/],
  ['"compare" twice, once escaped', '{"compare":[],"\\u0063ompare":[]}', /"compare" appears twice/],
  [
    'two tokens in a guard',
    '{"guards":[{"election":"e","token":"1","token":"2"}]}',
    /"token" appears twice/,
  ],
  ['"guard"', '{"guard":{}}', /"guard".*"compare", "then", "else" and "guards"/],
  ['"if"', '{"if":[]}', /"if".*compare/],
  ['null as guards', '{"guards":null}', /at guards/],
  [
    'a guard in an operation',
    '{"then":[{"type":"delete","key":"k","guards":[]}]}',
    /"guards".*then\[0\]/,
  ],
  ['a second document', `${put('v')}\n${guard('1')}`, /line 2/],
])('%s is refused with its location and the expected form', async (_, document, says) => {
  await expect(read(document)).rejects.toThrow(says);
});

test('text, bytes and tokens arrive as they were written', async () => {
  const { txn } = await read(put({ base64: '/wA=' }));
  expect(txn.then).toEqual([{ type: 'put', key: 'k', value: Buffer.from([255, 0]) }]);
  expect((await read(guard('12'))).guards).toEqual([{ election: 'e', token: 12n }]);
});

test('UTF-8 with a byte order mark and CRLF is read', async () => {
  const { txn } = await read(Buffer.from(`\ufeff${put('\ufeffé')}\r\n`));
  expect(txn.then).toEqual([{ type: 'put', key: 'k', value: '\ufeffé' }]);
});
