import { existsSync } from 'node:fs';
import { expect, test } from 'vitest';
import { LONGEST, PROJECTS, SUITES } from '../src/test/projects.js';

const included = PROJECTS.flatMap(({ include }) => include);

test('what one project excludes, another includes', () => {
  for (const { exclude = [] } of PROJECTS)
    expect(included).toEqual(expect.arrayContaining([...exclude]));
});

test('the suites run each project once, except those of the soak', () => {
  for (const quick of [SUITES.quick, SUITES.gated]) {
    const run = [...quick, ...SUITES.full].flatMap(({ projects }) => projects);
    expect([...run, 'soak', 'checkers'].sort()).toEqual(PROJECTS.map(({ name }) => name).sort());
  }
});

test('every file that a project names exists', () => {
  const files = [...included, ...LONGEST].filter((pattern) => !pattern.includes('*'));
  expect(files.filter((file) => !existsSync(new URL(`../../${file}`, import.meta.url)))).toEqual(
    [],
  );
});
