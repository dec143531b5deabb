import { pMapIterable } from 'p-map';
import { Piscina } from 'piscina';

// Threads always run the built file, even if this module runs from source.
const ENTRY = new URL('../../dist/cli/pool-worker.js', import.meta.url);

export interface PoolOptions<Job, Result> {
  /** A module that exports `work`, which takes a job and returns its result. */
  readonly worker: URL;
  readonly cores: number;
  /** Called if a job's thread crashes or times out. The pool replaces the thread. */
  readonly onLost: (job: Job, loss: Loss) => Result;
  /** How long one job may run before it counts as lost. */
  readonly limitMs: number;
}

/** Why a job has no result: it threw or its thread crashed (`died`), or it timed out (`silent`). */
interface Loss {
  readonly type: 'died' | 'silent';
  readonly reason: string;
}

/**
 * Runs jobs on one thread per core, and reads only a few jobs ahead. Results come in job
 * order, so the output is deterministic. Leaving the loop stops the threads.
 */
export async function* runPool<Job, Result>(
  jobs: Iterable<Job>,
  { worker, cores, onLost, limitMs }: PoolOptions<Job, Result>,
): AsyncIterable<Result> {
  const pool = new Piscina({
    filename: ENTRY.href,
    name: 'work',
    minThreads: cores,
    maxThreads: cores,
    // Let promises and timers run between jobs.
    atomics: 'disabled',
    // Most objects are short-lived, so a large young generation makes collection cheap.
    resourceLimits: { maxYoungGenerationSizeMb: 64 },
  });
  const run = async (job: Job): Promise<Result> => {
    const signal = AbortSignal.timeout(limitMs);
    try {
      return (await pool.run({ url: worker.href, job }, { signal })) as Result;
    } catch (error) {
      const reason = signal.aborted ? `no answer within ${limitMs} ms` : stackOf(error);
      return onLost(job, { type: signal.aborted ? 'silent' : 'died', reason });
    }
  };
  try {
    const results = pMapIterable(jobs, run, { concurrency: cores, backpressure: Infinity });
    yield* results as AsyncIterable<Result>;
  } finally {
    // The pool reports a result that arrives during its destruction as an error.
    pool.on('error', () => undefined);
    await pool.destroy();
  }
}

function stackOf(error: unknown): string {
  return error instanceof Error ? (error.stack ?? error.message) : String(error);
}
