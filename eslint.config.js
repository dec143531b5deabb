import { builtinModules } from 'node:module';
import stylistic from '@stylistic/eslint-plugin';
import vitest from '@vitest/eslint-plugin';
import tseslint from 'typescript-eslint';
import { noMapAsQueue } from './scripts/no-map-as-queue.mjs';

const INJECT = 'Pass it in as a dependency, so that a seed reproduces the run.';
const globals = (names) => ['error', ...names.map((name) => ({ name, message: INJECT }))];
const IMPURE = [
  'Date',
  'performance',
  'setTimeout',
  'setInterval',
  'queueMicrotask',
  'crypto',
  'console',
  'globalThis',
];
const INEXACT = 'exp expm1 log log1p log2 log10 pow sin cos tan asin acos atan atan2'.split(' ');
const UNPREFIXED = builtinModules
  .filter((name) => !name.startsWith('node:'))
  .map((name) => ({ name, message: `Import node:${name}.` }));

const NAMED_EXPORTS = {
  selector: 'ExportAllDeclaration, ExportDefaultDeclaration',
  message: 'Export by name.',
};
const SYNTAX = [
  { selector: 'TSEnumDeclaration', message: 'Use a union of string literals.' },
  { selector: 'TSModuleDeclaration', message: 'Use a module.' },
  NAMED_EXPORTS,
];
const DEFAULT_SORT = {
  selector: 'CallExpression[arguments.length=0][callee.property.name=/^(sort|toSorted)$/]',
  message: 'Pass a comparator.',
};
const PROMISES = {
  selector: ':function[async=true], AwaitExpression, Identifier[name="Promise"]',
  message: 'Use callbacks, so that nothing runs between a check and the use of its result.',
};
/** The formatter keeps the first line of a test in one piece. */
const TEST_TITLE = /^\s*((test|it|describe)(\.\w+)?\(|\)\()?['"`].*, (async )?\(.*\{$/;

export default tseslint.config(
  { ignores: ['**/dist/**', '**/node_modules/**', 'coverage/**'] },
  {
    files: ['**/*.{ts,tsx,js,mjs,cjs}'],
    plugins: { '@typescript-eslint': tseslint.plugin, '@stylistic': stylistic, vitest },
    languageOptions: {
      parser: tseslint.parser,
      parserOptions: { project: ['./tsconfig.lint.json'], tsconfigRootDir: import.meta.dirname },
    },
    linterOptions: { reportUnusedDisableDirectives: 'error' },
    rules: {
      '@typescript-eslint/no-floating-promises': 'error',
      '@typescript-eslint/no-misused-promises': 'error',
      '@typescript-eslint/switch-exhaustiveness-check': [
        'error',
        { considerDefaultExhaustiveForUnions: true },
      ],
      '@typescript-eslint/no-non-null-assertion': 'error',
      '@typescript-eslint/no-explicit-any': 'error',
      '@typescript-eslint/consistent-type-imports': 'error',
      '@typescript-eslint/no-unused-vars': [
        'error',
        { argsIgnorePattern: '^_', ignoreUsingDeclarations: true },
      ],
      '@typescript-eslint/no-unnecessary-type-assertion': 'error',
      '@typescript-eslint/require-array-sort-compare': 'error',
      'no-constant-condition': ['error', { checkLoops: false }],
      'no-duplicate-imports': ['error', { allowSeparateTypeImports: true }],
      'prefer-const': 'error',
      eqeqeq: 'error',
      '@stylistic/max-len': ['error', { code: 100, ignorePattern: TEST_TITLE.source }],
      'max-lines': ['error', { max: 600, skipComments: true }],
      'no-restricted-imports': ['error', ...UNPREFIXED],
      'no-restricted-syntax': ['error', ...SYNTAX],
      'vitest/no-focused-tests': 'error',
      'vitest/no-disabled-tests': 'error',
      'vitest/warn-todo': 'error',
    },
  },
  {
    files: ['**/*.tsx'],
    languageOptions: { parserOptions: { project: ['./packages/dashboard/tsconfig.json'] } },
  },
  { files: ['**/*.{js,mjs,cjs}'], ...tseslint.configs.disableTypeChecked },
  {
    files: ['*.config.{ts,js}', '.dependency-cruiser.js'],
    rules: { 'no-restricted-syntax': 'off' },
  },
  {
    files: ['**/src/**/*.ts'],
    rules: {
      '@typescript-eslint/no-import-type-side-effects': 'error',
      'max-lines-per-function': ['error', { max: 70, skipComments: true }],
    },
  },
  {
    files: ['{packages,sim,test}/**/*.ts'],
    ignores: ['packages/cli/**'],
    rules: { 'no-console': ['error', { allow: ['info', 'warn', 'error'] }] },
  },
  {
    files: ['packages/*/src/**/*.ts'],
    ignores: [
      'packages/{cli,node}/**',
      'packages/client/src/process/**',
      'packages/fencing/src/{sql/unhandled,warnings}.ts',
    ],
    rules: {
      'no-restricted-globals': globals(['process']),
      'no-restricted-imports': ['error', ...UNPREFIXED, 'node:process'],
    },
  },
  {
    files: ['packages/*/src/**/*.ts'],
    plugins: { raftd: { rules: { 'no-map-as-queue': noMapAsQueue } } },
    rules: { 'raftd/no-map-as-queue': 'error' },
  },
  // Code that runs in a simulation must be deterministic.
  {
    files: ['packages/{queues,raft,coordinator,protocol,server}/src/**/*.ts', 'sim/src/**/*.ts'],
    ignores: ['sim/src/{cli,mutants}/**'],
    rules: {
      'no-restricted-globals': globals([...IMPURE, 'process', 'setImmediate']),
      'no-restricted-syntax': ['error', ...SYNTAX, DEFAULT_SORT, PROMISES],
      'no-restricted-properties': [
        'error',
        { object: 'Math', property: 'random', message: INJECT },
        ...INEXACT.map((property) => ({
          object: 'Math',
          property,
          message: 'Its rounding depends on the JavaScript engine.',
        })),
      ],
    },
  },
  // These files drive the client library, which uses promises.
  {
    files: [
      'sim/src/harnesses/{replay,workload}/**/*.ts',
      'sim/src/harnesses/storm/{drain,liveness,run}.ts',
    ],
    rules: { 'no-restricted-syntax': ['error', ...SYNTAX, DEFAULT_SORT] },
  },
  {
    files: ['sim/src/harnesses/storm/drain.ts'],
    rules: { 'no-restricted-globals': globals(IMPURE) },
  },
  // Vitest loads a reporter by its default export.
  {
    files: ['scripts/src/test/unhandled-reporter.ts'],
    rules: { 'no-restricted-syntax': ['error', ...SYNTAX.filter((it) => it !== NAMED_EXPORTS)] },
  },
);
