import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import ts from 'typescript';
import { expect, test } from 'vitest';
import type { Mutant } from '../../src/mutants/bug.js';
import { CATALOGUE } from '../../src/mutants/catalogue/catalogue.js';
import { UNDETECTED_BUGS } from '../../src/mutants/catalogue/special-cases.js';
import { plant } from '../../src/mutants/patch.js';

type Bug = Pick<Mutant, 'id' | 'edits'>;

const ROOT = fileURLToPath(new URL('../../../', import.meta.url));
const BUGS = [...CATALOGUE, ...UNDETECTED_BUGS];
const FILES = [...new Set(BUGS.flatMap(filesOf))];
const { options } = ts.parseJsonConfigFileContent(
  { extends: './tsconfig.lint.json', include: [], files: FILES },
  ts.sys,
  ROOT,
);

/** The bug that is currently planted in each file. */
let planted = new Map<string, Bug>();

const service = ts.createLanguageService({
  ...ts.sys,
  useCaseSensitiveFileNames: () => ts.sys.useCaseSensitiveFileNames,
  getCompilationSettings: () => options,
  getDefaultLibFileName: ts.getDefaultLibFilePath,
  getScriptFileNames: () => FILES,
  getScriptVersion: (path) => planted.get(path)?.id ?? '',
  getScriptSnapshot: (path) => {
    const edits = planted.get(path)?.edits.filter(({ file }) => ROOT + file === path) ?? [];
    return ts.ScriptSnapshot.fromString(plant(readFileSync(path, 'utf8'), edits));
  },
});

function filesOf(bug: Bug) {
  return bug.edits.map(({ file }) => ROOT + file);
}

/** Checks bugs in different files together, because each pass needs a new type checker. */
function typeErrors(bugs: readonly Bug[]): string[] {
  if (bugs.length === 0) return [];
  planted = new Map();
  const later = [];
  for (const bug of bugs) {
    if (filesOf(bug).some((path) => planted.has(path))) later.push(bug);
    else for (const path of filesOf(bug)) planted.set(path, bug);
  }
  const program = service.getProgram();
  const errors = [...planted].flatMap(([path, { id }]) =>
    (program?.getSemanticDiagnostics(program.getSourceFile(path)) ?? []).map(
      ({ messageText }) => `${id}: ${ts.flattenDiagnosticMessageText(messageText, ' ')}`,
    ),
  );
  return [...errors, ...typeErrors(later)];
}

test('every planted bug type-checks', () => {
  expect(typeErrors(BUGS)).toEqual([]);
});

test('a replacement that uses an unknown name is reported', () => {
  const anchor = 'export function advanceCommit';
  const edit = { file: 'packages/raft/src/commit.ts', anchor, replacement: `renamed(); ${anchor}` };
  expect(typeErrors([{ id: 'X', edits: [edit] }])).toEqual(["X: Cannot find name 'renamed'."]);
});
