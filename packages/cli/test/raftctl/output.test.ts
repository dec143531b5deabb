import { jsonBytes } from '@raftd/protocol';
import { expect, test } from 'vitest';

import { type Output, type OutputFormat, outputTo } from '../../src/raftctl/output/output.js';
import { table } from '../../src/raftctl/output/table.js';

/** Runs `use` and returns what it wrote. `isTTY` selects a simulated terminal or pipe. */
async function written(
  use: (output: Output) => Promise<void>,
  format: OutputFormat,
  isTTY = true,
): Promise<string> {
  const chunks: Uint8Array[] = [];
  const write = async (chunk: string | Uint8Array): Promise<void> => {
    chunks.push(Buffer.from(chunk as string));
  };
  await use(outputTo({ isTTY, write }, format));
  return Buffer.concat(chunks).toString('latin1');
}

const HOSTILE = 'a\u001b[2J\nb leads\u009b1m\u202ec';
const SHOWN = String.raw`a\u001b[2J\u000ab leads\u009b1m\u202ec`;

test('a name that would clear the screen and forge a line is shown in one line, escaped', async () => {
  expect(await written((output) => output.value({}, HOSTILE), 'table')).toBe(`${SHOWN}\n`);
});

test('column widths count the escaped text', async () => {
  const rows = await written((output) => output.rows([], ['NAME', 'N'], [[HOSTILE, 1]]), 'table');
  expect(rows).toBe(`${'NAME'.padEnd(SHOWN.length)}  N\n${SHOWN}  1\n`);
});

test('a very long cell does not widen the other rows', async () => {
  const cells = [['a'.repeat(1_000)], ['b']];
  const rows = await written((output) => output.rows([], ['V', 'N'], cells), 'table');
  expect(rows).toBe(`V  N\n${cells[0]}  -\nb  -\n`);
});

test('a stored text keeps its lines on a terminal, and every byte in a pipe', async () => {
  const value = Buffer.from('one\n\ttwo\u001b[2J');
  const print = (output: Output): Promise<void> => output.bytes({}, value);
  expect(await written(print, 'table')).toBe('one\n\ttwo\\u001b[2J\n');
  expect(await written(print, 'table', false)).toBe('one\n\ttwo\u001b[2J');
});

test('a stored value that is binary is base64 on a terminal and raw in a pipe', async () => {
  const print = (output: Output): Promise<void> => output.bytes({}, Buffer.from([98, 0, 255]));
  expect(await written(print, 'table')).toBe('base64:YgD/\n');
  expect(await written(print, 'table', false)).toBe('b\u0000\u00ff');
});

test('JSON output keeps a name unchanged', async () => {
  const json = await written((output) => output.value({ name: HOSTILE }, ''), 'json');
  expect(JSON.parse(Buffer.from(json, 'latin1').toString())).toEqual({ name: HOSTILE });
});

test('JSON keeps the byte order mark that a value begins with', () => {
  expect(jsonBytes(Buffer.from('\ufeffa'))).toBe('\ufeffa');
});

test.each([
  ['nothing', [], '{"records":[],"more":false}\n'],
  ['an empty page', [[]], '{"records":[],"more":false}\n'],
  [
    'two pages',
    [['a', 'b'], ['c']],
    '{"records":[{"key":"a"},{"key":"b"},{"key":"c"}],"more":false}\n',
  ],
])('a list of %s is one JSON document', async (_, pages, document) => {
  const print = async (output: Output): Promise<void> => {
    const list = output.list(['KEY']);
    for (const keys of pages)
      await list.add(
        keys.map((key) => ({ key })),
        [],
      );
    await list.end({ more: false });
  };
  expect(await written(print, 'json')).toBe(document);
});

test('a table that comes in two pages has one heading', async () => {
  const print = async (output: Output): Promise<void> => {
    const list = output.list(['KEY', 'N']);
    await list.add([], [['long', 1]]);
    await list.add([], [['a', 2]]);
    await list.end({ more: false });
  };
  expect(await written(print, 'table')).toBe('KEY   N\nlong  1\na     2\n');
});

test('columns are padded by display width', async () => {
  const cells = [
    ['z日本語', 1],
    ['e\u0301', 2],
    ['👍', 3],
  ];
  const rows = await written((output) => output.rows([], ['KEY', 'N'], cells), 'table');
  expect(Buffer.from(rows, 'latin1').toString()).toBe(
    'KEY      N\nz日本語  1\ne\u0301        2\n👍       3\n',
  );
});

test('JSON has the same text, and no character that a terminal acts on', async () => {
  const document = await written((output) => output.value([HOSTILE], ''), 'json');
  const list = await written((output) => output.list([]).add([{ key: HOSTILE }], []), 'json');
  expect(JSON.parse(document)).toEqual([HOSTILE]);
  expect(document.trimEnd() + list).toMatch(/^[ -~]+$/);
});

test('a table escapes the control characters in its headings', async () => {
  expect(await table(['job\u001b[2J'], [['a']])).toBe('job\\u001b[2J\na\n');
});
