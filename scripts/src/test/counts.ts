import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import type { Reporter, TestCase, TestModule } from 'vitest/node';
import { type Times, timesOf } from './times.js';

export interface Counts {
  readonly passed: number;
  /** Failed tests, files that could not be loaded, and errors outside any test. */
  readonly failed: number;
  /** One line per failure, printed at the end of the output. */
  readonly failures: readonly string[];
}

export type Results = Counts & Times;

/** The prefix of failure lines, which lets scripts find them. */
const FAILURE_MARK = '✗';
const FAILURE_CHARS_MAX = 400;

/** The variable that names the output file for the counts. vitest.config.ts reads it. */
export const COUNTS_VARIABLE = 'RAFTD_TEST_COUNTS';

/** A vitest reporter that records results and times. It runs in addition to the normal reporter. */
export class CountingReporter implements Reporter {
  readonly #file: string;

  constructor(file: string) {
    this.#file = file;
  }

  onTestRunEnd(modules: readonly TestModule[], unhandledErrors: readonly SerializedError[]): void {
    const results: Results = { ...countTests(modules, unhandledErrors), ...timesOf(modules) };
    writeFileSync(this.#file, JSON.stringify(results));
  }
}

type SerializedError = Parameters<NonNullable<Reporter['onTestRunEnd']>>[1][number];

function countTests(
  modules: readonly TestModule[],
  unhandledErrors: readonly SerializedError[],
): Counts {
  const failures = unhandledErrors.map((error) => describeFailure('outside any test', error));
  let passed = 0;
  for (const module of modules) {
    const failed = [...module.children.allTests('failed')];
    passed += [...module.children.allTests('passed')].length;
    failures.push(...failed.map(describeTest));
    // An error in an import, `describe` or hook counts as a failure.
    if (module.ok() || failed.length > 0) continue;
    const errors = [module, ...module.children.allSuites()].flatMap((group) => group.errors());
    failures.push(describeFailure(module.relativeModuleId, errors[0]));
  }
  return { passed, failed: failures.length, failures };
}

function describeTest(test: TestCase): string {
  return describeFailure(
    `${test.module.relativeModuleId}: ${test.fullName}`,
    test.result().errors?.[0],
  );
}

function describeFailure(where: string, error: { readonly message: string } | undefined): string {
  const [reason = ''] = (error?.message ?? 'a hook or a group failed').split('\n');
  return `${where}: ${reason}`.slice(0, FAILURE_CHARS_MAX);
}

const FAILED_WHOLE: Results = {
  passed: 0,
  failed: 1,
  failures: ['a test run exited before it finished'],
  files: [],
  nearLimit: [],
};

/** Reads a run's results. A run that wrote none, such as a killed one, counts as one failure. */
export function readResults(file: string): Results {
  if (!existsSync(file)) return FAILED_WHOLE;
  return JSON.parse(readFileSync(file, 'utf8')) as Results;
}

/** Formats one line per failure, then the summary line that CI reads. */
export function describeCounts(runs: readonly Counts[]): string {
  const passed = runs.reduce((sum, run) => sum + run.passed, 0);
  const failed = runs.reduce((sum, run) => sum + run.failed, 0);
  const failures = runs.flatMap((run) => run.failures.map((line) => `${FAILURE_MARK} ${line}\n`));
  return `${failures.join('')}${passed} passed, ${failed} failed`;
}
