import type { TestModule } from 'vitest/node';

/** How long the files and tests of one run took. */
export interface Times {
  /** Each file's time includes its imports and hooks. */
  readonly files: readonly { readonly file: string; readonly ms: number }[];
  /** The tests that would time out on a machine that is three times slower. */
  readonly nearLimit: readonly {
    readonly test: string;
    readonly ms: number;
    readonly limitMs: number;
  }[];
}

const SLOWEST_SHOWN = 10;

export function timesOf(modules: readonly TestModule[]): Times {
  const files = modules.map((module) => {
    const { setupDuration, collectDuration, duration } = module.diagnostic();
    const ms = Math.round(setupDuration + collectDuration + duration);
    return { file: module.relativeModuleId, ms };
  });
  const tests = modules.flatMap((module) =>
    [...module.children.allTests('passed')].map((test) => ({
      test: `${module.relativeModuleId}: ${test.fullName}`,
      ms: test.diagnostic()?.duration ?? 0,
      limitMs: test.options.timeout || Infinity,
    })),
  );
  return { files, nearLimit: tests.filter(({ ms, limitMs }) => ms > limitMs / 3) };
}

/** All files of several runs, the slowest first. */
export function slowestFirst(runs: readonly Times[]): Times['files'] {
  return runs.flatMap(({ files }) => files).sort((one, other) => other.ms - one.ms);
}

/** Lines for the slowest files, and for each test that is near its time limit. */
export function describeTimes(runs: readonly Times[]): string {
  const seconds = (ms: number): string => `${Math.round(ms / 1_000)} s`;
  const slowest = slowestFirst(runs).slice(0, SLOWEST_SHOWN);
  return [
    ...(slowest.length > 1 ? ['slowest files:'] : []),
    ...(slowest.length > 1 ? slowest : []).map(
      ({ file, ms }) => `${seconds(ms).padStart(7)}  ${file}`,
    ),
    ...runs
      .flatMap(({ nearLimit }) => nearLimit)
      .map(({ test, ms, limitMs }) => `slow: ${seconds(ms)} of ${seconds(limitMs)} for ${test}`),
    '',
  ].join('\n');
}
