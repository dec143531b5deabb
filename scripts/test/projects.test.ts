import { existsSync } from 'node:fs';
import { expect, test } from 'vitest';
import { PROJECTS, SUITES } from '../src/test/projects.js';

const included = PROJECTS.flatMap(({ include }) => include);

test('what one project excludes, another includes', () => {
  for (const { exclude = [] } of PROJECTS)
    expect(included).toEqual(expect.arrayContaining([...exclude]));
});

test('the suites run each project once, except those of the soak', () => {
  const run = Object.values(SUITES).flatMap((runs) => runs.flatMap(({ projects }) => projects));
  expect([...run, 'soak', 'checkers'].sort()).toEqual(PROJECTS.map(({ name }) => name).sort());
});

test('every file that a project names exists', () => {
  const files = included.filter((pattern) => !pattern.includes('*'));
  expect(files.filter((file) => !existsSync(new URL(`../../${file}`, import.meta.url)))).toEqual(
    [],
  );
});
