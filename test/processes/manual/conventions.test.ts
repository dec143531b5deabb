// Rules for the manual's programs and transcripts that need no run.

import { readFileSync } from 'node:fs';

import { expect, test } from 'vitest';

import { isComplete } from '../../src/complete-program.js';
import { codeOf, docsPage, pagesIn, stepsOf } from '../../src/page.js';

const read = (path) => readFileSync(new URL(`../../../${path}`, import.meta.url), 'utf8');
const README = read('README.md');

test('every signal handler in the manual takes SIGINT and SIGTERM, also a second time', () => {
  const pages = pagesIn('.', 'guides', 'operations', 'reference', 'api');
  const code = [README, ...pages.map((name) => docsPage(name))].flatMap(codeOf);
  const handlers = code.join('').match(/^.*'SIG(INT|TERM)'.*$/gm);
  expect(handlers.filter((it) => !it.includes("['SIGINT', 'SIGTERM']) process.on("))).toEqual([]);
});

test('the guide that raises blockedMaxMs gives the matching idleTimeoutMs', () => {
  const page = docsPage('guides/ttl');
  expect(page).toContain(`idleTimeoutMs: ${/blockedMaxMs: ([\d_]+)/.exec(page)[1]}`);
});

test('no transcript waits in a loop or hides output', () => {
  const pages = pagesIn('.', 'guides', 'operations', 'reference').map((name) => docsPage(name));
  const billing = read('examples/billing/README.md');
  const commands = stepsOf([README, billing, ...pages].join('')).map(({ command }) => command);
  const scaffolding = /^until |\bsleep \d|\bwait [$%]|[2&]>|> ?\/dev\/null|curl -f?sf? /;
  expect(commands.filter((command) => scaffolding.test(command))).toEqual([]);
});

test('a block counts as a complete program unless it uses an undefined name', () => {
  const start = "import { connect } from 'raftd';\nconst client = await connect();\n";
  // This program is input for `isComplete`, and prints as the manual's examples do.
  expect(isComplete(`${start}console.log(await client.get(process.argv[2]));`)).toBe(true);
  expect(isComplete(`${start}await client.get(key);`)).toBe(false);
  expect(isComplete(`${start}await client.lock('a').acquire({ signal });`)).toBe(false);
});
