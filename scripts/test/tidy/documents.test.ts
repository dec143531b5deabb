import { expect, test } from 'vitest';
import {
  checkErrorCodes,
  checkOptions,
  checkLinks,
  checkSourceNames,
  checkTitles,
  checkWarningCodes,
} from '../../src/tidy/documents.js';
import { checkFaultTests, checkIds } from '../../src/tidy/ids.js';
import { checkReadmes } from '../../src/tidy/manifests.js';
import { messages } from './messages.js';

test('a page has one title, and a # in a code block is not a title', () => {
  expect(messages(checkTitles, { 'a.md': '# A\n\n## B\n\n```sh\n# comment\n```\n' })).toEqual([]);
  expect(messages(checkTitles, { 'a.md': '# A\n\n# B\n' })).toEqual([
    'a.md:3 2 titles: a page has one line with a single #',
  ]);
  expect(messages(checkTitles, { 'a.md': 'A\n' })).toEqual([
    'a.md:1 0 titles: a page has one line with a single #',
  ]);
});

test('a source file that a page names must exist', () => {
  const files = {
    'README.md': '| `raft/src/log.ts` → `scripts/src/a.ts` | `raft/src/gone.ts` |',
    'packages/raft/src/log.ts': '',
    'scripts/src/a.ts': '',
  };
  expect(messages(checkSourceNames, files)).toEqual([
    'README.md:1 raft/src/gone.ts does not exist',
  ]);
});

test('every error code must be in the table of the protocol page', () => {
  const files = {
    'packages/protocol/src/errors.ts':
      `export type A = 'FENCED' | 'NOT_LEADER' | 'rejected';\n` +
      `export const B = { OVERLOADED: { class: 'rejected' } };`,
    'packages/protocol/README.md': '| `FENCED` | rejected |',
  };
  expect(messages(checkErrorCodes, files)).toEqual([
    'packages/protocol/README.md:1 the error table lacks NOT_LEADER, OVERLOADED: ' +
      'add class, meaning and remedy',
  ]);
});

test('the page of warnings lists exactly the codes that are emitted', () => {
  const files = {
    'packages/cli/src/a.ts': `
      warnOnce('RAFTD_LISTED'); warnLimited(clock, 'RAFTD_A'); new OnceWarning('RAFTD_B');
      const CODE = 'RAFTD_C'; process.emitWarning(text, { code: 'RAFTD_D' });
      notify('warn', 'job_late'); notify('info', 'job_fine'); option.env('RAFTD_VARIABLE');`,
    'docs/reference/warnings.md': '| `RAFTD_LISTED` | Unlike `RAFTD_A` |\n| `RAFTD_GONE` | |',
  };
  const missing = ['A', 'B', 'C', 'D', 'JOB_LATE'].map((name) => `add a row for RAFTD_${name}`);
  expect(messages(checkWarningCodes, files).toSorted()).toEqual(
    [...missing, 'nothing emits RAFTD_GONE'].map((text) => `docs/reference/warnings.md:1 ${text}`),
  );
});

test('every command option must be documented', () => {
  const files = {
    'packages/cli/src/a.ts':
      `program.option('-o, --output <format>', 'a').requiredOption('--id <id>');\n` +
      `new Option('--ttl <duration>');`,
    'README.md': '| `--output` | table or json |\n| `--ttl` | 10s |',
  };
  expect(messages(checkOptions, files)).toEqual([
    'packages/cli/README.md:1 no table has --id: say what it does and its default',
  ]);
  expect(messages(checkOptions, { ...files, 'docs/raftd.md': '`--id`' })).toEqual([]);
});

test('cited ids must be defined', () => {
  const files = {
    'a.ts': '// R-038, K-007, S1, S10',
    'docs/internals/known-faults.md': '- R-001, R-038: unlike K-007',
    'docs/internals/invariants.md': '- S10: one leader',
  };
  expect(messages(checkIds, files)).toEqual([
    'a.ts:1 define K-007 in docs/internals/known-faults.md',
    'a.ts:1 define S1 in docs/internals/invariants.md',
  ]);
});

test('the test file of a known fault must exist and cite it', () => {
  const page = 'docs/internals/known-faults.md';
  const files = {
    'packages/a.ts': '// R-001',
    [page]: '## `a.ts`\n- R-001, R-002: x\n## `b.ts`\n- R-003: x\n## Not applicable\n- R-004: x',
  };
  expect(messages(checkFaultTests, files)).toEqual([
    `${page}:2 no test of R-002 in a.ts`,
    `${page}:4 no test of R-003 in b.ts`,
  ]);
});

test.each([
  ['a.ts', "throw new Error('see docs/guides/PAGE.md#set-up.');"],
  ['a.ts', '/** See "Set up" in docs/guides/PAGE.md. */'],
  ['a.test.ts', "docsPage('guides/PAGE', 'Set up');"],
  ['alerts.yaml', 'runbook_url: docs/guides/PAGE.md#set-up'],
  ['examples/a.mjs', '// ../docs/guides/PAGE.md#set-up, unlike https://example.com/docs/b.md'],
  ['a.md', 'Read `docs/guides/PAGE.md#set-up`.'],
  ['a.md', '[a](docs/guides/PAGE.md#set-up)'],
])('a path into the manual must resolve in %s: %s', (path, text) => {
  const manual = { 'docs/guides/good.md': '## Set up', 'docs/guides/renamed.md': '## Start' };
  const check = (page: string) =>
    messages(checkLinks, { ...manual, [path]: text.replace('PAGE', page) });
  expect(check('good')).toEqual([]);
  for (const page of ['gone', 'renamed'])
    expect(check(page)).toEqual([`${path}:1 broken link (docs/guides/${page}.md#set-up)`]);
});

test('a folder of the manual must exist', () => {
  const files = { 'docs/guides/a.md': '', 'a.json': '["docs/guides/", "!docs/guide"]' };
  expect(messages(checkLinks, files)).toEqual(['a.json:1 broken link (docs/guide)']);
});

test('relative links must resolve', () => {
  const files = {
    'a.md': '## Use `x`\n[a](docs/) [a](#use-x) [a](https://example.com) `a[0](x)`',
    'c.md': '<a id="x-1"></a>\n\n[a](#x-1) [a](#x-2)',
    'docs/b.md': '[a](../a.md#use-x) [a](a.md) [a](../a.md#gone)',
  };
  expect(messages(checkLinks, files)).toEqual([
    'c.md:3 broken link (#x-2)',
    'docs/b.md:1 broken link (a.md)',
    'docs/b.md:1 broken link (../a.md#gone)',
  ]);
});

test('every workspace must have a README', () => {
  const pages = ['packages/raft', 'packages/protocol', 'packages/server', 'scripts'];
  const files = Object.fromEntries(pages.map((page) => [`${page}/README.md`, '# A\n']));
  expect(messages(checkReadmes, files)).toEqual([
    'packages/cli/README.md:1 every workspace needs a README',
  ]);
});
